package dev.bookpost.application.studio.emails;

import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.application.studio.bookingfacts.Remarks;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingState.Status;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.BookingTerms.Mark;
import dev.bookpost.domain.studio.changepolicy.ChangePolicy;
import dev.bookpost.domain.studio.emails.BookingMails;
import dev.bookpost.domain.studio.emails.BookingMails.Contents;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.Notice;
import dev.bookpost.domain.studio.profile.MailWords;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.text.Times;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Queues the emails about one booking, completed with its own deadline, its teacher and its cost. These are added as
 * text, so that the payload keeps the shape that earlier releases can send.
 */
@NullMarked
public record BookingEmails(BookingFacts facts) {

    /** Queues an email about the booking's new status or, if it was moved, its new time. */
    public void sendUpdate(NewMail email, ChangePolicy policy, boolean moved) {
        Booking booking = policy.booking();
        Texts texts = new Texts(email.locale());
        Remarks remarks = new Remarks(facts, texts);
        List<String> sentences = new ArrayList<>();
        List<String> overlaps = moved && policy.terms().has(Mark.MOVED_BY_STUDIO)
                ? remarks.overlaps(List.of(booking), booking.state().fixedAt())
                : List.of();
        if (moved) {
            sentences.add(texts.get(whoMoved(policy)));
            sentences.addAll(overlaps);
        }
        sentences.addAll(remarks.releasedTime(booking, policy.resource()));
        if (booking.state().isLive()) {
            sentences.addAll(teacherUnlessCalledOff(policy, remarks, moved));
            if (booking.details().seriesId() != null) {
                facts.mark(booking.id(), Mark.EMAILED_SEPARATELY);
            }
        }
        if (!moved) { // a move takes its visit along, and naming it again would read like a second charge
            sentences.addAll(remarks.cost(
                    List.of(booking), policy.resource(), booking.state().fixedAt()));
        }
        if (!moved || !booking.details().movedLate()) { // the sentence about a late move has said so already
            sentences.addAll(remarks.deadline(
                    policy.resource(), List.of(booking), booking.state().fixedAt()));
        }
        MailWords words = wordsFor(email, policy, texts);
        if (!moved) {
            words = withRestOfCourse(words, policy, remarks, booking.state().fixedAt());
        }
        // The second paragraph usually says that nothing else has changed.
        boolean isAll = overlaps.isEmpty() && !hasOtherNews(email, policy);
        send(email, policy, isAll ? words : new MailWords(words.subject(), words.first(), ""), sentences);
    }

    /** Whether a moved booking has a substitute at either time, or new details that its member has not been told. */
    private boolean hasOtherNews(NewMail email, ChangePolicy policy) {
        if (!email.kind().equals(BookingMails.CHANGED)) {
            return false;
        }
        Booking booking = policy.booking();
        Resource resource = policy.resource();
        Instant before = ((Contents) email.contents()).before().start();
        return !facts.teacher(resource, booking.slot())
                        .equals(resource.requirements().teacher())
                || facts.tx().notices().hasChangesOrSubstitute(booking, before);
    }

    /**
     * Queues an email about a booking as it is now, without a change to report. Its time must not be called off.
     *
     * @param opening the sentences to start with
     */
    public void sendCurrent(NewMail email, ChangePolicy policy, List<String> opening, Instant now) {
        Booking booking = policy.booking();
        Resource resource = policy.resource();
        Texts texts = new Texts(email.locale());
        Remarks remarks = new Remarks(facts, texts);
        List<String> sentences = new ArrayList<>(opening);
        sentences.addAll(remarks.releasedTime(booking, resource));
        if (booking.state().isLive()) {
            sentences.addAll(remarks.newLength(resource, List.of(booking.slot())));
            sentences.addAll(remarks.teachers(resource, List.of(booking.slot())));
            sentences.addAll(remarks.onlyThisDate(resource, booking.slot()));
        }
        // A confirmation adds a calendar entry that later emails must update.
        // A request stays part of its series' one decision.
        if (booking.state().status() == Status.CONFIRMED && booking.details().seriesId() != null) {
            facts.mark(booking.id(), Mark.EMAILED_SEPARATELY);
        }
        sentences.addAll(remarks.cost(List.of(booking), resource, now));
        sentences.addAll(remarks.deadline(resource, List.of(booking), now));
        send(email, policy, withRestOfCourse(wordsFor(email, policy, texts), policy, remarks, now), sentences);
    }

    /** The remark has a paragraph of its own, so that it is not overlooked. */
    private static MailWords withRestOfCourse(MailWords words, ChangePolicy policy, Remarks remarks, Instant now) {
        return policy.booking().state().isLive()
                ? withParagraph(words, String.join(" ", remarks.restOfCourse(policy.booking(), policy.resource(), now)))
                : words;
    }

    private static List<String> teacherUnlessCalledOff(ChangePolicy policy, Remarks remarks, boolean moved) {
        Resource resource = policy.resource();
        Slot slot = policy.booking().slot();
        return resource.isCalledOff(slot) && !ChangePolicy.isAttended(policy.booking())
                ? List.of(remarks.texts().get(resource.rules().isClosed(slot) ? "booking.CLOSED" : "booking.DROPPED"))
                : Stream.concat(
                                remarks.teachers(resource, List.of(slot)).stream(),
                                moved ? remarks.substituting(resource, slot).stream() : Stream.empty())
                        .toList();
    }

