package dev.bookpost.domain.studio.profile;

import dev.bookpost.domain.studio.hours.Closure;
import dev.bookpost.domain.studio.text.Localized;
import dev.bookpost.domain.studio.text.Texts;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Who takes the bookings.
 *
 * @param closures hold for every resource
 */
public record Studio(
        Localized name, Localized intro, Localized address, String phone, String privacyUrl, ZoneId zone,
        List<Closure> closures, Brand brand) {

    /**
     * What a studio has made its own in its pages and mails.
     *
     * @param colour white text on it is readable
     * @param logo another text for each picture, so that browsers load a new one; null: the studio has none
     * @param footer of mails, in place of address and telephone number; may be empty
     * @param words by mail and language, see {@link Studio#words}
     */
    public record Brand(Colour colour, String logo, Localized footer, Map<String, MailWords> words) {

        public static final Brand USUAL = new Brand(new Colour("#0d5c75"), null, Localized.NONE, Map.of());
    }

    /** What a mail says of its sender, and in which colour. */
    public record Letterhead(String name, String address, String phone, String footer, Colour colour) {

        public String contact() {
            return !footer.isEmpty() ? footer
                    : Stream.of(address, phone).filter(text -> !text.isBlank()).collect(Collectors.joining(". "));
        }
    }

    public Letterhead letterhead(Locale locale) {
        String footer = brand.footer().byLanguage().getOrDefault(locale.getLanguage(), "");
        return new Letterhead(name.in(locale), address.in(locale), phone, footer, brand.colour());
    }

    /**
     * What a mail says: the studio's own words, or those of the catalogue.
     *
     * @param mail its kind, with the cause if there are several: {@code booking-cancelled.MEMBER}
     */
    public MailWords words(String mail, Locale locale) {
        MailWords own = brand.words().get(mail + "." + locale.getLanguage());
        return own != null ? own : MailWords.usual(mail, new Texts(locale));
    }

    /** @param words null: those of the catalogue again */
    public Studio with(String mail, Locale locale, MailWords words) {
        Map<String, MailWords> all = new HashMap<>(brand.words());
        all.compute(mail + "." + locale.getLanguage(), (key, before) -> words);
        return with(new Brand(brand.colour(), brand.logo(), brand.footer(), all));
    }

    public Studio with(Brand changed) {
        return new Studio(name, intro, address, phone, privacyUrl, zone, closures, changed);
    }
}
