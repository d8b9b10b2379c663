package dev.bookpost.smtp.studio;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.BookingState.Status;
import dev.bookpost.domain.studio.emails.BookingMails;
import dev.bookpost.domain.studio.emails.MemberMails;
import dev.bookpost.domain.studio.notice.Notice;
import dev.bookpost.domain.studio.notice.SeriesNotice;
import dev.bookpost.domain.studio.notice.SummaryNotice;
import dev.bookpost.domain.studio.profile.MailWords;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.text.Times;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.smtp.studio.MailText.Look;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.simplejavamail.api.email.CalendarMethod;

/**
 * What each kind of mail says. The words around those of the studio stand in the catalogue, under the name of the kind.
 *
 * @param publicUrl where links lead, without a slash at its end
 */
record MailTexts(String publicUrl) {

    MailText member(MemberMails.Contents member, Locale locale) {
        Texts texts = new Texts(locale);
        String text = member.text();
        String studio = member.studio().name();
        MailWords words = member.words().filled(Map.of("{studio}", studio));
        String link = publicUrl + member.page() + (member.token() == null ? "" : "?token=" + member.token());
        return new MailText(
                texts, member.studio(), Look.DONE, words, texts.get(text + ".headline"), texts.get(text + ".state"),
                List.of(texts.get(text + ".headline")), null, texts.get(text + ".button"), link, Map.of(),
                texts.get("mail.why.member", studio), null);
    }

    MailText booking(String kind, BookingMails.Contents booking, Locale locale) {
        Texts texts = new Texts(locale);
        Times times = new Times(texts, booking.zone());
        Slot slot = booking.slot();
        Instant until = booking.state().holdUntil();
        boolean toConfirm = kind.equals(BookingMails.RECEIVED) && booking.token() != null;
        String text = toConfirm ? BookingMails.TO_CONFIRM : kind;
        Look look = switch (kind) {
            case BookingMails.RECEIVED, BookingMails.TO_APPROVE -> Look.WAIT;
            case BookingMails.CHANGED -> Look.NEW;
            case BookingMails.CANCELLED, BookingMails.FAILED -> Look.GONE;
            default -> Look.DONE;
        };
        MailWords words = booking.words().filled(Map.of(
                "{name}", requireNonNullElse(booking.memberName(), ""),
                "{when}", times.dayAndClock(slot.start()),
                "{what}", booking.resource(),
                "{where}", booking.location(),
                "{before}", booking.before() == null ? "" : times.dayAndSpan(booking.before()),
                "{until}", until == null ? "" : times.dayAndClock(until)));
        return new MailText(
                texts, booking.studio(), look, withReason(words, booking.state().reason(), texts),
                (booking.resource() + ", " + booking.location()).replaceFirst(", $", ""), texts.get(text + ".state"),
                List.of(times.format("day.headline", slot.start().atZone(booking.zone())), times.span(slot)),
                booking.resource(),
                texts.get(text + ".button"),
                publicUrl + (toConfirm ? "/confirm?token=" + booking.token()
                        : look == Look.GONE ? "/"
                        : "/bookings/" + booking.bookingId()),
                facts(look == Look.GONE, kind, booking, texts, times),
                texts.get(kind.equals(BookingMails.TO_APPROVE) ? "mail.why.operator" : why(look)),
                kind.equals(BookingMails.REMINDER) ? publicUrl + "/unsubscribe?token=" + booking.token() : null);
    }

    private static MailWords withReason(MailWords words, String reason, Texts texts) {
        return reason == null || reason.isEmpty() ? words : new MailWords(
                words.subject(), words.first() + "\n\n" + texts.get("remark.reason", reason), words.second());
    }

    /** Someone whose booking is pending, declined or cancelled does not have one. */
    private static String why(Look look) {
        return look == Look.GONE || look == Look.WAIT ? "mail.why.request" : "mail.why.booking";
    }

    /** @param gone the booking does not take place */
    private static Map<String, String> facts(
            boolean gone, String kind, BookingMails.Contents booking, Texts texts, Times times) {
        BookingState state = booking.state();
        Map<String, String> facts = new LinkedHashMap<>();
        String zone = texts.get("zone", times.place());
        String day = times.format("day.year", booking.slot().start().atZone(times.zone()));
        facts.put(texts.get("mail.when"),
                texts.get("mail.zoned", texts.get("day.time", day, times.span(booking.slot())), zone));
        if (!gone) {
            facts.put(texts.get("mail.where"), (booking.location() + "\n" + booking.studio().address()).strip());
            facts.values().removeIf(String::isEmpty);
        }
        Times atHome = new Times(texts, booking.memberZone());
        String home = atHome.dayAndSpan(booking.slot());
        if (!gone && booking.freeCancelUntil().isAfter(state.fixedAt())) {
            Instant until = booking.freeCancelUntil();
            facts.put(texts.get("mail.cancel"), texts.get("mail.until", times.dayAndClock(until)));
            home += "\n" + texts.get("mail.elsewhere.until", atHome.dayAndClock(until));
        }
        if (calendarMethod(kind, booking) == CalendarMethod.REQUEST) {
            facts.put(texts.get("mail.calendar"), texts.get("mail.attached"));
        }
        String when = exactTime(state.fixedAt(), texts, times);
        if (state.cancelledBy() == null) {
            facts.put(texts.get("mail.status." + requireNonNullElse(state.failure(), state.status())), when);
        } else {
            facts.put(texts.get("mail.cancelled"), texts.get("mail.cancelled.by." + state.cancelledBy(), when));
        }
        if (!atHome.agree(times, booking.slot().start())) { // last, because every row above is in the studio's zone
            facts.put(texts.get("mail.elsewhere", atHome.place()), home);
        }
        return facts;
    }

