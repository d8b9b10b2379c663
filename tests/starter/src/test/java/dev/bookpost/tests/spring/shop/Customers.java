package dev.bookpost.tests.spring.shop;

import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.UUID;
import org.springframework.scheduling.annotation.Async;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;

/** The places from which applications send. */
@Service
class Customers {

    record SignedUp(Runnable send) {}

    @PersistenceContext
    private EntityManager entities;

    @Transactional
    Customer signUp(Runnable inTransaction) {
        Customer customer = new Customer();
        entities.persist(customer);
        entities.flush();
        inTransaction.run();
        return customer;
    }

    @Transactional(readOnly = true)
    void read(Runnable inTransaction) {
        entities.find(Customer.class, UUID.randomUUID());
        inTransaction.run();
    }

    @Async
    void later(Runnable work) {
        work.run();
    }

    @TransactionalEventListener
    void afterCommit(SignedUp event) {
        event.send().run();
    }
}
