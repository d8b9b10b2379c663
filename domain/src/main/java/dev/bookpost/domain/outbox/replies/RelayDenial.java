package dev.bookpost.domain.outbox.replies;

import dev.bookpost.domain.outbox.Reply;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Recognises a server that will not send to other domains for us. It often words this as a rejected recipient. */
@NullMarked
public final class RelayDenial {

    private static final Pattern WORDINGS = Pattern.compile(
            String.join(
                    "|",
                    // Postfix, Exim, Sendmail and Gmail
                    "\\brelay(ing)? (access )?(is )?(denied|prohibited|disallowed|not (permitted|allowed))",
                    // Exchange, and many smaller servers
                    "\\b(unable to|not (permitted|allowed) to|do(es)? not|don't|cannot|no) relay(ing)?\\b",
                    // The submission port of Postfix
                    "5\\.7\\.1 .*(client host|recipient address) rejected: access denied|not logged in",
                    // qmail
                    "rcpthosts",
                    "\\bauth(entication)? (is )?required|(must|please) authenticate"),
            Pattern.CASE_INSENSITIVE);

    private RelayDenial() {}

    /** Whether our own server refused to relay, whatever status it gave. */
    public static boolean matches(Reply reply) {
        String text = reply.withoutAddresses();
        boolean quotesAnotherServer = text.contains(" said: ");
        return reply.code() >= 400 && !quotesAnotherServer && isMentionedIn(text);
    }

    /** Whether a text without addresses says that some server refused to relay. */
    public static boolean isMentionedIn(String words) {
        return WORDINGS.matcher(words).find();
    }
}
