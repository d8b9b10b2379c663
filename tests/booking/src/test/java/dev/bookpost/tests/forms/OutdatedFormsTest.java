package dev.bookpost.tests.forms;

import static dev.bookpost.tests.forms.EveryForm.fill;
import static dev.bookpost.tests.forms.Stage.OTHER_PROCESS;
import static dev.bookpost.tests.forms.Stage.STUDIO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.memberdirectory.ImportBrowser;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** No form overwrites a change that its sender has not seen. */
@Tag("slow")
class OutdatedFormsTest {
    private static final String EVERY_EDIT = "dev.bookpost.tests.forms.EveryEdit#all";
    private static final String REFUSED = "changed since you opened this page";

    /** These type nothing: a time or a mark is chosen with a button. */
    private static final Set<String> BUTTONS = Set.of("start", "mark");

    private static String name(String change) {
        return change.replaceFirst("=.*", "");
    }

    @ParameterizedTest
    @MethodSource(EVERY_EDIT)
    void the_second_of_two_is_told_what_has_changed_and_loses_nothing(EveryEdit.Edit edit) {
        PageForm opened = edit.form().open().apply(new Stage());
        String first = EveryEdit.numbered(edit.first());
        String second = EveryEdit.numbered(edit.second());
        PageForm outdated = fill(opened.openAgain(), edit.button(), second);
        fill(opened, edit.button(), first).send().expect(303);
        Map<String, String> saved = Stage.contents();

        Answer answer = outdated.sendTo(OTHER_PROCESS.visitor.url()).expect(409);

        assertThat(Stage.contents()).isEqualTo(saved);
        assertThat(answer.response().body()).containsOnlyOnce(REFUSED).contains(edit.told());
        PageForm back = outdated.in(answer);
        Stream.of(second, name(first).equals(name(second)) ? "" : first)
                .filter(change -> change.matches(".+=.+") && !BUTTONS.contains(name(change)))
                .forEach(change -> assertThat(back.values()).contains(change));
        fill(back, edit.button(), second).send().expect(303);
    }

    @ParameterizedTest
    @MethodSource(EVERY_EDIT)
    void two_who_save_the_same_change_both_succeed(EveryEdit.Edit edit) {
        PageForm opened = edit.form().open().apply(new Stage());
        String change = EveryEdit.numbered(edit.first());

        Stream.of(opened, opened.openAgain())
                .forEach(form -> fill(form, edit.button(), change).send().expect(303));
    }

