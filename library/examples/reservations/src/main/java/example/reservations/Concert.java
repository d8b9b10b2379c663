package example.reservations;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.jspecify.annotations.NullMarked;

@Entity
@NullMarked
class Concert {

    @Id
    String name = "";

    int seatsLeft;

    boolean takeSeat() {
        if (seatsLeft == 0) {
            return false;
        }
        seatsLeft--;
        return true;
    }

    void releaseSeat() {
        seatsLeft++;
    }
}
