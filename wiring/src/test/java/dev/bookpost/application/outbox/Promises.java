package dev.bookpost.application.outbox;

import dev.bookpost.application.outbox.InjectedFault.Scope;
import dev.bookpost.application.outbox.InjectedFault.Stage;
import dev.bookpost.application.outbox.SimulatedEmail.Try;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.SendOutcome;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Checks a finished scenario against the three promises. Each exception here is also listed in docs/delivery.md. */
final class Promises {

    private static final Duration THREE_DAYS = Duration.ofDays(3);
    private static final Duration HOUR = Duration.ofHours(1);

    private final Scenario scenario;
    private final Simulation simulation;
    private final InjectedFault fault;

    /** How long any email may wait for its turn behind the others, and because of crashes. */
    private final Duration usualDelay;

    /** How many different messages the fault met. */
    private final long failedMessages;

    private final long failedEmails;

    Promises(Scenario scenario) {
        this.scenario = scenario;
        simulation = scenario.simulation;
        fault = scenario.fault;
        List<SimulatedEmail> failed =
                simulation.emails.stream().filter(Promises::hasFailed).toList();
        failedEmails = failed.size();
        failedMessages = failed.stream().map(email -> email.message).distinct().count();
        long sendable = simulation.emails.stream()
                .filter(email -> email.copiesDelivered() > 0)
                .count();
        double rate = Math.min(
                simulation.settings.maxPerSecond(), fault.scope() == Scope.RATE ? InjectedFault.LIMIT / 3.0 : 1e9);
        Duration slowest =
                fault.reply().code() == 0 && fault.scope() != Scope.PROVIDER ? Duration.ofSeconds(20) : Duration.ZERO;
        usualDelay = Duration.ofSeconds(5 + (long) (1.2 * sendable / rate))
                .plus(simulation.latency.multipliedBy(simulation.emails.size()))
                .plus(slowest.multipliedBy(Math.min(3, failedEmails)))
                .plus(Duration.ofSeconds(90).multipliedBy(scenario.crashes))
                .plus(scenario.databaseOutage.isZero() ? Duration.ZERO : scenario.databaseOutage.plusSeconds(90));
    }

    /** Returns the first broken promise, with the timeline of the email that shows it. */
    Optional<String> firstViolation() {
        for (SimulatedEmail email : simulation.emails) {
            String broken = check(email);
            if (broken != null) {
                return Optional.of("%s%n  %s%n  %s".formatted(broken, scenario, email));
            }
        }
        return Optional.empty();
    }

    private String check(SimulatedEmail email) {
        if (email.endedAt == null) {
            return "Retries end: an email is still waiting";
        }
        String duplicates = checkDuplicates(email);
        if (duplicates != null) {
            return duplicates;
        }
        if (scenario.filter != null && scenario.filter.affects().test(email)) {
            return null; // it may end either way
        }
        if (!fault.affects().test(email)) {
            return checkBystander(email);
        }
        return fault.scope() == Scope.EMAILS ? checkRefusedEmail(email) : checkVictim(email);
    }

    private String checkDuplicates(SimulatedEmail email) {
        long copies = email.copiesDelivered();
        if (email.state() == MailState.SENT && copies == 0) {
            return "An email is marked as sent, but was never accepted";
        }
        if (copies > 1 && !email.stored.progress().uncertain()) {
            return "An email was repeated without being marked as uncertain";
        }
        boolean hasLiveKey = simulation.primary.hasKeys
                && !email.reached("fallback")
                && age(email).toHours() < 23;
        if (copies > (hasLiveKey ? 1 : 3 + crashes())) {
            return "Retries end: an email was delivered too often";
        }
        return null;
    }

