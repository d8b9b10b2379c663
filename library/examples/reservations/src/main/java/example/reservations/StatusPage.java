package example.reservations;

import jakarta.persistence.EntityManager;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** The page that each email links to. A real one would check who is asking. */
@RestController
@NullMarked
class StatusPage {

    private final EntityManager entities;

    StatusPage(EntityManager entities) {
        this.entities = entities;
    }

    @GetMapping(path = "/reservations/{id}", produces = MediaType.TEXT_PLAIN_VALUE)
    ResponseEntity<String> show(@PathVariable long id) {
        return ResponseEntity.of(Optional.ofNullable(entities.find(Reservation.class, id))
                .map(reservation -> "Reservation " + id + ": " + reservation.status));
    }
}
