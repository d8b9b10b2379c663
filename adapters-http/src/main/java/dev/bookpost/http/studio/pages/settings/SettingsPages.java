package dev.bookpost.http.studio.pages.settings;

import static dev.bookpost.domain.studio.text.Localized.NONE;
import static java.util.stream.Collectors.toMap;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.classmove.ClassMoves;
import dev.bookpost.application.studio.pass.NextTerm;
import dev.bookpost.application.studio.resource.ResourceForm;
import dev.bookpost.application.studio.resource.Resources;
import dev.bookpost.application.studio.resource.Resources.Closed;
import dev.bookpost.application.studio.resource.StudioForm;
import dev.bookpost.application.studio.resource.StudioForm.ClosureForm;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Requirements;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.Resource.Approval;
import dev.bookpost.domain.studio.booking.Visit;
import dev.bookpost.domain.studio.hours.Closure;
import dev.bookpost.domain.studio.hours.DayRange;
import dev.bookpost.domain.studio.hours.OpeningHours;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.ScheduleRepository.Successor;
import dev.bookpost.http.studio.pages.ClassListLink;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import dev.bookpost.http.studio.pages.SavedValues;
import dev.bookpost.http.studio.pages.booking.ResourcePages;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The studio and what can be booked there, as operators set them up. */
public record SettingsPages(Pages pages) {

    private static final String PATH = "/studio/resources";

    public void addTo(RoutesConfig routes) {
        routes.get(PATH, ctx -> showStudio(ctx, null));
        routes.post(PATH, ctx -> save(ctx, this::saveStudio, this::showStudio));
        routes.get(PATH + "/{id}", ctx -> showResource(ctx, null));
        routes.post(PATH + "/{id}", ctx -> save(ctx, this::saveResource, this::showResource));
    }

    /**
     * The bookings that no longer fit a resource's hours.
     *
     * @param visits the first of them
     * @param times the old weekly times of a class, whose bookings can be moved together
     * @param leftOut the new sessions that the first or last day leaves out
     * @param result of the move that was just made; empty if none was
     */
    public record LeftBehind(
            List<Visit> visits, int total, List<ClassMoves.OldTime> times, List<Successor> leftOut, String result) {
        static final LeftBehind NOTHING = new LeftBehind(List.of(), 0, List.of(), List.of(), "");

        /** The period of those bookings that can be cancelled together. */
        public Optional<Slot> calledOff(Resource resource) {
            return visits.stream()
                    .map(visit -> visit.booking().slot())
                    .filter(resource::isCalledOff)
                    .reduce((first, later) -> new Slot(first.start(), later.end()));
        }
    }

    /**
     * @param saved which part was saved just now; null: none
     * @param studioClosures those of the whole studio, on the page of a resource
     * @param resources all of the studio; before them the one that is set up, without an id if it is new
     */
    public record Settings(
            Form form, SavedValues values, String saved, List<Closed> closures, List<Closed> studioClosures, List<Resource> resources,
            LeftBehind leftBehind) {

        /** The teachers or rooms that resources already name. */
        public List<String> known(Function<Requirements, String> name) {
            return resources.stream().map(Resource::requirements).map(name).distinct().toList();
        }

        public String text(ClosureForm closure) {
            return new ClosureFields(form).describe(closure.toClosure());
        }

        public String lengths() {
            return String.join(", ", form.all("lengths"));
        }

        /** Names the hours of the resource that is being edited, which are a timetable if it is a class. */
        public String hoursTitle() {
            Resource edited = resources.getFirst();
            return form.page().text(
                    edited.id() == null ? "settings.hours.either" : edited.isClass() ? "timetable" : "settings.hours");
        }

        /** Returns the earlier classes whose passes can be made valid for the one that is being edited. */
        public List<NextTerm.Offer> passOffers() {
            Page page = form.page();
            Resource edited = resources.getFirst();
            return edited.id() == null || !page.isForOperator()
                    ? List.of()
                    : page.useCases().nextTerm().offers(page.member().orElseThrow(), edited, resources);
        }

        /** Returns the resources that are still offered, and do not have the studio's time zone. */
        public List<Resource> inOtherZone() {
            Page page = form.page();
            return resources.stream()
                    .filter(resource -> !resource.archived() && !resource.ownRules().hasEnded(page.now()))
                    .filter(resource -> !resource.ownRules().zone().normalized().equals(page.studio().zone().normalized()))
                    .toList();
        }

        public String approvalKey() {
            return form.typed("approval").equals("manual") ? "setting.approval.manual" : "setting.approval.automatic";
        }

        /** That others are listed under. */
        public List<String> sections(Locale locale) {
            return resources.stream().map(any -> any.section().in(locale)).distinct().toList();
        }
    }

    /** @param refused null: nothing was sent */
    private void showStudio(Context ctx, Form refused) {
        Page page = pages.page(ctx);
        Member reader = pages.member(page);
        Studio studio = page.studio();
        SavedValues values = SavedSettings.of(page, StudioForm.of(studio));
        pages.render(ctx, "studiosettings.jte", new Settings(
                refused == null ? Form.showing(page, StudioForm.of(studio)) : values.refill(refused), values, ctx.queryParam("saved"),
                resources().closed(reader, null, studio.closures(), studio.zone()), List.of(),
                resources().all(reader), LeftBehind.NOTHING));
    }

