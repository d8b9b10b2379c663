package dev.bookpost.application.outbox.operations;

import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.capture.MailPreview;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import java.text.Normalizer;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Matches the emails whose kept subject contains a text, in any letter case. The database cannot compare encrypted subjects, so
 * callers apply this to one batch at a time.
 *
 * <p>An address in a kept subject is shortened to its domain, so a search for the whole address finds nothing.
 */
@NullMarked
public record SubjectFilter(String foldedText, MailPreview preview) {
    /** Takes the text as it was typed, and folds it once. */
    public SubjectFilter {
        foldedText = fold(foldedText);
    }

    /** Returns those of the emails that match. */
    public Set<UUID> matching(OperatorRepository repository, Collection<UUID> ids) {
        return repository.subjects(ids).entrySet().stream()
                .filter(stored -> matches(stored.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Takes a subject as it is stored. */
    public boolean matches(@Nullable String keptSubject) {
        return Optional.ofNullable(keptSubject)
                .flatMap(preview::readKeptSubject)
                .filter(subject -> fold(subject).contains(foldedText))
                .isPresent();
    }

    /** Returns those of the emails that match, in the same order. */
    public List<TrackedMail> apply(Operations operations, List<TrackedMail> emails) {
        List<UUID> ids = emails.stream().map(TrackedMail::id).toList();
        Set<UUID> matches = operations.transactions().manage(repository -> matching(repository, ids));
        return emails.stream().filter(email -> matches.contains(email.id())).toList();
    }

    /** Text that was copied on macOS can have accents and Korean syllables in separate parts. */
    private static String fold(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC).toUpperCase(Locale.ROOT);
    }
}