    private String checkBystander(SimulatedEmail email) {
        if (email.state() != MailState.SENT) {
            return "One party's problem delays nobody else: another email is dead";
        }
        // Several lost replies in a row look like an outage, which is probed slowly.
        boolean mayBeHeld = fault.stage() == Stage.NO_REPLY && failedMessages >= 3 && fault.scope() == Scope.EMAILS;
        // After a crash, an email waits for the provider that may have it.
        boolean isTied = email.stored.progress().uncertain() && fault.stage() == Stage.NO_REPLY;
        if (!mayBeHeld && !isTied && age(email).compareTo(usualDelay) > 0) {
            return "One party's problem delays nobody else: another email waited longer than " + usualDelay;
        }
        return null;
    }

    private String checkRefusedEmail(SimulatedEmail email) {
        long transmissions = email.tries.size();
        // Several refused messages may look like an outage, and so may five refused recipients.
        boolean isAlone = fault.stage() == Stage.RCPT ? failedEmails < 5 : failedMessages < 3;
        boolean isFree = fault.stage() == Stage.NO_REPLY && simulation.primary.hasKeys;
        if (isAlone
                && !isFree
                && email.state() == MailState.DEAD
                && (transmissions > 3 + crashes() || transmissions < 3 - crashes())) {
            return "Retries end: an email that alone is refused did not get three attempts";
        }
        if (isAlone && fault.stage() != Stage.NO_REPLY) {
            return email.state() == MailState.DEAD && age(email).compareTo(usualDelay.plusMinutes(3)) < 0
                    ? null
                    : "Retries end: an email that alone is refused is not dead after three attempts";
        }
        return checkConvicted(email);
    }

    /** Once the provider has accepted its sender's email, a refusal that is repeated counts, and takes no fallback. */
    private String checkConvicted(SimulatedEmail email) {
        if (fault.stage() != Stage.MESSAGE || crashes() > 0 || simulation.processes > 1 || email.tries.isEmpty()) {
            return null;
        }
        Duration refusedAt = email.tries.getFirst().at().plus(simulation.latency.multipliedBy(2));
        Duration acceptedAt = simulation.firstAcceptance(email.sender, refusedAt);
        List<Try> later = email.tries.stream()
                .filter(each -> acceptedAt != null && each.at().compareTo(acceptedAt.plusSeconds(1)) > 0)
                .toList();
        boolean isTriedByPrimary = email.tries.getFirst().provider().equals("primary");
        if (isTriedByPrimary
                && later.stream().anyMatch(each -> each.provider().equals("fallback"))
                && usualDelay.toSeconds() < 10) {
            return "A refused email took the fallback although the provider had accepted another";
        }
        return later.size() > 3 ? "Retries end: a refused email is retried although others are accepted" : null;
    }

    private String checkVictim(SimulatedEmail email) {
        if (email.state() != MailState.SENT) {
            return mayDie(email) ? null : "An outage kills nothing: an email is dead";
        }
        boolean metRelapse = scenario.relapse != null && email.endedAt.compareTo(scenario.relapse.start()) > 0;
        Duration recovery = Collections.max(List.of((metRelapse ? scenario.relapse : fault).end(), email.enqueuedAt))
                .plus(timeToNotice(email));
        Duration due = fault.scope() == Scope.RATE ? email.enqueuedAt.plusMinutes(3) : recovery;
        if (mustFailOver(email)) {
            due = Collections.min(
                    List.of(due, email.enqueuedAt.plusMinutes(fault.reply().code() == 0 ? 8 : 5)));
        }
        if (email.endedAt.compareTo(due.plus(usualDelay)) > 0) {
            return "An outage kills nothing: an email was not sent by " + due.plus(usualDelay);
        }
        // With two processes, one may get only the refusals.
        if (fault.scope() == Scope.RATE && simulation.processes == 1 && email.reached("fallback")) {
            return "A reply that is mixed with acceptances moved an email to the fallback";
        }
        return null;
    }

