package dev.bookpost.domain.outbox.origins;

import org.jspecify.annotations.NullMarked;

/**
 * Where a process's emails go. Passwords, keys and the fallback are no part of it, so changing one of those changes no origin.
 *
 * @param server names it for people, such as {@code smtp.example.com:587}
 * @param login is never stored or shown, because some providers use a secret as the login. It is empty if there is none
 * @param sender the default sender, or an empty string
 * @param isLocal whether the emails go to this machine, as to a developer's test server
 * @param isTrial whether some or all emails are captured
 */
@NullMarked
public record WayOut(Kind kind, String server, String login, String sender, boolean isLocal, boolean isTrial) {

    /** What it means that two processes name the same server and login. */
    public enum Kind {
        /** They send through the same account of a mail server. */
        SERVER,
        /** They use the same Kafka topic. */
        TOPIC,
        /** Nothing, because only a key or the application's own code decides where the emails go. */
        UNKNOWN
    }

    @Override
    public String toString() {
        return server;
    }
}
