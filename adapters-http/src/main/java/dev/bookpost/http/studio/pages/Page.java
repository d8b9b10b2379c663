package dev.bookpost.http.studio.pages;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.demo.Tour;
import dev.bookpost.application.studio.waitlist.Waitlists;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.health.DistantDates;
import dev.bookpost.domain.outbox.providers.ProviderCheck;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.CalledOff;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.profile.Studio.Letterhead;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.text.Localized;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.text.Times;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.http.server.RequestKind;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What every page knows: whose studio it is, who looks at it, in which language, and when.
 *
 * @param publicUrl where the pages are, including {@code base}
 * @param base what stands before every path of ours; may be empty
 * @param path of this page
 * @param address its path and query, without a language
 * @param consoleOnly there are no booking or account pages to link to
 * @param tour null unless this browser has opened the demo's link
 */
public record Page(
        Studio studio, Optional<Member> member, Texts texts, Instant now, String publicUrl, String base, String path,
        String address, boolean consoleOnly, UseCases useCases, Tour tour) {

    public String text(String key, Object... arguments) {
        return texts.get(key, arguments);
    }

    public String text(Localized text) {
        return text.in(texts.locale());
    }

    /** Returns a link to this page in the other language. It changes no account. */
    public String inOtherLanguage() {
        String query = address.contains("?") ? address.substring(address.indexOf('?')) + "&" : "?";
        return query + "language=" + text("other.language.code");
    }

    public Letterhead letterhead() {
        return studio.letterhead(texts.locale());
    }

    /** The address of the studio's own, or of ours. */
    public String logo() {
        String own = studio.brand().logo();
        return base + (own == null ? "/assets/img/logo.svg" : "/assets/img/logo.png?" + own);
    }

    public Page with(Member signedIn) {
        return new Page(studio, Optional.of(signedIn), texts, now, publicUrl, base, path, address, consoleOnly, useCases, tour);
    }

    /** @param form of its name: a newer program beside this one may send kinds that have none here */
    public String name(TrackedMail mail, String form) {
        String key = mail.kind() + form;
        return texts.has(key) ? text(key) : mail.kind();
    }

    /** Erased members have none. */
    public String name(Member other) {
        return other.name().isEmpty() ? text("name.erased") : other.name();
    }

    /** For what staff see in place of a member. */
    public Page ofStudio() {
        return new Page(studio, member, texts, now, publicUrl, base, "/studio" + path, address, consoleOnly, useCases, tour);
    }

    /** On these pages staff see a menu of their own. */
    public boolean isOfStudio() {
        return isForStaff() && (path.startsWith("/studio") || path.startsWith("/console"));
    }

    /** Whether this page is made for a frame on another site. */
    public boolean isEmbedded() {
        return RequestKind.isEmbedded(path);
    }

    /** Other pages refuse to be framed, so a framed page opens them in a new tab. */
    public String linkTarget() {
        return isEmbedded() ? "_blank" : null;
    }

    public boolean isForStaff() {
        return member.filter(visitor -> visitor.role() != Role.MEMBER).isPresent();
    }

    /** Viewers see what operators see, without buttons. */
    public boolean isForOperator() {
        return member.filter(visitor -> visitor.role() == Role.OPERATOR).isPresent();
    }

    /** {@code page}: the menu shows that the visitor is there. */
    public String current(String menu) {
        return path.startsWith(menu) ? "page" : null;
    }

    /** {@code 60, 120 or 180 min} */
    public String lengths(Resource resource) {
        List<Integer> lengths = resource.rules().lengths();
        return lengths.size() < 2 ? length(resource.rules().shortestLength()) : new Lengths(texts).anyOf(lengths);
    }

    public String length(long minutes) {
        return new Lengths(texts).of(minutes);
    }

    /** Adds the year to the text of a distant date, unless it has one. */
    public String withYear(String text, LocalDate date) {
        String year = times(studio.zone()).format("year", date);
        return DistantDates.needsYear(ChronoUnit.DAYS.between(today(), date)) && !text.contains(year)
                ? text("with.year", text, year)
                : text;
    }

    public String dayAndSpan(Times times, Slot slot) {
        return withYear(times.dayAndSpan(slot), LocalDate.ofInstant(slot.start(), times.zone()));
    }

    /** On the clock of the member, if it shows another time at this moment. */
    public Optional<Times> atHome(Times venue, Instant time) {
        return member.map(visitor -> times(visitor.zone())).filter(home -> !home.agree(venue, time));
    }

    public Times times(ZoneId zone) {
        return new Times(texts, zone);
    }

    /** Places; other zones have names that say nothing to most people. */
    public List<String> zones() {
        return ZoneId.getAvailableZoneIds().stream()
                .filter(id -> id.matches("(?!Etc)[A-Z][a-z]+/.*"))
                .sorted()
                .toList();
    }

    /** Operators and the front desk can change members and bookings. */
    public boolean runsDesk() {
        return member.filter(visitor -> visitor.role().runsDesk()).isPresent();
    }

    public boolean isForFrontDesk() {
        return runsDesk() && !isForOperator();
    }

    /** The reader's language comes first. */
    public List<Locale> languages() {
        return Stream.concat(Stream.of(texts.locale()), Texts.LANGUAGES.stream()).distinct().toList();
    }

    public LocalDate today() {
        return LocalDate.ofInstant(now, studio.zone());
    }

    /** Erased members have no page. */
    public String link(Member other) {
        return other.name().isEmpty() ? null : base + "/studio/members/" + other.id();
    }

    /** Joins the parts that are not empty with a middle dot. */
    public String join(String... parts) {
        return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(" · "));
    }

    /** Says why someone on a waitlist would not get a seat that became free now. */
    public Map<UUID, Refusal.Code> whySkipped(List<Waitlists.WaitingMember> waiting) {
        return useCases.waitlists().obstacles(waiting);
    }

    /** Only for pages that staff see. */
    public Reach reach() {
        return new Reach(useCases, this);
    }

    public String advice(ProviderCheck check) {
        return text(check.adviceKey(), requireNonNullElse(check.provider(), text("relay")), check.urlSetting());
    }

    /** Returns why a booking of this length cannot start on this day, or an empty string. */
    public String closureReason(Resource resource, LocalDate day, int minutes) {
        return requireNonNullElse(CalledOff.closureReasonOn(resource, day, minutes), "");
    }

    /** Returns why a resource is closed in this period, or an empty string. */
    public String closureReason(Resource resource, Slot period) {
        return requireNonNullElse(CalledOff.closureReason(resource.rules(), period), "");
    }
}
