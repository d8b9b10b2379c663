package example.reservations;

import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.NullMarked;

@Entity
@NullMarked
class Reservation {

    enum Status {
        CONFIRMED,
        FAILED,
        CANCELLED
    }

    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    long id;

    String concert = "";
    String address = "";

    @Enumerated(EnumType.STRING)
    Status status = Status.FAILED;

    Instant decidedAt = Instant.EPOCH;

    Reservation() {}

    Reservation(String concert, String address) {
        this.concert = concert;
        this.address = address;
    }

    void decide(Status decision) {
        status = decision;
        decidedAt = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    }
}
