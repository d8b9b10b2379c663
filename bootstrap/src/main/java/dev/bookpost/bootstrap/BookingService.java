package dev.bookpost.bootstrap;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.alerts.AlertChannelCheck;
import dev.bookpost.application.outbox.alerts.AlertPoster;
import dev.bookpost.application.outbox.console.OwnProcess;
import dev.bookpost.application.outbox.runtime.Running;
import dev.bookpost.application.studio.StudioLifecycle;
import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.booking.Approvals;
import dev.bookpost.application.studio.booking.BookingNotifications;
import dev.bookpost.application.studio.booking.DiscardedReminders;
import dev.bookpost.application.studio.booking.Reminders;
import dev.bookpost.application.studio.events.WebhookDelivery;
import dev.bookpost.application.studio.lifecycle.BookingLifecycle;
import dev.bookpost.application.studio.member.Staff;
import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.capture.MailPreview;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.events.WebhookEndpoint;
import dev.bookpost.domain.studio.member.Passwords;
import dev.bookpost.http.outbox.webhook.WebhookAlertChannel;
import dev.bookpost.http.server.ConsoleOnly;
import dev.bookpost.http.server.HttpExtension;
import dev.bookpost.http.server.HttpServer;
import dev.bookpost.http.server.HttpSettings;
import dev.bookpost.http.server.Monitoring;
import dev.bookpost.http.studio.StudioRoutes;
import dev.bookpost.http.studio.pages.PageFeatures;
import dev.bookpost.http.studio.pages.demo.InboxPages;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires the booking and account use cases, their scheduled jobs and the HTTP server. */
@NullMarked
final class BookingService {

    private static final Logger log = LoggerFactory.getLogger(BookingService.class);
    private static final int REMINDER_BATCH = 200;

    private final Settings settings;
    private final Running running;
    private final UseCases useCases;

    /** A job refreshes it, so that a scrape never waits for the database. It stays zero without a webhook. */
    private final AtomicLong oldestEventSeconds = new AtomicLong();

    BookingService(
            Settings settings,
            Transactions transactions,
            MailPreview preview,
            Passwords passwords,
            Clock clock,
            Running running) {
        this.settings = settings;
        this.running = running;
        Reminders reminders = new Reminders(clock);
        boolean confirmedEmailOnly = requireNonNullElse(settings.requireConfirmedEmail, true);
        BookingLifecycle lifecycle = StudioLifecycle.create(
                new BookingNotifications(settings.operatorsMail, confirmedEmailOnly, clock), reminders, clock);
        Approvals approvals =
                new Approvals(transactions, reminders, settings.operatorsMail, confirmedEmailOnly, clock, lifecycle);
        useCases = new UseCases(transactions, approvals, passwords, preview, settings.relayCheck(), clock);
        addFirstOperator(settings, new Staff(transactions, passwords));
        running.every(Duration.ofSeconds(5), () -> transactions.run(approvals::expireHolds));
        running.every(Duration.ofSeconds(1), () -> reminders.refreshQueued(transactions, REMINDER_BATCH));
        running.every(Duration.ofHours(1), new DiscardedReminders(transactions, clock)::markAll);
        running.every(Duration.ofSeconds(5), useCases.waitlists()::review);
        running.every(Duration.ofSeconds(15), useCases.announcements()::sendDue);
        running.every(Duration.ofMinutes(1), useCases.resources()::returnClosedVisits);
        running.every(Duration.ofHours(1), useCases.accounts()::forget);
        running.every(Duration.ofMinutes(1), useCases.sentForms()::removeExpired);
        running.every(Duration.ofHours(1), useCases.calls()::cleanUp);
        running.every(Duration.ofHours(1), useCases.events()::removeExpired);
        settings.eventWebhook.open(clock).map(running::add).ifPresent(this::startWebhook);
    }

    private void startWebhook(WebhookEndpoint endpoint) {
        WebhookDelivery delivery = new WebhookDelivery(useCases.events(), endpoint);
        delivery.start();
        running.every(Duration.ofSeconds(1), delivery::deliverDue);
        running.add(delivery); // Closed first, so that a long backlog does not hold up a shutdown.
        running.every(
                Duration.ofSeconds(5),
                () -> oldestEventSeconds.set(useCases.webhookMonitor().oldestSeconds()));
        String alertUrl = settings.delivery.alertWebhookUrl;
        AlertChannel channel = alertUrl == null
                ? null
                : new WebhookAlertChannel(URI.create(alertUrl), settings.publicUrl + "/studio/api");
        AlertPoster alerts = new AlertPoster(channel, useCases.events().clock());
        running.every(Duration.ofSeconds(15), () -> useCases.webhookMonitor().postDueAlerts(alerts));
    }

    void addMetricsTo(MeterRegistry registry) {
        Gauge.builder("bookpost.events.webhook.oldest.seconds", oldestEventSeconds::get)
                .register(registry);
    }

    UseCases useCases() {
        return useCases;
    }

    /** Starts answering requests. Call it last, when everything else is ready. */
    HttpServer serve(
            HttpSettings http,
            Monitoring monitoring,
            InboxPages.@Nullable Inbox inbox,
            List<HttpExtension> routes,
            Optional<AlertChannelCheck> alerts,
            OwnProcess process) {
        List<HttpExtension> extensions = new ArrayList<>(routes);
        PageFeatures features = new PageFeatures(
                alerts,
                process,
                settings.eventWebhook.url != null,
                Optional.ofNullable(settings.tour).map(tour -> tour.create(useCases)));
        if (settings.outboxSchema != null) {
            extensions.add(new ConsoleOnly(settings.publicUrl));
            return running.add(new StudioRoutes(http, useCases, features).serve(monitoring, inbox, extensions));
        }
        HttpServer server =
                running.add(new StudioRoutes(http, useCases, features).serve(monitoring, inbox, extensions));
        useCases.firstRun().issueToken().ifPresent(this::printSetupLink);
        return server;
    }

    private void printSetupLink(String token) {
        System.out.printf("%nThere is no operator yet. Open this one-time link to set up your studio:%n");
        System.out.printf("Setup      at %s/setup?token=%s%n", settings.publicUrl, token);
    }

    private static void addFirstOperator(Settings settings, Staff staff) {
        if (settings.adminEmail != null && !staff.addFirst(settings.adminEmail, settings.adminPassword)) {
            log.warn("BOOKPOST_ADMIN_PASSWORD is ignored because this operator already has a different password.");
            log.warn("Change it with: bookpost operator password ADDRESS");
        }
    }
}
