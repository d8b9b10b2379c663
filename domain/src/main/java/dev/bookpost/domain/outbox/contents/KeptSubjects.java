package dev.bookpost.domain.outbox.contents;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Turns subjects into ASCII, which any database can hold, and encrypts them if there is a key. */
@NullMarked
public record KeptSubjects(PayloadCipher cipher) {
    public static final int MAX_CHARACTERS = 200;

    private static final Pattern ADDRESS = Pattern.compile("[\\w.!#$%&'*+/=?^`{|}~-]{1,64}@(?=[\\p{L}\\d])");

    /** The cipher encrypts the members whose names end in "token". */
    private static final String START = "{\"token\":\"";

    private static final String END = "\"}";

    /**
     * Returns the start of a subject as it is stored. "New customer ann@x.org" becomes "New customer ...@x.org", because
     * erasing Ann could not find her address in the encrypted subject of someone else's email.
     */
    public String encode(String subject) {
        String start = ADDRESS.matcher(subject)
                .replaceAll("...@")
                .codePoints()
                .limit(MAX_CHARACTERS)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
        return cipher.encrypt(START + URLEncoder.encode(start.replaceAll("\\p{Cc}", " "), UTF_8) + END);
    }

    /** Returns nothing if the subject was encrypted with another key. */
    public Optional<String> decode(String stored) {
        return cipher.decrypt(stored)
                .map(json -> URLDecoder.decode(json.substring(START.length(), json.length() - END.length()), UTF_8));
    }
}
