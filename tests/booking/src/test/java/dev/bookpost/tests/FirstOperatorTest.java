package dev.bookpost.tests;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.domain.outbox.EmailAddress;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

@Tag("slow")
class FirstOperatorTest {

    private static final String DATABASE = TestDatabase.create("operator");
    private static final String SIGN_IN = "{'email': 'owner@studio.example', 'password': '%s'}";

    @Test
    void the_operator_of_the_settings_is_there_at_once_and_another_password_is_not_taken_silently() {
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        ((Logger) LoggerFactory.getLogger("dev.bookpost.bootstrap.BookingService")).addAppender(log);
        log.start();
        assertThat(signInAfterStart("the first one", "the first one")).isEqualTo(201);
        assertThat(log.list).isEmpty();
        assertThat(signInAfterStart("another one", "the first one")).isEqualTo(201);
        assertThat(log.list).extracting(ILoggingEvent::getFormattedMessage)
                .contains("Change it with: bookpost operator password ADDRESS");
    }

    private static int signInAfterStart(String inSettings, String typed) {
        try (Inbox inbox = new Inbox();
                Bookpost bookpost = Program.start(DATABASE, inbox, settings -> {
                    settings.adminEmail = new EmailAddress("owner@studio.example");
                    settings.adminPassword = inSettings;
                })) {
            return new Client("http://127.0.0.1:" + bookpost.httpPort(), null)
                    .post("/api/sessions", SIGN_IN.formatted(typed))
                    .status();
        }
    }
}
