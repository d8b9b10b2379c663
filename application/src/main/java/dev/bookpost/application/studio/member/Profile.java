package dev.bookpost.application.studio.member;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.text.Typed;
import java.time.ZoneId;
import java.util.Locale;

/** What a person typed about a member. Null: it was not asked, or stays as it is. */
public record Profile(String name, String phone, String locale, String timeZone, Boolean reminders) {

    private static final int LONGEST_LINE = 100;

    public Faults check() {
        return new Faults()
                .unless(name == null || Typed.line(name, LONGEST_LINE).isPresent(), "name", "fault.name")
                .unless(phone == null || Typed.lines(phone, LONGEST_LINE).isPresent(), "phone", "fault.phone")
                .unless(locale == null || Texts.LANGUAGES.contains(language()),
                        "locale", "fault.locale")
                .unless(timeZone == null || ZoneId.getAvailableZoneIds().contains(timeZone), "timeZone", "fault.zone");
    }

    /** To be called after {@link #check}. */
    public Member applyTo(Member member) {
        return new Member(
                member.id(), member.email(), member.emailConfirmed(),
                name == null ? member.name() : Typed.line(name, LONGEST_LINE).orElseThrow(),
                phone == null ? member.phone() : Typed.lines(phone, LONGEST_LINE).orElseThrow(),
                locale == null ? member.locale() : language(),
                timeZone == null ? member.zone() : ZoneId.of(timeZone),
                member.role(), requireNonNullElse(reminders, member.reminders()));
    }

    /** Drops a region, as in {@code ko-KR} or {@code ko_KR}. */
    private Locale language() {
        return Locale.of(Locale.forLanguageTag(locale.replace('_', '-')).getLanguage());
    }
}
