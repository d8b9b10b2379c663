package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.application.outbox.blame.FailurePolicy;
import dev.bookpost.application.outbox.heldemails.HeldEmails;
import dev.bookpost.application.outbox.routing.ProviderAssignments;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Puts the steps of sending together for a test that has no runtime. */
public final class TestDispatch {

    private TestDispatch() {}

    /** Sends through one gateway, about which nothing is stored. */
    public static Dispatcher dispatcher(
            OutboxTransactions transactions,
            MailGateway gateway,
            MailRules rules,
            DispatcherSettings settings,
            DispatchObserver observer) {
        return dispatcher(transactions, rules, settings, observer, Providers.unnamed(gateway));
    }

    /** Claims at every poll. */
    public static Dispatcher dispatcher(
            OutboxTransactions transactions,
            MailRules rules,
            DispatcherSettings settings,
            DispatchObserver observer,
            Providers providers) {
        return dispatcher(transactions, rules, settings, observer, providers, () -> false, InstantSource.system());
    }

    /** Counts the attempts of refused emails. */
    public static Dispatcher dispatcher(
            OutboxTransactions transactions,
            MailRules rules,
            DispatcherSettings settings,
            DispatchObserver observer,
            Providers providers,
            BooleanSupplier isIdle,
            InstantSource clock) {
        return new Dispatcher(transactions, rules, null, settings, observer, providers, isIdle, clock);
    }

    /** Claims due emails without giving them a provider. */
    public static ClaimEmailsUseCase.Batch claimDue(ClaimEmailsUseCase claim, int limit) {
        return claim.claimDue(limit, Set.of(), new ProviderAssignments(List.of(), null, new HeldEmails()));
    }

    /** Returns the second step, on the system's clock. */
    public static SendEmailUseCase sender(
            MailGateway gateway, MailRules rules, DispatcherSettings settings, DispatchObserver observer) {
        return new SendEmailUseCase(
                gateway, new FailurePolicy.Setup(rules, null), settings, observer, System::nanoTime);
    }
}
