package example.spring;

import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.spring.TransactionalOutbox;
import jakarta.persistence.EntityManager;
import org.jspecify.annotations.NullMarked;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
@NullMarked
class SignUpService {

    private final EntityManager entities;
    private final TransactionalOutbox outbox;

    SignUpService(EntityManager entities, TransactionalOutbox outbox) {
        this.entities = entities;
        this.outbox = outbox;
    }

    /** A duplicate fails only at commit, after the email was enqueued. The email is rolled back with it. */
    @Transactional
    void signUp(String address) {
        entities.persist(new Member(address));
        outbox.enqueue(
                OutgoingEmail.to(address).reference(address).subject("Welcome").text("Thanks for signing up."));
    }
}
