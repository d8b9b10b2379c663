package example.reservations;

import dev.bookpost.outbox.OutgoingEmail;
import org.jspecify.annotations.NullMarked;
import org.springframework.web.util.HtmlUtils;

/** The email for a reservation's current status. */
@NullMarked
final class ReservationEmail {

    private ReservationEmail() {}

    static OutgoingEmail of(Reservation reservation, String site) {
        String outcome = switch (reservation.status) {
            case CONFIRMED -> "was confirmed";
            case FAILED -> "failed";
            case CANCELLED -> "was cancelled";
        };
        String key = "reservation:" + reservation.id;
        // The email may arrive much later, so it says when the status was decided.
        String text =
                "Your reservation for %s %s at %s.".formatted(reservation.concert, outcome, reservation.decidedAt);
        return OutgoingEmail.to(reservation.address)
                .subject("Reservation %d %s".formatted(reservation.id, outcome))
                .text(text)
                .html("<p>%s</p><a href=\"%s/reservations/%d\">Current status</a>"
                        .formatted(HtmlUtils.htmlEscape(text), site, reservation.id))
                .kind("reservation")
                .reference(key)
                // A cancellation waits for its confirmation, even while that is being retried.
                .group(key);
    }
}
