package dev.bookpost.application.studio.demo;

import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.studio.booking.Bookings.Wish;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.studio.emails.BookingMails;
import dev.bookpost.domain.studio.member.Member;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Prepares each step of the demo's tour, and reads its result from the outbox and the inbox. There is one mail server, so all
 * browsers share one tour. It is kept in memory, like the inbox.
 *
 * <p>The tour's page and the inbox can simulate five failures, in any order. When you end one or start another,
 * Bookpost lifts the suppression that it caused, and retries the waiting emails at once. The demo's retry delay is five
 * seconds instead of a minute. The usual rules apply, so a third refused email in a row counts as an outage, and does
 * not become dead.
 */
public final class Tour {
    private static final Page.Request NEWEST = new Page.Request(null, 1);

    private final TestMailServer server;
    private final SampleAccounts accounts;
    private final SampleClasses classes;
    private final Operations outbox;
    private final FailureCleanup cleanup;

    /** For each step that has begun, selects the confirmations that were queued for its member until the next one began. */
    private final Map<Step, EmailQuery> emails = new EnumMap<>(Step.class);

    private @Nullable Step current;

    public Tour(
            TestMailServer server,
            SampleAccounts accounts,
            SampleClasses classes,
            Operations outbox,
            FailureCleanup cleanup) {
        this.server = server;
        this.accounts = accounts;
        this.classes = classes;
        this.outbox = outbox;
        this.cleanup = cleanup;
    }

    public SampleAccounts accounts() {
        return accounts;
    }

    public TestMailServer.Status serverStatus() {
        return server.status();
    }

    /** Begins any step but {@link Step#RECOVERY}, and returns the time for the member to ask for. See also {@link #beginFailure}. */
    public synchronized Wish begin(Step step, Member member) {
        end();
        cleanup.endPause();
        cleanup.awaitEmptyQueue();
        Wish wish = step == Step.TAKEN ? classes.taken(member, accounts.otherMember()) : classes.free(member);
        watch(step, member);
        if (step == Step.OUTAGE) {
            server.turnOff();
        }
        return wish;
    }

    /** Makes the server fail, and books a class. It does nothing if this is the current step, as after a double click. */
    public synchronized void beginFailure(Step failure, Member member) {
        if (current != failure) {
            Wish wish = begin(failure, member);
            server.simulate(failure, member.email().value());
            classes.bookings().book(member, wish);
        }
    }

    /** Ends the failure, and gives its email a few seconds to arrive. */
    public synchronized void endFailure() {
        end();
        cleanup.awaitEmptyQueue();
    }

    /** Turns the server on, and follows the email of the outage. Returns false if there is none. */
    public synchronized boolean recover() {
        end();
        cleanup.endPause();
        if (progress(Step.OUTAGE).filter(Progress::isDone).isEmpty()) {
            return false;
        }
        emails.put(Step.RECOVERY, emails.get(Step.OUTAGE));
        current = Step.RECOVERY;
        return true;
    }

    /** Ends the current step and its failure. The results so far stay. */
    public synchronized void end() {
        leave();
        server.turnOn();
        cleanup.run();
    }

    /** Ends the current step, but leaves the mail server as it is. */
    public synchronized void leave() {
        emails.replaceAll((step, query) -> outbox.emails().upToNow(query));
        current = null;
    }

    public synchronized Optional<Progress> current() {
        return Optional.ofNullable(current).flatMap(this::progress);
    }

    /** Returns nothing if the step has not begun. */
    public synchronized Optional<Progress> progress(Step step) {
        return Optional.ofNullable(emails.get(step))
                .map(query -> outbox.emails().search(query, NEWEST).items().stream()
                        .findFirst()
                        .map(email -> new Progress(step, email, server.copiesOf(email.id())))
                        .orElseGet(() -> new Progress(step, null, 0)));
    }

    private void watch(Step step, Member member) {
        EmailQuery confirmations = EmailQuery.ANY
                .ofKind(BookingMails.CONFIRMED)
                .to(List.of(member.email().value()));
        emails.keySet().removeIf(later -> !step.isFailure() && later.compareTo(step) > 0);
        emails.put(
                step,
                confirmations.between(outbox.emails().upToNow(confirmations).upToSeq(), Long.MAX_VALUE));
        current = step;
    }
}
