package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.application.outbox.dispatch.InjectedFault.Scope;
import dev.bookpost.application.outbox.dispatch.InjectedFault.Stage;
import dev.bookpost.application.outbox.dispatch.ServerReply.Meaning;
import dev.bookpost.application.outbox.dispatch.SimulatedEmail.Try;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.SendOutcome;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Checks a finished scenario against the promises and limits of docs/operating/delivery.md. It knows the injected failure, the settings
 * and what the providers saw, but none of the thresholds by which the dispatcher decides.
 */
final class Promises {
    private static final Duration THREE_DAYS = Duration.ofDays(3);
    private static final Duration HOUR = Duration.ofHours(1);

    private final Scenario scenario;
    private final Simulation simulation;
    private final InjectedFault fault;
    private final ServerReply reply;
    /** One pass over all emails, and the time for which no process could send. */
    private final Duration usualDelay;
    /** The different messages that the primary failed, by when they were enqueued. */
    private final Map<Duration, Set<Integer>> failedMessages;

    Promises(Scenario scenario) {
        this.scenario = scenario;
        simulation = scenario.simulation;
        fault = scenario.fault;
        reply = scenario.reply;
        failedMessages = simulation.emails.stream()
                .filter(email -> failures(email) > 0 && email.group == null && !isFiltered(email))
                .collect(Collectors.groupingBy(
                        email -> email.enqueuedAt, Collectors.mapping(email -> email.message, Collectors.toSet())));
        double rate = Math.min(
                simulation.settings.maxPerSecond(), fault.scope() == Scope.RATE ? InjectedFault.LIMIT / 3.0 : 1e9);
        long timeouts = simulation.emails.stream()
                .filter(email -> (reply.stage() == Stage.RCPT
                                && reply.reply().code() == 0
                                && fault.affects().test(email))
                        || hasTimedOut(email))
                .count();
        usualDelay = Duration.ofSeconds(5 + (long) (1.2 * simulation.emails.size() / rate))
                .plus(simulation.latency.multipliedBy(simulation.emails.size()))
                .plusSeconds(20 * Math.min(timeouts, 3 + timeouts / simulation.settings.senders() + 40L * crashes()))
                .plusSeconds(90L * (scenario.crashes + scenario.restarts))
                .plus(scenario.databaseOutage.isZero() ? Duration.ZERO : scenario.databaseOutage.plusSeconds(90));
    }

    /** Returns the first broken promise, with the timeline of the email that shows it. */
    Optional<String> firstViolation() {
        List<Function<SimulatedEmail, String>> checks = List.of(
                this::checkEnd,
                this::checkDuplicates,
                this::checkAttempts,
                this::checkDelay,
                this::checkFallback,
                this::checkReports);
        for (SimulatedEmail email : simulation.emails) {
            for (Function<SimulatedEmail, String> check : checks) {
                String broken = check.apply(email);
                if (broken != null) {
                    return Optional.of("%s%n  %s%n  %s".formatted(broken, scenario, email));
                }
            }
        }
        return Optional.ofNullable(checkWrites()).map(broken -> "%s%n  %s".formatted(broken, scenario));
    }

    private String checkEnd(SimulatedEmail email) {
        if (email.endedAt == null) {
            return "Retries end: an email is still waiting";
        }
        if (email.state() == MailState.EXPIRED) {
            boolean couldBeTried = email.group == null
                    && usualDelay.compareTo(email.lifetime.dividedBy(2)) < 0
                    && !isPaced()
                    && !reply.is(Meaning.UNAVAILABLE);
            return couldBeTried && email.tries.isEmpty() ? "An email expired without being tried" : null;
        }
        return email.state() == MailState.SENT || mayDie(email) ? null : "An outage kills nothing: an email is dead";
    }

