package dev.bookpost.tests.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.alerts.AlertPoster;
import dev.bookpost.application.studio.apitoken.ApiTokens;
import dev.bookpost.application.studio.events.EventFeed;
import dev.bookpost.application.studio.events.WebhookDelivery;
import dev.bookpost.application.studio.events.WebhookMonitor;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.db.backup.Backup;
import dev.bookpost.db.backup.Restore;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.studio.events.StudioEvent;
import dev.bookpost.domain.studio.events.WebhookEndpoint;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.persistence.studio.Database;
import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventFeedTest extends EventsFixture {
    @Test
    void events_name_what_changed_in_order_and_hold_no_personal_data() {
        Person ann = STUDIO.member("Ann");
        UUID room = STUDIO.resource("'capacity': 1");
        String booking = ann.book(room, 34, 35).text("id");
        ann.book(room, 34, 35).expect(409);
        ann.client()
                .post("/api/bookings/" + booking + "/cancel", "{'reason': 'Ill'}")
                .expect(200);
        STUDIO.operator
                .client()
                .send("PATCH", "/api/studio", "{'phone': '123'}")
                .expect(200);

        JsonNode events = READER.get("/api/events").json().path("items");

        assertThat(events.valueStream()
                        .map(event -> event.path("type").asText()
                                + event.path("data")
                                        .toString()
                                        .replace("\"", "")
                                        .replace(booking, "B")
                                        .replace(room.toString(), "R")))
                .containsExactly(
                        "resource.updated{resourceId:R}",
                        "booking.created{bookingId:B,resourceId:R,status:CONFIRMED}",
                        "booking.updated{bookingId:B,resourceId:R,status:CANCELLED}",
                        "studio.updated{}");
        ann.client().get("/api/events").expect(403);
    }

    @Test
    void a_late_commit_is_not_skipped_and_delays_no_other_event() {
        String start = latest();
        AtomicReference<String> cursor = new AtomicReference<>();

        String late = STUDIO.transactions.call(tx -> {
            String id = addEvent(tx);
            String early = addEvent();
            assertThat(ids(read(start))).containsExactly(early);
            cursor.set(read(start).text("next"));
            return id;
        });

        assertThat(ids(read(cursor.get()))).containsExactly(late);
    }

    @Test
    void only_a_cursor_that_missed_an_expired_event_is_refused() {
        String missed = latest();
        addEvent();
        String complete = latest();
        pass(Duration.ofDays(30));
        String kept = addEvent();
        FEED.removeExpired();
        assertThat(ids(read(missed))).hasSize(2);

        pass(Duration.ofSeconds(1));
        FEED.removeExpired();

        assertThat(read(missed).expect(410).problem()).isEqualTo("cursor-expired");
        assertThat(ids(read(complete))).containsExactly(kept);
        assertThat(ids(READER.get("/api/events"))).containsExactly(kept);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2_500})
    void a_cursor_outlasts_sixty_quiet_days(int earlier) {
        STUDIO.db.execute(
                "insert into studio_event (id, type, occurred_at) select gen_random_uuid(), 'STUDIO_UPDATED', '2027-03-01' from generate_series(1, ?)",
                earlier);
        String cursor = latest();
        pass(Duration.ofDays(60));
        FEED.removeExpired();

        assertThat(STUDIO.column("select id from studio_event")).hasSize(1);
        assertThat(read(cursor).expect(200).text("next")).isEqualTo(cursor);
        String next = addEvent();
        assertThat(ids(read(cursor))).containsExactly(next);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "7",
                "null",
                "-1_00000000-0000-0000-0000-000000000000",
                "99999999999999999999_00000000-0000-0000-0000-000000000000"
            })
    void a_malformed_cursor_is_named(String cursor) {
        assertThat(read(cursor).expect(400).json().findValuesAsText("field")).containsExactly("cursor");
    }

    @Test
    @Tag("slow")
    void after_a_restore_every_reader_lists_again_and_no_token_works(@TempDir Path directory) throws Exception {
        List<StudioEvent> posted = new ArrayList<>();
        WebhookEndpoint endpoint = event -> {
            posted.add(event);
            return new WebhookEndpoint.Result("200");
        };
        new WebhookDelivery(FEED, endpoint).start();
        String before = latest();
        String saved = addEvent();
        Backup.write(STUDIO.pool, directory.resolve("backup"));
        addEvent();
        String after = latest();

        try (HikariDataSource pool = TestDatabase.pool(TestDatabase.createEmpty("events_restored"))) {
            Restore.into(pool, directory.resolve("backup"));
            Cli.recordRestore(pool.getJdbcUrl());
            EventFeed feed = new EventFeed(new Database(pool, null).transactions(() -> {}), CLOCK);
            Member owner = STUDIO.operator.member();
            List<String> alerts = new ArrayList<>();
            new WebhookDelivery(feed, endpoint).deliverDue();
            new WebhookMonitor(feed).postDueAlerts(new AlertPoster(alerts::add, CLOCK));

            assertThat(feed.read(owner, new Page.Request(after, 9))).isEmpty();
            assertThat(feed.read(owner, new Page.Request(before, 9))
                            .orElseThrow()
                            .items())
                    .hasSize(2)
                    .isEqualTo(posted);
            assertThat(posted.getFirst().id()).hasToString(saved);
            assertThat(posted.getLast().type()).isEqualTo(StudioEvent.Type.STUDIO_UPDATED);
            assertThat(alerts).singleElement().asString().contains("restored");
            assertThat(new ApiTokens(feed.transactions(), null, CLOCK).authenticate(READER.token()))
                    .isEmpty();
        }
    }

    private static List<String> ids(Answer page) {
        return page.expect(200).json().findValuesAsText("id");
    }
}
