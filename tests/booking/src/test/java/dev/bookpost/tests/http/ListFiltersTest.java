package dev.bookpost.tests.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A list and its export apply the same filters, and name any that they do not apply. */
class ListFiltersTest extends StudioFixture {
    private final String surname = "x" + UUID.randomUUID().toString().replace("-", "");
    private final Person ann = STUDIO.member("Ann " + surname);
    private final Person bo = STUDIO.member("Bo " + surname);

    @Test
    void members_are_filtered_by_address_and_by_text() {
        String tagged = "tag+" + ann.email();
        OWNER.post("/api/members", "{'name': 'Cy', 'email': '" + tagged + "'}").expect(201);

        assertMembers("email=" + ann.email().toUpperCase(Locale.ROOT), ann.email());
        assertMembers("email=" + tagged, tagged);
        assertMembers("email=" + tagged.replace("+", "%2B"), tagged);
        assertMembers("query=" + surname, ann.email(), bo.email());
        assertMembers("query=" + ann.email(), ann.email());
        assertMembers("query=" + surname + "&email=" + bo.email(), bo.email());
        assertMembers("query=" + surname + "&email=" + tagged);
        assertMembers("email=" + TestStudio.newEmail());
        assertMembers("email=Ann");
        assertMembers("email=");
        ann.client().get("/api/members?email=" + bo.email()).expect(403);
        ann.client().get("/api/members/export?email=" + bo.email()).expect(403);
    }

    @Test
    void a_search_covers_every_batch_and_an_empty_one_includes_members_without_an_address() {
        try (TestStudio studio = new TestStudio("list_filters")) {
            Client owner = studio.operator.client();
            owner.post("/api/members", "{'name': 'Walk-in'}").expect(201);
            assertThat(values(owner, "/api/members?query=", "name")).contains("Walk-in");

            studio.db.execute("""
                    insert into member (id, email, name, phone, locale, time_zone)
                    select gen_random_uuid(), n || '@mail.example', 'Twin', '', 'en', 'UTC' from generate_series(1000, 2100) n""");
            assertThat(rows(owner, "/api/members/export?query=twin"))
                    .hasSize(1_101)
                    .doesNotHaveDuplicates();
            assertThat(values(owner, "/api/members?query=twin&email=2100@mail.example", "name"))
                    .hasSize(1);
        }
    }

    @Test
    void the_booking_export_has_the_rows_of_the_list() {
        UUID room = STUDIO.resource("'capacity': 2");
        book(ann, room, 34);
        book(ann, STUDIO.resource("'capacity': 1"), 36);
        act(bo, book(bo, room, 38), "cancel").expect(200);
        String inRoom = "resourceId=" + room;

        for (String query : List.of(
                inRoom,
                "memberId=" + ann.member().id(),
                inRoom + "&status=CANCELLED",
                inRoom + "&from=" + TestStudio.at(36),
                inRoom + "&to=" + TestStudio.at(36))) {
            assertThat(rows(OWNER, "/api/bookings/export?" + query))
                    .map(row -> row.substring(row.lastIndexOf(',') + 1))
                    .isNotEmpty()
                    .isEqualTo(values(OWNER, "/api/bookings?" + query, "id"));
            assertThat(ignored(OWNER, "/api/bookings/export?" + query)).isEmpty();
        }
        assertThat(rows(OWNER, "/api/bookings/export?status=cancelled&" + inRoom))
                .hasSize(1);
        assertThat(rows(OWNER, "/api/bookings/export?memberId=undefined")).isEmpty();
        assertThat(ignored(OWNER, "/api/bookings/export?_=1&status=all&" + inRoom))
                .isEqualTo("_, status");
    }

    @ParameterizedTest
    @CsvSource({
        "1,true,''",
        "TRUE,true,''",
        "yes,true,''",
        "0,false,''",
        "False,false,''",
        "all,false,archived",
        "'',false,archived"
    })
    void a_switch_is_read_as_meant_or_named(String value, boolean archived, String ignored) {
        STUDIO.resource("'capacity': 1");
        edit(STUDIO.resource("'capacity': 1"), "'archived': true");
        String path = "/api/resources?archived=" + value;

        assertThat(values(OWNER, path, "archived")).containsOnly(String.valueOf(archived));
        assertThat(ignored(OWNER, path)).isEqualTo(ignored);
    }

    @Test
    void an_invalid_member_id_matches_nobody_on_the_waitlist() {
        UUID room = STUDIO.resource("'capacity': 1");
        book(ann, room, 34);
        bo.client().post("/api/waitlist", TestStudio.request(room, 34, 35)).expect(201);

        assertThat(values(OWNER, "/api/waitlist?memberId=" + bo.member().id(), "id"))
                .hasSize(1);
        for (String id : List.of(ann.member().id().toString(), "undefined", "")) {
            assertThat(OWNER.get("/api/waitlist?memberId=" + id)
                            .expect(200)
                            .json()
                            .path("items"))
                    .isEmpty();
        }
    }

    @Test
    void a_filter_that_is_overruled_is_named() {
        for (String list : List.of("/api/bookings?memberId=", "/api/waitlist?memberId=")) {
            assertThat(ignored(ann.client(), list + bo.member().id())).isEqualTo("memberId");
            assertThat(ignored(ann.client(), list + ann.member().id())).isEmpty();
            assertThat(ignored(OWNER, list + ann.member().id())).isEmpty();
        }
        assertThat(ignored(OWNER, "/api/outbox?referenceText=a&reference=" + UUID.randomUUID()))
                .isEqualTo("reference");
        assertThat(ignored(STUDIO.visitor, "/api/resources?archived=1")).isEqualTo("archived");
        STUDIO.visitor.get("/api/resources?archived=true").expect(401);
    }

    private static void assertMembers(String query, String... addresses) {
        assertThat(values(OWNER, "/api/members?" + query, "email")).as(query).containsExactlyInAnyOrder(addresses);
        assertThat(rows(OWNER, "/api/members/export?" + query))
                .map(row -> row.split(",", -1)[1])
                .containsExactlyInAnyOrder(addresses);
        assertThat(ignored(OWNER, "/api/members?" + query)).isEmpty();
        assertThat(ignored(OWNER, "/api/members/export?" + query)).isEmpty();
    }

    private static List<String> rows(Client client, String path) {
        return client.get(path).expect(200).response().body().lines().skip(1).toList();
    }

    private static String ignored(Client client, String path) {
        return client.get(path)
                .expect(200)
                .response()
                .headers()
                .firstValue("Bookpost-Ignored-Parameters")
                .orElse("");
    }
}
