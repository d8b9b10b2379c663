package dev.bookpost.http.studio.pages.settings;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.member.Profile;
import dev.bookpost.application.studio.resource.ResourceForm;
import dev.bookpost.application.studio.resource.StudioForm;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.providers.ProviderCheck;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import dev.bookpost.http.studio.pages.SavedValues;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Leads through the first run: operator, studio, first resource and a test email. */
@NullMarked
public record SetupPages(Pages pages) {
    /** The steps of the first run, in order. */
    public enum Step {
        OPERATOR(1, "/setup"),
        STUDIO(2, "/setup/studio"),
        RESOURCE(3, "/setup/resource"),
        EMAIL(4, "/setup/email");

        public final int number;
        final String path;

        Step(int number, String path) {
            this.number = number;
            this.path = path;
        }
    }

    /** One step, with the result of its test email if one was sent. */
    public record View(Step step, Form form, @Nullable ProviderCheck test) {
        public String text(String suffix) {
            return form.page().text("setup." + step + suffix);
        }

        public SavedValues savedStudio() {
            return saved(form, StudioForm.of(form.page().studio()));
        }

        public boolean testPassed() {
            return test != null && test.works();
        }
    }

    /** The last page, with the link to give to members. */
    public record Finished(Page page, String link) {}

    public void addTo(RoutesConfig routes) {
        routes.get(
                "/setup/done",
                ctx -> pages.render(
                        ctx,
                        "setupdone.jte",
                        new Finished(
                                authorize(ctx, Step.EMAIL), pages.settings().publicUrl() + "/")));
        for (Step step : Step.values()) {
            routes.get(step.path, ctx -> show(ctx, step));
            routes.post(step.path, ctx -> submit(ctx, step));
        }
    }

    private Page authorize(Context ctx, Step step) {
        Page page = pages.page(ctx);
        if (step == Step.OPERATOR) {
            pages.useCases().firstRun().check(token(ctx));
        } else {
            Access.toChange(pages.member(page));
        }
        return page;
    }

    private void show(Context ctx, Step step) {
        Page page = authorize(ctx, step);
        Form form = step == Step.RESOURCE ? exampleClass(page) : Form.of(page, ctx);
        pages.render(ctx, "setup.jte", new View(step, form, null));
    }

    private void submit(Context ctx, Step step) {
        Form form = Form.of(authorize(ctx, step), ctx);
        try {
            switch (step) {
                case OPERATOR -> createOperator(ctx, form);
                case STUDIO -> saveStudio(ctx, form);
                case RESOURCE -> addResource(ctx, form);
                case EMAIL -> sendTest(ctx, form);
            }
        } catch (Refusal refusal) {
            if (refusal.code() != Refusal.Code.INVALID_REQUEST
                    && refusal.faults().isEmpty()) {
                throw refusal;
            }
            pages.render(ctx, "setup.jte", new View(step, form.refused(ctx, refusal), null));
        }
    }

    private void createOperator(Context ctx, Form form) {
        Profile profile = new Profile(form.typed("name"), null, language(form), null, null);
        pages.useCases().firstRun().createOperator(token(ctx), form.typed("email"), form.typed("password"), profile);
        pages.signIn(ctx, pages.limited().signIn(ctx, form.typed("email"), form.typed("password")));
        pages.go(ctx, Step.STUDIO.path);
    }

    /** The details that setup asks for. The texts are in the language of the page. */
    private record StudioDetails(Map<String, String> name, Map<String, String> address, String phone, String timeZone) {
        static StudioDetails read(Form form) {
            return new StudioDetails(
                    Map.of(language(form), form.typed("name")),
                    Map.of(language(form), form.typed("address")),
                    form.typed("phone"),
                    form.typed("timeZone"));
        }

        /** An empty address or phone number keeps the saved one, in case this step is repeated. */
        StudioForm applyTo(StudioForm saved) {
            return new StudioForm(
                    name,
                    saved.intro(),
                    address.values().stream().allMatch(String::isBlank) ? saved.address() : address,
                    phone.isBlank() ? saved.phone() : phone,
                    saved.privacyUrl(),
                    timeZone,
                    saved.closures());
        }
    }

    private static SavedValues saved(Form form, StudioForm studio) {
        Page page = form.page();
        return new SavedValues(page, "studio")
                .field("name", page.text("setting.name"), studio.names().get(language(form)))
                .field("address", page.text("setting.address"), studio.address().get(language(form)))
                .field("phone", page.text("setting.phone"), studio.phone())
                .field("timeZone", page.text("setting.timeZone"), studio.timeZone());
    }

    private void saveStudio(Context ctx, Form form) {
        Member operator = pages.member(form.page());
        StudioDetails details = StudioDetails.read(form);
        pages.useCases().resources().changeStudio(operator, present -> {
            saved(form, present).requireSeen(form);
            return details.applyTo(present);
        });
        // The operator's account was created before the time zone was known.
        pages.useCases().accounts().change(operator, new Profile(null, null, null, details.timeZone(), null));
        pages.go(ctx, Step.RESOURCE.path);
    }

    private void addResource(Context ctx, Form form) {
        Form complete = resourceDefaults(form.page());
        complete.fields().putAll(form.fields());
        complete.fields().put("names." + language(form), List.of(form.typed("name")));
        Resource example = SettingsPages.example(form.page().studio());
        ResourceForm added = new ResourceFields(complete).read(ResourceForm.of(example));
        new SaveWarnings(form).check(example, added);
        pages.useCases().resources().addOrReplace(pages.member(form.page()), form.key(), added);
        pages.go(ctx, Step.EMAIL.path);
    }

    private void sendTest(Context ctx, Form form) {
        Member operator = pages.member(form.page());
        pages.useCases().staffOperations().as(operator, operations -> {
            operations.log().add(LoggedAction.TESTED);
            return true;
        });
        List<ProviderCheck> checks = pages.useCases().mails().checkProviders(operator);
        ProviderCheck result =
                checks.stream().filter(check -> !check.works()).findFirst().orElse(checks.getFirst());
        pages.render(ctx, "setup.jte", new View(Step.EMAIL, form, result));
    }

    private static Form exampleClass(Page page) {
        Form form = resourceDefaults(page);
        form.fields().put("capacity", List.of("10"));
        form.fields().keySet().removeIf(field -> field.startsWith("hours."));
        List.of("mon", "wed").forEach(day -> form.fields().put("hours." + day, List.of("18:00-19:00")));
        return form;
    }

    private static Form resourceDefaults(Page page) {
        Form form = SettingsPages.showing(page, ResourceForm.of(SettingsPages.example(page.studio())));
        form.fields().remove("archived"); // a checkbox, so any value would turn it on
        return form;
    }

    private static String language(Form form) {
        return form.page().texts().locale().getLanguage();
    }

    private static String token(Context ctx) {
        return requireNonNullElse(ctx.queryParam("token"), "");
    }
}
