package dev.bookpost.application.outbox.operations;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Suppression;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.bounces.SuppressedAddress;
import dev.bookpost.domain.outbox.replies.QuotedLinks;
import dev.bookpost.domain.outbox.store.OperatorTransactions;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Finds and unblocks suppressed addresses. The links in replies are masked unless the operator may read contents. */
@NullMarked
public record SuppressedAddresses(OperatorTransactions transactions, Operator operator) {

    /** Returns those that contain the text, in alphabetical order. */
    public Page<SuppressedAddress> search(String text, Page.Request page) {
        return transactions
                .manage(repository -> repository.suppressions().search(text.toLowerCase(Locale.ROOT), page))
                .map(this::masked);
    }

    /** Returns those of the addresses that are suppressed. */
    public Map<String, SuppressedAddress> among(Collection<String> addresses) {
        Set<String> known =
                addresses.stream().filter(address -> !address.isEmpty()).collect(Collectors.toSet());
        return known.isEmpty()
                ? Map.of()
                : transactions.manage(repository -> repository.suppressions().among(known)).stream()
                        .collect(Collectors.toMap(SuppressedAddress::address, this::masked));
    }

    /** Returns the address if it is suppressed. */
    public Optional<SuppressedAddress> find(String address) {
        return Optional.ofNullable(among(List.of(address)).get(address));
    }

    /** Returns suppressed addresses in alphabetical order. */
    public Page<Suppression> list(Page.Request page) {
        return transactions
                .manage(repository -> repository.suppressions().list(page))
                .map(row -> operator.mayReadContents() ? row : QuotedLinks.mask(row));
    }

    /** Unblocks an address, and returns whether it was suppressed. */
    public boolean lift(EmailAddress address) {
        operator.requireMayChange();
        Collection<SuppressedAddress> before = among(List.of(address.value())).values();
        boolean wasSuppressed = transactions.manage(repository -> {
            boolean lifted = repository.suppressions().liftOne(address.value());
            if (lifted) {
                repository.log(operator.name(), LoggedAction.LIFTED);
            }
            return lifted;
        });
        if (wasSuppressed) {
            RemovalLog.unblocked(before);
        }
        return wasSuppressed;
    }

    /** Runs an action on dead emails that can unblock their recipients, and logs those that it has unblocked. */
    <R> R loggingUnblocked(List<UUID> deadIds, Supplier<R> action) {
        Map<UUID, String> recipients =
                transactions.manage(repository -> repository.problems().recipientsOfDead(deadIds));
        Map<String, SuppressedAddress> before = new HashMap<>(among(recipients.values()));
        R result = action.get();
        before.keySet().removeAll(among(before.keySet()).keySet());
        RemovalLog.unblocked(before.values());
        return result;
    }

    private SuppressedAddress masked(SuppressedAddress found) {
        return operator.mayReadContents() ? found : found.masked();
    }
}
