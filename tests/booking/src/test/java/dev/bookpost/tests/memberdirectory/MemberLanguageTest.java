package dev.bookpost.tests.memberdirectory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio;
import java.net.http.HttpRequest.BodyPublishers;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The language of a member whom a Korean studio's site adds. */
class MemberLanguageTest extends StudioFixture {

    private static Client koreanSite() {
        TestStudio.Person owner = STUDIO.person("Owner", Role.OPERATOR);
        owner.client().send("PATCH", "/api/members/me", "{'locale': 'ko'}").expect(200);
        return STUDIO.apiToken(owner, "'role': 'front_desk'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'email': '%s', 'emailConfirmed': true", "'email': '%s'", "'phone': '010'"})
    void without_a_locale_she_gets_the_callers_as_in_an_import(String fields) {
        String body = "{'name': 'Una', " + fields.formatted(TestStudio.newEmail()) + "}";

        assertThat(koreanSite().post("/api/members", body).expect(201).text("locale"))
                .isEqualTo("ko");
    }

    @ParameterizedTest
    @CsvSource({"ko-KR, ko", "ko_KR, ko", "en-GB, en", "KO, ko", "ja-JP,", "'',"})
    void a_region_is_dropped(String sent, String stored) {
        String body =
                "{\"name\": \"Una\", \"email\": \"%s\", \"locale\": \"%s\"}".formatted(TestStudio.newEmail(), sent);

        Client.Answer answer = Client.send(OWNER.request("/api/members").POST(BodyPublishers.ofString(body)));

        assertThat(answer.expect(stored == null ? 400 : 201).text("locale")).isEqualTo(stored);
    }
}
