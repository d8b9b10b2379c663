package dev.bookpost.tests.resend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.resend.KeptRetention;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.outbox.resend.KeepPolicy;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.resend.LossModel.Email;
import dev.bookpost.tests.resend.LossModel.Fate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Mixes bounces, skips, groups, uncertain emails, missing marks, copies, corrections, dismissals, erasure and retention with two operators, and checks the console after each step. */
@Tag("slow")
@OnDatabases
class MixedLossesContract extends ResendFixture {

    private static final int STEPS = 120;
    private static final List<String> PEOPLE = List.of(ANN, BOB, "eve@mail.example", "joe@mail.example", OPERATOR);
    private static final List<String> STATUSES = List.of("5.7.26", "5.2.2");
    private static final String SKIPPED = "SUPPRESSED";
    private static final Pattern CAUSE_ROW =
            Pattern.compile("id=\"cause-([\\w.]+)\"[^>]*>[^<]*</a></td><td[^>]*>(\\d+)");

    /** A confirmation that an operator has opened, and the emails that it showed. */
    private record Shown(String page, boolean resends, Set<Email> emails) {}

    private Random random;
    private LossModel model;
    private List<Shown> shown;
    private int today;

    @Test
    void every_loss_is_open_repaired_or_dismissed_and_each_count_equals_its_list() {
        runWithSeed(0);
    }

    /** For the seeds 1 to N, add {@code -Dlosses.seeds=N} to {@code --part resend}. */
    static LongStream otherSeeds() {
        return LongStream.rangeClosed(1, Long.getLong("losses.seeds", 1));
    }

    @Tag("full")
    @Tag("resend")
    @ParameterizedTest
    @MethodSource("otherSeeds")
    void the_counts_equal_their_lists_with_other_seeds(long seed) {
        runWithSeed(seed);
    }

    private void runWithSeed(long seed) {
        random = new Random(seed);
        model = new LossModel();
        shown = new ArrayList<>();
        List<Runnable> steps = List.of(
                this::enqueue,
                this::sendAll,
                this::enqueueGroup,
                this::skipSome,
                this::removeMarks,
                this::bounceSome,
                this::bounceSome,
                this::copyOne,
                this::copyOne,
                this::discardOne,
                this::requeueAllDead,
                this::openConfirmation,
                this::openConfirmation,
                this::confirmTogether,
                this::eraseOrAge);
        for (int step = 0; step < STEPS || !hasEveryKindOfEmail(); step++) {
            assertThat(step).as("steps without every kind of email").isLessThan(10 * STEPS);
            pick(steps).orElseThrow().run();
            shown.forEach(each -> each.emails().removeIf(email -> !model.isOpen(email)));
            if (step % 4 == 0) {
                assertThatCountsEqualTheirLists();
            }
            assertThat(losses.undelivered())
                    .as("step %d", step)
                    .containsExactlyInAnyOrderElementsOf(ids(model.all(model::isOpen)));
        }
    }

    private boolean hasEveryKindOfEmail() {
        return Stream.<Predicate<Email>>of(
                        email -> email.isDismissed,
                        email -> email.original != null,
                        email -> email.isUncertain,
                        email -> email.isGrouped && email.original != null,
                        email -> email.status.equals(SKIPPED))
                .allMatch(kind -> model.emails.stream().anyMatch(kind));
    }

    private void assertThatCountsEqualTheirLists() {
        // This count comes first, because the other pages add missing marks.
        List<Email> open = model.all(model::isOpen);
        assertThat(LossConsole.plain(console.page("/mails"))).contains("Undelivered " + open.size() + " ");
        String overview = overview();
        Map<String, Integer> counts = new HashMap<>(LossConsole.countsOn(overview));
        CAUSE_ROW
                .matcher(overview)
                .results()
                .forEach(row -> counts.put("?state=UNDELIVERED&cause=" + row.group(1), Integer.valueOf(row.group(2))));
        assertThat(counts)
                .allSatisfy((link, count) ->
                        assertThat(losses.listed(link)).as(link).hasSize(count));

        if (open.stream().anyMatch(email -> email.status.equals("5.7.26"))) {
            assertThat(overview).doesNotContain("Sending normally");
        }
    }

    private static List<UUID> ids(Collection<Email> emails) {
        return emails.stream().map(email -> email.id).toList();
    }

