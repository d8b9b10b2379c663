package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.domain.outbox.origins.SenderSetup;
import dev.bookpost.domain.outbox.origins.WayOut;

/** The setups of processes in simulations. */
final class Setups {

    static final SenderSetup PRODUCTION = of("shop", "smtp.mail.example:587");

    private Setups() {}

    /** Returns a real sender's setup. A server on localhost is local. */
    static SenderSetup of(String application, String server) {
        return new SenderSetup(
                application, "", new WayOut(WayOut.Kind.SERVER, server, "", "", server.startsWith("localhost"), false));
    }

    static SenderSetup capturing(String application) {
        return new SenderSetup(application, "", new WayOut(WayOut.Kind.UNKNOWN, "capture", "", "", true, true));
    }
}
