package dev.bookpost.smtp.studio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.outbox.providers.ComposedEmails;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingDetails;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.BookingState.Actor;
import dev.bookpost.domain.studio.booking.BookingState.Failure;
import dev.bookpost.domain.studio.booking.Requirements;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.Resource.Approval;
import dev.bookpost.domain.studio.emails.BookingMails;
import dev.bookpost.domain.studio.emails.MemberMails;
import dev.bookpost.domain.studio.hours.DayRange;
import dev.bookpost.domain.studio.hours.OpeningHours;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.member.Token;
import dev.bookpost.domain.studio.profile.MailWords;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.profile.Studio.Brand;
import dev.bookpost.domain.studio.text.Localized;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.SmtpProviders;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.simplejavamail.api.email.Email;
import org.simplejavamail.converter.EmailConverter;

class BookpostComposerTest {

    private static final JsonMapper JSON = JsonMapper.builder().addModule(new JavaTimeModule()).build();
    private static final Instant WRITTEN = Instant.parse("2026-12-15T00:12:00Z");
    private static final Slot SLOT = Slot.of(Instant.parse("2026-12-18T10:00:00Z"), Duration.ofMinutes(50));
    private static final Slot DAY_BEFORE = Slot.of(Instant.parse("2026-12-17T10:00:00Z"), Duration.ofMinutes(50));
    private static final UUID BOOKING = UUID.fromString("01932c07-b0a0-7000-8000-00000000002a");
    private static final Token TOKEN = new Token("secret", WRITTEN);
    private static final Studio STUDIO = new Studio(
            text("Hangang Studio", "한강 스튜디오"), text("", ""),
            text("21 Yanghwa-ro 6-gil, Mapo-gu, Seoul", "서울 마포구 양화로6길 21"), "02-000-1170", null,
            ZoneId.of("Asia/Seoul"), List.of(), Brand.USUAL);

    private final BookpostComposer composer = new BookpostComposer(new EmailAddress("studio@hangang.example"), "hangang.example", "https://hangang.example", () -> null, null);

    /** Leaves each mail in target/mails, to be looked at. */
    @ParameterizedTest
    @CsvSource({
        "confirmed, en, 'See you Friday 18 December, 19:00', 'Hello Min-ji, your booking is confirmed.'",
        "confirmed, ko, 12월 18일 (금) 19:00에 만나요, '민지 님, 예약이 확정됐어요.'",
        "changed, en, 'New time: Friday 18 December, 19:00', 'The previous time was Thursday 17 December, 19:00 – 19:50.'",
        "changed, ko, 시간 변경: 12월 18일 (금) 19:00, 원래 시간은 12월 17일 (목) 19:00~19:50이었어요.",
        "cancelled, en, 'Cancelled: Friday 18 December, 19:00', 'Tuesday 15 December 2026, 09:12:00, by us'",
        "cancelled, ko, 예약 취소: 12월 18일 (금) 19:00, '2026년 12월 15일 화요일 09:12:00, 스튜디오'",
        "received, en, 'Your request: Friday 18 December, 19:00', 'will respond by Wednesday 16 December, 09:12.'",
        "received, ko, 예약 요청: 12월 18일 (금) 19:00, 12월 16일 (수) 09:12까지 알려 드려요.",
        "toConfirm, en, 'Confirm your booking: Friday 18 December, 19:00', https://hangang.example/confirm?token=secret",
        "toConfirm, ko, 예약을 확인해 주세요: 12월 18일 (금) 19:00, https://hangang.example/confirm?token=secret",
        "rejected, en, 'Not booked: Friday 18 December, 19:00', Kim Seo-yeon is ill.",
        "rejected, ko, 예약되지 않았어요: 12월 18일 (금) 19:00, Kim Seo-yeon is ill.",
        "expired, en, 'Not booked: Friday 18 December, 19:00', this request expired before it was confirmed.",
        "expired, ko, 예약되지 않았어요: 12월 18일 (금) 19:00, 제때 확정되지 않아서",
        "reminder, en, 'Coming up: Friday 18 December, 19:00', https://hangang.example/unsubscribe?token=secret",
        "reminder, ko, 곧 만나요: 12월 18일 (금) 19:00, https://hangang.example/unsubscribe?token=secret",
        "toApprove, en, 'Approval needed: Friday 18 December, 19:00', Min-ji has requested this time.",
        "welcome, en, Welcome to Hangang Studio, https://hangang.example/confirm?token=secret",
        "welcome, ko, 한강 스튜디오에 오신 것을 환영해요, https://hangang.example/confirm?token=secret",
        "invitation, en, Your account at Hangang Studio, https://hangang.example/confirm?token=secret",
        "invitation, ko, 한강 스튜디오 계정이 준비됐어요, https://hangang.example/confirm?token=secret",
        "passwordReset, en, Reset your password for Hangang Studio, https://hangang.example/reset?token=secret",
        "passwordReset, ko, 한강 스튜디오 비밀번호 바꾸기, https://hangang.example/reset?token=secret",
        "emailChange, en, Confirm your new email address for Hangang Studio, https://hangang.example/confirm?token=secret",
        "emailChange, ko, 한강 스튜디오에서 쓸 새 이메일, https://hangang.example/confirm?token=secret",
        "emailChanged, en, Your address at Hangang Studio has changed, no longer send emails to this address.",
        "emailChanged, ko, 한강 스튜디오의 이메일이 바뀌었어요, 이 주소로는 더 보내지 않아요."
    })
    void each_mail_says_the_same_in_html_and_plain_text(String name, Locale locale, String subject, String text)
            throws Exception {
        Email email = compose(mail(name, member(locale, locale.equals(Locale.KOREAN) ? "민지" : "Min-ji")));
        boolean aboutBooking = subject.contains("19:00");
        assertThat(email.getSubject()).isEqualTo(subject + (aboutBooking ? " · Private lesson with Kim Seo-yeon" : ""));
        assertThat(email.getPlainText()).contains(text);
        assertThat(email.getHTMLText()).contains(text);

        Path folder = Files.createDirectories(Path.of("target/mails"));
        String html = email.getHTMLText().replaceAll("cid:logo[^\"]*", "logo.png");
        Files.writeString(folder.resolve(name + "." + locale + ".html"), html);
        Files.write(folder.resolve("logo.png"), email.getEmbeddedImages().getFirst().readAllBytes());
    }

