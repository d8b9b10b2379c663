package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.application.outbox.blame.PayloadFields;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Finds siblings in a claim, for a gateway that sends them together. A message to several recipients is stored as one email
 * for each of them, and those emails are siblings.
 */
@NullMarked
final class Siblings {

    /** Every mail server must take this many recipients (RFC 5321, section 4.5.3.1.8). */
    private static final int MOST_TOGETHER = 100;

    private Siblings() {}

    /** Attaches each sibling to the first of its message, and returns the emails that are attached to none, in order. */
    static List<ClaimedEmail> combine(List<ClaimedEmail> emails, MailGateway gateway) {
        if (emails.size() == 1) {
            return emails;
        }
        Map<String, ClaimedEmail> firstByMessage = new HashMap<>();
        List<ClaimedEmail> firsts = new ArrayList<>();
        for (ClaimedEmail email : emails) {
            Optional<String> message = keyOf(email.mail(), gateway);
            ClaimedEmail first = message.map(firstByMessage::get).orElse(null);
            if (first != null && hasRoom(first.withSiblings(), email.mail())) {
                first.attach(email);
            } else {
                firsts.add(email);
                message.ifPresent(key -> firstByMessage.put(key, email));
            }
        }
        return firsts;
    }

    /**
     * Returns a key that is equal for emails that may be sent together. An email that has lost an attempt has none, because
     * another recipient may have caused that.
     */
    static Optional<String> keyOf(Mail mail, MailGateway gateway) {
        boolean mayCombine = !mail.progress().uncertain() && mail.progress().attempts() == 0 && gateway.combines(mail);
        return mayCombine ? PayloadFields.transactionOf(gateway.decrypted(mail)) : Optional.empty();
    }

    /** A recipient who is sent the same message twice gets it twice. */
    private static boolean hasRoom(List<ClaimedEmail> together, Mail mail) {
        return together.size() < MOST_TOGETHER
                && together.stream()
                        .noneMatch(sibling -> sibling.mail().recipient().equals(mail.recipient()));
    }
}
