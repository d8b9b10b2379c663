package dev.bookpost.bootstrap;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.bounces.RecordBounceUseCase;
import dev.bookpost.application.studio.booking.Reminders;
import dev.bookpost.application.studio.member.Accounts;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.bounces.BounceReport;
import dev.bookpost.domain.outbox.bounces.BounceRepository;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.persistence.studio.Database;
import dev.bookpost.smtp.outbox.bounces.BounceParser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "bounces", description = "Process bounces and complaints.")
@NullMarked
final class BounceCommands {

    /** EX_TEMPFAIL from sysexits.h, which makes a mail server deliver the message again later. */
    private static final int TRY_AGAIN_LATER = 75;

    private static final String STANDARD_INPUT = "-";

    @Mixin
    DatabaseSettings settings = new DatabaseSettings();

    record Row(
            String file,
            @Nullable String recipient,
            @Nullable String status,
            String type,
            boolean recorded,
            @Nullable String reason) {}

    /** Wires the use case so that a complaint turns off the member's reminders. */
    static RecordBounceUseCase useCase(Database database, Clock clock) {
        return useCase(database, database.bounces(), clock);
    }

    static RecordBounceUseCase useCase(Database database, BounceRepository bounces, Clock clock) {
        if (database.schema() != null) { // an embedded outbox has no members
            return new RecordBounceUseCase(bounces);
        }
        Accounts accounts =
                new Accounts(database.transactions(() -> {}), new Reminders(clock), new Argon2Passwords(), clock);
        return new RecordBounceUseCase(bounces, news -> {
            List<UUID> complained = news.stream()
                    .filter(bounce -> bounce.type() == BounceType.COMPLAINT && bounce.isVerified())
                    .map(NewBounce::emailId)
                    .toList();
            // First, because a recorded report is never handled again.
            bounces.find(complained).values().forEach(email -> accounts.stopReminders(email.recipient()));
            return bounces.add(news);
        });
    }

    @Command(
            description = "Read one message from each file, or from standard input, and record those about our emails.")
    int read(
            @Parameters(paramLabel = "FILE", arity = "0..*") @Nullable List<String> files,
            @Option(names = "--dry-run", description = "Only parse. No database is needed.") boolean dryRun,
            @Option(names = "--json", description = "Print JSON.") boolean json)
            throws IOException {
        List<String> inputs = requireNonNullElse(files, List.of(STANDARD_INPUT));
        if (dryRun) {
            return process(inputs, report -> Optional.of("dry run"), json);
        }
        try (HikariDataSource pool = settings.open()) {
            RecordBounceUseCase useCase = useCase(settings.database(pool), Clock.systemUTC());
            return process(inputs, report -> reasonFor(useCase.process(report)), json);
        } catch (IOException | RuntimeException e) {
            if (files != null) {
                throw e;
            }
            System.err.println("bookpost: Could not record the bounce. Check that the database is available.");
            return TRY_AGAIN_LATER;
        }
    }

    private static Optional<String> reasonFor(RecordBounceUseCase.Result result) {
        return switch (result) {
            case RECORDED -> Optional.empty();
            case NOT_A_BOUNCE -> Optional.of("not a bounce or complaint");
            case NO_RECIPIENT -> Optional.of("names no valid recipient");
            case NO_TRACKING_CODE -> Optional.of("does not quote our X-Bookpost-Id or Message-ID");
            case UNMATCHED -> Optional.of("matches no email to this recipient in the queue or history");
            case ALREADY_RECORDED -> Optional.of("already recorded");
        };
    }

    /** The recorder returns a reason if it did not record the report. */
    private static int process(List<String> files, Function<BounceReport, Optional<String>> recorder, boolean json)
            throws IOException {
        int exitCode = ExitCode.OK;
        List<Row> rows = new ArrayList<>();
        for (String file : files) {
            try {
                for (BounceReport report : parse(file)) {
                    Optional<String> reason = recorder.apply(report);
                    rows.add(new Row(
                            file,
                            report.recipient(),
                            report.status(),
                            report.type().label(),
                            reason.isEmpty(),
                            reason.orElse(null)));
                }
            } catch (IOException e) {
                System.err.println("bookpost: " + file + ": " + e.getMessage());
                exitCode = ExitCode.SOFTWARE;
            }
        }
        if (json) {
            System.out.println(new JsonMapper().writerWithDefaultPrettyPrinter().writeValueAsString(rows));
        } else {
            rows.forEach(BounceCommands::print);
        }
        return exitCode;
    }

    private static List<BounceReport> parse(String file) throws IOException {
        if (file.equals(STANDARD_INPUT)) {
            return BounceParser.parse(System.in);
        }
        if (!Files.isReadable(Path.of(file))) {
            throw new IOException("The file does not exist or cannot be read.");
        }
        try (InputStream input = Files.newInputStream(Path.of(file))) {
            return BounceParser.parse(input);
        }
    }

    private static void print(Row row) {
        System.out.printf(
                "%-9s  %-7s  %-12s  %s  %s%s%n",
                row.type(),
                requireNonNullElse(row.status(), "-"),
                row.recorded() ? "recorded" : "not recorded",
                requireNonNullElse(row.recipient(), "-"),
                row.file(),
                row.recorded() ? "" : "  (" + row.reason() + ")");
    }
}
