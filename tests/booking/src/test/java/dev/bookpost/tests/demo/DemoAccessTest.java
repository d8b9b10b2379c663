package dev.bookpost.tests.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.studio.demo.Step;
import dev.bookpost.bootstrap.TestDemo;
import dev.bookpost.http.studio.pages.demo.InboxPages.Fault;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Program;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class DemoAccessTest {
    private static final String BAR = "demo-bar";
    private static final String COOKIE = "demo=" + Program.INBOX_SECRET;
    private static final List<String> ACTIONS = Stream.concat(
                    Stream.of("member", "owner", "console", "end"),
                    Stream.of(Step.values()).map(Step::name))
            .toList();

    @AutoClose
    private static final TestDemo DEMO = new TestDemo();

    private final Browser visitor = new Browser(DEMO.client);

    @Test
    void the_bar_appears_only_after_the_link_was_opened() {
        List<String> paths = List.of("/", "/sign-in", "/inbox", "/docs", "/missing");
        visitor.open("/demo?secret=wrong");
        assertThat(paths).allSatisfy(path -> assertThat(visitor.open(path)).doesNotContain(BAR));
        visitor.open(TestDemo.LINK);
        assertThat(paths).allSatisfy(path -> assertThat(visitor.open(path)).contains(BAR));
        assertThat(visitor.open("/docs?language=ko")).contains("둘러보기", "swagger-ui-bundle.js");
    }

    @ParameterizedTest
    @ValueSource(strings = {"language=en", "demo=", "demo=wrong"})
    void nothing_works_without_the_secret(String cookie) {
        assertThatNoRouteWorks(DEMO.client, cookie);
    }

    @Test
    void nothing_works_outside_the_demo_even_with_the_secret_of_the_inbox() {
        Program.NOBODY.get(TestDemo.LINK).expect(404);
        assertThatNoRouteWorks(Program.NOBODY, COOKIE);
    }

    @ParameterizedTest
    @CsvSource({"Sec-Fetch-Site, cross-site", "Sec-Fetch-Site, same-site", "Origin, https://other.example"})
    void another_site_cannot_post(String header, String value) {
        ACTIONS.forEach(
                action -> assertRefused(post(DEMO.client, COOKIE, action).header(header, value), 403));
    }

    @Test
    void a_link_neither_signs_in_nor_starts_a_step() {
        visitor.open(TestDemo.LINK + "&do=owner");
        ACTIONS.forEach(action -> assertThat(visitor.open("/demo?do=" + action)).contains("Mail server on"));
        visitor.open("/account");
        assertThat(visitor.path()).startsWith("/sign-in");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "unknown"})
    void an_unknown_action_is_refused(String action) {
        assertRefused(post(DEMO.client, COOKIE, action), 400);
    }

    @Test
    void a_member_whose_password_address_or_role_has_changed_is_passed_over() {
        visitor.open(TestDemo.LINK);
        int number = 0;
        for (String change : List.of("password_hash = 'chosen'", "email = 'own@mail.example'", "role = 'OPERATOR'")) {
            DEMO.database.execute(
                    "update member set " + change + " where email = 'member" + number + "@hangang.example'");
            number += 3;
            visitor.send("/demo", "do=member");
            assertThat(visitor.open("/account")).contains("member" + number + "@hangang.example");
        }
    }

    @Test
    void a_member_continues_as_the_owner_until_her_password_changes() {
        visitor.open(TestDemo.LINK);
        visitor.send("/demo", "do=member");
        String denied = visitor.open("/console/mails");
        assertThat(denied).contains("Continue as the owner");
        visitor.send("/demo", "do=owner", "back=" + Browser.valueOf("back", denied));
        assertThat(visitor.path()).isEqualTo("/console/mails");
        assertThat(visitor.status()).isEqualTo(200);
        visitor.send("/demo", "do=owner", "back=//other.example");
        assertThat(visitor.path()).isEqualTo("/studio/day");

        DEMO.client.post("/api/members", Program.signUpAs("new@mail.example")).expect(201);
        DEMO.database.execute(
                "update member set password_hash = (select password_hash from member where email = 'new@mail.example') where email = 'owner@hangang.example'");
        visitor.send("/demo", "do=member");
        visitor.send("/demo", "do=console");
        assertThat(visitor.path()).isEqualTo("/sign-in?back=%2Fconsole");
        visitor.open("/console");
        assertThat(visitor.status()).isEqualTo(403);
    }

    @Test
    void outside_the_demo_a_forbidden_page_offers_another_sign_in() {
        String operator = Program.newEmail();
        Program.staff(operator, "OPERATOR");
        Browser member = new Browser();
        member.send("/sign-in", "who=new", "email=" + Program.newEmail(), "name=Ann", "newPassword=long enough");
        assertThat(member.open("/console"))
                .contains("signed in as Ann", "/sign-in?back=%2Fconsole")
                .doesNotContain("/demo");
        assertThat(member.status()).isEqualTo(403);
        member.send("/sign-in?back=%2Fconsole", "who=known", "email=" + operator, "password=long enough");
        assertThat(member.path()).isEqualTo("/console");
        assertThat(member.status()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({
        "--db-url=postgres://localhost/own, BOOKPOST_DB_URL",
        "--smtp-host=localhost, built-in inbox",
        "--public-url=https://studio.example, BOOKPOST_PUBLIC_URL",
        "--roles=dispatcher, booking pages"
    })
    void the_demo_says_why_it_has_no_tour(String option, String reason) throws IOException {
        assertThat(TestDemo.obstacle(option).orElseThrow()).contains(reason);
    }

    @Test
    void a_room_is_not_repeated_after_its_translation() {
        visitor.open(TestDemo.LINK + "&language=ko");
        visitor.send("/demo", "do=BOOK");
        assertThat(visitor.send(visitor.path(), "note=")).contains("스튜디오 A").doesNotContain("Studio A");
    }

    private static void assertThatNoRouteWorks(Client service, String cookie) {
        Stream.of("/demo", "/demo/bar")
                .forEach(path -> assertRefused(service.request(path).header("Cookie", cookie), 404));
        ACTIONS.forEach(action -> assertRefused(post(service, cookie, action), 404));
    }

    private static void assertRefused(HttpRequest.Builder request, int status) {
        assertThat(Client.send(request).expect(status).response().headers().allValues("Set-Cookie"))
                .isEmpty();
        assertThat(DEMO.inbox.toShow("").fault().get()).isEqualTo(Fault.NONE);
    }

    private static HttpRequest.Builder post(Client service, String cookie, String action) {
        return service.request("/demo")
                .header("Cookie", cookie)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString("do=" + action));
    }
}
