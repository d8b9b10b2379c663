package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.origins.Origin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/** An email of a simulation, with everything that happened to it. */
final class SimulatedEmail {

    /**
     * One attempt as the provider saw it.
     *
     * @param isDelivered whether a copy reached the recipient, whatever the outcome says
     * @param dispatcher differs between processes, and after a restart
     */
    record Try(Duration at, String provider, SendOutcome outcome, boolean isDelivered, int dispatcher) {}

    final int number;
    final UUID id;
    final Duration enqueuedAt;
    final List<Try> tries = new ArrayList<>();
    int sender;

    /** Siblings have the same number. */
    int message;

    boolean isBulk;
    /** Emails to one address have the same number. */
    int person;

    boolean isToOwnDomain;
    boolean isSuppressed;
    Integer group;
    Duration lifetime;
    Mail stored;
    Origin origin = Origin.UNMARKED;
    Duration endedAt;

    SimulatedEmail(int number, Duration enqueuedAt) {
        this.number = number;
        this.id = new UUID(0, number);
        this.enqueuedAt = enqueuedAt;
        message = number;
        person = number;
    }

    String recipient() {
        return person + (isToOwnDomain ? "@shop.example" : "@domain" + person % 7 + ".example");
    }

    String from() {
        return sender + "@shop.example";
    }

    String contents() {
        return "{\"message\":{\"from\":\"" + from() + "\",\"headers\":[{\"name\":\"To\",\"value\":\"" + message
                + "\"}]}}";
    }

    MailState state() {
        return stored.progress().state();
    }

    /** Returns when it died, or when its lifetime ended if it was never sent, whether or not anyone has noticed. */
    Optional<Duration> lostAt() {
        if (state() == MailState.DEAD) {
            return Optional.of(endedAt);
        }
        return lifetime != null && (endedAt == null || state() == MailState.EXPIRED)
                ? Optional.of(Simulation.timeOf(stored.expiresAt()))
                : Optional.empty();
    }

    long copiesDelivered() {
        return tries.stream().filter(Try::isDelivered).count();
    }

    boolean reached(String provider) {
        return tries.stream().anyMatch(each -> each.provider().equals(provider));
    }

    /** Returns its timeline. */
    @Override
    public String toString() {
        return "email %d (message %d, sender %d) enqueued at %s, at %s %s%n"
                        .formatted(number, message, sender, enqueuedAt, endedAt, stored.progress())
                + tries.stream()
                        .skip(Math.max(0, tries.size() - 12))
                        .map(each -> "    %s %s: %s%s%n"
                                .formatted(
                                        each.at(),
                                        each.provider(),
                                        each.outcome().reply().text(),
                                        each.isDelivered() ? " (delivered)" : ""))
                        .collect(Collectors.joining());
    }
}
