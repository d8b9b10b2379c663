package dev.bookpost.tests.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.dispatch.Dispatcher;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.store.StoreFixture;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.DelegatingDataSource;

@Tag("slow")
class DispatcherOutageTest {

    private final Logger logger = (Logger) LoggerFactory.getLogger(Dispatcher.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final AtomicInteger refusals = new AtomicInteger();
    private final FakeGateway gateway = new FakeGateway();
    private volatile boolean down = true;

    @BeforeEach
    void recordLog() {
        log.start();
        logger.addAppender(log);
    }

    @AfterEach
    void stopRecording() {
        logger.detachAppender(log);
    }

    @Test
    void each_cause_is_logged_once_per_outage() throws SQLException {
        try (HikariDataSource h2 = Jdbc.pool("jdbc:h2:mem:outage", 4);
                JdbcMailOutbox outbox = MailOutbox.builder(new Unreliable(h2))
                        .schema("absent")
                        .skipMigrations()
                        .gateway(gateway)
                        .from("hello@shop.example")
                        .open()) {
            Eventually.until(() -> logged("not up yet") > 0);
            int soFar = refusals.get();
            Eventually.until(() -> refusals.get() > soFar + 3); // a round asks for up to two connections

            down = false;
            Eventually.until(() -> logged("absent_") > 0);

            assertThat(logged("not up yet")).isOne();

            MailOutbox.builder(h2).schema("absent").build().close();
            try (Connection connection = Jdbc.begin(h2)) {
                outbox.enqueue(connection, StoreFixture.welcome("ann@mail.example"));
                connection.commit();
            }
            Eventually.until(() -> gateway.given().size() == 1 && outbox.stats().sending() == 0);

            down = true;
            Eventually.until(() -> logged("not up yet") == 2);
        }
    }

    private long logged(String text) {
        synchronized (log) {
            return log.list.stream()
                    .map(event -> event.getFormattedMessage() + ThrowableProxyUtil.asString(event.getThrowableProxy()))
                    .filter(entry -> entry.toLowerCase(Locale.ROOT).contains(text))
                    .count();
        }
    }

    private final class Unreliable extends DelegatingDataSource {
        Unreliable(HikariDataSource target) {
            super(target);
        }

        @Override
        public Connection getConnection() throws SQLException {
            if (down) {
                throw new SQLException("Not up yet, attempt " + refusals.incrementAndGet());
            }
            return super.getConnection();
        }
    }
}
