package dev.bookpost.http.pages;

import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.joining;

import dev.bookpost.application.desk.Deliveries;
import dev.bookpost.application.desk.Mails;
import dev.bookpost.application.desk.Mails.Found;
import dev.bookpost.application.desk.Mails.Group;
import dev.bookpost.application.desk.Mails.Preview;
import dev.bookpost.domain.Faults;
import dev.bookpost.domain.Page.Request;
import dev.bookpost.domain.booking.BookingMails;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.member.MemberMails;
import dev.bookpost.domain.outbox.MailDesk.DeadCount;
import dev.bookpost.domain.outbox.MailDesk.DeadFilter;
import dev.bookpost.domain.outbox.MailDesk.DeadMail;
import dev.bookpost.domain.outbox.MailDesk.Filter;
import dev.bookpost.domain.outbox.MailDesk.Objection;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.text.Typed;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds mails, and does something with many dead ones: first a page says what will happen. */
public record MailListPages(Pages pages, Mails mails) {

    static final List<String> KINDS = List.of(
            BookingMails.CONFIRMED, BookingMails.RECEIVED, BookingMails.FAILED, BookingMails.CHANGED,
            BookingMails.CANCELLED, BookingMails.REMINDER, BookingMails.TO_APPROVE,
            MemberMails.WELCOME, MemberMails.PASSWORD_RESET, MemberMails.EMAIL_CHANGE);
    private static final List<String> FIELDS = List.of("q", "kind", "since");
    private static final int ROWS = 50;

    public void addTo(RoutesConfig routes) {
        routes.get("/console/mails", this::list);
        routes.post("/console/check", this::check);
        routes.post("/console/mails", this::act);
    }

    /** @param done what somebody has just done with how many mails, in words; null: nothing */
    record MailList(Page page, Group group, Map<String, String> fields, Found found, List<Deliveries.Entry> rows, String done) {

        /** Of the same search. */
        String link(Group other, String cursor) {
            return Stream.concat(fields.entrySet().stream(), Stream.of(Map.entry("cursor", cursor)))
                    .filter(field -> !field.getValue().isEmpty())
                    .map(field -> "&" + field.getKey() + "=" + Pages.encode(field.getValue()))
                    .collect(joining("", "?state=" + other, ""));
        }
    }

    private void list(Context ctx) {
        Page page = pages.page(ctx);
        Map<String, String> fields = fields(ctx::queryParam);
        Faults faults = new Faults();
        Filter filter = filter(page, fields, List.of(), faults);
        Group group = faults.read("state", ctx.queryParam("state"), Group.ALL, "fault.unreadable", Group::valueOf);
        faults.refuse();
        Request next = new Request(ctx.queryParam("cursor"), ROWS);
        Found found = mails.find(pages.member(page), filter, group, next);
        String done = Stream.of("requeued", "discarded")
                .filter(act -> ctx.queryParam(act) != null)
                .map(act -> page.text("console." + act, ctx.queryParamAsClass(act, Integer.class).get()))
                .findFirst()
                .orElse(null);
        List<Deliveries.Entry> rows = mails.deliveries().of(found.mails().items());
        pages.render(ctx, "mails.jte", new MailList(page, group, fields, found, rows, done));
    }

    private static Map<String, String> fields(Function<String, String> typed) {
        Map<String, String> fields = new LinkedHashMap<>();
        FIELDS.forEach(field -> fields.put(field, requireNonNullElse(typed.apply(field), "").strip()));
        return fields;
    }

    /** @param shown recipients that were found when the page was drawn; none: search for them */
    private Filter filter(Page page, Map<String, String> fields, List<String> shown, Faults faults) {
        Function<String, String> given = field -> fields.get(field).isEmpty() ? null : fields.get(field);
        List<String> recipients =
                shown.isEmpty() ? mails.recipients(pages.member(page), given.apply("q")) : shown;
        return new Filter(given.apply("kind"), recipients, null, faults.read(
                "since", given.apply("since"), null, "fault.moment",
                day -> Typed.day(day).atStartOfDay(page.studio().zone()).toInstant()));
    }

    /** @param fields that choose the same mails again, one by one */
    record Check(Page page, boolean discards, Preview preview, DeadCount count, Map<String, List<String>> fields) {

        boolean leavesOutNearMatches() {
            return !fields.get("recipient").isEmpty() && !fields.containsKey("id");
        }

        /** Nothing speaks against a mail without an objection. */
        Map<Optional<Objection>, Integer> numbers() {
            Map<Optional<Objection>, Integer> numbers = new LinkedHashMap<>();
            if (willBeDone() > 0) {
                numbers.put(Optional.empty(), willBeDone());
            }
            if (!discards) {
                count.byObjection().forEach((objection, number) -> numbers.put(Optional.of(objection), number));
            }
            return numbers;
        }

        int willBeDone() {
            return discards ? count.total() : count.requeueable();
        }

        Optional<Objection> objection(DeadMail mail) {
            return discards ? Optional.empty() : mail.objection();
        }
    }

    private void check(Context ctx) {
        Page page = pages.page(ctx);
        DeadFilter chosen = chosen(page, ctx);
        Preview preview = mails.preview(pages.member(page), chosen);
        Map<String, List<String>> fields = new HashMap<>(ctx.formParamMap());
        fields.put("recipient", requireNonNullElse(chosen.mails().recipients(), List.of()));
        DeadCount count = mails.countDead(
                pages.member(page), new DeadFilter(chosen.mails(), chosen.ids(), chosen.reason(), preview.at()));
        pages.render(ctx, "check.jte", new Check(page, discards(ctx), preview, count, fields));
    }

    private static boolean discards(Context ctx) {
        return requireNonNullElse(ctx.formParam("do"), "").startsWith("discard");
    }

    private DeadFilter chosen(Page page, Context ctx) {
        Faults faults = new Faults();
        boolean all = requireNonNullElse(ctx.formParam("do"), "").endsWith("-all");
        Map<String, String> fields = fields(ctx::formParam);
        List<String> recipients = ctx.formParams("recipient");
        if (all && recipients.isEmpty() && !fields.get("q").isEmpty()) {
            recipients = mails.exactRecipients(pages.member(page), fields.get("q"));
        }
        Filter filter = filter(page, fields, recipients, faults);
        List<UUID> ids = faults.read(
                "id", ctx.formParams("id"), List.of(), "fault.unreadable",
                typed -> typed.stream().map(UUID::fromString).toList());
        Reason reason = faults.read("reason", ctx.formParam("reason"), null, "fault.unreadable", Reason::valueOf);
        Instant before = faults.read("before", ctx.formParam("before"), null, "fault.moment", Typed::instant);
        faults.refuse();
        return new DeadFilter(filter, all ? null : ids, reason, before);
    }

    private void act(Context ctx) {
        Page page = pages.page(ctx);
        Member operator = pages.member(page);
        DeadFilter chosen = chosen(page, ctx);
        pages.go(ctx, "/console/mails?" + (discards(ctx)
                ? "discarded=" + mails.discard(operator, chosen)
                : "requeued=" + mails.requeue(operator, chosen, false).requeued()));
    }
}