    @ParameterizedTest
    @MethodSource(EVERY_EDIT)
    void of_two_different_changes_at_the_same_moment_one_is_refused(EveryEdit.Edit edit) {
        PageForm opened = edit.form().open().apply(new Stage());
        PageForm first = fill(opened, edit.button(), EveryEdit.numbered(edit.first()));
        PageForm second = fill(opened.openAgain(), edit.button(), EveryEdit.numbered(edit.second()));
        boolean secondChangesNothing =
                edit.second().isEmpty() && !name(edit.first()).equals("start");

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var other = CompletableFuture.supplyAsync(() -> second.sendTo(OTHER_PROCESS.visitor.url()), threads);
            int status = first.send().status();

            if (secondChangesNothing) {
                assertThat(status).isEqualTo(303);
                assertThat(other.join().status()).isIn(303, 409);
            } else {
                assertThat(List.of(status, other.join().status()))
                        .containsOnlyOnce(303)
                        .containsAnyOf(409, 412);
            }
        }
    }

    @Test
    void every_form_is_listed_as_an_edit_or_has_a_reason_not_to_send_what_it_showed() {
        Map<Boolean, List<String>> byGuard = EveryForm.all().stream()
                .collect(Collectors.partitioningBy(
                        each -> each.open().apply(new Stage()).values().stream()
                                .anyMatch(value -> value.startsWith("seen=")),
                        Collectors.mapping(EveryForm.Case::toString, Collectors.toList())));

        // These share an edit's template, apart from cancelling and removing a role, which have tests below.
        Stream<String> others = Stream.of(
                "cancel: cancel",
                "cancel: leave a course",
                "settings: new resource",
                "brand: test email",
                "staff: add",
                "staff: remove");
        assertThat(byGuard.get(false))
                .as("forms without seen.jte, which need a reason in UnguardedForms")
                .containsExactlyInAnyOrderElementsOf(UnguardedForms.all());
        assertThat(byGuard.get(true))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(EveryEdit.all().stream().map(EveryEdit.Edit::toString), others)
                                .toList());
    }

    @Test
    void a_role_that_was_changed_is_not_removed_from_a_page_with_the_old_one() {
        Stage stage = new Stage();
        STUDIO.useCases.staff().assign(stage.desk.member(), stage.ann.email(), "", "viewer");
        PageForm remove = stage.staff("/studio/staff", stage.ann.email()).with("role=MEMBER");
        PageForm removeToo = remove.openAgain().with("role=MEMBER");
        STUDIO.useCases.staff().assign(stage.desk.member(), stage.ann.email(), "", "operator");

        Answer answer = remove.send().expect(409);

        assertThat(answer.response().body()).containsOnlyOnce(REFUSED).contains("Role changed to: Operator");
        assertThat(STUDIO.column("select role from member where email = ?", stage.ann.email()))
                .containsExactly("OPERATOR");
        remove.in(answer).with("role=MEMBER").send().expect(303);
        removeToo.send().expect(303);
    }

    @ParameterizedTest
    @CsvSource({"0, 2, 15 Mar", "1, 0, Today"})
    void a_course_is_not_left_from_a_page_that_lacks_one_of_her_dates(int firstWeek, int addedWeek, String told) {
        Stage stage = new Stage().course();
        PageForm leave = leave(stage, firstWeek);
        bookWeek(stage, addedWeek);

        Answer answer = leave.send().expect(409);

        assertThat(answer.response().body()).contains(REFUSED).containsPattern("changed to: [^<]*" + told);
        assertThat(STUDIO.column("select status from booking")).containsOnly("CONFIRMED");
        leave.in(answer).send().expect(303);
    }

    @Test
    void another_date_does_not_keep_her_from_cancelling_only_one() {
        Stage stage = new Stage().course();
        PageForm cancel = stage.member(stage.book() + "/cancel", "lateDates");
        bookWeek(stage, 1);

        cancel.send().expect(303);
    }

    @Test
    void two_who_cancel_the_same_dates_both_succeed() {
        PageForm leave = leave(new Stage().course(), 0);

        List.of(leave, leave.openAgain()).forEach(form -> form.send().expect(303));
    }

    @Test
    void a_new_date_is_not_cancelled_from_the_page_of_one_that_is_already_cancelled() {
        Stage stage = new Stage().course();
        PageForm leave = leave(stage, 0);
        leave.openAgain().send().expect(303);
        bookWeek(stage, 2);

        assertThat(leave.send().expect(412).response().body()).contains("has changed since");

        assertThat(STUDIO.column("select status from booking")).containsOnlyOnce("CONFIRMED");
    }

    @Test
    void later_dates_are_not_cancelled_if_the_first_moves_while_the_form_waits_for_its_lock() {
        PageForm leave = leave(new Stage().course(), 0);

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var answer = STUDIO.db.transactionResult(mover -> {
                mover.dsl().execute("""
                        update booking set revision = revision + 1, starts_at = starts_at + interval '7 days',
                            ends_at = ends_at + interval '7 days', free_again_at = free_again_at + interval '7 days'
                        where starts_at < '2027-03-02'""");
                var sent = CompletableFuture.supplyAsync(leave::send, threads);
                Eventually.until(() -> !STUDIO.column(
                                "select pid from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'")
                        .isEmpty());
                return sent;
            });

            assertThat(answer.join().expect(409).response().body()).contains(REFUSED, "8 March");
        }
        assertThat(STUDIO.column("select status from booking")).containsOnly("CONFIRMED");
    }

    /** Books this week of the course and the last one, and opens the form that cancels both. */
    private static PageForm leave(Stage stage, int week) {
        String first = bookWeek(stage, week);
        bookWeek(stage, 3);
        return stage.member("/bookings/" + first + "/cancel?following=1", "lateDates");
    }

    private static String bookWeek(Stage stage, int week) {
        int hour = 18 + week * 7 * 24;
        return stage.ann.book(stage.yoga, hour, hour + 1).expect(201).text("id");
    }

    @Test
    void a_booking_that_was_moved_is_not_cancelled_from_a_page_with_its_old_time() {
        Stage stage = new Stage();
        String booking = stage.book();
        PageForm cancel = stage.member(booking + "/cancel", "lateDates");
        stage.desk
                .client()
                .post("/api" + booking + "/reschedule", TestStudio.times(186, 187))
                .expect(200);

        Answer answer = cancel.send().expect(409);

        assertThat(answer.response().body()).contains(REFUSED, "8 March");
        assertThat(STUDIO.column("select status from booking")).containsExactly("CONFIRMED");
        cancel.in(answer).send().expect(303);
    }

    @Test
    void a_visit_that_is_booked_meanwhile_does_not_refuse_the_edit_of_its_pass() {
        Stage stage = new Stage().edit("'requiresPass': true").withPass("'visits': 10");
        PageForm form = stage.memberPage("value=\"edit\"").with("action=edit", "visits=12");
        stage.book();

        form.send().expect(303);
    }

    @Test
    void a_form_that_came_back_with_an_error_is_still_outdated() {
        PageForm opened = new Stage().memberPage("value=\"save\"");
        PageForm invalid = opened.openAgain().with("action=save", "name=");
        opened.with("action=save", "phone=010-1").send().expect(303);

        PageForm corrected = invalid.in(invalid.send().expect(400)).with("action=save", "name=Anne");

        corrected.send().expect(409);
    }

    @Test
    void a_closure_that_was_added_meanwhile_stays() {
        Stage stage = new Stage();
        PageForm form = stage.settings("id=\"settings\"").with("from=2027-04-12");
        stage.edit("'closures': [{'from': '2027-04-05', 'to': '2027-04-05'}]");

        form.send().expect(303);

        assertThat(STUDIO.column("select jsonb_array_length(closures) from resource"))
                .containsExactly("2");
    }

    @Test
    void an_import_replaces_no_value_that_its_preview_did_not_show() {
        Stage stage = new Stage();
        String member = "/api/members/" + stage.ann.member().id();
        ImportBrowser preview = new ImportBrowser(
                        stage.desk.client(), "Name,Email,Phone\nAnn," + stage.ann.email() + ",010-1")
                .save("replace=1");
        stage.desk.client().send("PATCH", member, "{'phone': '010-2'}").expect(200);

        assertThat(preview.save().text()).contains(REFUSED, "010-2");
        assertThat(stage.desk.client().get(member).text("phone")).isEqualTo("010-2");
        assertThat(preview.save().text()).contains("Import complete");
    }

    @Test
    void a_refused_form_asks_for_its_logo_again_and_keeps_the_wish_to_remove_one() throws IOException {
        Stage stage = new Stage();
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(40, 40, BufferedImage.TYPE_INT_RGB), "png", png);
        PageForm form = stage.staff("/studio/mails", "name=\"colour\"").with("do=look");
        Map<String, String> footer = Map.of("en", EveryEdit.numbered("Bye #"));
        STUDIO.useCases.branding().changeLook(stage.desk.member(), "#000000", footer, png.toByteArray(), studio -> {});

        Answer withFile = form.sendWithFile("logo", png.toByteArray()).expect(409);
        Answer removing = form.with("noLogo=1").send().expect(409);

        assertThat(withFile.response().body()).contains(REFUSED, "Choose the file again");
        assertThat(removing.response().body()).doesNotContain("Choose the file again");
        assertThat(form.in(removing).values()).contains("noLogo=1");
    }
}
