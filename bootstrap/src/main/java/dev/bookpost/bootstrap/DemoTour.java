package dev.bookpost.bootstrap;

import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.demo.SampleAccounts;
import dev.bookpost.application.studio.demo.SampleClasses;
import dev.bookpost.application.studio.demo.Step;
import dev.bookpost.application.studio.demo.TestMailServer;
import dev.bookpost.application.studio.demo.Tour;
import dev.bookpost.http.studio.pages.demo.InboxPages.Fault;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Connects the tour to the built-in inbox and the pages.
 *
 * @param owner null if the settings name the first operator
 */
@NullMarked
record DemoTour(Inbox inbox, SampleAccounts.@Nullable Owner owner) implements TestMailServer {
    /** Short enough to watch an email use up its three attempts. */
    static final Duration RETRY_DELAY = Duration.ofSeconds(5);

    /** Says why these settings allow no tour. Call it before the embedded servers fill in their own. */
    static Optional<String> obstacle(Settings settings) {
        if (settings.dbUrl != null) {
            return Optional.of("it needs the embedded sample database, but BOOKPOST_DB_URL is set");
        }
        if (settings.hasProvider()) {
            return Optional.of("it needs the built-in inbox, but a mail server or provider is set");
        }
        if (settings.publicUrl != null && !settings.http().isLocal()) {
            return Optional.of(
                    "it needs the built-in inbox, which is hidden unless BOOKPOST_PUBLIC_URL is on localhost");
        }
        if (settings.outboxSchema != null
                || settings.console.hasPassword()
                || !settings.roles.contains(Settings.ProcessRole.HTTP)) {
            return Optional.of("it needs the booking pages, which this process does not serve");
        }
        return Optional.empty();
    }

    Tour create(UseCases useCases) {
        return new Tour(
                this,
                new SampleAccounts(useCases.members(), owner),
                new SampleClasses(useCases.resources(), useCases.bookings()),
                useCases.staffOperations().readOnly(),
                useCases.failureCleanup());
    }

    @Override
    public Status status() {
        return switch (inbox.fault()) {
            case NONE -> Status.ON;
            case AWAY -> Status.OFF;
            default -> Status.FAILING;
        };
    }

    @Override
    public void turnOn() {
        inbox.pretend(Fault.NONE, "");
    }

    @Override
    public void turnOff() {
        inbox.turnOff();
    }

    @Override
    public void simulate(Step failure, String address) {
        inbox.pretend(Fault.valueOf(failure.name()), address);
    }

    @Override
    public int copiesOf(UUID emailId) {
        return (int) inbox.mails().stream()
                .filter(caught -> String.valueOf(caught.mail().getId()).contains(emailId.toString()))
                .count();
    }
}
