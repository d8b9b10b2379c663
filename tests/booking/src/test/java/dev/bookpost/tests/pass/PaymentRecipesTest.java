package dev.bookpost.tests.pass;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.application.studio.booking.RequestKeys;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.install.Shell;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the API guide's own recipes for one customer, whose orders overlap. */
@Tag("slow")
class PaymentRecipesTest {

    /** The recipe for a refund reads the real time. */
    @AutoClose
    private static final TestStudio STUDIO = new TestStudio("payment_recipes", Clock.tickMillis(ZoneOffset.UTC), 1_000);

    private static final Client SITE = STUDIO.apiToken(STUDIO.operator, "'role': 'front_desk'");

    private record Order(String number, UUID room, int hour) {}

    private final Instant midnight = Instant.now().truncatedTo(ChronoUnit.DAYS);
    private final String una = STUDIO.member("Una").member().id().toString();
    private final UUID open = STUDIO.resource("'capacity': 5, 'requiresPass': true, 'freeCancelHours': 120");
    private final UUID manual =
            STUDIO.resource("'capacity': 5, 'requiresPass': true, 'freeCancelHours': 120, 'approval': 'manual'");

    /** What the site was last told to do with each order's card. */
    private final Map<Order, String> cards = new ConcurrentHashMap<>();

    @TempDir
    Path folder;

    private static String recipe(String from, String to) throws IOException {
        String guide = Files.readString(Shell.PROJECT.resolve("docs/booking/api.md"));
        int start = guide.indexOf("\n" + from);
        return guide.substring(start, guide.indexOf("\n" + to, start)) + "\n";
    }

    private String times(int hour) {
        return "'start': '%s', 'end': '%s'"
                .formatted(midnight.plus(Duration.ofHours(hour)), midnight.plus(Duration.ofHours(hour + 1L)));
    }

    private String run(Order order, String note, boolean isRefund) {
        return run(una, order, note, isRefund);
    }

