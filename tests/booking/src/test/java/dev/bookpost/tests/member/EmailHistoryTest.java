package dev.bookpost.tests.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class EmailHistoryTest extends StudioFixture {

    private static final String PATH = "/api/members/me/mails";

    private final Person member = STUDIO.member("Regular");

    private JsonNode read(String query) {
        return member.client().get(PATH + query).expect(200).json();
    }

    @Test
    void pages_lead_from_the_latest_emails_to_the_earliest() {
        UUID room = STUDIO.resource("'approval': 'manual'");
        book(member, room, 40);
        book(member, room, 41);
        List<String> all = read("").findValuesAsText("id");
        assertThat(all).hasSize(3);

        JsonNode latest = read("?limit=2");
        assertThat(latest.findValuesAsText("id")).isEqualTo(all.subList(1, 3));
        JsonNode earliest = read("?limit=2&cursor=" + latest.path("next").asText());
        assertThat(earliest.findValuesAsText("id")).isEqualTo(all.subList(0, 1));
        assertThat(earliest.path("next").isNull()).isTrue();
        member.client().get(PATH + "?cursor=x").expect(400);
    }

    @Test
    void a_long_history_is_cut_off_at_its_old_end() {
        STUDIO.db.execute("""
                with past as (
                    insert into booking (id, resource_id, unit, member_id, note, starts_at, ends_at, free_again_at,
                                         status, request, revision, status_fixed_at, created_at)
                    select gen_random_uuid(), ?, n, ?, '', '2026-01-01 09:00Z', '2026-01-01 10:00Z',
                           '2026-01-01 10:00Z', 'CONFIRMED', 0, 0, now(), now()
                    from generate_series(1, 1000) n returning id)
                insert into email_outbox (kind, version, reference, recipient, locale, payload)
                select 'booking-confirmed', 1, id, ?, 'en', '{}' from past, generate_series(1, 5)
                """, STUDIO.resource("'capacity': 1"), member.member().id(), member.email());

        JsonNode latest = read("");
        assertThat(latest.findValuesAsText("kind")).hasSize(5_000).containsOnly("booking-confirmed");
        assertThat(read("?cursor=" + latest.path("next").asText()).findValuesAsText("kind"))
                .containsExactly("member-welcome");
    }
}