    private boolean mayDie(SimulatedEmail email) {
        if (age(email).compareTo(THREE_DAYS) >= 0) {
            return fault.length().compareTo(THREE_DAYS) >= 0 || isFiltered(email) || isUncertain(email);
        }
        if (email.reached("fallback")
                && scenario.fallbackReply != null
                && scenario.fallbackReply.is(Meaning.MISSING_MAILBOX, Meaning.LOST)) {
            return true;
        }
        if (reply.is(Meaning.LOST) && !isFiltered(email)) {
            return isUncertain(email) && (mayLostRepliesKill() || lostLastReplyBeforeExpiry(email));
        }
        return failures(email) > 0 && mayDieOfRefusals(email);
    }

    private boolean mayLostRepliesKill() {
        return fault.scope() != Scope.PROVIDER
                || crashes() > 0
                || fault.length().compareTo(simulation.primary.hasKeys ? Duration.ofHours(23) : HOUR) > 0;
    }

    /** An email's third attempt is withheld during an outage, but only until 30 seconds before the email expires. */
    private static boolean lostLastReplyBeforeExpiry(SimulatedEmail email) {
        return email.lifetime != null
                && email.tries.stream()
                                .filter(each -> each.outcome().reply().code() == 0)
                                .count()
                        == 3
                && email.tries
                                .getLast()
                                .at()
                                .compareTo(email.enqueuedAt.plus(email.lifetime).minusSeconds(30))
                        >= 0;
    }

    private boolean mayDieOfRefusals(SimulatedEmail email) {
        if (reply.is(Meaning.MISSING_MAILBOX, Meaning.INVALID_MESSAGE, Meaning.LOST)) {
            return true;
        }
        if (simulation.retryFor != null) {
            return false;
        }
        return isFiltered(email)
                || (reply.stage() != Stage.MAIL
                        && switch (reply.meaning()) {
                            case RECIPIENT -> true;
                            case UNKNOWN -> failures(email) >= 3 - crashes() && !isInPlainOutage(email);
                            case GREYLISTING -> age(email).compareTo(HOUR) > 0;
                            case SERVER_ERROR -> fault.scope() != Scope.PROVIDER && wereOthersAccepted(email);
                            default -> false;
                        });
    }

    /** Whether one long-running process saw dozens of messages fail together, which nobody would call a quiet system. */
    private boolean isInPlainOutage(SimulatedEmail email) {
        boolean isShared = fault.scope() == Scope.PROVIDER
                || (reply.stage() == Stage.MESSAGE && (fault.scope() == Scope.SENDER || fault.scope() == Scope.RATE));
        return isShared
                && isOneProcess()
                && failedMessages.getOrDefault(email.enqueuedAt, Set.of()).size() >= 24;
    }

    private boolean wereOthersAccepted(SimulatedEmail email) {
        Duration firstTry = email.tries.getFirst().at().minus(simulation.latency);
        return IntStream.range(0, 4)
                .mapToObj(sender -> simulation.firstAcceptance(sender, firstTry))
                .anyMatch(time -> time != null && time.compareTo(email.endedAt) < 0);
    }

    private String checkAttempts(SimulatedEmail email) {
        if (simulation.retryFor != null
                || !reply.is(Meaning.UNKNOWN)
                || fault.scope() != Scope.EMAILS
                || failures(email) == 0) {
            return null;
        }
        if (simulation.emails.stream().noneMatch(other -> !other.equals(email) && failures(other) > 0)) {
            return email.tries.size() > 3 + crashes() || email.reached("fallback")
                    ? "Retries end: an email that alone is refused got more than three attempts"
                    : null;
        }
        return reply.stage() == Stage.MESSAGE && isOneProcess() ? checkFiltered(email) : null;
    }

