package dev.bookpost.tests.spring.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.spring.SpringHost;
import dev.bookpost.tests.spring.sender.SpringSendersTest;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mail.javamail.JavaMailSender;

/** The starter claims only what it has checked, and says where it differs from sending directly. */
@Tag("slow")
class StartupWarningsTest extends SpringHost {

    private static final String QUEUED = "'mailSender' are queued";

    record Injecting(JavaMailSender sender) {}

    record Providing(ObjectProvider<JavaMailSender> sender) {}

    private String logOf(Consumer<GenericApplicationContext> beans, String... properties) {
        try (LogRecorder log = new LogRecorder("dev.bookpost")) {
            start(
                    pool,
                    beans,
                    Stream.concat(Stream.of("bookpost.outbox.dispatch=false"), Stream.of(properties))
                            .toArray(String[]::new));
            return String.join("\n", log.messages());
        }
    }

    private static Consumer<GenericApplicationContext> postProcessing(UnaryOperator<Object> replacement) {
        return beans -> {
            beans.registerBean(Injecting.class);
            beans.registerBean(BeanPostProcessor.class, () -> new BeanPostProcessor() {
                @Override
                public Object postProcessAfterInitialization(Object bean, String name) {
                    return bean instanceof JavaMailSender ? replacement.apply(bean) : bean;
                }
            });
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"url=capture://default", "allowed-recipients=*@shop.example", "batch=20"})
    void a_sender_that_a_post_processor_has_replaced_is_named(String property) {
        assertThat(logOf(postProcessing(sender -> new SpringSendersTest.ApiSender()), "bookpost.outbox." + property))
                .contains("'mailSender'", "ApiSender", "sent directly")
                .doesNotContain(QUEUED, "No emails will be sent");
    }

    @Test
    void a_sender_behind_a_spring_proxy_or_a_provider_is_known_to_queue() {
        assertThat(List.of(
                        logOf(postProcessing(sender -> new ProxyFactory(sender).getProxy())),
                        logOf(beans -> beans.registerBean(Providing.class))))
                .allSatisfy(log -> assertThat(log).contains(QUEUED).doesNotContain("sent directly"));
    }

    @Test
    void a_sender_that_only_spring_boot_uses_is_named() {
        assertThat(logOf(beans -> {}, "spring.mail.test-connection=true"))
                .contains("No bean injects the queued mail sender 'mailSender'")
                .doesNotContain(QUEUED);
    }

    @Test
    void a_changed_envelope_sender_and_ignored_mail_properties_are_announced() {
        String from = "bookpost.outbox.from=hello@shop.example";
        assertThat(logOf(beans -> {}, from, "spring.mail.properties.mail.smtp.dsn.notify=SUCCESS"))
                .contains("bounces go to hello@shop.example", "ignores mail.smtp.dsn.notify");
        assertThat(logOf(beans -> {}, from, "spring.mail.properties.mail.smtp.from=bounces@shop.example"))
                .doesNotContain("bounces go to");
    }

    @Test
    void properties_with_the_wrong_prefix_are_named_unless_the_right_one_is_set() {
        List<String> wrong = List.of(
                "bookpost.allowed-recipients",
                "bookpost.mail.allowed-recipients",
                "outbox.allowed-recipients",
                "spring.bookpost.outbox.url",
                "bookpost-outbox.retention",
                "bookpost.console.enabled");
        Stream<String> harmless =
                Stream.of("bookpost.batch", "bookpost.outbox.batch", "bookpost.db.url", "outbox.lease");

        String log = logOf(
                beans -> {},
                Stream.concat(wrong.stream(), harmless).map(name -> name + "=1").toArray(String[]::new));

        assertThat(Pattern.compile("ignores (\\S+),").matcher(log).results().map(found -> found.group(1)))
                .containsExactlyInAnyOrderElementsOf(wrong);
    }
}
