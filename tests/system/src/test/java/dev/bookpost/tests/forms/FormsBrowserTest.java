package dev.bookpost.tests.forms;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.tests.Chromium;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.MovableClock;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The pages that ask before they save, on a phone. With {@code -Dpictures=FOLDER} it saves them. */
@Tag("slow")
@ParameterizedClass
@ValueSource(strings = {"en", "ko"})
class FormsBrowserTest {
    private static final MovableClock CLOCK = new MovableClock();

    @AutoClose
    private static final TestStudio STUDIO = new TestStudio("forms_browser", CLOCK, 1_000, true);

    private final Client owner = STUDIO.operator.client();
    private final Person ann = STUDIO.member("Ann");
    private final Chromium page = new Chromium(390, true);

    @Parameter
    String language;

    private String text(String key) {
        return new Texts(Locale.of(language)).get(key);
    }

    private Chromium open(Client client, String path) {
        return page.as(client).open(client, path + (path.contains("?") ? "&" : "?") + "language=" + language);
    }

    private void show(String name, String key) throws IOException {
        page.save("forms-" + name + "-" + language);
        assertThat(page.text()).contains(text(key));
    }

    @Test
    void an_outdated_pass_comes_back_with_both_changes() throws IOException {
        String passes = "/api/members/" + ann.member().id() + "/passes";
        String pass = owner.post(passes, "{'visits': 10}").text("id");
        open(owner, "/studio/members/" + ann.member().id() + "?pass=" + pass).set("validUntil-" + pass, "2026-12-31");
        owner.send("PATCH", passes + "/" + pass, "{'visits': 20}").expect(200);

        page.expecting(409).press(text("pass.save"));
        show("pass-outdated", "fault.seen");
        page.expecting(400).press(text("pass.save"));
        show("pass-expired", "fault.pass.expired");
        page.click("[name=expired]").press(text("pass.save"));

        assertThat(owner.get(passes).json().toString()).contains("\"visits\":20", "2026-12-31");
    }

    @Test
    void outdated_settings_and_attendance_list_the_change() throws IOException {
        UUID yoga = STUDIO.resource(
                "'name': 'Yoga', 'capacity': 5, 'lengths': [60], 'everyMinutes': 60, 'hours': {'mon': '11:00-12:00'}");
        open(owner, "/studio/resources/" + yoga).type("capacity", "8");
        owner.send(
                        "PATCH",
                        "/api/resources/" + yoga,
                        "{'room': 'Annex " + language
                                + "', 'requiresPass': false, 'noticeHours': 0, 'approval': 'manual'}")
                .expect(200);
        page.expecting(409).enter();
        show("settings-outdated", "fault.seen");

        String booking = "/api/bookings/" + ann.book(yoga, 11, 12).expect(201).text("id");
        open(ann.client(), booking.substring("/api".length()));
        show("request", "booking.asked");
        owner.post(booking + "/approve", "").expect(200);
        open(owner, "/studio/bookings?resource=%s&from=%s&to=%s".formatted(yoga, TestStudio.at(11), TestStudio.at(12)));
        owner.send("PUT", booking + "/attendance", "{'attendance': 'PRESENT'}").expect(200);
        page.expecting(409).press(text("attendance.NO_SHOW"));
        show("attendance-outdated", "fault.seen");
    }

    @Test
    void a_restored_draft_overwrites_no_change_that_its_author_has_not_seen() {
        open(ann.client(), "/account").type("phone", "010-1");
        owner.send("PATCH", "/api/members/" + ann.member().id(), "{'phone': '010-2'}")
                .expect(200);
        page.click("[value=reminders]");
        assertThat(page.value("phone")).isEqualTo("010-1");

        page.expecting(409).click("[value=profile]");

        assertThat(page.text()).contains(text("fault.seen"), "010-2");
        assertThat(page.value("phone")).isEqualTo("010-1");
    }

    @Test
    void setup_warns_about_a_wrong_end() throws IOException {
        open(owner, "/setup/resource").type("name", "Hatha").type("hours.mon", "18:00-19:30");

        page.expecting(400).press(text("setup.next"));

        show("setup-warning", "warning.title");
        assertThat(page.press(text("warning.accept")).text()).contains(text("setup.EMAIL"));
    }

    @Test
    void an_unconfirmed_member_gets_a_new_link() throws IOException {
        STUDIO.db.execute(
                "update member set email_confirmed = false where id = ?",
                ann.member().id());
        open(ann.client(), "/account");
        show("account", "account.email.pending");
        open(ann.client(), "/bookings");
        show("bookings", "unconfirmed.again");
        page.press(text("unconfirmed.again"));
        show("new-link", "newlink.own");
        page.press(text("newlink.button"));
        show("new-link-sent", "done.ownLink");

        page.expecting(400);
        open(new Client(owner.url(), "signed-out"), "/reset?token=expired");
        show("expired", "newlink.expired");
    }

    @Test
    void the_import_asks_for_an_encoding(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("members.csv"),
                "Name,Email\nÁngel Núñez,angel@mail.example\nAnn Müller,ann@mail.example\n",
                Charset.forName("windows-1252"));
        open(owner, "/studio/members/import").type("file", file.toString()).press(text("texts.preview"));
        show("encoding", "import.encoding.question");

        page.click("[value=WESTERN]").press(text("texts.preview"));
        show("preview", "import.encoding.hint");
        assertThat(page.value("encoding")).as("the chosen encoding").isEqualTo("WESTERN");
    }
}