    /** Once the provider has accepted its sender's email, a refusal that is repeated counts. */
    private String checkFiltered(SimulatedEmail email) {
        Duration acceptedAt = simulation.firstAcceptance(
                email.sender, email.tries.getFirst().at().plusSeconds(21));
        long later = email.tries.stream()
                .filter(each -> acceptedAt != null
                        && each.provider().equals("primary")
                        && each.at().compareTo(acceptedAt.plusSeconds(1)) > 0)
                .count();
        return later > 3
                        && failedMessages.size() == 1
                        && simulation.emails.stream().noneMatch(other -> other.isToOwnDomain || other.group != null)
                ? "Retries end: a refused email is retried although others are accepted"
                : null;
    }

    private String checkDelay(SimulatedEmail email) {
        if (email.state() != MailState.SENT || email.group != null || isFiltered(email)) {
            return null;
        }
        if (isUncertain(email) && simulation.hasFallback) {
            return null; // it waits for the provider that may have it
        }
        if (isBystander(email) && age(email).compareTo(usualDelay.plusSeconds(90)) > 0) {
            return "One party's problem delays nobody else: another email waited 90 seconds longer than " + usualDelay;
        }
        boolean metRelapse = scenario.relapse != null && email.endedAt.compareTo(scenario.relapse.start()) > 0;
        Duration due = Collections.max(List.of((metRelapse ? scenario.relapse : fault).end(), email.enqueuedAt))
                .plus(timeToNotice(email))
                .plus(usualDelay);
        return email.endedAt.compareTo(due) > 0 ? "An email did not follow the recovery by " + due : null;
    }

    /** Whether it is another party's new urgent email. One that the fallback failed has its own retry,
     * Kafka keeps its order, and probes after lost replies are slow. */
    private boolean isBystander(SimulatedEmail email) {
        return !fault.affects().test(email)
                && email.tries.stream().noneMatch(Promises::isFailure)
                && !email.isBulk
                && !simulation.usesKafka
                && !(reply.is(Meaning.LOST) && fault.scope() != Scope.SENDER);
    }

    /** Returns how long after the end of the fault the next attempt may take. */
    private Duration timeToNotice(SimulatedEmail email) {
        Duration held = Duration.ofMinutes(scenario.filter == null ? 5 : 10).plusSeconds(10);
        if (reply.is(Meaning.LOST)) {
            return held.plusMinutes(20).plus(email.stored.progress().attempts() >= 2 ? HOUR : Duration.ZERO);
        }
        if (failures(email) == 0) {
            return held;
        }
        // Its own retries slow down as the failure goes on.
        boolean isUncapped = simulation.retryFor != null && reply.reply().code() >= 500;
        return held.plus(isUncapped ? age(email).dividedBy(2) : Collections.min(List.of(fault.length(), HOUR)));
    }

    private String checkFallback(SimulatedEmail email) {
        if (reply.is(Meaning.RATE_LIMIT, Meaning.SENDER) && scenario.filter == null && email.reached("fallback")) {
            return "A rate limit or a refused sender moved an email to the fallback";
        }
        boolean canFailOver = simulation.hasFallback
                && scenario.fallbackReply == null
                && email.group == null
                && !isUncertain(email)
                && !isFiltered(email);
        return canFailOver && mustFailOver(email) && age(email).compareTo(usualDelay.plusMinutes(5)) > 0
                ? "An outage did not move an email to the fallback"
                : null;
    }

    private boolean mustFailOver(SimulatedEmail email) {
        return fault.scope() == Scope.PROVIDER
                && (reply.is(Meaning.UNAVAILABLE, Meaning.QUOTA, Meaning.SERVER_ERROR, Meaning.LOST)
                        || (reply.is(Meaning.UNKNOWN)
                                && (reply.stage() == Stage.MAIL
                                        || (reply.stage() == Stage.MESSAGE && isInPlainOutage(email)))));
    }