    private static NewMail mail(String name, Member member) {
        return mail(name, member, resource("Private lesson with Kim Seo-yeon"));
    }

    private static NewMail mail(String name, Member member, Resource resource) {
        BookingState pending = BookingState.pending(WRITTEN.plus(Duration.ofDays(1)), WRITTEN);
        Booking confirmed = booking(BookingState.confirmed(WRITTEN));
        return switch (name) {
            case "confirmed" -> BookingMails.about(confirmed, null, resource, member, null);
            case "changed" -> BookingMails.about(confirmed, DAY_BEFORE, resource, member, null);
            case "cancelled" -> BookingMails.about(
                    booking(BookingState.cancelled(Actor.OPERATOR, "Kim Seo-yeon is ill.", WRITTEN)), null, resource,
                    member, null);
            case "received" -> BookingMails.about(booking(pending), null, resource, member, null);
            case "toConfirm" -> BookingMails.about(booking(pending), null, resource, member, TOKEN);
            case "rejected" -> BookingMails.about(
                    booking(BookingState.failed(Failure.REJECTED, "Kim Seo-yeon is ill.", WRITTEN)), null, resource,
                    member, null);
            case "expired" -> BookingMails.about(
                    booking(BookingState.failed(Failure.HOLD_EXPIRED, null, WRITTEN)), null, resource, member, null);
            case "reminder" -> BookingMails.reminder(confirmed, resource, member, TOKEN);
            case "toApprove" -> BookingMails.toApprove(booking(pending), resource, member, member.email(), Locale.ENGLISH);
            case "welcome" -> MemberMails.welcome(member, STUDIO, TOKEN);
            case "invitation" -> MemberMails.invitation(member, STUDIO, TOKEN);
            case "passwordReset" -> MemberMails.passwordReset(member, STUDIO, TOKEN);
            case "emailChange" -> MemberMails.emailChange(member, member.email(), STUDIO, TOKEN);
            default -> MemberMails.emailChanged(member, STUDIO);
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "confirmed", "changed", "cancelled", "received", "toConfirm", "rejected", "expired", "reminder", "toApprove"
    })
    void every_booking_email_states_when_its_status_was_set(String name) throws Exception {
        for (Locale locale : List.of(Locale.ENGLISH, Locale.KOREAN)) {
            Email email = compose(mail(name, member(locale, "Min-ji")));
            assertThat(List.of(email.getPlainText(), email.getHTMLText())).allSatisfy(text -> assertThat(text)
                    .containsPattern("2026.*09:12:00")
                    .containsPattern("2026.*19:50 \\((Seoul time|서울 시간)"));
        }
    }

