package dev.bookpost.application.outbox.bounces;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.BounceDiagnosis;
import dev.bookpost.domain.outbox.bounces.BounceReport;
import dev.bookpost.domain.outbox.bounces.BounceRepository;
import dev.bookpost.domain.outbox.bounces.KnownEmail;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Records a bounce or complaint, if it proves that it is about an email that we sent to that recipient. */
@NullMarked
public final class RecordBounceUseCase {

    /** Whether a report was recorded, or why not. */
    public enum Result {
        RECORDED,
        NOT_A_BOUNCE,
        NO_RECIPIENT,
        NO_TRACKING_CODE,
        UNMATCHED,
        ALREADY_RECORDED
    }

    private final BounceRepository bounces;
    private final UnaryOperator<List<NewBounce>> writer;

    public RecordBounceUseCase(BounceRepository bounces) {
        this(bounces, bounces::add);
    }

    /** @param writer does {@link BounceRepository#add}, and whatever must go with it, such as storing events */
    public RecordBounceUseCase(BounceRepository bounces, UnaryOperator<List<NewBounce>> writer) {
        this.bounces = bounces;
        this.writer = writer;
    }

    /** Returns whether the report was recorded, or why not. Unmatched, forged and repeated reports change nothing. */
    public Result process(BounceReport report) {
        if (report.type() == BounceType.NONE) {
            return Result.NOT_A_BOUNCE;
        }
        if (recipientOf(report).isEmpty()
                && (report.type() != BounceType.COMPLAINT || report.codes().isEmpty())) {
            return Result.NO_RECIPIENT;
        }
        if (report.codes().isEmpty()) {
            return Result.NO_TRACKING_CODE;
        }
        List<Match> matches = List.copyOf(match(List.of(report)).values());
        if (matches.isEmpty()) {
            return Result.UNMATCHED;
        }
        return record(matches) ? Result.RECORDED : Result.ALREADY_RECORDED;
    }

    /** Records what the application itself has learned about an email, and so needs no proof. Returns whether that was new. */
    public boolean recordTrusted(TrackedMail email, BounceType type, String explanation) {
        boolean mayHaveLeft =
                email.state() == MailState.SENT || email.state() == MailState.SENDING || email.uncertain();
        KnownEmail known = bounces.find(List.of(email.id())).get(email.id());
        if (type == BounceType.NONE
                || !mayHaveLeft
                || known == null
                || known.recorded().contains(type)) {
            return false;
        }
        boolean isComplaint = type == BounceType.COMPLAINT;
        String words = new Reply(0, explanation).withoutAddresses();
        String stated = isComplaint ? null : BounceDiagnosis.status(words);
        String status = type == BounceType.SOFT ? BounceDiagnosis.refine(stated, words) : stated;
        BounceDetails details = BounceDetails.of(isComplaint ? "" : explanation, false, false);
        return record(List.of(new Match(known, new NewBounce(email.id(), type, status, details, true))));
    }

    /** A report, and the email that it is about. */
    record Match(KnownEmail email, NewBounce bounce) {}

    /** Returns the matches of those reports that have one. */
    Map<BounceReport, Match> match(List<BounceReport> reports) {
        KnownEmails emails = KnownEmails.read(bounces, reports.stream().flatMap(report -> report.codes().stream()));
        Map<BounceReport, Match> matches = new LinkedHashMap<>();
        List<BounceReport> others = new ArrayList<>();
        for (BounceReport report : reports) {
            emailOf(report, emails.of(report.codes()))
                    .ifPresentOrElse(
                            email -> matches.put(report, toMatch(email, report, true)), () -> others.add(report));
        }
        matches.putAll(matchCombined(others));
        return matches;
    }

    /** Any recipient of a combined message could forge a report about another, so it is recorded without any effect. */
    private Map<BounceReport, Match> matchCombined(List<BounceReport> reports) {
        Map<String, List<TrackingCode>> siblings = bounces.findCombined(reports.stream()
                .flatMap(report -> report.codes().stream())
                .map(TrackingCode::text)
                .collect(Collectors.toSet()));
        KnownEmails emails =
                KnownEmails.read(bounces, siblings.values().stream().flatMap(List::stream));
        Map<BounceReport, Match> matches = new LinkedHashMap<>();
        for (BounceReport report : reports) {
            report.codes().stream()
                    .flatMap(code -> emails.of(siblings.getOrDefault(code.text(), List.of())).stream())
                    .filter(email -> isNamed(email, report))
                    .findFirst()
                    .ifPresent(email -> matches.put(report, toMatch(email, report, false)));
        }
        return matches;
    }

    /** A report can quote several emails. Mailbox providers often remove or mask the address of the person who complained. */
    private static Optional<KnownEmail> emailOf(BounceReport report, List<KnownEmail> quoted) {
        boolean isHidden = report.type() == BounceType.COMPLAINT
                && recipientOf(report)
                        .filter(address -> !address.value().startsWith("redacted@"))
                        .isEmpty();
        return quoted.stream()
                .filter(email ->
                        isHidden ? email.recipient().equals(quoted.getFirst().recipient()) : isNamed(email, report))
                .min(Comparator.comparing(email -> email.recorded().contains(report.type())));
    }

    private static boolean isNamed(KnownEmail email, BounceReport report) {
        return recipientOf(report).equals(Optional.of(email.recipient()));
    }

    private static Optional<EmailAddress> recipientOf(BounceReport report) {
        return Optional.ofNullable(report.recipient()).flatMap(EmailAddress::parseAnyHost);
    }

    private static Match toMatch(KnownEmail email, BounceReport report, boolean isVerified) {
        BounceType type = report.type() == BounceType.HARD && !isVerified ? BounceType.SOFT : report.type();
        return new Match(email, new NewBounce(email.id(), type, report.status(), report.details(), isVerified));
    }

    /** Returns whether any was new. A second bounce of an uncertain email may be about a later attempt, so it is written after the first. */
    boolean record(List<Match> matches) {
        Set<Map.Entry<UUID, BounceType>> seen = new HashSet<>();
        List<NewBounce> first = new ArrayList<>();
        List<Match> later = new ArrayList<>();
        for (Match match : matches.stream().distinct().toList()) {
            NewBounce bounce = match.bounce();
            if (match.email().awaits(bounce.type()) && seen.add(Map.entry(bounce.emailId(), bounce.type()))) {
                first.add(bounce);
            } else if (match.email().isUncertain() && bounce.type() != BounceType.COMPLAINT) {
                later.add(match);
            }
        }
        boolean isNews = !first.isEmpty() && !writer.apply(first).isEmpty();
        return (!later.isEmpty() && record(later)) || isNews;
    }
}
