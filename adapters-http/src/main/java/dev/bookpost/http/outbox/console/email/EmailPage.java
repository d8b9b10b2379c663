package dev.bookpost.http.outbox.console.email;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.operations.EmailStatus;
import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.outbox.resend.CopyRequest;
import dev.bookpost.application.outbox.resend.ResendInfo;
import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.actionlog.LogEntry;
import dev.bookpost.domain.outbox.bounces.SuppressedAddress;
import dev.bookpost.domain.outbox.capture.Captures;
import dev.bookpost.domain.outbox.capture.MailPreview;
import dev.bookpost.domain.outbox.resend.ResendRefusal;
import dev.bookpost.domain.outbox.rules.RecipientLimit;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.http.outbox.console.inbox.MessageFacts;
import dev.bookpost.http.outbox.console.visit.ConsoleError;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import dev.bookpost.http.outbox.console.visit.Search;
import dev.bookpost.http.outbox.console.visit.Visit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Shows what happened to one email.
 *
 * @param name its recipient's, if the host knows one
 * @param latestAct what an operator last did with it, if anything
 * @param message null if it has no contents that this visitor may see, or they are too large to take apart
 * @param correctedAddress the one that its recipient has now, if that is another
 * @param suppression that of the recipient's current address, or null
 * @param objection why it cannot be requeued, if it is dead
 */
