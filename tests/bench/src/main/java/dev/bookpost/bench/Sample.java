package dev.bookpost.bench;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.emails.BookingMails;
import dev.bookpost.domain.studio.profile.MailWords;
import dev.bookpost.domain.studio.profile.Studio.Brand;
import dev.bookpost.domain.studio.profile.Studio.Letterhead;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.persistence.jdbc.Json;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/** The mails that are sent: confirmations of a booking. */
final class Sample {

    static final EmailAddress SENDER = new EmailAddress("studio@hangang.example");
    private static final Instant START = Instant.parse("2026-12-18T10:00:00Z");
    private static final ZoneId SEOUL = ZoneId.of("Asia/Seoul");
    private static final BookingMails.Contents CONTENTS = new BookingMails.Contents(
            new Letterhead("한강 스튜디오", "서울 마포구 양화로6길 21", "02-000-1170", "", Brand.USUAL.colour()),
            new MailWords("{when}에 만나요", "{name} 님, 예약이 확정됐어요. 곧 만나요.", "조금 일찍 와 주세요."),
            UUID.randomUUID(), 0,
            BookingState.confirmed(Instant.EPOCH), "민지", "김서연 개인 레슨", "스튜디오 C, 3층", SEOUL, SEOUL,
            Slot.of(START, Duration.ofMinutes(50)), null, START.minus(Duration.ofHours(12)), null, false);
    static final String JSON = Json.write(CONTENTS).data();

    private Sample() {}

    static Mail mail(String json) {
        UUID id = UUID.randomUUID();
        return new Mail(
                id, BookingMails.CONFIRMED, id, "minji@mail.example", Locale.KOREAN, json, START, null, false, START,
                null, List.of(), UUID.randomUUID(), null, null);
    }

}
