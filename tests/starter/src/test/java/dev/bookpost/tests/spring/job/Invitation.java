package dev.bookpost.tests.spring.job;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.util.UUID;
import org.springframework.context.ApplicationContext;
import org.springframework.orm.jpa.SharedEntityManagerCreator;

/** What an {@code @Async} method of {@link Rollbacks} saves. JPA writes it only when its transaction commits. */
@Entity(name = "invitation")
public class Invitation {

    @Id
    String id = UUID.randomUUID().toString();

    /** A class of its own, because some set-ups have no JPA. */
    static final class Saver {

        private Saver() {}

        static void save(ApplicationContext context) {
            SharedEntityManagerCreator.createSharedEntityManager(context.getBean(EntityManagerFactory.class))
                    .persist(new Invitation());
        }
    }
}
