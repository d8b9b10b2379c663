package dev.bookpost.tests.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.alerts.AlertPoster;
import dev.bookpost.application.studio.events.WebhookDelivery;
import dev.bookpost.application.studio.events.WebhookMonitor;
import dev.bookpost.domain.studio.events.StudioEvent;
import dev.bookpost.domain.studio.events.WebhookEndpoint;
import dev.bookpost.http.studio.events.SignedWebhook;
import dev.bookpost.tests.Eventually;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebhookDeliveryTest extends EventsFixture {
    private final List<StudioEvent> posted = new ArrayList<>();
    private final List<String> alerts = new ArrayList<>();
    private final WebhookDelivery delivery = new WebhookDelivery(FEED, this::receive);
    private final WebhookMonitor monitor = new WebhookMonitor(FEED);
    private String status = "204";

    @BeforeEach
    void startAfterAnEarlierEvent() {
        addEvent();
        delivery.start();
    }

    @Test
    void it_posts_in_order_what_followed_its_first_start() {
        List<String> events = List.of(addEvent(), addEvent(), addEvent());
        delivery.start();

        tick(0);
        tick(1);

        assertThat(postedIds()).isEqualTo(events);
    }

    @Test
    void a_failure_is_retried_with_doubling_delays_and_alerts_once_after_ten_minutes() {
        status = "302";
        String first = addEvent();
        String second = addEvent();
        tick(0);
        for (int seconds : List.of(1, 2, 4, 8, 16, 32, 64, 128, 256, 300, 300, 300, 300)) {
            posted.clear();
            tick(seconds - 1);
            assertThat(posted).isEmpty();
            tick(1);
            assertThat(postedIds()).containsExactly(first);
            assertThat(alerts).hasSize(seconds < 300 ? 0 : 1);
        }
        assertThat(alerts.getFirst()).contains("HTTP 302", "waiting: 2");

        status = "200";
        monitor.retryNow(STUDIO.operator.member());
        tick(0);

        assertThat(postedIds()).containsExactly(first, first, second);
        assertThat(monitor.status(STUDIO.operator.member()).orElseThrow().backlog())
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "429,120,120",
        "503,99999999999999999999,300",
        "429,'Mon, 01 Mar 2027 10:01:30 GMT',90",
        "429,0,1",
        "429,soon,1"
    })
    void retry_after_is_obeyed_for_up_to_five_minutes(int code, String retryAfter, int seconds) throws IOException {
        String response = code + " Busy\nDate: Mon, 01 Mar 2027 10:00:00 GMT\nRetry-After: " + retryAfter
                + "\nContent-Length: 0\n\n";
        addEvent();
        try (CannedServer busy = new CannedServer(response);
                SignedWebhook webhook = new SignedWebhook(busy.url(), EventReceiver.KEY, Eventually.LONGEST, CLOCK)) {
            new WebhookDelivery(FEED, webhook).deliverDue();
        }
        tick(seconds - 1);
        assertThat(posted).isEmpty();
        tick(1);
        assertThat(posted).hasSize(1);
    }

    @Test
    void the_backlog_is_as_old_as_its_first_event() {
        status = "500";
        addEvent();
        tick(30);
        addEvent();
        tick(30);
        assertThat(monitor.oldestSeconds()).isEqualTo(60);
        status = "200";
        tick(30);
        assertThat(monitor.oldestSeconds()).isZero();
    }

    @Test
    void a_brief_failure_raises_no_alert_and_an_alert_that_fails_is_tried_again() {
        status = "500";
        addEvent();
        tick(0);
        status = "200";
        tick(1);
        tick(3_600);
        assertThat(alerts).isEmpty();

        status = "timeout";
        addEvent();
        tick(0);
        pass(Duration.ofMinutes(10));
        monitor.postDueAlerts(new AlertPoster(
                text -> {
                    throw new IOException("down");
                },
                FEED.clock()));
        tick(15);
        assertThat(alerts).isEmpty();
        tick(45);
        assertThat(alerts).singleElement().asString().contains("no answer in time");
    }

    @Test
    void a_process_that_outlasts_its_lease_is_replaced_and_cannot_move_the_cursor_back() {
        List<String> events = List.of(addEvent(), addEvent());
        WebhookDelivery frozen = new WebhookDelivery(FEED, event -> {
            monitor.retryNow(STUDIO.operator.member());
            tick(29);
            assertThat(posted).isEmpty();
            tick(1);
            return new WebhookEndpoint.Result("500");
        });

        frozen.deliverDue();
        tick(600);

        assertThat(postedIds()).isEqualTo(events);
        assertThat(alerts).isEmpty();
    }

    @Test
    void after_a_gap_it_alerts_and_asks_for_a_new_listing_before_the_events_that_are_left() {
        addEvent();
        pass(Duration.ofDays(31));
        String kept = addEvent();
        FEED.removeExpired();

        status = "500";
        tick(0);
        status = "200";
        tick(1);
        tick(3_600);

        assertThat(posted.getFirst().type()).isEqualTo(StudioEvent.Type.STUDIO_UPDATED);
        assertThat(postedIds())
                .containsExactly(postedIds().getFirst(), postedIds().getFirst(), kept);
        assertThat(alerts).singleElement().asString().contains("may have missed");
    }

    private WebhookEndpoint.Result receive(StudioEvent event) {
        assertThat(STUDIO.pool.getHikariPoolMXBean().getActiveConnections()).isZero();
        posted.add(event);
        return new WebhookEndpoint.Result(status);
    }

    private void tick(int seconds) {
        pass(Duration.ofSeconds(seconds));
        delivery.deliverDue();
        monitor.postDueAlerts(new AlertPoster(alerts::add, FEED.clock()));
    }

    private List<String> postedIds() {
        return posted.stream().map(event -> event.id().toString()).toList();
    }
}