    private boolean mayDie(SimulatedEmail email) {
        if (email.stored.progress().reason() == Reason.GIVEN_UP) {
            return age(email).compareTo(THREE_DAYS) > 0;
        }
        return switch (fault.stage()) {
            case NO_REPLY ->
                fault.length().compareTo(simulation.primary.hasKeys ? Duration.ofHours(23) : HOUR) > 0
                        || isUnproven(email, 3)
                        || followedAnAcceptance(email);
            case MESSAGE -> isUnproven(email, 3);
            case RCPT -> isUnproven(email, 5);
            default -> false;
        };
    }

    /** Whether the dispatcher that made the email's last attempt had seen too few of the failing party's messages fail. */
    private boolean isUnproven(SimulatedEmail email, int needed) {
        Try last = email.tries.getLast();
        Duration since = scenario.relapse != null && scenario.relapse.start().compareTo(last.at()) < 0
                ? scenario.relapse.start()
                : Duration.ZERO;
        long known = simulation.emails.stream()
                .filter(other -> fault.scope() != Scope.SENDER || other.sender == email.sender)
                .filter(other -> other.equals(email)
                        || other.tries.stream()
                                .anyMatch(each -> isFailure(each)
                                        && each.dispatcher() == last.dispatcher()
                                        && each.at().compareTo(since) >= 0
                                        && each.at().compareTo(last.at()) < 0))
                .map(other -> other.message)
                .distinct()
                .count();
        return known < needed;
    }

    /** Without a key, any accepted email ends the wait for a last attempt, even if only this email's sender is failing. */
    private boolean followedAnAcceptance(SimulatedEmail email) {
        Duration previous = email.tries.get(Math.max(0, email.tries.size() - 2)).at();
        return fault.scope() == Scope.SENDER
                && !simulation.primary.hasKeys
                && simulation.emails.stream()
                        .flatMap(other -> other.tries.stream())
                        .anyMatch(each -> !isFailure(each)
                                && each.at().compareTo(previous) > 0
                                && each.at().compareTo(email.endedAt) < 0);
    }

    /** Returns how long after the end of the fault the next attempt may take. */
    private Duration timeToNotice(SimulatedEmail email) {
        Duration free = Duration.ofSeconds(Math.clamp(fault.length().toSeconds() / 4, 130, 620));
        return switch (fault.stage()) {
            case RCPT -> Collections.min(List.of(fault.length(), HOUR)).plusSeconds(130);
            case QUOTA ->
                Collections.min(List.of(fault.length().dividedBy(9), HOUR)).plusSeconds(130);
            case NO_REPLY ->
                simulation.primary.hasKeys && fault.length().toHours() < 23
                        ? free
                        : timeToProbe(email).plus(free);
            default -> free;
        };
    }

    /** Without a key, a last attempt may be held for an hour. Other emails wait for the next slow probe. */
    private Duration timeToProbe(SimulatedEmail email) {
        Duration probe = Collections.min(List.of(fault.length().plusSeconds(30), Duration.ofMinutes(20)));
        return email.stored.progress().attempts() >= 2 ? probe.plus(HOUR) : probe;
    }

    private boolean mustFailOver(SimulatedEmail email) {
        if (!simulation.hasFallback
                || fault.scope() != Scope.PROVIDER
                || email.stored.progress().uncertain()) {
            return false;
        }
        return switch (fault.stage()) {
            case RCPT, SENDER_REFUSED -> false;
            case MESSAGE -> email.stored.progress().attempts() == 0;
            default -> true;
        };
    }

    private int crashes() {
        return scenario.crashes + (scenario.databaseOutage.toSeconds() > 30 ? 1 : 0); // leases run out
    }

    private static Duration age(SimulatedEmail email) {
        return email.endedAt.minus(email.enqueuedAt);
    }

    private static boolean hasFailed(SimulatedEmail email) {
        return email.tries.stream().anyMatch(Promises::isFailure);
    }

    private static boolean isFailure(Try attempt) {
        return !(attempt.outcome() instanceof SendOutcome.Delivered);
    }
}
