package dev.bookpost.application.directory;

import dev.bookpost.application.member.Access;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.Refusal.Code;
import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.booking.Studio;
import dev.bookpost.domain.directory.DirectoryRepository;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.StudioRepositories;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Imports members, all or nothing. It never sets a role, replaces an address or changes a staff account. */
@NullMarked
public record MemberImport(Transactions transactions, Clock clock) {
    /** Whether to save, and whether to invite the new members. */
    public enum Mode {
        PREVIEW,
        SAVE,
        SAVE_AND_INVITE
    }
    /** One validated line. An empty name or phone number, or a missing locale, keeps the stored value. */
    public record ImportRow(
            long line,
            String name,
            @Nullable EmailAddress email,
            String phone,
            @Nullable Locale locale) {}
    /** The lines of a file, with the column numbers to name in errors. */
    public record Sheet(List<ImportRow> rows, int nameColumn, int emailColumn) {

        /** Adds the errors that only show when rows are compared with each other. */
        public void checkDuplicates(ImportErrors errors) {
            ImportMatcher.distinctRows(this, errors);
        }
    }
    /** A member before and after the import. */
    public record Update(Member before, Member after) {}
    /** What an import did, or would do. */
    public record Outcome(List<Member> created, List<Update> updated, int unchanged) {}

    public Outcome run(Member actor, Sheet sheet, Mode mode) {
        Access.toRunDesk(actor);
        return transactions.call(tx -> {
            Studio studio = tx.resources().lockStudio(); // a second import must see the first one's members
            DirectoryRepository directory = StudioRepositories.of(tx).directory();
            Outcome outcome = new ImportMatcher(sheet, directory.all()).match(actor.locale(), studio.zone());
            if (mode == Mode.PREVIEW) {
                return outcome;
            }
            if (directory.addAll(outcome.created()) != outcome.created().size()) {
                throw Refusal.because(Code.WRONG_STATE, "fault.csv.concurrent");
            }
            directory.updateAll(outcome.updated().stream().map(Update::after).toList(), clock.instant());
            if (mode == Mode.SAVE_AND_INVITE) {
                outcome.created().stream()
                        .filter(Member::hasEmail)
                        .forEach(member -> MemberDirectory.sendInvitation(tx, member, studio, clock.instant()));
            }
            return outcome;
        });
    }
}
