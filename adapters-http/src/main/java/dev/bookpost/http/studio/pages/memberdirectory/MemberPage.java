package dev.bookpost.http.studio.pages.memberdirectory;

import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.booking.Bookings;
import dev.bookpost.application.studio.console.Deliveries;
import dev.bookpost.application.studio.pass.Passes;
import dev.bookpost.application.studio.waitlist.Waitlists;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.Visit;
import dev.bookpost.domain.studio.changepolicy.Register;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.pass.Pass;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.text.Typed;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.FormRoute;
import dev.bookpost.http.studio.pages.Look;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import dev.bookpost.http.studio.pages.PassRow;
import dev.bookpost.http.studio.pages.SavedValues;
import dev.bookpost.http.studio.pages.booking.BookingPages.Booked;
import dev.bookpost.http.studio.pages.booking.ResourcePages;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One member's details, passes, bookings and emails.
 *
 * <p>It shows 20 past bookings, or up to 1,000 on request. A member's own page starts with ten.
 */
@NullMarked
public record MemberPage(Pages pages) {
    private static final int HISTORY_SHOWN = 20;
    private static final int MAX_HISTORY = 1_000;

    /** The member's bookings and emails. */
    public record History(List<Booked> upcoming, List<Booked> past, List<Deliveries.Entry> emails, boolean truncated) {}

    /** Everything that the page shows about the member. */
    public record View(
            Form form,
            Member member,
            boolean ownsAddress,
            boolean canInvite,
            List<PassRow> passes,
            List<Resource> resources,
            List<Waitlists.WaitingMember> waiting,
            History history) {
        public boolean canEdit() {
            return member.role() == Role.MEMBER
                    ? form.page().runsDesk()
                    : form.page().isForOperator();
        }

        public SavedValues savedProfile() {
            return saved(form.page(), member);
        }

        public SavedValues savedPass(PassRow row) {
            return saved(row);
        }

        public List<Resource> resourcesForNewPass() {
            return resources.stream().filter(this::takesPasses).toList();
        }

        /** Includes those that the pass already covers. Otherwise saving would remove them, and might make it valid for all. */
        public List<Resource> resourcesFor(PassRow row) {
            return Stream.concat(
                            row.resources().stream(),
                            resourcesForNewPass().stream()
                                    .filter(resource ->
                                            !row.pass().resourceIds().contains(resource.id())))
                    .toList();
        }

        private boolean takesPasses(Resource resource) {
            return resource.requirements().pass()
                    && !resource.archived()
                    && Register.canStillCharge(resource, form.page().now());
        }

        /** Returns the form that issues a pass, without what was typed into the form of an existing one. */
        public Form newPassForm() {
            return form.has("pass") ? new Form(form.page(), Map.of(), null) : form;
        }

        /** Returns the form that edits this pass: as it was refused, or else with the present terms. */
        public Form editForm(PassRow row) {
            return isOpen(row) && !form.faults().isEmpty()
                    ? savedPass(row).refill(form)
                    : Form.showing(form.page(), row.pass());
        }

        /** Whether a link or a refused edit is about this pass. */
        public boolean isOpen(PassRow row) {
            return form.typed("pass").equals(row.id());
        }
    }

    public void addTo(RoutesConfig routes) {
        new FormRoute(pages, "memberpage.jte", this::view, this::submit).addTo(routes, "/studio/members/{id}");
    }

    private View view(Context ctx, Form form) {
        UseCases useCases = pages.useCases();
        Member reader = pages.member(form.page());
        Access.toRead(reader);
        Member member = useCases.accounts().get(reader, ResourcePages.id(ctx));

        return new View(
                saved(form.page(), member).refill(form),
                member,
                useCases.directory().ownsAddress(member),
                useCases.directory().canInvite(member),
                PassRow.of(pages, form.page(), member),
                useCases.resources().all(reader),
                useCases.waitlists().list(reader, new Filter(null, null, member.id(), null, null)),
                history(form, member));
    }

    private static SavedValues saved(Page page, Member member) {
        return new SavedValues(page, "member").profileOf(member).field("email", page.text("email"), member.emailText());
    }

