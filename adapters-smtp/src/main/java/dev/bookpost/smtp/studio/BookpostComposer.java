package dev.bookpost.smtp.studio;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.studio.apitoken.ApiTokenNotice;
import dev.bookpost.domain.studio.emails.BookingMails;
import dev.bookpost.domain.studio.emails.CalendarEntry;
import dev.bookpost.domain.studio.emails.MemberMails;
import dev.bookpost.domain.studio.notice.DetailsNotice;
import dev.bookpost.domain.studio.notice.Notice;
import dev.bookpost.domain.studio.notice.SeriesNotice;
import dev.bookpost.domain.studio.notice.SummaryNotice;
import dev.bookpost.smtp.outbox.mime.ApplicationComposer;
import dev.bookpost.smtp.outbox.mime.EmailComposer;
import dev.bookpost.smtp.outbox.mime.HeaderText;
import dev.bookpost.smtp.outbox.mime.MessageHeaders;
import dev.bookpost.smtp.outbox.mime.Recipients;
import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import jakarta.mail.Message.RecipientType;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.simplejavamail.api.email.CalendarMethod;
import org.simplejavamail.api.email.ContentTransferEncoding;
import org.simplejavamail.api.email.EmailPopulatingBuilder;
import org.simplejavamail.email.EmailBuilder;

/**
 * Composes every kind of mail that Bookpost sends.
 *
 * @param idDomain stands in the ids of all mails
 * @param publicUrl where links in mails lead, without a slash at its end
 * @param logo gives the studio's own, a PNG file, without waiting for anything; or null: there is none
 * @param senderName null: the studio's name
 */
