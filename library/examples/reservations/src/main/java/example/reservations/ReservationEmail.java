package example.reservations;

import dev.bookpost.outbox.OutgoingEmail;
import org.jspecify.annotations.NullMarked;

/** The email for a reservation's current status. */
@NullMarked
final class ReservationEmail {

    private ReservationEmail() {}

    static OutgoingEmail of(Reservation reservation) {
        String outcome = switch (reservation.status) {
            case CONFIRMED -> "was confirmed";
            case FAILED -> "failed";
            case CANCELLED -> "was cancelled";
        };
        String key = "reservation:" + reservation.id;
        return OutgoingEmail.to(reservation.address)
                .subject("Reservation %d %s".formatted(reservation.id, outcome))
                // The email may arrive much later, so it says when the status was decided.
                .text("Your reservation for %s %s at %s."
                        .formatted(reservation.concert, outcome, reservation.decidedAt))
                .reference(key)
                // A cancellation waits for its confirmation, even while that is being retried.
                .group(key);
    }
}
