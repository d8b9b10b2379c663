package dev.bookpost.tests.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Browser;
import org.junit.jupiter.api.Test;

class FirstRunTest {
    @Test
    void the_printed_link_leads_once_from_an_empty_database_to_a_bookable_studio() {
        try (EmptyInstallation empty = new EmptyInstallation("first_run")) {
            Browser owner = new Browser(empty.visitor);
            assertThat(owner.open("/"))
                    .contains("setup link printed at startup")
                    .doesNotContain(empty.setupLink);
            String stranger = "name=Other&email=other@mail.example&password=long+enough";
            empty.visitor.sendForm("/setup?token=wrong", stranger).expect(403);
            empty.visitor.sendForm("/setup", stranger).expect(403);
            assertThat(owner.send("/setup/studio", "name=Mine", "timeZone=UTC")).contains("<h1>Welcome");

            assertThat(owner.send(empty.setupLink, "name=Ann", "email=ann@mail.example", "password=short"))
                    .contains("10 to 128 characters", "ann@mail.example");
            assertThat(owner.send(empty.setupLink, "name=Ann", "email=ann@mail.example", "password=long enough"))
                    .contains("Step 2 of 4");
            empty.visitor.sendForm(empty.setupLink, stranger).expect(403);
            assertThat(owner.send("/setup/studio", "name=River Yoga", "timeZone="))
                    .contains("Enter a time zone", "River Yoga");
            assertThat(owner.send(
                            "/setup/studio",
                            "name=River Yoga",
                            "timeZone=Europe/Berlin",
                            "address=1 River Road",
                            "phone=030-000-1170"))
                    .contains("Step 3 of 4", "value=\"10\"", "value=\"18:00-19:00\"")
                    .doesNotContain("09:00-18:00");
            assertThat(owner.send("/setup/resource", "name=Hatha", "hours.mon=1-5"))
                    .contains("ambiguous", "Hatha", "Requires a pass");
            assertThat(owner.send("/setup/resource", "name=Hatha", "capacity=8", "requiresPass=true"))
                    .contains("Step 4 of 4");
            assertThat(owner.send("/setup/email")).contains("It works", "/setup/done");
            assertThat(owner.open("/setup/done")).contains("value=\"https://hangang.example/\"");
            assertThat(empty.visitor.get("/api/resources").json().findValuesAsText("requiresPass"))
                    .containsExactly("true");
            assertThat(owner.open("/console")).containsOnlyOnce("Test email requested by");

            assertThat(empty.inbox.mails()).map(mail -> mail.recipient()).containsExactly("ann@mail.example");
            assertThat(owner.open("/"))
                    .contains("River Yoga", "Hatha", "8 of 8 spots left", "1 River Road", "030-000-1170");
            new Browser(empty.visitor).send("/sign-in?language=ko", "email=ann@mail.example", "password=long enough");
            assertThat(empty.visitor
                            .post("/api/sessions", "{'email': 'ann@mail.example', 'password': 'long enough'}")
                            .json()
                            .path("member")
                            .toString())
                    .contains("operator", "Europe/Berlin", "\"locale\":\"en\"");

            owner.send("/language?back=/setup/email", "locale=ko");
            owner.send("/setup/email");
            assertThat(empty.inbox.mails())
                    .map(mail -> mail.mail().getSubject())
                    .containsExactlyInAnyOrder("Test email from Bookpost", "Bookpost 시험 메일");
        }
    }
}