    /** @return null: mails of this kind bring no calendar entry, or the booking is not confirmed yet */
    static CalendarMethod calendarMethod(String kind, BookingMails.Contents booking) {
        return switch (kind) {
            case BookingMails.CONFIRMED, BookingMails.CHANGED ->
                booking.state().status() == Status.CONFIRMED ? CalendarMethod.REQUEST : null;
            case BookingMails.RECEIVED -> booking.before() == null ? null : CalendarMethod.CANCEL; // it is given up
            case BookingMails.CANCELLED -> booking.neverInCalendar() ? null : CalendarMethod.CANCEL;
            default -> null;
        };
    }

    /** The title of the kind itself fits both a course and a weekly booking, because lists of emails know only the kind. */
    MailText series(String kind, SeriesNotice series, Locale locale) {
        return notice(kind, series.notice(), locale, kind.replace("series-", series.calendar() == null ? "weekly-" : "course-"));
    }

    MailText notice(String kind, Notice notice, Locale locale) {
        return notice(kind, notice, locale, kind);
    }

    private MailText notice(String kind, Notice notice, Locale locale, String titleKey) {
        Texts texts = new Texts(locale);
        Look look = switch (kind) {
            case Notice.WAITLIST_OFFER, Notice.SERIES_REQUESTED -> Look.WAIT;
            case Notice.TEACHER_CHANGED, Notice.STAFF_LATE_MOVE, SummaryNotice.CLASS_MOVED -> Look.NEW;
            case Notice.WAITLIST_ENDED, Notice.SERIES_CANCELLED, Notice.STAFF_LATE_CANCELLATION,
                    SummaryNotice.SERIES_FAILED, SummaryNotice.CANCELLATION_EXCUSED -> Look.GONE;
            default -> Look.DONE;
        };
        return notice(kind, notice, texts, look, texts.get(titleKey + ".title"),
                texts.get(kind + ".text", notice.detail()), true);
    }

    MailText notice(String kind, Notice notice, Texts texts, Look look, String title, String text, boolean withEnd) {
        Times times = new Times(texts, notice.zone());
        Slot first = notice.slots().getFirst();
        String why = texts.has(kind + ".why") ? kind + ".why" : why(look);
        String reason = kind.equals(Notice.WAITLIST_ENDED) ? notice.detail() : null;
        MailWords words = new MailWords(
                title + ": " + times.dayAndClock(first.start()) + " · " + notice.resource(), text.strip(),
                texts.has(kind + ".more") ? texts.get(kind + ".more") : "");
        return new MailText(
                texts, notice.studio(), look, withReason(words, reason, texts), notice.resource(), title,
                List.of(times.format("day.headline", first.start().atZone(notice.zone())),
                        withEnd ? times.span(first) : times.clock(first.start())),
                notice.resource(), texts.get(kind + ".button"), publicUrl + notice.path(),
                facts(kind, notice, texts, times),
                texts.get(BookingMails.isForStaff(kind) ? "mail.why.subscribed" : why), null);
    }

    private static Map<String, String> facts(String kind, Notice notice, Texts texts, Times times) {
        Map<String, String> facts = new LinkedHashMap<>();
        String dates = notice.slots().stream().map(times::dayAndSpan).collect(Collectors.joining("\n"));
        facts.put(texts.get("mail.when"), dates + "\n" + texts.get("zone", times.place()));
        if (notice.statusFixedAt() != null) {
            String label = switch (kind) {
                case Notice.SERIES_REQUESTED -> "mail.status.PENDING";
                case Notice.SERIES_CANCELLED -> "mail.cancelled";
                case SummaryNotice.SERIES_FAILED -> "mail.status.FAILED";
                case SummaryNotice.CLASS_MOVED -> "mail.status.moved";
                case Notice.SERIES_BOOKED -> "mail.status.CONFIRMED";
                default -> "mail.status.decided";
            };
            facts.put(texts.get(label), exactTime(notice.statusFixedAt(), texts, times));
        }
        return facts;
    }

    /** Includes the seconds, so that the reader can tell which of two emails is the later one. */
    private static String exactTime(Instant moment, Texts texts, Times times) {
        ZonedDateTime local = moment.atZone(times.zone());
        boolean twice = times.zone().getRules().getValidOffsets(local.toLocalDateTime()).size() > 1;
        String clock = times.format(twice ? "clock.exact.twice" : "clock.exact", local);
        return texts.get("day.time", times.format("day.year", local), clock);
    }
}