public record EmailPage(
        Visit visit,
        EmailStatus email,
        @Nullable String name,
        @Nullable String subject,
        @Nullable LogEntry latestAct,
        boolean hidesContents,
        ResendInfo resend,
        @Nullable MessageFacts message,
        @Nullable String correctedAddress,
        @Nullable SuppressedAddress suppression,
        OperatorRepository.@Nullable Objection objection,
        boolean isPaused) {

    /** Taking a message apart needs several times its size. */
    private static final int MAX_LISTED_BYTES = 8 * 1024 * 1024;

    /** How one attempt is shown: a CSS class, an icon, and the end of its text's key. */
    public record Step(String tone, String icon, String key) {}

    public static ConsoleResponse show(Visit visit) {
        Operations operations = visit.operations();
        UUID id = visit.parameters().id();
        TrackedMail mail = operations.emails().find(id).orElseThrow(ConsoleError::notFound);
        boolean isPaused = operations.status().isPaused();
        if (visit.parameters().first("shown").equals(versionOf(mail, isPaused))) {
            return new ConsoleResponse(204, Map.of(), new byte[0]);
        }
        ResendInfo resend = visit.resending(resends -> resends.info(id));
        boolean hidesContents = resend.hidesContents() || operations.details().hidesContents(id);
        Optional<Mail> contents = hidesContents ? Optional.empty() : contentsOf(visit, id);
        MailPreview preview = visit.host().preview();
        String corrected = visit.host().correctedAddresses(List.of(mail)).get(id);
        return visit.livePage(
                "email",
                visit.words().title(mail.kind()),
                new EmailPage(
                        visit,
                        operations.details().withStatus(List.of(mail)).getFirst(),
                        visit.host().names(List.of(mail)).get(mail.recipient()),
                        Optional.ofNullable(visit.subjectsOf(List.of(mail)).get(id))
                                .or(() -> contents.filter(MessageContent::isPayloadOf)
                                        .flatMap(preview::subjectOf))
                                .orElse(null),
                        operations.log().latestAbout(id).orElse(null),
                        hidesContents,
                        resend,
                        contents.filter(whole -> whole.contents().length() <= MAX_LISTED_BYTES)
                                .flatMap(preview::messageOf)
                                .map(parsed -> MessageFacts.of(parsed, preview))
                                .orElse(null),
                        corrected,
                        operations
                                .suppressed()
                                .find(requireNonNullElse(corrected, mail.recipient()))
                                .orElse(null),
                        mail.state() == MailState.DEAD
                                ? operations.losses().objectionToRequeue(id).orElse(null)
                                : null,
                        isPaused));
    }

    /** Changes when a queued email's page does. Until then, a refresh leaves the preview and the visitor's focus alone. */
    private static String versionOf(TrackedMail mail, boolean isPaused) {
        return Integer.toHexString(
                Objects.hash(mail.state().name(), mail.log().size(), mail.nextAttemptAt(), isPaused));
    }

    /** Returns the URL from which the page refreshes itself, or null unless the email is queued. */
    public @Nullable String refreshLink() {
        TrackedMail mail = email.mail();
        return mail.finishedAt() != null || mail.state() == MailState.DEAD
                ? null
                : visit.link("/mails/" + mail.id())
                        + visit.search()
                                .with("shown", versionOf(mail, isPaused))
                                .queryString();
    }

    private static Optional<Mail> contentsOf(Visit visit, UUID id) {
        return visit.operations().details().contents(id).or(() -> visit.resending(resends -> resends.contents(id)));
    }

    public static ConsoleResponse act(Visit visit) {
        UUID id = visit.parameters().id();
        String action = visit.parameters().first("do");
        if (action.equals("copy")) {
            return sendCopy(visit, id);
        }
        Optional<ConsoleResponse> question =
                action.equals("discard") ? DiscardQuestion.askIfNeeded(visit, id) : Optional.empty();
        if (question.isPresent()) {
            return question.get();
        }
        switch (action) {
            case "dismiss" ->
                visit.dismissing(dismissals -> {
                    dismissals.dismiss(id);
                    return id;
                });
            case "discard" ->
                ConsoleError.requireDone(visit.operations().control().discard(id));
            default -> ConsoleError.requireDone(visit.operations().control().requeue(id, action.equals("lift")));
        }
        return visit.redirect("/mails/" + id + visit.search().queryString());
    }

    private static ConsoleResponse sendCopy(Visit visit, UUID id) {
        EmailAddress address = visit.parameters().all("address").isEmpty()
                ? null
                : EmailAddress.parseAnyHost(visit.parameters().first("address"))
                        .orElseThrow(() -> ConsoleError.invalid("console.address.invalid", "address"));
        int knownCopies = requireNonNullElse(
                visit.parameters().parse("copies", "fault.unreadable", Integer::valueOf), Integer.MAX_VALUE);
        CopyRequest request = new CopyRequest(
                address,
                visit.parameters().first("correct").equals("true"),
                knownCopies,
                visit.parameters().first("open").equals("true"));
        try {
            UUID copyId =
                    visit.resending(resends -> resends.sendCopy(id, request)).id();
            return visit.redirect("/mails/" + copyId + visit.search().queryString());
        } catch (ConsoleError e) {
            throw address != null && e.key().equals(ResendRefusal.SUPPRESSED.textKey()) ? e.inField("address") : e;
        }
    }

    public static ConsoleResponse preview(Visit visit) {
        return contentsOf(visit, visit.parameters().id())
                .flatMap(mail -> visit.host().preview().show(mail, MailPreview.Part.HTML))
                .map(visit.host()::previewResponse)
                .orElseGet(() -> noPreview(visit));
    }

    /** A frame cannot show the error page, and an email is often sent between the requests for its page and its preview. */
    private static ConsoleResponse noPreview(Visit visit) {
        TrackedMail mail =
                visit.operations().emails().find(visit.parameters().id()).orElseThrow(ConsoleError::notFound);
        ResendRefusal why = mail.finishedAt() == null
                ? null
                : visit.resending(resends -> resends.info(mail.id())).whyNoContents();
        ConsoleResponse note = ConsoleResponse.sandboxed("<!doctype html><p style=\"font-family: sans-serif\">"
                + visit.text(why == null ? "mail.preview.none" : keyOfMissingContents(why)));
        return new ConsoleResponse(404, note.headers(), note.body());
    }

    /** Returns what to do about the email, in order. */
    public List<String> advice() {
        boolean isOutdated =
                resend.refusal() == ResendRefusal.OUTDATED || objection == OperatorRepository.Objection.SUPERSEDED;
        return new Advice(
                        visit.words(), email, correctedAddress, suppression, resend.whyNoContents() == null, isOutdated)
                .lines();
    }

    /** Whether the form for another address is shown again, and its box was ticked. */
    public boolean isCorrection() {
        return !visit.parameters().mistakes().isEmpty()
                && visit.parameters().first("correct").equals("true");
    }

    /** Returns the heading of the email's bounce or complaint in its history. */
    public String bounceTitle() {
        if (email.failure() != null) {
            return visit.text("mail.failed");
        }
        return visit.text(email.mail().bounced() ? "outcome.bounced" : "bounce.COMPLAINT");
    }

    /**
     * Returns the value of {@code do} that requeues a dead email, unless that would be refused. An address is unblocked here only if
     * nothing has to be asked or done first.
     */
    public Optional<String> requeueAction() {
        if (email.mail().state() != MailState.DEAD) {
            return Optional.empty();
        }
        boolean isSimpleToUnblock = suppression == null || !(suppression.isListed() || suppression.hasComplained());
        if (objection == OperatorRepository.Objection.SUPPRESSED && isSimpleToUnblock) {
            return Optional.of("lift");
        }
        return objection == null ? Optional.of("requeue") : Optional.empty();
    }

    /** Whether to offer a copy to the email's own recipient. A dead email has one button to send it again. */
    public boolean offersCopy() {
        return resend.refusal() == null && requeueAction().isEmpty();
    }

    /** Whether the email looks lost, although sending it again could give its recipient two. */
    public boolean risksDuplicate() {
        return email.mayHaveArrived() || email.loss().isRepaired();
    }

    /** Returns the link that finds the email's recipient under Suppressions. */
    public String linkToSuppression() {
        return visit.link("/suppressions")
                + new Search(Map.of())
                        .with(
                                "q",
                                requireNonNullElse(
                                        correctedAddress, email.mail().recipient()))
                        .queryString();
    }

    /** Whether the email can be discarded, as it can after its sender has crashed. */
    public boolean offersDiscard() {
        return visit.operations().control().canDiscard(email.mail());
    }

    /** Returns the key that says why a finished email has no contents. Without the privilege, none have been kept. */
    public static String keyOfMissingContents(ResendRefusal why) {
        return (why == ResendRefusal.NO_PRIVILEGE ? ResendRefusal.NOT_KEPT : why).textKey();
    }

    /** Returns what is known about a related email at its provider. */
    public EmailStatus statusOf(TrackedMail other) {
        return visit.operations().details().withStatus(List.of(other)).getFirst();
    }

    /** Returns a related email's kept subject, or else the name of its kind. */
    public String titleOf(TrackedMail other) {
        return visit.subjectsOf(List.of(other))
                .getOrDefault(other.id(), visit.words().title(other.kind()));
    }

    /** Returns the attempts since the operator's action, or the earlier ones, newest first. */
    public List<Attempt> attempts(boolean sinceAct) {
        return email.mail().log().reversed().stream()
                .filter(attempt ->
                        sinceAct == (latestAct == null || !attempt.at().isBefore(latestAct.at())))
                .toList();
    }

    /** Returns how to show an entry of the email's log. */
    public static Step stepOf(Attempt attempt) {
        if (Captures.isCapture(attempt)) {
            return new Step("off", "x", "captured");
        }
        if (RecipientLimit.NOTE.text().equals(attempt.text())) {
            return new Step("bad", "alert", "stopped");
        }
        if (attempt.recordsNoAttempt()) {
            return new Step("wait", "clock", "held");
        }
        if (attempt.code() / 100 == 2) {
            return new Step("ok", "ok", "accepted");
        }
        // An SMTP reply starts with its code. An HTTP status does not say whether a failure is permanent.
        if (attempt.code() > 0 && !String.valueOf(attempt.text()).matches("\\d.*")) {
            return new Step("wait", "clock", "error");
        }
        return attempt.code() >= 500
                ? new Step("bad", "alert", "refused")
                : new Step("wait", "clock", attempt.code() > 0 ? "later" : "silent");
    }
}
