package example.reservations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.testkit.RecordEmails;
import dev.bookpost.testkit.RecordingGateway;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** Nothing is sent in the background, so each test decides when the outbox sends. */
@SpringBootTest(
        properties = {
            "spring.datasource.url=jdbc:h2:mem:reservations;MODE=MySQL",
            "bookpost.outbox.dispatch=false",
            "bookpost.outbox.retry-delay=1h",
            "spring.main.banner-mode=off",
            "logging.level.root=warn"
        })
@RecordEmails
class ReservationServiceTest {

    private static final String ANN = "ann@mail.example";

    @Autowired
    ReservationService service;

    @Autowired
    JdbcMailOutbox outbox;

    @Autowired
    RecordingGateway emails;

    @Autowired
    TransactionTemplate transaction;

    @Autowired
    JdbcTemplate jdbc;

    @BeforeEach
    void offerOneSeat() {
        jdbc.update("update concert set seats_left = 1");
        emails.accept();
        emails.clear();
    }

    @Test
    void the_last_seat_is_confirmed_and_the_next_reservation_fails() {
        Reservation first = service.reserve("jazz", ANN);
        Reservation second = service.reserve("jazz", "bob@mail.example");

        assertThat(sendAll())
                .containsExactlyInAnyOrder(
                        "ann@mail.example: Your reservation for jazz was confirmed at " + first.decidedAt + ".",
                        "bob@mail.example: Your reservation for jazz failed at " + second.decidedAt + ".");
    }

    @Test
    void a_cancellation_follows_its_confirmation_and_each_names_its_own_moment() {
        Reservation confirmed = service.reserve("jazz", ANN);
        Reservation cancelled = service.cancel(confirmed.id);
        assertThatIllegalArgumentException().isThrownBy(() -> service.cancel(confirmed.id));

        assertThat(sendAll())
                .containsExactly(
                        "ann@mail.example: Your reservation for jazz was confirmed at " + confirmed.decidedAt + ".",
                        "ann@mail.example: Your reservation for jazz was cancelled at " + cancelled.decidedAt + ".");
        assertThat(seatsLeft()).isEqualTo(1);
    }

    @Test
    void a_cancellation_waits_while_its_confirmation_is_retried() {
        Reservation reservation = service.reserve("jazz", ANN);
        emails.reject(452, "4.2.2 Mailbox full");
        outbox.sendDue();
        emails.accept();

        service.cancel(reservation.id);
        Reservation other = service.reserve("opera", ANN);

        assertThat(sendAll())
                .containsExactly(
                        "ann@mail.example: Your reservation for opera was confirmed at " + other.decidedAt + ".");
    }

    @Test
    void a_rollback_sends_nothing() {
        transaction.executeWithoutResult(status -> {
            service.reserve("jazz", ANN);
            status.setRollbackOnly();
        });

        assertThat(sendAll()).isEmpty();
        assertThat(seatsLeft()).isEqualTo(1);
    }

    @Test
    void an_invalid_address_takes_no_seat() {
        assertThatIllegalArgumentException().isThrownBy(() -> service.reserve("jazz", "ann"));

        assertThat(seatsLeft()).isEqualTo(1);
    }

    private List<String> sendAll() {
        int sent;
        do {
            sent = outbox.sendDue();
        } while (sent > 0);
        return emails.sent().stream()
                .map(email -> email.recipient() + ": " + email.content().text())
                .toList();
    }

    private int seatsLeft() {
        return jdbc.queryForObject("select seats_left from concert where name = 'jazz'", Integer.class);
    }
}
