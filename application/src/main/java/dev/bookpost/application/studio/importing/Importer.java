package dev.bookpost.application.studio.importing;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.importing.ImportPlan.Status;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.store.Portions;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.emails.MemberMails;
import dev.bookpost.domain.studio.member.DirectoryRepository;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Token;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import java.time.Clock;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Imports members and their passes, all or nothing. It never sets a role, replaces an address or edits staff. */
@NullMarked
public record Importer(Transactions transactions, Clock clock) {
    private static final int BATCH = 1_000;

    /** Returns what {@link #save} would do. It takes no locks. */
    public ImportPlan preview(Member actor, ImportFile file, ImportChoices choices) {
        Access.toRunDesk(actor);
        return transactions.call(tx -> plan(tx, actor, file, choices));
    }

    /** Saves the file, and invites the new members who have an address if asked to. The check can refuse the plan first. */
    public ImportPlan save(
            Member actor, ImportFile file, ImportChoices choices, boolean invite, Consumer<ImportPlan> check) {
        Access.toRunDesk(actor);
        return transactions.call(tx -> {
            DirectoryRepository directory = tx.directory();
            directory.lockForImport(); // A second import must see the first one's members.
            ImportPlan plan = plan(tx, actor, file, choices);
            check.accept(plan);
            List<Member> created = plan.created();
            inBatches(created, batch -> refuseIfChanged(directory.addAll(batch) != batch.size()));
            if (invite) {
                inBatches(created.stream().filter(Member::hasEmail).toList(), batch -> invite(tx, batch));
            }
            inBatches(plan.passes(), tx.passes()::addAll);
            // Last, because these members cannot book while they are locked.
            lockUnchanged(tx, plan);
            List<Member> updated = plan.with(Status.UPDATED).stream()
                    .map(ImportPlan.Entry::after)
                    .toList();
            inBatches(updated, batch -> directory.updateAll(batch, clock.instant()));
            inBatches(plan.entries(), batch -> linkFamilies(tx, batch));
            return plan;
        });
    }

    private static ImportPlan plan(Transaction tx, Member actor, ImportFile file, ImportChoices choices) {
        List<Member> members = tx.directory().all();
        ZoneId zone = tx.resources().studio().zone();
        return new ImportPlanner(
                        file,
                        choices,
                        actor.locale(),
                        zone,
                        tx.members().withPassword(members),
                        new SameNames(tx.directory()::plainSpelling))
                .plan(members, tx.resources().all(), tx.passes()::ofAll);
    }

    private static void linkFamilies(Transaction tx, List<ImportPlan.Entry> entries) {
        Map<UUID, EmailAddress> addresses = new HashMap<>();
        for (ImportPlan.Entry entry : entries) {
            if (entry.familyAddress() != null && !entry.after().hasEmail()) {
                addresses.put(entry.after().id(), entry.familyAddress());
            }
        }
        if (!addresses.isEmpty()) {
            tx.calls().addFamilyContacts(addresses);
        }
    }

    private void invite(Transaction tx, List<Member> members) {
        Studio studio = tx.resources().studio();
        List<Token> tokens = tx.members().issueFirstConfirmations(members, clock.instant());
        tx.outbox()
                .addAll(IntStream.range(0, members.size())
                        .mapToObj(i -> MemberMails.invitation(members.get(i), studio, tokens.get(i)))
                        .toList());
    }

    /** The plan was made without locks, so a member may have been edited or erased, or have chosen a password. */
    private static void lockUnchanged(Transaction tx, ImportPlan plan) {
        List<ImportPlan.Entry> touched = plan.entries().stream()
                .filter(entry -> entry.status() == Status.UPDATED
                        || (entry.status() == Status.UNCHANGED
                                && !entry.passes().isEmpty()))
                .toList();
        Set<Member> current = Set.copyOf(tx.members()
                .lockAll(touched.stream().map(entry -> entry.before().id()).toList()));
        List<Member> renamed = touched.stream()
                .filter(entry -> !entry.before().name().equals(entry.after().name()))
                .map(ImportPlan.Entry::before)
                .toList();
        refuseIfChanged(!touched.stream().map(ImportPlan.Entry::before).allMatch(current::contains)
                || !tx.members().withPassword(renamed).isEmpty());
    }

    private static void refuseIfChanged(boolean changed) {
        if (changed) {
            throw Refusal.because(Code.WRONG_STATE, "fault.csv.concurrent");
        }
    }

    /** On a busy server, one statement for a whole file can outlast the network timeout. */
    private static <T> void inBatches(List<T> items, Consumer<List<T>> work) {
        Portions.ofSize(items, BATCH).forEach(work);
    }
}
