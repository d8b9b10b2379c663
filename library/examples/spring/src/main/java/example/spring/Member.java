package example.spring;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.jspecify.annotations.NullMarked;

@Entity
@NullMarked
class Member {

    @Id
    String email = "";

    boolean deliveryFailed;

    Member() {}

    Member(String email) {
        this.email = email;
    }
}