    @Test
    void the_calendar_entry_is_a_named_attachment_with_the_address() throws Exception {
        MimeMessage message = composer.compose(claimed(mail("confirmed", member(Locale.ENGLISH, "Min-ji"))));
        assertThat(EmailConverter.mimeMessageToEML(message))
                .contains("attachment; filename=booking.ics")
                .containsPattern("multipart/related;[^:]*type=\"multipart/alternative\"");
        assertThat(EmailConverter.mimeMessageToEmail(message).getCalendarText()).containsPattern("LOCATION:.*Yanghwa");
        assertThat(System.getProperty("jakarta.mail.util.StreamProvider")).isNull();
    }

    @Test
    void a_cancelled_request_removes_nothing_from_a_calendar() throws Exception {
        Booking cancelled = booking(BookingState.cancelled(Actor.MEMBER, null, WRITTEN));
        Email email = compose(BookingMails.requestCancelled(cancelled, resource("Room"), member(Locale.KOREAN, "민지")));
        assertThat(email.getCalendarText()).isNull();
        assertThat(email.getAttachments()).isEmpty();
    }

    @Test
    void hostile_text_is_text_everywhere() throws Exception {
        String hostile = "<b>Lee's</b> %0ABcc: a@b.example {0} ${1} 🧘🧘🧘🧘🧘🧘🧘🧘🧘🧘🧘🧘🧘🧘🧘";
        Email email = compose(mail("confirmed", member(Locale.ENGLISH, hostile), resource(hostile)));
        assertThat(email.getPlainText()).contains("Hello " + hostile);
        assertThat(email.getHTMLText()).contains("&lt;b&gt;Lee").doesNotContain("<b>Lee");
        assertThat(email.getRecipients()).hasSize(1);
        assertThat(email.getCalendarText().replace("\r\n ", "")).contains("SUMMARY:" + hostile);
        assertThat(email.getCalendarText().lines())
                .allMatch(line -> line.getBytes(StandardCharsets.UTF_8).length <= 75);
    }

    @Test
    void a_studio_name_that_looks_like_an_encoded_word_stays_text() throws Exception {
        Mail welcome = claimed(mail("welcome", member(Locale.ENGLISH, "Min-ji")));
        MimeMessage message =
                composer.compose(welcome.withContents(welcome.contents().replace("Hangang Studio", "=?UTF-8?Q?x?=")));
        MimeMessage received = new MimeMessage(message);
        assertThat(received.getSubject()).isEqualTo("Welcome to =?UTF-8?Q?x?=");
        assertThat(((InternetAddress) received.getFrom()[0]).getPersonal()).isEqualTo("=?UTF-8?Q?x?=");
    }

    @Test
    void every_attempt_has_the_same_headers_and_provokes_no_answer() throws Exception {
        Mail mail = claimed(mail("confirmed", member(Locale.KOREAN, "민지")));
        MimeMessage message = composer.compose(mail);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        message.writeTo(bytes);
        assertThat(message.getHeader("Message-ID")).containsExactly("<" + mail.id() + "@hangang.example>");
        assertThat(message.getHeader("References")).containsExactly("<" + BOOKING + "@hangang.example>");
        assertThat(message.getSentDate().toInstant()).isEqualTo(WRITTEN);
        assertThat(message.getHeader("Auto-Submitted")).containsExactly("auto-generated");
        String source = bytes.toString(StandardCharsets.ISO_8859_1);
        assertThat(source.lines()).allMatch(line -> line.length() <= 998 && line.chars().allMatch(c -> c < 128));
        assertThat(source).containsPattern("Content-Type: text/calendar;[^:]*method=\"?REQUEST");
    }

    @Test
    void reminders_can_be_turned_off_by_one_click() throws Exception {
        MimeMessage message = composer.compose(claimed(mail("reminder", member(Locale.ENGLISH, "Min-ji"))));
        assertThat(message.getHeader("List-Unsubscribe"))
                .containsExactly("<https://hangang.example/unsubscribe?token=secret>");
        assertThat(message.getHeader("List-Unsubscribe-Post")).containsExactly("List-Unsubscribe=One-Click");
    }

