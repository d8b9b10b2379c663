package dev.bookpost.tests.forms;

import static dev.bookpost.tests.forms.Stage.OTHER_PROCESS;
import static dev.bookpost.tests.forms.Stage.STUDIO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Client;
import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import dev.bookpost.tests.member.EmptyInstallation;
import dev.bookpost.tests.memberdirectory.ImportBrowser;
import io.javalin.Javalin;
import java.io.IOException;
import java.net.HttpCookie;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** No form is handled twice, and none fails because it was sent twice. */
@Tag("slow")
class RepeatedFormsTest {
    private static final String EVERY_FORM = "dev.bookpost.tests.forms.EveryForm#all";
    private static final Pattern POSTED_FORM = Pattern.compile("<form [^\n]*?method=\"post\"");

    /** Leaves out the entries that name each member's last form. */
    private static final String ANSWERS = " where expires_at < now() + interval '1 hour'";

    /** The forms that a stage cannot show, with their number. The import's have a test below. The rest pass through the same filter. */
    private static final Map<String, Integer> NOT_STAGED = Map.of(
            "upload",
            1,
            "importencoding",
            1,
            "importpreview",
            1,
            "apiaccess",
            1,
            "demobar",
            2,
            "forbidden",
            1,
            "tour",
            1,
            "inbox",
            2);

    @ParameterizedTest
    @MethodSource(EVERY_FORM)
    void a_form_that_is_sent_twice_is_handled_once(EveryForm.Case each) {
        PageForm form = each.open().apply(new Stage());
        Map<String, String> before = Stage.contents();
        List<Answer> answers = new ArrayList<>();
        Map<String, Long> addedByOne = Stage.rowsAddedBy(() -> answers.add(form.send()));
        Map<String, String> afterOne = Stage.contents();

        assertSameSuccess(answers.getFirst(), form.sendTo(OTHER_PROCESS.visitor.url()));
        assertThat(Stage.contents()).isEqualTo(afterOne).isNotEqualTo(before);

        PageForm another = each.open().apply(new Stage());
        assertThat(Stage.rowsAddedBy(() -> sendAtOnce(another))).isEqualTo(addedByOne);
    }

