package dev.bookpost.application.studio.demo;

import java.util.UUID;

/** The built-in SMTP server, as the tour controls it. */
public interface TestMailServer {
    /** Ends the reply that rejects an address, so that its suppression can be told from a real one. */
    String SIMULATED = "(simulated)";

    /** How the server treats emails at the moment. */
    enum Status {
        ON,
        OFF,
        FAILING
    }

    Status status();

    /** Accepts all emails again. */
    void turnOn();

    /** Refuses connections until it is turned on. */
    void turnOff();

    /** Starts one of {@link Step#failures()}. The address matters only to {@link Step#REFUSES_ADDRESS}. */
    void simulate(Step failure, String address);

    /** Returns how often the server has accepted this email. */
    int copiesOf(UUID emailId);
}
