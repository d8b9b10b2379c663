package dev.bookpost.outbox;

import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Logs once that a message with many recipients is sent as many messages, which can use up a mail server's quota. */
@NullMarked
final class ManySiblingsHint {

    private static final int MANY = 10;

    private @Nullable UUID contentKey;
    private int siblings;
    private boolean isSilent;

    ManySiblingsHint(boolean couldCombine) {
        isSilent = !couldCombine;
    }

    /** The siblings of a complete message are enqueued one by one, so it counts consecutive ones. */
    synchronized void onEnqueue(Submission email) {
        if (isSilent || email.contentKey() == null) {
            return;
        }
        siblings = email.contentKey().equals(contentKey) ? siblings + 1 : 1;
        contentKey = email.contentKey();
        if (siblings == MANY) {
            isSilent = true;
            LoggerFactory.getLogger(JdbcMailOutbox.class)
                    .info(
                            "A message with {} or more recipients will be sent as a separate copy to each. If your mail server"
                                    + " limits the number of messages, set bookpost.outbox.combine-recipients=true, or call"
                                    + " combineRecipients(true) on the builder",
                            MANY);
        }
    }
}
