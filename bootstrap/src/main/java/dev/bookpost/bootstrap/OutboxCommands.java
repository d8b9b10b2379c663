package dev.bookpost.bootstrap;

import static java.util.Objects.requireNonNullElse;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.studio.console.Deliveries;
import dev.bookpost.application.studio.console.Mails;
import dev.bookpost.application.studio.console.Mails.Requeued;
import dev.bookpost.application.studio.console.StaffOperations;
import dev.bookpost.application.studio.console.StudioResends;
import dev.bookpost.bootstrap.settings.ReferenceConverter;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.outbox.Suppression;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.capture.MailPreview;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OperatorRepository.DeadFilter;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.http.server.Json;
import dev.bookpost.http.studio.api.EmailJson;
import dev.bookpost.http.studio.api.StatsJson;
import dev.bookpost.persistence.outbox.sql.AesPayloadCipher;
import dev.bookpost.wiring.outbox.EmailPreviews;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "outbox", description = "Inspect emails, and requeue or discard those that failed.")
final class OutboxCommands {

    /** Who can read the database's password may do what operators may. */
    private static final Member SHELL =
            Member.of(new EmailAddress("shell@localhost.localdomain"), ZoneOffset.UTC).withRole(Role.OPERATOR);

    @Mixin
    private DatabaseSettings settings;
    @Spec
    private CommandSpec command;

    @Command(description = "Show the queue size and the state of the mail server.")
    void stats(@Option(names = "--json", description = "Print JSON.") boolean json) throws IOException {
        StatsJson all = call(mails -> StatsJson.read(mails, SHELL));
        Stats stats = all.stats();
        if (json) {
            printJson(all);
            return;
        }
        System.out.printf("waiting    %,d (%,d due)%n", stats.pending(), stats.due());
        System.out.printf("in flight  %,d%n", stats.sending());
        System.out.printf("in Kafka   %,d%n", stats.published());
        System.out.printf("dead       %,d%n", stats.dead());
        System.out.printf("oldest     due for %,d s%n", stats.oldestDueSeconds());
        System.out.printf("outbox     %s%n", stats.paused() ? "paused" : "running");
        System.out.printf("relay      %s%s%n", stats.relay().state().name().toLowerCase(),
                stats.relay().lastError() == null ? "" : "; last error: " + stats.relay().lastError());
        if (all.providers().size() > 1) {
            all.providers().forEach(provider -> System.out.printf(
                    "%-10s %s, %s%s%s%n", provider.fallback() ? "fallback" : "primary", provider.name(),
                    provider.state().name().toLowerCase(Locale.ROOT), provider.active() ? ", in use" : "",
                    provider.lastError() == null ? "" : "; last error: " + provider.lastError()));
        }
    }

    @Command(description = "List queued and finished emails, newest first.")
    void list(
            @Option(names = "--state", description = "One of ${COMPLETION-CANDIDATES}.") MailState state,
            @Option(names = "--kind", description = "Kind of email, such as booking-confirmed.") String kind,
            @Option(names = "--recipient", description = "Address of the recipient.") EmailAddress recipient,
            @Option(names = "--reference", converter = ReferenceConverter.class,
                    description = "ID of a booking or member, or your own reference.") UUID reference,
            @Option(names = "--since", description = "Earliest enqueue time, such as 2027-03-14T02:30:00Z.") Instant since,
            @Option(names = "--uncertain", defaultValue = "false",
                    description = "Only emails that may have been delivered without a record, as after a restore.")
                    boolean uncertain,
            @Option(names = "--limit", defaultValue = "50", description = "Maximum rows. Defaults to 50.") int limit,
            @Option(names = "--json", description = "Print JSON.") boolean json) throws IOException {
        Set<MailState> states = state == null ? null : Set.of(state);
        EmailQuery query = EmailQuery.ANY.in(states).ofKind(kind).withReference(reference).enqueuedSince(since)
                .to(recipient == null ? null : List.of(recipient.value()));
        Page.Request newest = new Page.Request(null, Math.max(1, limit));
        Page<TrackedMail> page = call(mails -> uncertain
                ? UncertainEmails.among(batch -> mails.search(SHELL, query, batch), newest)
                : mails.search(SHELL, query, newest));
        if (json) {
            printJson(call(mails -> mails.deliveries().of(page.items())).stream().map(EmailJson::forStaff).toList());
            return;
        }
        page.items().forEach(mail -> System.out.printf(
                "%s  %s  %-9s  %-22s  %s%n", mail.id(), seconds(mail.enqueuedAt()), mail.state(), mail.kind(),
                mail.recipient()));
        if (page.next() != null) {
            System.err.printf("Showing the newest %d. Use --limit to see more.%n", limit);
        }
    }

