package dev.bookpost.tests.spring.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.spring.MailOutboxAutoConfiguration;
import dev.bookpost.spring.internal.config.ConsoleProperties;
import dev.bookpost.spring.internal.config.OutboxProperties;
import dev.bookpost.spring.internal.config.SendingProperties;
import dev.bookpost.tests.http.LogRecorder;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.context.annotation.ConfigurationClassPostProcessor;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.web.context.support.GenericWebApplicationContext;

/** The starter reads each of its switches as Spring binds a boolean. */
@Tag("slow")
class SwitchesTest {
    private static final String PREFIX = "bookpost.outbox.";
    private static final List<String> ON = List.of("true", "TRUE", "yes", "On", "1", "true ");
    private static final List<String> OFF = List.of("false", "FALSE", "no", "Off", "0", "false ");

    private static final Map<String, List<String>> BEANS = Map.of(
            "enabled", List.of("bookpostMailOutbox"),
            "mail-sender", List.of("bookpostMailSender", "mailHealthIndicator"),
            "tracing", List.of("bookpostOutboxTracing"),
            "webhooks", List.of("bookpostWebhookFilter"),
            "console.enabled", List.of("bookpostConsoleFilter"));
    private static final Map<String, Predicate<Environment>> VALUES = Map.of(
            "dispatch", given -> OutboxProperties.of(given).dispatch(),
            "mail-sender", given -> OutboxProperties.of(given).mailSender(),
            "migrate", given -> OutboxProperties.of(given).migrate(),
            "pipelining", given -> SendingProperties.of(given).pipelining(),
            "combine-recipients", given -> SendingProperties.of(given).combineRecipients(),
            "keep-subjects", given -> SendingProperties.of(given).keepSubjects(),
            "count-all-failures", given -> SendingProperties.of(given).countAllFailures(),
            "console.read-only", given -> ConsoleProperties.of(given).readOnly(),
            "console.show-contents", given -> ConsoleProperties.of(given).showContents());

    @ImportAutoConfiguration(MailOutboxAutoConfiguration.class)
    static class Application {}

    private static GenericWebApplicationContext application(Map<String, Object> properties) {
        GenericWebApplicationContext context = new GenericWebApplicationContext();
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
        return context;
    }

    /** Evaluates the conditions of a servlet application, without creating its beans. */
    private static List<String> beansWith(Map<String, Object> properties) {
        GenericWebApplicationContext context = application(properties);
        new AnnotatedBeanDefinitionReader(context).register(Application.class);
        ConfigurationClassPostProcessor configuration = new ConfigurationClassPostProcessor();
        configuration.setEnvironment(context.getEnvironment());
        configuration.setResourceLoader(context);
        configuration.postProcessBeanDefinitionRegistry(context.getDefaultListableBeanFactory());
        return List.of(context.getBeanDefinitionNames());
    }

    static Stream<String> spellings() {
        return Stream.concat(ON.stream(), OFF.stream());
    }

    @ParameterizedTest
    @MethodSource("spellings")
    void every_switch_takes_every_spelling(String value) {
        boolean isOn = ON.contains(value);
        BEANS.forEach((name, beans) -> assertThat(beansWith(Map.of(PREFIX + name, value)))
                .filteredOn(beans::contains)
                .as(name)
                .hasSize(isOn ? beans.size() : 0));
        VALUES.forEach((name, bound) -> assertThat(
                        bound.test(application(Map.of(PREFIX + name, value)).getEnvironment()))
                .as(name)
                .isEqualTo(isOn));
        for (String name : List.of("management.health.mail.enabled", "management.health.defaults.enabled")) {
            assertThat(beansWith(Map.of(PREFIX + "mail-sender", "true", name, value)))
                    .filteredOn("mailHealthIndicator"::equals)
                    .as(name)
                    .hasSize(isOn ? 1 : 0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"enabled", "tracing", "webhooks", "console.enabled"})
    void an_unreadable_value_means_off_and_is_named_in_a_warning(String name) {
        for (String value : List.of("", "'true'")) {
            try (LogRecorder log = new LogRecorder("dev.bookpost")) {
                assertThat(beansWith(Map.of(PREFIX + name, value))).doesNotContainAnyElementsOf(BEANS.get(name));
                assertThat(log.messages()).singleElement().asString().contains(PREFIX + name);
                assertThat(log.messages().getFirst().contains("sends directly")).isEqualTo(name.equals("enabled"));
            }
        }
    }

    @Test
    void a_missing_variable_does_not_turn_the_starter_off() {
        assertThatThrownBy(() -> beansWith(Map.of(PREFIX + "enabled", "${NO_SUCH_VARIABLE}")))
                .hasStackTraceContaining("NO_SUCH_VARIABLE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dispatch=no", "tracing=0", "async-after-commit=off"})
    void turning_a_feature_off_does_not_make_a_database_necessary(String property) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(MailOutboxAutoConfiguration.class))
                .withPropertyValues(PREFIX + property)
                .run(context -> assertThat(context).hasNotFailed());
    }
}
