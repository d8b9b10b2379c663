package dev.bookpost.tests.spring.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.spring.MailOutboxAutoConfiguration;
import dev.bookpost.testkit.InMemoryMailOutbox;
import dev.bookpost.testkit.RecordingGateway;
import dev.bookpost.tests.jdbc.H2Database;
import jakarta.servlet.Filter;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.time.Instant;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

/** The console's properties. {@code PackagedConsoleTest} runs it in Tomcat, with Spring Security. */
@Tag("slow")
class SpringConsoleTest {

    private static final String PREFIX = "bookpost.outbox.console.";
    private static final String PASSWORD = "password=correct-horse-battery";
    private static final AutoConfigurations STARTER = AutoConfigurations.of(MailOutboxAutoConfiguration.class);

    private final WebApplicationContextRunner application = new WebApplicationContextRunner()
            .withConfiguration(STARTER)
            .withBean(DataSource.class, SpringConsoleTest::newDatabase)
            .withPropertyValues("bookpost.outbox.dispatch=false", PREFIX + "enabled=true");

    private static DataSource newDatabase() {
        return new DriverManagerDataSource(H2Database.inMemory());
    }

    @ParameterizedTest
    @CsvSource({
        "user=ann, console.password to at least 16 characters",
        "password=fifteen-letters, too short",
        "password=${UNSET_CONSOLE_PASSWORD}, unresolved",
        "role=ADMIN, needs Spring Security",
        "role=**, exactly one role",
        "role=ADMIN " + PASSWORD + ", both a password and a role",
        "path=/ " + PASSWORD + ", console.path is invalid",
        "user=a:b " + PASSWORD + ", console.user is invalid"
    })
    void a_console_that_is_unprotected_or_cannot_work_stops_the_start(String properties, String message) {
        application
                .withPropertyValues((PREFIX + properties.replace(" ", " " + PREFIX)).split(" "))
                .run(context -> assertThat(NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure()))
                        .hasMessageContaining(message)
                        .hasMessageNotContaining("horse"));
    }

    @Test
    void it_needs_the_servlet_api_but_a_process_without_a_web_server_still_starts() {
        ApplicationContextRunner job = new ApplicationContextRunner()
                .withConfiguration(STARTER)
                .withBean(DataSource.class, SpringConsoleTest::newDatabase)
                .withPropertyValues("bookpost.outbox.dispatch=false", PREFIX + "enabled=true", PREFIX + PASSWORD);

        job.run(context ->
                assertThat(context).hasSingleBean(JdbcMailOutbox.class).doesNotHaveBean(Filter.class));
        job.withClassLoader(new FilteredClassLoader("jakarta.servlet"))
                .run(context -> assertThat(context).getFailure().hasMessageContaining("needs a servlet application"));
    }

    @Test
    void a_test_that_replaces_the_outbox_starts_without_a_console() {
        application
                .withBean(MailOutbox.class, () -> new InMemoryMailOutbox(new RecordingGateway(), Instant.EPOCH))
                .withPropertyValues(PREFIX + PASSWORD)
                .run(context -> {
                    MockFilterChain rest = new MockFilterChain();
                    context.getBean(Filter.class)
                            .doFilter(
                                    new MockHttpServletRequest("GET", "/outbox"), new MockHttpServletResponse(), rest);
                    assertThat(rest.getRequest()).isNotNull();
                });
    }

    @Test
    void turning_it_off_does_not_ask_for_the_outbox() {
        new WebApplicationContextRunner()
                .withConfiguration(STARTER)
                .withPropertyValues(PREFIX + "enabled=false")
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(Filter.class));
    }

    @ParameterizedTest
    @CsvSource({"role=ADMIN, 1", PASSWORD + ", 1", "role=ADMIN enabled=false, 0", "role=, 0"})
    @ExtendWith(OutputCaptureExtension.class)
    void a_login_for_a_console_that_was_not_enabled_is_logged(String properties, int lines, CapturedOutput output) {
        new WebApplicationContextRunner()
                .withConfiguration(STARTER)
                .withBean(DataSource.class, SpringConsoleTest::newDatabase)
                .withPropertyValues("bookpost.outbox.dispatch=false")
                .withPropertyValues((PREFIX + properties.replace(" ", " " + PREFIX)).split(" "))
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(output.getAll().lines().filter(line -> line.contains(PREFIX + "enabled=true")))
                .hasSize(lines);
    }

    @Test
    void only_the_role_gets_in_and_a_form_that_was_already_parsed_is_used_without_the_query() {
        application
                .withBean("springSecurityFilterChain", Object.class)
                .withPropertyValues(PREFIX + "role=ADMIN", PREFIX + "path=/admin/email")
                .run(context -> {
                    Filter filter = context.getBean(Filter.class);
                    MockHttpServletRequest pause = new MockHttpServletRequest("POST", "/shop/admin/email");
                    pause.setContextPath("/shop");
                    pause.setContent(new byte[0]);
                    pause.setQueryString("do=resume");
                    pause.addParameter("do", "resume", "pause");
                    pause.setUserPrincipal(() -> "ann");

                    assertThat(statusOf(filter, pause)).isEqualTo(403);
                    pause.addUserRole("ADMIN");
                    assertThat(statusOf(filter, pause)).isEqualTo(303);
                    assertThat(context.getBean(JdbcMailOutbox.class).stats().paused())
                            .isTrue();
                });
    }

    private static int statusOf(Filter filter, MockHttpServletRequest request) throws IOException, ServletException {
        MockHttpServletResponse response = new MockHttpServletResponse();
        filter.doFilter(request, response, new MockFilterChain());
        return response.getStatus();
    }
}
