package dev.bookpost.domain.studio.member;

import dev.bookpost.domain.outbox.EmailAddress;
import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** What staff typed to find a member: a name, an email address or a phone number, or part of one. */
@NullMarked
public record MemberQuery(String text) {
    private static final Pattern SEPARATORS = Pattern.compile("[\\s\\p{Pd}.,'’]+");
    private static final Pattern PHONE = Pattern.compile("[\\d\\s\\p{Pd}+()./]+");
    private static final int MAX_WORDS = 10;

    public MemberQuery {
        text = Normalizer.normalize(text, Normalizer.Form.NFKC).strip();
    }

    /** Returns the parts of a name, which may match in any order. */
    public List<String> words() {
        return SEPARATORS
                .splitAsStream(text)
                .filter(word -> !word.isEmpty())
                .limit(MAX_WORDS)
                .toList();
    }

    /** Returns the digits if the text looks like a phone number, and otherwise an empty string. */
    public String phoneDigits() {
        return PHONE.matcher(text).matches() ? text.replaceAll("\\D", "") : "";
    }

    /** Whether this is the member's whole address, name or phone number. Only such a match needs no confirmation. */
    public boolean matchesExactly(Member member) {
        Optional<EmailAddress> address = EmailAddress.parse(text);
        if (address.isPresent()) {
            return address.get().equals(member.email());
        }
        boolean samePhone =
                !phoneDigits().isEmpty() && phoneDigits().equals(new MemberQuery(member.phone()).phoneDigits());
        return samePhone || compact().equalsIgnoreCase(new MemberQuery(member.name()).compact());
    }

    private String compact() {
        return SEPARATORS.matcher(text).replaceAll("");
    }
}
