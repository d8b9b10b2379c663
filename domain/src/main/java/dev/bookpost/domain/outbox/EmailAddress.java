package dev.bookpost.domain.outbox;

import java.net.IDN;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One mailbox in canonical form: lower case, the domain in ASCII.
 *
 * <p>Narrower than RFC 5321 on purpose: no address can carry a second recipient, a header or an SMTP command, and none
 * is changed by software that cuts characters to bytes.
 */
public record EmailAddress(String value) {

    private static final int MAX_LENGTH = 254;
    private static final Pattern CANONICAL = Pattern.compile(
            "(?=[^@]{1,64}@)[a-z0-9!#$%&'*+/=?^_`{|}~-]+(\\.[a-z0-9!#$%&'*+/=?^_`{|}~-]+)*"
                    + "@([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\\.)*[a-z]([a-z0-9-]{0,61}[a-z0-9])?");

    public EmailAddress {
        // The length first: on long texts this expression exhausts the stack.
        if (value.length() > MAX_LENGTH || !CANONICAL.matcher(value).matches()) {
            throw new IllegalArgumentException("Not a canonical e-mail address");
        }
    }

    /** Brings what a person typed into canonical form; empty if it is no address. */
    public static Optional<EmailAddress> parse(String typed) {
        return parseAnyHost(typed).filter(address -> address.domain().contains("."));
    }

    /** Also accepts a host without a dot, such as {@code ops@mailhub}. From the public, that is always a mistake. */
    public static Optional<EmailAddress> parseAnyHost(String typed) {
        String text = typed.strip();
        int at = text.lastIndexOf('@');
        String local = text.substring(0, Math.max(at, 0));
        // Lower case for ASCII only: it turns the Kelvin sign into k, and so the address into somebody else's.
        if (text.length() > MAX_LENGTH || !local.chars().allMatch(c -> c < 128)) {
            return Optional.empty();
        }
        try {
            return Optional.of(new EmailAddress(local.toLowerCase(Locale.ROOT) + "@" + ascii(text.substring(at + 1))));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The conversion also replaces letters that look alike; then the domain would be another one. */
    private static String ascii(String domain) {
        String typed = Normalizer.normalize(domain, Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
        String ascii = IDN.toASCII(typed, IDN.USE_STD3_ASCII_RULES);
        if (!IDN.toUnicode(ascii).equals(IDN.toUnicode(typed))) {
            throw new IllegalArgumentException("Not the same domain in ASCII");
        }
        return ascii.toLowerCase(Locale.ROOT);
    }

    public String domain() {
        return value.substring(value.indexOf('@') + 1);
    }
}