    private String run(String una, Order order, String note, boolean isRefund) {
        String wish =
                "{'resourceId': '%s', 'memberId': '%s', 'memberAsked': true, 'allowOverlap': false, 'note': '%s', %s}"
                        .formatted(order.room(), una, note, times(order.hour()));
        Map<String, String> variables = Map.of(
                "API",
                SITE.url() + "/api",
                "AS_SITE",
                "Authorization: Bearer " + SITE.token(),
                "UNA",
                una,
                "ROOM",
                order.room().toString(),
                "PASSES",
                SITE.url() + "/api/members/" + una + "/passes",
                "WISH",
                wish.replace('\'', '"'));
        try {
            String script = recipe("pass_of()", "sell order-")
                    + (isRefund
                            ? "PASS=$(pass_of " + order.number() + " | jq -r .id)"
                                    + recipe("curl -fsS -X DELETE $PASSES/$PASS", "```")
                            : "sell " + order.number());
            return new Shell(folder, variables)
                    .run("bash", "-euo", "pipefail", "-c", script)
                    .expect(0)
                    .strip();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private Order order(UUID room, int hour) {
        return new Order("order-" + UUID.randomUUID(), room, hour);
    }

    private String sell(Order order, String note) {
        String instruction = run(order, note, false).replace(" " + order.number(), "");
        if (!instruction.equals("conflict")) {
            cards.put(order, instruction);
        }
        return instruction;
    }

    private void refund(Order order) {
        cards.put(order, run(order, "", true).endsWith("1") ? "release" : "capture");
    }

    private static String bookingOf(Order order) {
        return "/api/bookings/" + RequestKeys.bookingId(STUDIO.operator.member().id(), order.number());
    }

    private static String statusOf(Order order) {
        return SITE.get(bookingOf(order)).text("status");
    }

    private int visitsLeft() {
        return SITE.get("/api/members/" + una + "/passes")
                .json()
                .path("items")
                .valueStream()
                .filter(pass -> !pass.path("revoked").asBoolean())
                .mapToInt(pass -> pass.path("remaining").asInt())
                .sum();
    }

    @Test
    void refunding_a_cancelled_order_leaves_the_next_one() {
        for (int week = 1; week <= 4; week++) { // Without a passId, the order of the passes' ids would decide.
            Order tuesday = order(open, 168 * week);
            Order thursday = order(open, 168 * week + 48);
            sell(tuesday, "");
            SITE.post(bookingOf(tuesday) + "/cancel", "{'memberAsked': true}").expect(200);
            sell(thursday, "");

            refund(tuesday);

            assertThat(cards).containsEntry(tuesday, "release").containsEntry(thursday, "capture");
            assertThat(statusOf(thursday)).isEqualTo("CONFIRMED");
        }
        assertThat(visitsLeft()).isZero();
    }

    @Test
    void a_declined_order_leaves_no_free_visit() {
        Order declined = order(manual, 200);
        Order next = order(manual, 202);
        assertThat(sell(declined, "")).isEqualTo("wait");
        SITE.post(bookingOf(declined) + "/reject", "").expect(200);
        sell(next, "");
        SITE.post(bookingOf(next) + "/approve", "").expect(200);

        assertThat(List.of(sell(declined, ""), sell(next, ""))).containsExactly("release", "capture");
        assertThat(visitsLeft()).isZero();
    }

    @Test
    void an_order_number_that_is_reused_for_another_customer_leaves_her_no_visit() {
        Order order = order(open, 200);
        run(STUDIO.member("First").member().id().toString(), order, "", false);

        assertThat(sell(order, "")).isEqualTo("release");

        assertThat(visitsLeft()).isZero();
        assertThat(statusOf(order)).isEqualTo("CONFIRMED");
    }

    @Test
    void a_repeat_with_another_note_releases_nothing() {
        Order order = order(open, 200);
        sell(order, "");

        assertThat(List.of(sell(order, "A corrected note"), sell(order, ""))).containsExactly("conflict", "capture");
        SITE.post(bookingOf(order) + "/reschedule", "{" + times(202) + "}").expect(200);
    }

    @Test
    void a_late_cancellation_is_paid_for_once_even_if_she_books_it_again() {
        Order first = order(open, 48);
        Order again = order(open, 48);
        sell(first, "");
        SITE.post(bookingOf(first) + "/cancel", "{'memberAsked': true}").expect(200);

        assertThat(List.of(sell(first, ""), sell(again, ""))).containsExactly("capture", "release");
        assertThat(statusOf(again)).isEqualTo("CONFIRMED");
        assertThat(visitsLeft()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void she_ends_with_exactly_what_she_paid_for(int seed) throws InterruptedException {
        Random random = new Random(seed);
        List<Order> orders = new ArrayList<>();
        for (int round = 0; round < 10; round++) {
            Collections.shuffle(orders, random);
            List<Runnable> steps = new ArrayList<>(orders.stream()
                    .limit(3)
                    .map(order -> nextStep(order, random))
                    .toList());
            for (int added = 0; added < 2; added++) {
                Order order = order(random.nextInt(3) == 0 ? manual : open, anyHour(random));
                orders.add(order);
                steps.add(() -> sell(order, ""));
            }
            Eventually.atOnce(steps.size(), step -> {
                steps.get(step).run();
                return step;
            });
        }
        for (Order order : orders) {
            SITE.post(bookingOf(order) + (random.nextBoolean() ? "/approve" : "/reject"), "");
        }
        orders.stream()
                .filter(order -> Set.of("wait", "retry").contains(cards.get(order)))
                .forEach(order -> sell(order, ""));

        assertThat(cards.values()).containsOnly("capture", "release");
        int charged = STUDIO.column(
                        "select id from booking where member_id = ?::uuid and (status = 'CONFIRMED' or cancelled_late) and not waived",
                        una)
                .size();
        assertThat(Collections.frequency(cards.values(), "capture")).isEqualTo(charged + visitsLeft());
        assertThat(orders).allSatisfy(this::assertPaidByItsOwnPass);
    }

    /** The first three are too near to cancel for free. */
    private static int anyHour(Random random) {
        return List.of(48, 50, 52, 200, 202, 204, 206, 208).get(random.nextInt(8));
    }

    private Runnable nextStep(Order order, Random random) {
        String newTime = "{'memberAsked': true, 'allowOverlap': false, " + times(anyHour(random)) + "}";
        return switch (random.nextInt(8)) {
            case 0 -> () -> sell(order, "");
            case 1 -> () -> sell(order, "A corrected note");
            case 2 -> () -> SITE.post(bookingOf(order) + "/reject", "");
            case 3 -> () -> SITE.post(bookingOf(order) + "/approve", "");
            case 4 -> () -> SITE.post(bookingOf(order) + "/reschedule", newTime);
            case 5 -> () -> refund(order);
            default -> () -> SITE.post(bookingOf(order) + "/cancel", "{'memberAsked': true}");
        };
    }

    /** A booking is on another order's pass only if it took back a seat that she had cancelled late. */
    private void assertPaidByItsOwnPass(Order order) {
        JsonNode pass = Client.send(SITE.request("/api/members/" + una + "/passes")
                        .header("Idempotency-Key", order.number())
                        .POST(BodyPublishers.ofString("{\"visits\": 1, \"resourceIds\": [\"" + order.room() + "\"]}")))
                .json();
        boolean isRefunded =
                pass.path("revoked").asBoolean() && pass.path("remaining").asInt() == 1;
        assertThat(cards.get(order)).isEqualTo(isRefunded ? "release" : "capture");
        String used = SITE.get(bookingOf(order)).text("passId");
        if (used != null && !used.equals(pass.path("id").asText())) {
            assertThat(STUDIO.column(
                            "select id from booking where pass_id = ?::uuid and cancelled_late and waived", used))
                    .isNotEmpty();
        }
    }
}