    /** @param refused null: nothing was sent */
    private void showResource(Context ctx, Form refused) {
        Page page = pages.page(ctx);
        Member reader = pages.member(page);
        Resource resource = isNew(ctx) ? example(page.studio()) : resources().get(ResourcePages.id(ctx));
        TimeRules rules = resource.ownRules();
        SavedValues values = SavedSettings.of(page, ResourceForm.of(resource));
        pages.render(ctx, "resourcesettings.jte", new Settings(
                refused == null ? showing(page, ResourceForm.of(resource)) : values.refill(refused), values, ctx.queryParam("saved"),
                resources().closed(reader, resource.id(), rules.closures(), rules.zone()),
                isNew(ctx) ? List.of() : resources().closed(reader, resource.id(), page.studio().closures(), rules.zone()),
                Stream.concat(Stream.of(resource), resources().all(reader).stream()).toList(),
                isNew(ctx) ? LeftBehind.NOTHING : leftBehind(new Form(page, ctx.queryParamMap(), null), resource)));
    }

    private LeftBehind leftBehind(Form query, Resource resource) {
        Member reader = pages.member(query.page());
        return new LeftBehind(
                pages.useCases().timetable().offSchedule(reader, resource),
                pages.useCases().timetable().countOffSchedule(reader, resource),
                pages.useCases().classMoves().list(reader, resource.id()),
                pages.useCases().classMoves().leftOutByDays(reader, resource), ClassMoveForm.result(query));
    }

    /** @param save does it, and returns the address of the result */
    private void save(Context ctx, BiFunction<Context, Form, String> save, BiConsumer<Context, Form> giveBack) {
        Form form = Form.of(pages.page(ctx), ctx);
        try {
            pages.go(ctx, save.apply(ctx, form));
        } catch (Refusal refusal) {
            if (refusal.faults().isEmpty()) {
                throw refusal;
            }
            giveBack.accept(ctx, form.refused(ctx, refusal));
        }
    }

    private String saveStudio(Context ctx, Form form) {
        Member operator = pages.member(form.page());
        Access.toChange(operator);
        UnaryOperator<StudioForm> edit = present -> new StudioForm(
                form.translations("names"), form.translations("intro"), form.translations("address"),
                form.typed("phone"), given(form, "privacyUrl"), given(form, "timeZone"),
                new ClosureFields(form).applyTo(seen(form, present).closures()));
        new SaveWarnings(form).check(form.page().studio(), edit.apply(StudioForm.of(form.page().studio())));
        Studio saved = resources().changeStudio(operator, edit);
        return afterSaving(form, PATH, null, saved.closures(), saved.zone());
    }

    private String saveResource(Context ctx, Form form) {
        Member operator = pages.member(form.page());
        Access.toChange(operator);
        Resource before = isNew(ctx) ? example(form.page().studio()) : resources().get(ResourcePages.id(ctx));
        ResourceFields fields = new ResourceFields(form);
        UnaryOperator<ResourceForm> edit = isNew(ctx) ? fields::read : present -> fields.read(seen(form, present));
        ResourceForm edited = edit.apply(ResourceForm.of(before));
        new SaveWarnings(form).check(before, edited);
        Resource saved = isNew(ctx)
                ? resources().addOrReplace(operator, form.key(), edited)
                : resources().change(operator, ResourcePages.id(ctx), edit);
        TimeRules rules = saved.ownRules();
        return afterSaving(form, PATH + "/" + saved.id(), saved.id(), rules.closures(), rules.zone());
    }

    /** A new closure that has bookings leads to their list, which offers to cancel them. */
    private String afterSaving(Form form, String path, UUID resourceId, List<Closure> closures, ZoneId zone) {
        List<Closure> added = new ClosureFields(form).addedAmong(closures);
        return resources().closed(pages.member(form.page()), resourceId, added, zone).stream()
                .filter(closed -> closed.bookings() > 0)
                .findFirst()
                .map(closed -> bookingsIn(closed) + "&done=saved")
                .orElse(path + (form.has("from") || form.has("remove") ? "?saved=closures#closures" : "?saved=all"));
    }

    public static String bookingsIn(Closed closed) {
        Filter during = closed.during();
        return ClassListLink.path(during.resourceId(), new Slot(during.from(), during.to()));
    }

    private static StudioForm seen(Form form, StudioForm present) {
        SavedSettings.of(form.page(), present).requireSeen(form);
        return present;
    }

    private static ResourceForm seen(Form form, ResourceForm present) {
        SavedSettings.of(form.page(), present).requireSeen(form);
        return present;
    }

    private Resources resources() {
        return pages.useCases().resources();
    }

    private static boolean isNew(Context ctx) {
        return ctx.pathParam("id").equals("new");
    }

    /** What a new one starts with. */
    static Resource example(Studio studio) {
        Map<String, String> hours =
                OpeningHours.DAYS.stream().limit(5).collect(toMap(day -> day, day -> "09:00-18:00"));
        return new Resource(
                null, studio, NONE, NONE, NONE, NONE, 1, 12, Approval.AUTOMATIC, Duration.ofDays(1), Duration.ofDays(1),
                false, 0, new TimeRules(
                studio.zone(), new OpeningHours(hours), DayRange.UNLIMITED, List.of(), List.of(60), 60, 0, 1, 30, false), Requirements.NONE);
    }

    static Form showing(Page page, ResourceForm present) {
        Form form = Form.showing(page, present);
        form.fields().put("holdTime", List.of(hours(Duration.parse(present.holdTime()))));
        form.fields().put("reminderLead", List.of(hours(Duration.parse(present.reminderLead()))));
        if (present.hours() == null) { // always open; empty fields would close it
            OpeningHours.DAYS.forEach(day -> form.fields().put("hours." + day, List.of("00:00-24:00")));
        }
        return form;
    }

    private static String given(Form form, String field) {
        return form.typed(field).isBlank() ? null : form.typed(field);
    }

    /** {@code 24} or {@code 0.5} */
    private static String hours(Duration time) {
        return String.valueOf(time.toSeconds() / 3600.0).replaceFirst("\\.0$", "");
    }
}