    private static String whoMoved(ChangePolicy policy) {
        if (policy.terms().has(Mark.MOVED_BY_STUDIO)) {
            return "remark.moved.studio";
        }
        return policy.booking().details().movedLate() ? "remark.moved.late" : "remark.moved.member";
    }

    /** Some cases have a standard text, because the studio's own assumes that the member cancelled a booking, or that the time is still ahead. */
    private static MailWords wordsFor(NewMail email, ChangePolicy policy, Texts texts) {
        Contents contents = (Contents) email.contents();
        MailWords words = contents.words();
        String hello =
                contents.memberName() == null ? texts.get("mail.hello.nameless") : texts.get("mail.hello", "{name}");
        if (policy.booking().wasCancelledAfterwards()) {
            return new MailWords(words.subject(), texts.get("mail.text.afterwards", hello), words.second());
        }
        if (policy.terms().has(Mark.OFFER_DECLINED)) {
            return new MailWords(
                    texts.get("waitlist.declined.subject", "{when}", "{what}"),
                    texts.get("mail.text.OFFER_DECLINED", hello),
                    words.second());
        }
        return Stream.of(Mark.CANCELLED_BY_DESK, Mark.OFFER_EXPIRED)
                .filter(policy.terms()::has)
                .map(mark -> new MailWords(words.subject(), texts.get("mail.text." + mark, hello), words.second()))
                .findFirst()
                .orElse(words);
    }

    /** A reminder has no balance, which would be out of date by the time it is sent. */
    public void sendReminder(NewMail email, ChangePolicy policy) {
        Remarks remarks = new Remarks(facts, new Texts(email.locale()));
        List<String> teacher =
                remarks.teachers(policy.resource(), List.of(policy.booking().slot()));
        send(email, policy, ((Contents) email.contents()).words(), teacher);
    }

    private void send(NewMail email, ChangePolicy policy, MailWords words, List<String> sentences) {
        Contents contents = rewrite(
                (Contents) email.contents(), withParagraph(words, String.join(" ", sentences)), policy.freeUntil());
        facts.tx().outbox().add(withContents(email, contents));
    }

    /**
     * Asks staff to decide on a booking, or on all dates of a series. The email shows the first date but belongs to the
     * last, so it is not withdrawn when only the first one is cancelled or expires.
     */
    public void requestApproval(List<Booking> dates, Resource resource, Member member, EmailAddress to, Locale locale) {
        Booking last = dates.getLast();
        Contents contents = (Contents) BookingMails.toApprove(dates.getFirst(), resource, member, to, locale)
                .contents();
        Texts texts = new Texts(locale);
        // An invisible word joiner keeps a note such as "{when}" from being filled in as a placeholder.
        String note = dates.getFirst().note().replace("{", "{\u2060");
        MailWords words = withParagraph(
                withParagraph(contents.words(), describeRequest(dates, resource, texts)),
                note.isEmpty() ? "" : texts.get("remark.note", note));
        facts.tx()
                .outbox()
                .add(new NewMail(
                        BookingMails.TO_APPROVE,
                        last.id(),
                        null,
                        to,
                        locale,
                        rewrite(contents, words, contents.freeCancelUntil()),
                        null,
                        last.state().holdUntil()));
    }

    /** Tells staff what one decision covers. For a single date, that is only the time that it replaces, if any. */
    public String describeRequest(List<Booking> dates, Resource resource, Texts texts) {
        Times times = new Times(texts, resource.rules().zone());
        return dates.size() == 1
                ? String.join(" ", new Remarks(facts, texts).releasedTime(dates.getFirst(), resource))
                : texts.get(
                        resource.isCourse() ? "course.request" : "series.request",
                        dates.size(),
                        times.day(dates.getFirst().slot().start()),
                        times.day(dates.getLast().slot().start()));
    }

    /** Returns the payload of an email about some times of a resource, with the names in the reader's language. */
    public static Notice notice(
            Resource resource, Locale locale, List<Slot> slots, String detail, String path, Instant fixedAt) {
        return new Notice(
                resource.studio().letterhead(locale),
                resource.name().in(locale),
                resource.rules().zone(),
                slots,
                detail,
                path,
                fixedAt);
    }

    static NewMail withContents(NewMail email, Record contents) {
        return new NewMail(
                email.kind(),
                email.reference(),
                email.group(),
                email.recipient(),
                email.locale(),
                contents,
                email.dueAt(),
                email.expiresAt(),
                email.bulk());
    }

    static MailWords withParagraph(MailWords words, String paragraph) {
        return paragraph.isEmpty()
                ? words
                : new MailWords(words.subject(), words.first() + "\n\n" + paragraph, words.second());
    }

    private static Contents rewrite(Contents old, MailWords words, Instant freeCancelUntil) {
        return new Contents(
                old.studio(),
                words,
                old.bookingId(),
                old.revision(),
                old.state(),
                old.memberName(),
                old.resource(),
                old.location(),
                old.zone(),
                old.memberZone(),
                old.slot(),
                old.before(),
                freeCancelUntil,
                old.token(),
                old.neverInCalendar());
    }
}