    /** An email that has been failing for five minutes, without using up attempts, is no secret. */
    private String checkReports(SimulatedEmail email) {
        if (failures(email) == 0 || email.stored.progress().attempts() > 0 || isLeftOutOfReports()) {
            return null;
        }
        Duration from = email.tries.getFirst().at().plusMinutes(5).plus(scenario.databaseOutage);
        Duration until = Collections.min(List.of(email.endedAt.minusSeconds(1), fault.end(), Scenario.WATCHED));
        if (from.compareTo(until) >= 0) {
            return null;
        }
        if (!simulation.shownAsNormal.subSet(from, until).isEmpty()) {
            return "The console said \"Sending normally\" while an email was stuck";
        }
        return simulation.alerts.stream().noneMatch(alert -> alert.at().compareTo(from) <= 0)
                ? "Nobody was alerted about a stuck email"
                : null;
    }

    /** Beyond its attempts, each email may cost a few writes an hour. Probes and uncertain emails stay awake, and cost more. */
    private String checkWrites() {
        if (simulation.usesKafka && simulation.emails.stream().anyMatch(Promises::hasTimedOut)) {
            return null; // a consumer cannot skip a slow domain's records, so it puts their emails back every second
        }
        long attempts = simulation.emails.stream()
                .mapToLong(email -> email.tries.size())
                .sum();
        long hours = simulation.emails.stream()
                .mapToLong(email -> (1 + age(email).toHours()) * (isUncertain(email) ? 40 : 1))
                .sum();
        long allowed =
                (25 * attempts + 10 * hours + 200 * (10 + simulation.now().toMinutes()))
                        * simulation.processes
                        * (simulation.usesKafka ? 3 : 1);
        return simulation.store.writes > allowed
                ? "Waiting is not cheap: " + simulation.store.writes + " writes, against " + allowed
                : null;
    }

    /** That is greylisting, and throttling that makes progress. A job is too short to find out that it makes none. */
    private boolean isLeftOutOfReports() {
        return reply.is(Meaning.GREYLISTING)
                || (scenario.fallbackReply != null && scenario.fallbackReply.is(Meaning.GREYLISTING))
                || isPaced()
                || (reply.is(Meaning.RATE_LIMIT) && fault.scope() != Scope.PROVIDER && scenario.restarts > 3);
    }

    private static boolean hasTimedOut(SimulatedEmail email) {
        return email.tries.stream().anyMatch(each -> each.outcome().reply().code() == 0);
    }

    private boolean isPaced() {
        return fault.scope() == Scope.RATE || fault.scope() == Scope.ROLLING_QUOTA;
    }

    private boolean isOneProcess() {
        return simulation.processes == 1 && crashes() == 0 && scenario.restarts == 0;
    }

    private boolean isFiltered(SimulatedEmail email) {
        return scenario.filter != null && scenario.filter.affects().test(email);
    }

    private static boolean isUncertain(SimulatedEmail email) {
        return email.stored.progress().uncertain();
    }

    private static long failures(SimulatedEmail email) {
        return email.tries.stream()
                .filter(each -> each.provider().equals("primary") && isFailure(each))
                .count();
    }

    private String checkDuplicates(SimulatedEmail email) {
        long copies = email.copiesDelivered();
        if (email.state() == MailState.SENT && copies == 0) {
            return "An email is marked as sent, but was never accepted";
        }
        if (copies > 1 && !email.stored.progress().uncertain()) {
            return "An email was repeated without being marked as uncertain";
        }
        boolean isRepeatDeduplicated = simulation.primary.hasKeys
                && !email.reached("fallback")
                && age(email).toHours() < 23;
        if (copies > (isRepeatDeduplicated ? 1 : 3 + crashes())) {
            return "Retries end: an email was delivered too often";
        }
        return null;
    }

    private int crashes() {
        return scenario.crashes + (scenario.databaseOutage.toSeconds() > 30 ? 1 : 0); // leases run out
    }

    private static Duration age(SimulatedEmail email) {
        return email.endedAt.minus(email.enqueuedAt);
    }

    private static boolean isFailure(Try attempt) {
        return !(attempt.outcome() instanceof SendOutcome.Delivered);
    }
}
