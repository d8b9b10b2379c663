package dev.bookpost.http.studio.pages;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** A part of a description: plain text, or an {@code https} address that is shown as a link to itself. */
@NullMarked
public record TextPart(String text, boolean isLink) {

    /** A user name is not accepted, because {@code https://bank.example@other.example} hides where it leads. */
    private static final Pattern ADDRESS =
            Pattern.compile("(?i)(?<![a-z0-9])https://(?![^\\s/?#]*@)[\\p{L}\\p{N}][^\\s<>\"“”\\\\]*");

    /** Other Korean text can be part of an address, as in {@code https://pay.example/2027봄}. */
    private static final String PARTICLE = "(?:에서|에|으로|로)(?:는|도|만|요)?|[을를은는이가와과의도]|입니다|이에요|예요|이고|이며";

    /** What follows an address in a sentence: punctuation, a Korean particle such as 에서, or Korean after a bracket. */
    private static final Pattern ENDING =
            Pattern.compile("(?:[.,;:!?'’*。…]|(?<=[a-zA-Z0-9])(?:" + PARTICLE + ")|(?<=[)\\]])\\p{IsHangul}+)$");

    public static List<TextPart> split(String description) {
        List<TextPart> parts = new ArrayList<>();
        Matcher matcher = ADDRESS.matcher(description);
        int done = 0;
        while (matcher.find(done)) {
            String address = withoutEnding(matcher.group());
            parts.add(new TextPart(description.substring(done, matcher.start()), false));
            parts.add(new TextPart(address, true));
            done = matcher.start() + address.length();
        }
        parts.add(new TextPart(description.substring(done), false));
        return parts;
    }

    private static String withoutEnding(String candidate) {
        String address = candidate;
        while (true) {
            Matcher ending = ENDING.matcher(address);
            if (ending.find()) {
                address = address.substring(0, ending.start());
            } else if (endsUnopened(address, '(', ')') || endsUnopened(address, '[', ']')) {
                address = address.substring(0, address.length() - 1);
            } else {
                return address;
            }
        }
    }

    /** Whether the last character closes a bracket that was opened before the address. */
    private static boolean endsUnopened(String address, char open, char close) {
        return address.charAt(address.length() - 1) == close && count(address, close) > count(address, open);
    }

    private static long count(String text, char wanted) {
        return text.chars().filter(character -> character == wanted).count();
    }
}