    private static SavedValues saved(PassRow row) {
        Page page = row.page();
        Pass pass = row.pass();
        return new SavedValues(page, row.id())
                .field("visits", page.text("pass.visits.total"), pass.visits())
                .field("validFrom", page.text("setting.from"), pass.validFrom())
                .field("validUntil", page.text("setting.to"), pass.validUntil())
                .choice(
                        "resourceIds",
                        page.text("seen.resources"),
                        pass.resourceIds().stream().map(UUID::toString).toList(),
                        row.resourceNames());
    }

    private History history(Form form, Member member) {
        int limit = form.has("all") ? MAX_HISTORY : HISTORY_SHOWN;
        Bookings bookings = pages.useCases().bookings();
        Bookings.PastVisits past = bookings.past(member, limit);
        List<TrackedMail> emails = pages.useCases().accounts().mails(member).reversed().stream()
                .filter(mail -> mail.state() != MailState.WITHDRAWN
                        && Look.of(mail, form.page().now()) != Look.LATER)
                .toList();
        return new History(
                rows(form, bookings.upcoming(member)),
                rows(form, past.latest()),
                pages.useCases()
                        .mails()
                        .deliveries()
                        .of(emails.stream().limit(limit).toList()),
                past.total() > limit || emails.size() > limit);
    }

    private List<Booked> rows(Form form, List<Visit> visits) {
        return visits.stream()
                .map(visit -> Booked.of(pages, form, visit, List.of()))
                .toList();
    }

    private String submit(Context ctx, Form form) {
        UseCases useCases = pages.useCases();
        Member actor = pages.member(form.page());
        UUID id = ResourcePages.id(ctx);
        String action = form.typed("action");
        switch (action) {
            case "save" ->
                useCases.directory()
                        .edit(
                                actor,
                                id,
                                ctx.formParam("email"),
                                form.profile(),
                                present -> saved(form.page(), present).requireSeen(form));
            case "invite" -> useCases.directory().invite(actor, id);
            case "issue" -> {
                Access.toRunDesk(actor);
                askIfExpired(form, null);
                useCases.passes().issue(actor, id, pass(form, List.of()), form.key());
            }
            case "edit" ->
                useCases.passes().edit(actor, id, form.id("pass"), present -> {
                    saved(new PassRow(form.page(), present, List.of())).requireSeen(form);
                    askIfExpired(form, present.validUntil());
                    return pass(form, present.resourceIds());
                });
            case "revoke" -> useCases.passes().revoke(actor, id, form.id("pass"));
            case "leave" -> useCases.waitlists().leave(actor, form.id("entry"));
            case "erase" -> {
                useCases.accounts().erase(actor, id);
                return "/studio/members?done=erased";
            }
            default -> throw new Refusal(Code.INVALID_REQUEST);
        }
        return "/studio/members/" + id + "?done=" + (action.equals("invite") ? "invited" : "saved");
    }

    /** A new last day in the past is probably a mistyped year, but can be meant, for example to record an earlier visit. */
    private static void askIfExpired(Form form, @Nullable LocalDate saved) {
        String typed = form.typed("validUntil");
        LocalDate today = form.page().today();
        LocalDate lastDay = new Faults().read("validUntil", typed, today, "fault.date", Typed::day);
        boolean isMeant = lastDay.equals(saved) || form.typed("expired").equals(typed);
        new Faults()
                .unless(!lastDay.isBefore(today) || isMeant, "expired", "fault.pass.expired")
                .refuse();
    }

    /** A form without the list of resources keeps the present ones. */
    private static Passes.NewPass pass(Form form, @Nullable List<UUID> presentResources) {
        List<UUID> resources = Faults.readOne(
                "resourceIds",
                form.all("resourceIds"),
                List.of(),
                "fault.pass.resource",
                ids -> ids.stream().map(UUID::fromString).toList());
        return new Passes.NewPass(
                form.count("visits"),
                form.has("validFrom") ? form.typed("validFrom") : null,
                form.has("validUntil") ? form.typed("validUntil") : null,
                form.fields().containsKey("resourceIds") ? resources : presentResources);
    }
}