    private <T> Optional<T> pick(List<T> choices) {
        return choices.isEmpty() ? Optional.empty() : Optional.of(choices.get(random.nextInt(choices.size())));
    }

    private void enqueue() {
        for (int count = 0; count < 4; count++) {
            add(pick(PEOPLE).orElseThrow(), null);
        }
        sendAll();
    }

    private Email add(String recipient, String group) {
        String subject = "Order " + model.emails.size();
        OutgoingEmail outgoing = welcome(recipient).subject(subject);
        Email email =
                new Email(commit(group == null ? outgoing : outgoing.group(group)), recipient, subject, null, false);
        email.isGrouped = group != null;
        return model.add(email);
    }

    private void enqueueGroup() {
        String recipient = pick(PEOPLE).orElseThrow();
        String group = "order:" + model.emails.size();
        Email first = add(recipient, group);
        first.follower = add(recipient, group);
        sendAll();
    }

    /** An address is suppressed while its queued emails and copies come up. */
    private void skipSome() {
        String recipient = pick(PEOPLE).orElseThrow();
        outbox.discard(dead(welcome(recipient), Reason.NO_SUCH_ADDRESS, new Reply(422, "Inactive recipient")));
        add(recipient, null);
        for (Email email : model.all(each -> each.fate == Fate.QUEUED && each.recipient.equals(recipient))) {
            email.fate = Fate.UNDELIVERED;
            email.status = SKIPPED;
            email.day = today;
        }
        sendAll();
        outbox.liftSuppression(recipient);
    }

    private void sendAll() {
        List<Email> queued = model.all(email -> email.fate == Fate.QUEUED);
        Set<UUID> refused = Set.copyOf(ids(queued.stream()
                .filter(email -> !email.isGrouped && random.nextInt(8) == 0)
                .toList()));
        refused.forEach(this::die);
        List<String> subjects = deliver();
        for (Email email : queued) {
            email.fate = refused.contains(email.id) ? Fate.DEAD : Fate.SENT;
            email.day = today;
        }
        assertThat(subjects)
                .containsExactlyInAnyOrderElementsOf(queued.stream()
                        .filter(email -> email.fate == Fate.SENT)
                        .map(email -> email.subject)
                        .toList());
    }

    private void bounceSome() {
        for (Email email : model.all(each -> each.fate == Fate.SENT && random.nextInt(3) == 0)) {
            email.fate = Fate.UNDELIVERED;
            email.status = pick(STATUSES).orElseThrow();
            email.isUncertain = random.nextInt(5) == 0;
            if (email.isUncertain) {
                // Without a log, because passTime would not move the times in it.
                Jdbc.query(
                        database.pool,
                        "update " + database.historyTable() + " set uncertain = true, log = '[]' where id = '"
                                + email.id + "'");
            }
            database.store
                    .bounces()
                    .add(List.of(new NewBounce(email.id, BounceType.SOFT, email.status, BounceDetails.NONE, true)));
        }
    }

    private void copyOne() {
        Set<Fate> lost = Set.of(Fate.UNDELIVERED, Fate.DEAD);
        pick(model.all(email -> email.hasContents && lost.contains(email.fate))).ifPresent(original -> {
            String address =
                    random.nextBoolean() ? original.recipient : pick(PEOPLE).orElseThrow();
            boolean isCorrection = random.nextBoolean();
            String location = submit(original.id, "do=copy&address=" + address + "&correct=" + isCorrection)
                    .headers()
                    .get("Location");
            boolean repairs = isCorrection || address.equals(original.recipient);
            model.add(new Email(
                    UUID.fromString(location.substring(location.length() - 36)),
                    address,
                    original.subject,
                    original,
                    repairs));
            model.all(email -> repairs && email.fate == Fate.DEAD && email.purpose.equals(original.purpose))
                    .forEach(email -> email.discard(today));
        });
    }

    private void discardOne() {
        pick(model.all(email -> email.fate == Fate.QUEUED || email.fate == Fate.DEAD))
                .ifPresent(email -> {
                    outbox.discard(email.id);
                    email.discard(today);
                });
    }

    private void requeueAllDead() {
        List<Email> expected = model.all(email -> email.fate == Fate.DEAD && !model.isRepaired(email));
        String question = losses.ask("do=requeue-all");
        if (question.contains("name=\"before\"")) {
            losses.confirm(question, "");
        }
        expected.forEach(email -> email.fate = Fate.QUEUED);
        assertThatOnlyTheExpectedAreQueued();
    }