public record BookpostComposer(
        EmailAddress sender, String idDomain, String publicUrl, Supplier<byte[]> logo, String senderName)
        implements EmailComposer {

    private static final JsonMapper JSON = JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES) // a newer program may tell more
            .build();
    private static final TemplateEngine TEMPLATES =
            TemplateEngine.createPrecompiled(null, ContentType.Html, null, "dev.bookpost.smtp.studio");

    private static final byte[] LOGO = usualLogo();

    @Override
    public Optional<MimeMessage> prebuilt(Mail mail) throws IOException, MessagingException {
        return MessageContent.isPayloadOf(mail) ? new ApplicationComposer(sender, senderName).prebuilt(mail) : Optional.empty();
    }

    @Override
    public EmailPopulatingBuilder describe(Mail mail) throws IOException {
        if (MessageContent.isPayloadOf(mail)) {
            return new ApplicationComposer(sender, senderName).describe(mail);
        }
        MailTexts texts = new MailTexts(publicUrl);
        EmailPopulatingBuilder message = switch (mail.kind()) {
            case MemberMails.WELCOME, MemberMails.PASSWORD_RESET, MemberMails.EMAIL_CHANGE -> message(
                    mail, texts.member(JSON.readValue(mail.contents(), MemberMails.Contents.class), mail.locale()));
            case BookingMails.RECEIVED, BookingMails.CONFIRMED, BookingMails.FAILED, BookingMails.CHANGED,
                    BookingMails.CANCELLED, BookingMails.REMINDER, BookingMails.TO_APPROVE ->
                aboutBooking(mail, texts, JSON.readValue(mail.contents(), BookingMails.Contents.class));
            case Notice.WAITLIST_OFFER, Notice.WAITLIST_ENDED, Notice.TEACHER_CHANGED, Notice.STAFF_BOOKING,
                    Notice.STAFF_LATE_CANCELLATION, Notice.STAFF_LATE_MOVE -> message(
                    mail, texts.notice(mail.kind(), JSON.readValue(mail.contents(), Notice.class), mail.locale()));
            case Notice.SERIES_BOOKED, Notice.SERIES_REQUESTED, Notice.SERIES_CANCELLED -> {
                SeriesNotice series = JSON.readValue(mail.contents(), SeriesNotice.class);
                yield summary(
                        mail, texts.series(mail.kind(), series, mail.locale()), requireNonNullElse(series.calendar(), List.of()));
            }
            case SummaryNotice.SERIES_FAILED, SummaryNotice.CLASS_MOVED, SummaryNotice.CANCELLATION_EXCUSED -> {
                SummaryNotice summary = JSON.readValue(mail.contents(), SummaryNotice.class);
                yield summary(mail, texts.notice(mail.kind(), summary.notice(), mail.locale()), summary.calendar());
            }
            case ApiTokenNotice.KIND -> message(
                    mail, texts.member(JSON.readValue(mail.contents(), ApiTokenNotice.class).email(), mail.locale()));
            case DetailsNotice.KIND -> {
                DetailsNotice details = JSON.readValue(mail.contents(), DetailsNotice.class);
                yield summary(mail, DetailsText.of(details, texts, mail.locale()), details.calendar());
            }
            default -> throw new IOException("There is no text for mails of kind " + mail.kind());
        };
        return message;
    }

    private EmailPopulatingBuilder summary(Mail mail, MailText text, List<CalendarEntry> calendar) {
        if (calendar.isEmpty()) {
            return message(mail, text);
        }
        text.facts().put(text.texts().get("mail.calendar"), text.texts().get(
                mail.kind().equals(Notice.SERIES_BOOKED) ? "course-booked.attached" : "class-moved.attached"));
        String file = CalendarEntry.file(calendar.stream()
                .map(entry -> new CalendarEntry(
                        entry.bookingId(), entry.revision(), entry.state(), entry.slot(), entry.title(),
                        entry.location(), publicUrl + entry.link()))
                .toList());
        return message(mail, text).withAttachment(
                "bookings.ics", file.getBytes(StandardCharsets.UTF_8), "application/ics", null,
                ContentTransferEncoding.BASE_64);
    }

    private EmailPopulatingBuilder aboutBooking(Mail mail, MailTexts texts, BookingMails.Contents booking) {
        MailText text = texts.booking(mail.kind(), booking, mail.locale());
        EmailPopulatingBuilder message = message(mail, text);
        CalendarMethod method = MailTexts.calendarMethod(mail.kind(), booking);
        if (method != null) {
            CalendarEntry entry = new CalendarEntry(
                    booking.bookingId(), booking.revision(), booking.state(), booking.slot(),
                    CalendarEntry.title(booking.resource(), booking.studio().name()),
                    CalendarEntry.place(booking.location(), booking.studio().address()), text.link());
            String invitation = entry.invitation(method.name(), sender, mail.recipient());
            // Some clients read the inline part, and others only offer attachments.
            message.withCalendarText(method, invitation).withAttachment(
                    "booking.ics", invitation.getBytes(StandardCharsets.UTF_8), "application/ics", null,
                    ContentTransferEncoding.BASE_64);
        }
        if (text.unsubscribe() != null) { // mail programs show a button for it (RFC 8058)
            message.withHeader("List-Unsubscribe", "<" + text.unsubscribe() + ">")
                    .withHeader("List-Unsubscribe-Post", "List-Unsubscribe=One-Click");
        }
        return message;
    }

    /** The same Message-ID and Date at every attempt, so that a second delivery can be recognised. */
    private EmailPopulatingBuilder message(Mail mail, MailText text) {
        StringOutput html = new StringOutput();
        TEMPLATES.render("mail.jte", text, html);
        String fromName = HeaderText.literal(requireNonNullElse(senderName, text.studio().name()));
        return EmailBuilder.startingBlank()
                // Recipients built here are one mailbox each; the library would split a text with commas.
                .from(Recipients.of(fromName, sender.value(), null))
                .withRecipients(Recipients.of(null, mail.recipient(), RecipientType.TO))
                .withSubject(HeaderText.literal(text.words().subject()))
                .withHTMLText(withCrLf(html.toString()))
                .withPlainText(withCrLf(text.plain()))
                .withEmbeddedImage("logo.png", requireNonNullElse(logo.get(), LOGO), "image/png")
                .withContentTransferEncoding(ContentTransferEncoding.BASE_64)
                .withHeader("Auto-Submitted", "auto-generated")
                .withHeader("X-Auto-Response-Suppress", "All")
                .withHeader("References", "<" + mail.reference() + "@" + idDomain + ">")
                .fixingMessageId(MessageHeaders.messageId(mail, idDomain))
                .fixingSentDate(Date.from(mail.dueAt()));
    }

    private static byte[] usualLogo() {
        try (InputStream file = BookpostComposer.class.getResourceAsStream("logo.png")) {
            return file.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** In mails, lines end so; templates and text blocks end them with LF. */
    private static String withCrLf(String text) {
        return text.replace("\n", "\r\n");
    }
}
