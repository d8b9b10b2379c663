package dev.bookpost.tests.library;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.OutgoingEmail;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.stream.IntStream;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

class ManySiblingsHintTest {

    @ParameterizedTest
    @CsvSource({"10, false, 1", "9, false, 0", "10, true, 0"})
    void the_log_names_the_setting_once_if_many_copies_could_be_combined(int recipients, boolean combines, int hints)
            throws SQLException {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:many_copies");
        Logger logger = (Logger) LoggerFactory.getLogger(JdbcMailOutbox.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(log);
        try (Connection connection = database.getConnection();
                MailOutbox outbox = MailOutbox.builder(database)
                        .smtp(MailServer.unencrypted("localhost", 1))
                        .from("hello@shop.example")
                        .combineRecipients(combines)
                        .build()) {
            connection.setAutoCommit(false);
            outbox.enqueue(connection, to(recipients));
            outbox.enqueue(connection, to(recipients));
        } finally {
            logger.detachAppender(log);
            logger.setLevel(null);
        }

        assertThat(log.list)
                .filteredOn(event -> event.getFormattedMessage().contains("combine-recipients"))
                .hasSize(hints);
    }

    private static OutgoingEmail to(int recipients) {
        OutgoingEmail email =
                OutgoingEmail.to("ann@mail.example").subject("News").text("News");
        IntStream.range(1, recipients).forEach(i -> email.bcc("bcc" + i + "@mail.example"));
        return email;
    }
}
