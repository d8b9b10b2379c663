package dev.bookpost.tests.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.tests.jdbc.H2Database;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.store.StoreFixture;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

class BackgroundFailuresTest {

    /** Only the tests below run these. Their own threads see no failure. */
    static class Examples {
        @Test
        void on_a_thread() throws InterruptedException {
            Thread.ofPlatform().start(() -> assertThat("one").isEqualTo("two")).join();
        }

        @Test
        void on_a_virtual_thread() throws InterruptedException {
            Thread.ofVirtual().start(() -> assertThat("one").isEqualTo("two")).join();
        }

        @Test
        void in_a_gateway() throws SQLException {
            FakeGateway gateway = new FakeGateway();
            gateway.answerWith(mail -> {
                assertThat("one").isEqualTo("two");
                return null;
            });
            try (var pool = Jdbc.pool(H2Database.inMemory(), 3);
                    MailOutbox outbox = MailOutbox.builder(pool)
                            .gateway(gateway)
                            .from("hello@shop.example")
                            .build();
                    Connection connection = Jdbc.begin(pool)) {
                outbox.enqueue(connection, StoreFixture.welcome(StoreFixture.ANN));
                connection.commit();
                outbox.sendDue();
            }
        }

        @Test
        void with_another_exception() throws InterruptedException {
            Thread.ofPlatform()
                    .start(() -> {
                        throw new IllegalStateException("A test may break a thread on purpose");
                    })
                    .join();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"on_a_thread", "on_a_virtual_thread", "in_a_gateway"})
    void a_failed_assertion_fails_its_test(String example) {
        assertThat(run(example).getFailures())
                .singleElement()
                .satisfies(failure -> assertThat(failure.getException())
                        .hasMessageContaining("failed on the thread")
                        .hasStackTraceContaining("expected: \"two\""));
    }

    @Test
    void other_exceptions_do_not() {
        assertThat(run("with_another_exception").getTestsSucceededCount()).isOne();
    }

    private static TestExecutionSummary run(String example) {
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectMethod(Examples.class, example))
                                .build(),
                        listener);
        return listener.getSummary();
    }
}
