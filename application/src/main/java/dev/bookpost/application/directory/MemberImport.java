package dev.bookpost.application.directory;

import dev.bookpost.application.directory.internal.ImportChoices;
import dev.bookpost.application.directory.internal.ImportFile;
import dev.bookpost.application.directory.internal.ImportLine;
import dev.bookpost.application.directory.internal.ImportPlan;
import dev.bookpost.application.directory.internal.Importer;
import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.outbox.EmailAddress;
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
            toFile().checkDuplicates(errors.errors);
        }

        private ImportFile toFile() {
            List<ImportLine> lines = rows.stream()
                    .map(row -> new ImportLine(
                            row.line(),
                            ImportLine.LineType.PERSON,
                            row.name(),
                            row.email(),
                            row.phone(),
                            row.locale(),
                            List.of(),
                            ""))
                    .toList();
            return new ImportFile(lines, nameColumn, emailColumn, true);
        }
    }
    /** A member before and after the import. */
    public record Update(Member before, Member after) {}
    /** What an import did, or would do. */
    public record Outcome(List<Member> created, List<Update> updated, int unchanged) {}

    public Outcome run(Member actor, Sheet sheet, Mode mode) {
        Importer importer = new Importer(transactions, clock);
        ImportPlan plan = mode == Mode.PREVIEW
                ? importer.preview(actor, sheet.toFile(), ImportChoices.UNATTENDED)
                : importer.save(actor, sheet.toFile(), ImportChoices.UNATTENDED, mode == Mode.SAVE_AND_INVITE);
        List<Update> updated = plan.with(ImportPlan.Status.UPDATED).stream()
                .map(entry -> new Update(entry.before(), entry.after()))
                .toList();
        return new Outcome(plan.created(), updated, plan.unchanged());
    }
}
