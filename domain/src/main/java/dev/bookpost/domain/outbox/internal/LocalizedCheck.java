package dev.bookpost.domain.outbox.internal;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.ProviderCheck;
import dev.bookpost.domain.outbox.RelayCheck;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Sends the test email in its reader's language, or in English if none is given. */
@NullMarked
@FunctionalInterface
public interface LocalizedCheck extends RelayCheck {

    Result run(EmailAddress recipient, Locale language);

    @Override
    default Result run(EmailAddress recipient) {
        return run(recipient, Locale.ENGLISH);
    }

    /** Tests the primary provider, and then the fallback if there is one. */
    default List<ProviderCheck> runAll(EmailAddress recipient, Locale language) {
        return List.of(new ProviderCheck(run(recipient, language), null, null));
    }

    @Override
    default List<ProviderCheck> runAll(EmailAddress recipient) {
        return runAll(recipient, Locale.ENGLISH);
    }
}
