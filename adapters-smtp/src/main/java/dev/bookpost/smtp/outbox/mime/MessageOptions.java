package dev.bookpost.smtp.outbox.mime;

import dev.bookpost.domain.outbox.EmailAddress;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the settings add to every message, whether it goes to a mail server, an API or the capture.
 *
 * @param replyTo is used for messages that have no Reply-To of their own. An application's email gets it only if it is from the
 *     default sender and the two addresses differ
 */
@NullMarked
public record MessageOptions(@Nullable EmailAddress replyTo, List<DkimKey> dkimKeys) {

    public static final MessageOptions NONE = new MessageOptions(null, List.of());
}
