package dev.bookpost.application.outbox.alerts;

import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.bounces.BounceCause;
import dev.bookpost.domain.outbox.health.AlertText;
import dev.bookpost.domain.outbox.health.Losses;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.health.RepeatedLosses;
import dev.bookpost.domain.outbox.health.ResendDeadlines;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Builds a sentence such as "Since 3 Mar 09:12 UTC, 8 emails are delayed (554 Spam) and 3 emails have expired." */
@NullMarked
final class ReportText {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("d MMM HH:mm 'UTC'", Locale.ENGLISH).withZone(ZoneOffset.UTC);
    private static final int MOST_REPLIES = 3;

    /** Keeps long replies from crowding the counts out of a message. */
    private static final int MAX_REPLY_LENGTH = 250;

    private final List<String> parts = new ArrayList<>();
    private String conclusion = "";

    ReportText delayed(DelayedEmails delayed) {
        Stream<String> replies = delayed.causes().stream().map(DelayedEmails.Cause::reply);
        return add(delayed.count(), "is delayed", "are delayed", replies);
    }

    ReportText sentLate(int emails, String reply) {
        return add(emails, "was sent late", "were sent late", Stream.of(reply));
    }

    ReportText lost(Losses losses) {
        for (Losses.Dead group : losses.dead()) {
            String why = describe(group) + (group.reply().isEmpty() ? "" : ": " + group.reply());
            add(group.emails(), "is dead", "are dead", Stream.of(why));
        }
        losses.undelivered().forEach(this::undelivered);
        if (losses.severity() == Losses.Severity.WIDESPREAD) {
            conclusion = " These losses were most of the emails at that time.";
        } else if (losses.severity() == Losses.Severity.REPEATED) {
            conclusion = " One address has lost at least " + RepeatedLosses.SERIOUS_FROM + " emails.";
        }
        return add(losses.expired(), "has expired", "have expired", Stream.empty())
                .add(losses.discarded(), "was discarded", "were discarded", Stream.empty())
                .add(losses.resent(), "was resent", "were resent", Stream.empty());
    }

    /** Says how long the operator has for the undelivered emails, if any are kept. */
    void resendable(ResendDeadlines deadlines) {
        if (deadlines.emails() > 0) {
            conclusion += " Undelivered emails with kept contents can be resent until " + TIME.format(deadlines.first())
                    + ".";
        }
    }

    private void undelivered(Losses.Undelivered group) {
        Stream<String> details = group.details().stream();
        switch (group.type()) {
            case BOUNCED -> add(group.emails(), "has bounced", "have bounced", details.map(BounceCause::describe));
            case NOT_SENT ->
                add(group.emails(), "was not sent by the provider", "were not sent by the provider", details);
            case SUPPRESSED -> add(group.emails(), "was skipped", "were skipped", Stream.of("suppressed address"));
        }
    }

    private ReportText add(int emails, String singular, String plural, Stream<String> details) {
        if (emails > 0) {
            String detail = details.filter(text -> !text.isEmpty())
                    .distinct()
                    .limit(MOST_REPLIES)
                    .map(text -> AlertText.shorten(text, MAX_REPLY_LENGTH))
                    .collect(Collectors.joining("; "));
            parts.add(number(emails)
                    + (emails == 1 ? " email " + singular : " emails " + plural)
                    + (detail.isEmpty() ? "" : " (" + detail + ")"));
        }
        return this;
    }

    /** Formats a count that a store may have cut off. */
    static String number(int emails) {
        return String.format(
                Locale.ENGLISH,
                emails < Overview.MOST_COUNTED ? "%,d" : "over %,d",
                Math.min(emails, Overview.MOST_COUNTED - 1));
    }

    private static String describe(Losses.Dead group) {
        return switch (group.reason()) {
            case REFUSED -> "rejected";
            case NO_SUCH_ADDRESS, SUPPRESSED -> "no such address";
            case ATTEMPTS ->
                group.uncertain() == group.emails()
                        ? "an attempt ended without a reply"
                        : "too many failed attempts" + (group.uncertain() > 0 ? ", or no reply" : "");
            case GIVEN_UP, TOO_OLD -> "still failing when retries ended";
            case LOST -> "the sender crashed on every attempt";
            case UNSENDABLE -> "could not be built";
            case ROLLED_BACK -> "its transaction rolled back";
            case OPERATOR -> "over the limit per recipient";
        };
    }

    ReportText rolledBack(int emails) {
        conclusion = " That is usually right. To send one anyway, resend it in the console, under Dead.";
        return add(
                emails,
                "was not sent, because its transaction rolled back",
                "were not sent, because their transactions rolled back",
                Stream.empty());
    }

    boolean isEmpty() {
        return parts.isEmpty();
    }

    String sentence(Instant since) {
        return "Since " + TIME.format(since) + ", " + (isEmpty() ? "no email has died or expired" : list()) + "."
                + conclusion;
    }

    private String list() {
        String others = String.join(", ", parts.subList(0, parts.size() - 1));
        return (others.isEmpty() ? "" : others + " and ") + parts.getLast();
    }
}