    @Command(description = "Show one email and its latest attempts.")
    void show(
            @Parameters(paramLabel = "ID") UUID id,
            @Option(names = "--preview", paramLabel = "PART",
                    description = "Print a part of an unsent email, with tokens masked: ${COMPLETION-CANDIDATES}.")
                    MailPreview.Part part,
            @Option(names = "--json", description = "Print JSON.") boolean json) throws IOException {
        if (part != null) {
            MailPreview preview = preview();
            String text = call(mails -> new Mails(mails.transactions(), preview, null).preview(SHELL, id, part));
            System.out.print(text);
            return;
        }
        TrackedMail mail = call(mails -> mails.transactions().call(tx -> tx.emails().find(id)))
                .orElseThrow(Refusal::notFound);
        Deliveries.Entry entry = call(mails -> mails.deliveries().of(List.of(mail))).getFirst();
        if (json) {
            printJson(EmailJson.forStaff(entry));
        } else {
            print(mail);
            Optional.ofNullable(entry.delivery()).ifPresent(OutboxCommands::printDelivery);
        }
    }

    @Command(description = "Retry one dead email, or all that match the filters.")
    void requeue(
            @Mixin EmailSelection chosen,
            @Option(names = "--lift", defaultValue = "false",
                    description = "With an ID, also lift the suppression of its recipient.") boolean lift)
            throws IOException {
        DeadFilter filter = filter(chosen);
        if (filter == null) {
            print(call(mails -> mails.requeue(SHELL, chosen.id, lift)));
            return;
        }
        Requeued found = call(mails -> mails.requeue(SHELL, filter, true, Integer.MAX_VALUE));
        if (found.skipped() > 0) {
            System.out.printf("%,d skipped: expired, over max-per-recipient, restored from a backup, rolled back, superseded or to a suppressed address.%n", found.skipped());
        }
        boolean meant = chosen.confirmation.isGiven("Requeue", found.requeued());
        int done = meant ? call(mails -> mails.requeue(SHELL, filter, false, Integer.MAX_VALUE)).requeued() : found.requeued();
        System.out.printf("%,d of %,d dead emails %s requeued.%n", done, found.matched(), meant ? "were" : "would be");
    }

    @Command(description = "Queue a copy of a dead email, or of a finished one whose contents are kept.")
    void resend(@Parameters(paramLabel = "ID") UUID id) throws IOException {
        MailPreview preview = EmailPreviews.withoutComposer(new AesPayloadCipher(serviceSettings().secretKey));
        print(call(mails -> new StudioResends(mails.transactions(), preview).resend(SHELL, id)));
    }

    @Command(description = "Discard one email, or all dead emails that match the filters. History keeps a record.")
    void discard(@Mixin EmailSelection chosen) throws IOException {
        DeadFilter filter = filter(chosen);
        if (filter == null) {
            print(call(mails -> mails.discard(SHELL, chosen.id)));
            return;
        }
        int found = call(mails -> mails.requeue(SHELL, filter, true, Integer.MAX_VALUE)).matched();
        boolean meant = chosen.confirmation.isGiven("Discard", found);
        int done = meant ? call(mails -> mails.discard(SHELL, filter, false, Integer.MAX_VALUE)).discarded() : found;
        System.out.printf("%,d dead emails %s discarded.%n", done, meant ? "were" : "would be");
    }

    @Command(name = "discard-queued", description = "Discard the queued emails that match the filters.")
    void discardQueued(@Mixin QueueSelection chosen) throws IOException {
        EmailQuery query = chosen.query(command.subcommands().get("discard-queued"));
        String result = call(mails ->
                new StaffOperations(mails.transactions()).as(SHELL, operations -> chosen.discard(operations, query)));
        System.out.println(result);
    }

    @Command(name = "hand-over", description = "Give the emails that wait for another origin to a running sender.")
    void handOver(@Mixin HandOverOptions chosen) throws IOException {
        String result = call(mails ->
                new StaffOperations(mails.transactions()).as(SHELL, operations -> chosen.run(operations.handOvers())));
        System.out.println(result);
    }