    private static void sendAtOnce(PageForm form) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<Answer>> answers = Stream.of(STUDIO, STUDIO, OTHER_PROCESS)
                    .map(process -> CompletableFuture.supplyAsync(() -> form.sendTo(process.visitor.url()), threads))
                    .toList();
            answers.forEach(answer -> assertSameSuccess(answers.getFirst().join(), answer.join()));
        }
    }

    private static void assertSameSuccess(Answer first, Answer second) {
        assertThat(first.status()).as(first.response().body()).isIn(200, 303);
        assertThat(first.header("Location")).doesNotContain("/sign-in");
        assertThat(describe(second)).isEqualTo(describe(first));
    }

    private static List<Object> describe(Answer answer) {
        return List.of(
                answer.status(),
                answer.header("Location"),
                answer.header("Content-Type"),
                answer.response().headers().allValues("Set-Cookie"),
                answer.response().body());
    }

    @Test
    void every_form_of_every_template_is_listed() throws IOException {
        Path folder = Path.of("../../adapters-http/src/main/jte");
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String template = file.getFileName().toString().replace(".jte", "");
                long listed = EveryForm.all().stream()
                        .filter(each -> each.template().equals(template))
                        .count();

                assertThat(listed + NOT_STAGED.getOrDefault(template, 0))
                        .as("forms of %s in EveryForm", template)
                        .isGreaterThanOrEqualTo(POSTED_FORM
                                .matcher(Files.readString(file))
                                .results()
                                .count());
            }
        }
    }

    @Test
    void every_route_that_takes_a_form_is_listed() {
        List<String> actions = EveryForm.all().stream()
                .map(each -> each.open().apply(new Stage()).action().replaceFirst("\\?.*", ""))
                .toList();
        Javalin server =
                (Javalin) assertThat(STUDIO).extracting("server.javalin").actual();

        assertThat(server.unsafe.internalRouter.allHttpHandlers().stream()
                        .filter(route -> route.endpoint.method.name().equals("POST"))
                        .map(route -> route.endpoint.path)
                        .filter(path -> !path.startsWith("/api/") && !path.startsWith("/console/"))
                        .filter(path ->
                                actions.stream().noneMatch(action -> action.matches(path.replace("{id}", "[^/]+")))))
                .containsExactlyInAnyOrder("/setup", "/setup/email", "/studio/mails/preview", "/studio/members/import");
    }

    @Test
    void a_double_tap_on_change_password_reports_success() {
        Stage stage = new Stage();

        sendAtOnce(stage.member("/account", "newPassword")
                .with("part=password", Stage.PASSWORD, "newPassword=something new"));

        assertThat(STUDIO.useCases
                        .members()
                        .signIn(stage.ann.email(), "something new", "test")
                        .member()
                        .id())
                .isEqualTo(stage.ann.member().id());
    }

    @Test
    void the_first_operator_is_created_once() {
        try (EmptyInstallation installation = new EmptyInstallation("setup_twice")) {
            PageForm form = PageForm.open(installation.visitor, installation.setupLink, "password")
                    .with("name=Owner", "email=owner@studio.example", Stage.PASSWORD);

            assertSameSuccess(form.send(), form.send());
        }
    }

    @Test
    void an_import_that_is_sent_twice_invites_once() {
        Stage stage = new Stage();
        String email = TestStudio.newEmail();
        ImportBrowser preview = new ImportBrowser(
                stage.desk.client(),
                "Name,Email,Phone,Visits left\nDan,%s,,5\nAnn,%s,010-1,".formatted(email, stage.ann.email()));

        sendAtOnce(new PageForm(
                stage.desk.client(),
                "",
                "",
                "/studio/members/import?save=1&invite=1",
                false,
                List.copyOf(preview.fields().entrySet())));

        assertThat(STUDIO.column("select kind from email_outbox where recipient = ?", email))
                .hasSize(1);
        assertThat(STUDIO.column(
                        "select visits from member_pass join member m on m.id = member_id where email = ?", email))
                .containsExactly("5");
    }

    @Test
    void the_same_form_from_a_new_page_is_handled_again() {
        PageForm form = new Stage().memberPage("value=\"issue\"");

        Map<String, Long> added = Stage.rowsAddedBy(() -> {
            form.with("action=issue").send().expect(303);
            form.openAgain().with("action=issue").send().expect(303);
        });

        assertThat(added).containsEntry("member_pass", 2L);
    }

    @Test
    void a_refused_form_can_be_sent_again_once_its_obstacle_is_gone() {
        Stage stage = new Stage();
        PageForm form = stage.member(stage.choice(18), "name=\"key\"");
        stage.edit("'requiresPass': true");
        assertThat(form.send().status()).isGreaterThanOrEqualTo(400);

        stage.withPass("'visits': 1");

        form.send().expect(303);
    }

    @Test
    void a_refusal_that_has_sent_an_email_sends_no_second() {
        Stage stage = new Stage();
        STUDIO.db.execute(
                "update member set password_hash = null where id = ?",
                stage.ann.member().id());
        PageForm form = stage.visitor("/sign-in", "forgot").with("email=" + stage.ann.email(), Stage.PASSWORD);

        assertThat(Stage.rowsAddedBy(() -> List.of(form, form).forEach(PageForm::send)))
                .containsEntry("email_outbox", 1L);
    }

    @Test
    void a_secret_in_an_answer_is_neither_stored_nor_shown_after_signing_out() {
        Stage stage = new Stage();
        PageForm form = stage.member("/calendars", "scope").with("scope=MEMBER");
        assertThat(form.send().response().body()).contains("calendar.ics?token=");

        Answer signedOut = form.sentBy(STUDIO.visitor).send();

        assertThat(signedOut.header("Location")).startsWith("/sign-in");
        assertThat(STUDIO.column("select encode(answer, 'escape') from sent_form" + ANSWERS))
                .singleElement()
                .asString()
                .doesNotContain("calendar.ics");
    }

    @Test
    void a_form_whose_process_crashed_is_handled_after_the_lease() {
        PageForm form = new Stage().staff("/studio/mails", "name=\"subject\"").with("do=test");
        form.send().expect(200);
        STUDIO.db.execute("update sent_form set answer = null, expires_at = now() - interval '1 second'" + ANSWERS);

        assertThat(Stage.rowsAddedBy(() -> form.send().expect(200))).containsEntry("email_outbox", 1L);
    }

    @Test
    void only_expired_answers_are_deleted() {
        PageForm form = new Stage().staff("/studio/notifications", "topics");
        form.send().expect(303);
        STUDIO.db.execute("update sent_form set expires_at = now() - interval '1 second'");
        form.openAgain().send().expect(303);

        STUDIO.useCases.sentForms().removeExpired();

        assertThat(STUDIO.column("select expires_at > now() from sent_form" + ANSWERS))
                .containsExactly("true");
    }

    private static Client signInAgain(Person person) {
        return new Client(
                STUDIO.visitor.url(),
                STUDIO.useCases
                        .members()
                        .signIn(person.email(), TestStudio.PASSWORD, "test")
                        .token()
                        .text());
    }

    @Test
    void a_form_is_not_handled_again_after_its_sender_has_signed_in_again() {
        Stage stage = new Stage();
        PageForm form = stage.staff("/studio/mails", "name=\"subject\"").with("do=test");
        form.send().expect(200);

        assertThat(Stage.rowsAddedBy(
                        () -> form.sentBy(signInAgain(stage.desk)).send().expect(200)))
                .containsEntry("email_outbox", 0L);
    }

    @Test
    void the_same_form_from_someone_else_is_handled_once_too() {
        Stage stage = new Stage();
        PageForm form = stage.member("/calendars", "scope").with("scope=MEMBER");
        String first = form.send().expect(200).response().body();
        PageForm others = form.sentBy(stage.desk.client());

        Answer answer = others.send();

        assertSameSuccess(answer, others.send());
        assertThat(answer.response().body()).isNotEqualTo(first);
    }

    @Test
    void a_form_that_was_sent_without_a_session_is_handled_once_after_signing_in() {
        Stage stage = new Stage();
        PageForm form = stage.staff("/studio/mails", "name=\"subject\"").with("do=test");

        assertThat(form.sentBy(STUDIO.visitor).send().header("Location")).startsWith("/sign-in");

        assertThat(STUDIO.column("select id from sent_form")).isEmpty();
        assertThat(Stage.rowsAddedBy(() -> sendAtOnce(form))).containsEntry("email_outbox", 1L);
    }

    @Test
    void an_ended_session_gets_no_kept_answer() {
        Stage stage = new Stage();
        PageForm form = stage.member("/calendars", "scope").with("scope=MEMBER");
        form.send().expect(200);

        STUDIO.useCases.members().signOut(stage.ann.client().token());

        assertThat(form.send().header("Location")).startsWith("/sign-in");
    }

    @Test
    void the_same_sign_in_form_works_again_after_signing_out() {
        Stage stage = new Stage();
        PageForm form = stage.visitor("/sign-in", "forgot").with("email=" + stage.ann.email(), Stage.PASSWORD);

        for (int round = 0; round < 3; round++) {
            Answer answer = form.send();
            assertSameSuccess(answer, form.send());
            String session =
                    HttpCookie.parse(answer.header("Set-Cookie")).getFirst().getValue();
            assertThat(STUDIO.useCases.members().findBySession(session)).isPresent();
            STUDIO.useCases.members().signOut(session);
        }
    }

    private static List<String> liveBookings() {
        return STUDIO.column("select id from booking where status = 'CONFIRMED' order by starts_at");
    }

    @ParameterizedTest
    @CsvSource({"course, 4, false", "again, 1, false", "course, 4, true", "again, 1, true"})
    void going_back_after_cancelling_books_again_once(String button, int dates, boolean answerHasExpired) {
        Stage stage = new Stage().course();
        PageForm form = stage.member(stage.choice(18), "name=\"key\"").press(button);
        form.send().expect(303);

        for (int round = 0; round < 2; round++) {
            stage.member("/bookings/" + liveBookings().getFirst() + "/cancel", "lateDates")
                    .with("following=1")
                    .send()
                    .expect(303);
            assertThat(liveBookings()).isEmpty();
            if (answerHasExpired) {
                expireAnswers();
            }

            sendAtOnce(form);

            assertThat(liveBookings()).hasSize(dates);
        }
    }

    @Test
    void going_back_after_revoking_a_pass_issues_another() {
        Stage stage = new Stage();
        PageForm form = stage.memberPage("value=\"issue\"").with("action=issue");
        form.send().expect(303);
        stage.memberPage("value=\"revoke\"").with("action=revoke").send().expect(303);

        form.send().expect(303);
        expireAnswers();
        form.send().expect(303);

        assertThat(STUDIO.column(
                        "select revoked from member_pass where member_id = ?",
                        stage.ann.member().id()))
                .containsExactlyInAnyOrder("true", "false");
    }

    @Test
    void a_retry_after_an_unrelated_form_issues_no_second_pass() {
        Stage stage = new Stage();
        PageForm form = stage.memberPage("value=\"issue\"").with("action=issue");
        form.send().expect(303);
        stage.staff("/studio/notifications", "topics").send().expect(303);

        form.send().expect(303);

        assertThat(STUDIO.column(
                        "select id from member_pass where member_id = ?",
                        stage.ann.member().id()))
                .hasSize(1);
    }

    @Test
    void someone_elses_form_in_between_does_not_make_a_repeat_new() {
        Stage stage = new Stage();
        PageForm form = stage.member("/calendars", "scope").with("scope=MEMBER");
        Answer first = form.send();

        stage.staff("/studio/notifications", "topics").send().expect(303);

        assertSameSuccess(first, form.send());
    }

    private static void expireAnswers() {
        STUDIO.db.execute("update sent_form set expires_at = expires_at - interval '6 minutes'");
    }
}