    private void assertThatOnlyTheExpectedAreQueued() {
        assertThat(losses.listed("?state=WAITING"))
                .containsExactlyInAnyOrderElementsOf(ids(model.all(email -> email.fate == Fate.QUEUED)));
    }

    private void openConfirmation() {
        boolean resends = random.nextInt(3) > 0;
        String status = random.nextInt(3) == 0 ? SKIPPED : pick(STATUSES).orElseThrow();
        boolean isPicked = random.nextBoolean();
        List<Email> emails = model.all(
                email -> model.isOpen(email) && (isPicked ? random.nextBoolean() : email.status.equals(status)));
        String fields = isPicked
                ? ids(emails).stream().map(id -> "&id=" + id).collect(Collectors.joining())
                : "-all&cause=" + status;
        String page = losses.ask("do=" + (resends ? "resend" : "dismiss") + fields);
        if (page.contains("name=\"before\"")) {
            shown.add(new Shown(page, resends, new HashSet<>(emails)));
        }
    }

    /** Two operators confirm at the same moment, on pages that may be out of date. Either may win an email that both have selected. */
    private void confirmTogether() {
        List<Shown> pages = List.copyOf(shown.subList(0, Math.min(2, shown.size())));
        shown.subList(0, pages.size()).clear();
        pages.stream()
                .map(each -> CompletableFuture.runAsync(() -> losses.confirm(each.page(), "")))
                .toList()
                .forEach(CompletableFuture::join);
        for (Email email : model.all(model::isOpen)) {
            Set<Boolean> actions = pages.stream()
                    .filter(each -> each.emails().contains(email))
                    .map(Shown::resends)
                    .collect(Collectors.toSet());
            List<UUID> copies = newCopiesOf(email);
            boolean canBeResent = model.canBeResent(email);
            assertThat(copies).hasSizeLessThanOrEqualTo(actions.contains(true) && canBeResent ? 1 : 0);
            assertThat(copies.isEmpty() && canBeResent && email.follower == null && actions.equals(Set.of(true)))
                    .as("was not resent")
                    .isFalse();
            copies.forEach(id -> model.add(new Email(id, email.recipient, email.subject, email, true)));
            email.isDismissed = copies.isEmpty() && actions.contains(false);
        }
        assertThatOnlyTheExpectedAreQueued();
    }

    private List<UUID> newCopiesOf(Email email) {
        return Jdbc.query(
                        database.pool,
                        "select copy_id from " + database.resendTable("copy") + " where original_id = '" + email.id
                                + "'")
                .stream()
                .map(UUID::fromString)
                .filter(id -> !ids(model.emails).contains(id))
                .toList();
    }

    private void eraseOrAge() {
        if (random.nextInt(3) == 0) {
            String address = pick(PEOPLE).orElseThrow();
            outbox.erase(address);
            model.erase(address, today);
            return;
        }
        model.all(email -> email.fate == Fate.DEAD).forEach(email -> {
            outbox.discard(email.id);
            email.discard(today);
        });
        shown.clear(); // their times are not moved
        today += 4;
        database.passTime(Duration.ofDays(4));
        database.ageKept(Duration.ofDays(4));
        Duration retention = Duration.ofDays(10);
        new KeptRetention(database.store, KeepPolicy.NOTHING, retention).run(true);
        database.store.applyRetention(retention, 500);
        for (Email email : model.all(each -> each.fate != Fate.QUEUED)) {
            email.hasContents &= today - email.day < WEEK.toDays();
            // A discarded copy outlasts the emails that it could reopen.
            email.fate = today - email.day > retention.toDays() ? Fate.GONE : email.fate;
        }
    }

    @Test
    void a_long_list_has_plain_and_other_losses_in_one_order() {
        addLosses(2_000);
        UUID older = bounced(ANN, "Hello", BounceType.SOFT, "5.2.2");
        UUID copy =
                outbox.resend(bounced(ANN, "Hello", BounceType.SOFT, "5.2.2")).id();
        deliver();
        report(copy, BounceType.SOFT, "5.2.2", BounceDetails.NONE);
        UUID newer = bounced(ANN, "Hello", BounceType.SOFT, "5.2.2");

        assertThat(losses.listed("?state=UNDELIVERED&cause=5.2.2")).containsExactly(newer, copy, older);
        assertThat(losses.undelivered()).hasSize(2_003).startsWith(newer, copy, older);
    }
}