    @Test
    void the_logo_of_the_studio_is_in_the_mail() throws Exception {
        byte[] logo = {1, 2, 3};
        BookpostComposer ofStudio = new BookpostComposer(new EmailAddress("a@b.example"), "b.example", "", () -> logo, null);
        MimeMessage message = ofStudio.compose(claimed(mail("confirmed", member(Locale.ENGLISH, "Min-ji"))));
        assertThat(EmailConverter.mimeMessageToEmail(message).getEmbeddedImages().getFirst().readAllBytes())
                .isEqualTo(logo);
        assertThat(EmailConverter.mimeMessageToEML(message)).contains("filename=logo.png", "Content-ID: <logo.png>");
    }

    @Test
    void only_confirmed_bookings_bring_a_calendar_entry() throws Exception {
        Member member = member(Locale.ENGLISH, "Min-ji");
        assertThat(compose(mail("cancelled", member)).getCalendarText()).contains("METHOD:CANCEL");
        assertThat(compose(mail("received", member)).getCalendarText()).isNull();
        assertThat(compose(mail("reminder", member)).getCalendarText()).isNull();
    }

    @Test
    void a_mail_of_an_unknown_kind_cannot_be_composed() {
        NewMail unknown = new NewMail(
                "booking-lost", BOOKING, null, new EmailAddress("minji@mail.example"), Locale.ENGLISH, TOKEN, null, null);
        assertThatThrownBy(() -> compose(unknown)).isInstanceOf(IOException.class);
    }

    private Email compose(NewMail mail) throws IOException, MessagingException {
        return EmailConverter.mimeMessageToEmail(composer.compose(claimed(mail)));
    }

    @Test
    void a_json_api_gets_the_logo_inline_and_the_invitation_once() throws Exception {
        ComposedEmails.Parts parts = SmtpProviders.emails(composer, composer.sender(), SmtpOptions.DEFAULT)
                .parts(claimed(mail("confirmed", member(Locale.KOREAN, "민지"))));
        assertThat(parts.from()).isEqualTo("한강 스튜디오 <studio@hangang.example>");
        assertThat(parts.html()).contains("민지 님", "cid:logo.png");
        assertThat(parts.attachments())
                .extracting(file -> file.name() + " " + file.contentType() + " " + file.contentId())
                .containsExactly(
                        "logo.png image/png logo.png", "booking.ics text/calendar; charset=UTF-8; method=REQUEST null");
    }

    /** As it comes back from the outbox. */
    private static Mail claimed(NewMail mail) throws JsonProcessingException {
        return new Mail(
                UUID.randomUUID(), mail.kind(), mail.reference(), mail.recipient().value(), mail.locale(),
                JSON.writeValueAsString(mail.contents()), WRITTEN, null, false, WRITTEN, null, List.of());
    }

    private static Booking booking(BookingState state) {
        return new Booking(BOOKING, BOOKING, 1, BOOKING, "", SLOT, state, 0, 1, WRITTEN, BookingDetails.NONE);
    }

    private static Resource resource(String name) {
        TimeRules rules = new TimeRules(
                STUDIO.zone(), new OpeningHours(Map.of()), DayRange.UNLIMITED, List.of(), List.of(), 0, 0, 0, 30, false);
        return new Resource(
                BOOKING, STUDIO, text(name, name), text("", ""), text("", ""), text("Studio C, 3rd floor", "스튜디오 C, 3층"),
                1, 12, Approval.MANUAL, Duration.ofDays(1), Duration.ofDays(1), false, 0, rules, Requirements.NONE);
    }

    private static Member member(Locale locale, String name) {
        return new Member(
                BOOKING, new EmailAddress("minji@mail.example"), true, name, "", locale, ZoneId.of("Europe/Berlin"),
                Role.MEMBER, true);
    }

    private static Localized text(String english, String korean) {
        return new Localized(Map.of("en", english, "ko", korean));
    }

    /** SpamAssassin's HTML_IMAGE_ONLY rules add up to 2.8 points if HTML with an image is no longer than this. */
    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void the_shortest_email_is_not_mostly_its_logo(Locale locale) throws Exception {
        Studio bare = new Studio(text("A", "A"), text("", ""), text("", ""), "", null, STUDIO.zone(), List.of(), Brand.USUAL);
        Member member = member(locale, "A");
        MemberMails.Contents shortest = new MemberMails.Contents(
                bare.letterhead(locale), MemberMails.EMAIL_CHANGED, new MailWords("A", "A", ""), "/", null);

        Email email = compose(new NewMail(MemberMails.EMAIL_CHANGE, BOOKING, null, member.email(), locale, shortest, null, null));

        assertThat(email.getHTMLText().replace("\r", "").length()).isGreaterThan(3_200);
    }
}