    @Command(description = "Pause sending. New emails are queued.")
    void pause() throws IOException {
        call(mails -> mails.setPaused(SHELL, true));
        System.out.println("The outbox is paused.");
    }

    @Command(description = "Resume sending, and retry an unreachable mail server immediately.")
    void resume() throws IOException {
        Stats stats = call(mails -> mails.setPaused(SHELL, false));
        System.out.printf("The outbox is running. %,d emails are due.%n", stats.due());
    }

    @Command(description = "List the addresses that no email is sent to.")
    void suppressions(
            @Option(names = "--limit", defaultValue = "20", description = "Maximum rows. Defaults to 20.") int limit,
            @Option(names = "--json", description = "Print JSON.") boolean json) throws IOException {
        Page<Suppression> page = call(mails -> mails.suppressions(SHELL, new Page.Request(null, Math.max(1, limit))));
        if (json) {
            printJson(page.items());
        } else {
            page.items().forEach(item ->
                    System.out.printf("%s  %s  %s%n", item.address(), seconds(item.suppressedAt()), item.reply()));
        }
        if (page.next() != null) {
            System.err.printf("Showing the first %d. Use --limit to see more.%n", limit);
        }
    }

    @Command(description = "Allow emails to a suppressed address again.")
    void lift(@Parameters(paramLabel = "ADDRESS") EmailAddress address) throws IOException {
        try {
            call(mails -> {
                mails.liftSuppression(SHELL, address.value());
                return null;
            });
        } catch (Refusal notFound) {
            throw new IOException(address.value() + " is not suppressed. See: bookpost outbox suppressions", notFound);
        }
        System.out.println(address.value() + " is no longer suppressed.");
    }

    /** Composing and decrypting need the service's settings, which come from the environment or the settings file. */
    private Settings serviceSettings() {
        Settings service = new Settings();
        Main.parser(service, command.defaultValueProvider()).parseArgs();
        return service;
    }

    private MailPreview preview() {
        Settings service = serviceSettings();
        if (settings.embedded || settings.dbUrl == null) {
            service.applyEmbeddedDefaults();
        }
        if (service.mailFrom == null || service.publicUrl == null) {
            throw new ParameterException(
                    command.commandLine(), "--preview needs BOOKPOST_MAIL_FROM and BOOKPOST_PUBLIC_URL.");
        }
        return Bookpost.preview(service);
    }

    /** @return null if a single email was selected by its ID */
    private DeadFilter filter(EmailSelection chosen) throws IOException {
        chosen.validate();
        return chosen.id != null ? null : call(mails -> mails.transactions().call(tx -> chosen.filter(tx.emails())));
    }

    private <T> T call(Function<Mails, T> work) throws IOException {
        try (HikariDataSource pool = settings.open()) {
            return work.apply(new Mails(settings.database(pool).transactions(() -> {}), null, null));
        }
    }

    private static void printJson(Object value) throws IOException {
        System.out.println(Json.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(value));
    }

    private static void print(TrackedMail mail) {
        System.out.printf("id         %s%n", mail.id());
        System.out.printf("kind       %s, about %s%n", mail.kind(), requireNonNullElse(mail.referenceText(), mail.reference()));
        System.out.printf("recipient  %s%n", mail.recipient());
        System.out.printf("state      %s%s%n", mail.state(), mail.reason() == null ? "" : ", " + mail.reason());
        System.out.printf("enqueued   %s%n", seconds(mail.enqueuedAt()));
        if (mail.nextAttemptAt() != null) {
            System.out.printf("next       %s%n", seconds(mail.nextAttemptAt()));
        }
        mail.log().forEach(attempt ->
                System.out.printf("attempt    %s  %s%n", seconds(attempt.at()), attempt.text()));
        if (mail.uncertain()) {
            System.out.println("uncertain  An attempt had no clear result, or a backup was restored. This email may have been delivered.");
        }
    }

    private static void printDelivery(Delivery delivery) {
        System.out.printf("provider   %s %s%n", delivery.provider(), requireNonNullElse(delivery.providerId(), ""));
        if (delivery.deliveredAt() != null) {
            System.out.printf("delivered  %s%n", seconds(delivery.deliveredAt()));
        }
        if (delivery.failure() != null) {
            System.out.printf("failed     %s%n", delivery.failure());
        }
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}
