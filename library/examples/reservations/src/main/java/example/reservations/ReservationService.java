package example.reservations;

import dev.bookpost.spring.TransactionalOutbox;
import example.reservations.Reservation.Status;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Each change to a reservation commits together with its email, or not at all. */
@Service
@NullMarked
class ReservationService {

    private final EntityManager entities;
    private final TransactionalOutbox outbox;
    private final String site;

    ReservationService(EntityManager entities, TransactionalOutbox outbox, @Value("${hall.url}") String site) {
        this.entities = entities;
        this.outbox = outbox;
        this.site = site;
    }

    /** A sold-out concert throws no exception, because that would roll back the email about it. */
    @Transactional
    Reservation reserve(String concert, String address) {
        Reservation reservation = new Reservation(concert, address);
        reservation.decide(lock(Concert.class, concert).takeSeat() ? Status.CONFIRMED : Status.FAILED);
        entities.persist(reservation);
        outbox.enqueue(ReservationEmail.of(reservation, site));
        return reservation;
    }

    @Transactional
    Reservation cancel(long id) {
        Reservation reservation = lock(Reservation.class, id);
        if (reservation.status != Status.CONFIRMED) {
            throw new IllegalArgumentException("Only a confirmed reservation can be cancelled");
        }
        lock(Concert.class, reservation.concert).releaseSeat();
        reservation.decide(Status.CANCELLED);
        outbox.enqueue(ReservationEmail.of(reservation, site));
        return reservation;
    }

    private <T> T lock(Class<T> type, Object id) {
        T entity = entities.find(type, id, LockModeType.PESSIMISTIC_WRITE);
        if (entity == null) {
            throw new IllegalArgumentException(type.getSimpleName() + " " + id + " does not exist");
        }
        return entity;
    }
}
