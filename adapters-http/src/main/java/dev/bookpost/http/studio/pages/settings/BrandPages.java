package dev.bookpost.http.studio.pages.settings;

import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.toMap;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.resource.Branding;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.profile.Colour;
import dev.bookpost.domain.studio.profile.MailWords;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import dev.bookpost.http.studio.pages.SavedValues;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.UploadedFile;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** What mails say and how they look, as operators write it; and what all pages take from there. */
public record BrandPages(Pages pages) {

    /** Of a form with a logo. */
    public static final int MOST_BYTES = 256 * 1024;

    private static final String PATH = "/studio/mails";

    public void addTo(RoutesConfig routes) {
        routes.get(PATH, ctx -> pages.render(ctx, "brand.jte", editor(ctx)));
        routes.post(PATH, this::change);
        routes.get(PATH + "/preview", this::preview);
        routes.post(PATH + "/preview", this::preview);
        routes.get("/assets/css/brand.css", ctx -> keep(ctx, "text/css").result(css()));
        routes.get("/assets/img/logo.png", ctx -> keep(ctx, "image/png")
                .result(branding().logo().orElseThrow(Refusal::notFound)));
    }

    /**
     * @param mail one of {@link Branding#MAILS}
     * @param words what was typed, or what the mail says now
     * @param done which button was pressed just now; may be empty
     */
    public record Editor(Form form, String mail, Locale locale, MailWords words, String done) {

        public SavedValues savedWords(Studio studio) {
            Page page = form.page();
            MailWords saved = studio.words(mail, locale);
            return new SavedValues(page, "words")
                    .field("subject", page.text("texts.subject"), saved.subject())
                    .field("first", page.text("texts.first"), saved.first())
                    .field("second", page.text("texts.second"), saved.second());
        }

        public SavedValues savedLook(Studio studio) {
            Page page = form.page();
            String logo = requireNonNullElse(studio.brand().logo(), "");
            SavedValues values = new SavedValues(page, "look")
                    .field("colour", page.text("look.colour"), studio.brand().colour().code())
                    .choice("logo", page.text("look.logo"), List.of(logo), logo.isEmpty() ? "" : page.text("seen.logo"));
            Texts.LANGUAGES.forEach(language -> values.field(
                    "footer." + language.getLanguage(),
                    page.text("look.footer", language.getDisplayLanguage(page.texts().locale())),
                    studio.brand().footer().byLanguage().get(language.getLanguage())));
            return values;
        }

        public static String link(String mail, Locale locale) {
            return "?mail=" + mail + "&lang=" + locale.getLanguage();
        }
    }

    private Editor editor(Context ctx) {
        Page page = pages.page(ctx);
        Access.toRead(pages.member(page));
        Form form = new Form(page, ctx.contentLength() > MOST_BYTES ? Map.of() : ctx.formParamMap(), null);
        String mail = Branding.MAILS.stream()
                .filter(any -> any.equals(ctx.queryParam("mail")))
                .findFirst()
                .orElse(Branding.MAILS.getFirst());
        Locale locale = Texts.LANGUAGES.stream()
                .filter(any -> any.getLanguage().equals(ctx.queryParam("lang")))
                .findFirst()
                .orElse(page.texts().locale());
        MailWords words = typed(form, page.studio().words(mail, locale));
        String done = form.typedOr("do", requireNonNullElse(ctx.queryParam("done"), ""));
        return new Editor(form, mail, locale, words, done);
    }

    private static MailWords typed(Form form, MailWords now) {
        return new MailWords(
                form.typedOr("subject", now.subject()), form.typedOr("first", now.first()),
                form.typedOr("second", now.second()));
    }

    private void preview(Context ctx) {
        Editor editor = editor(ctx);
        Page page = editor.form().page();
        pages.showMail(ctx, page, branding().preview(
                pages.member(page), editor.mail(), editor.locale(), editor.words()));
    }

    private void change(Context ctx) throws IOException {
        Editor editor = editor(ctx);
        Form form = editor.form();
        String mail = editor.mail();
        Locale locale = editor.locale();
        Member operator = pages.member(form.page());
        String button = form.typed("do");
        try {
            switch (button) {
                case "save" -> branding().write(
                        operator, mail, locale, editor.words(), present -> editor.savedWords(present).requireSeen(form));
                case "reset" -> Access.toChange(operator); // nothing is lost until the original text is saved
                case "test" -> branding().test(operator, mail, locale, editor.words());
                case "look" -> changeLook(ctx, operator, editor);
                default -> throw new Refusal(Map.of("logo", "fault.logo")); // too large to be read: a photograph
            }
            if (button.equals("test") || button.equals("reset")) {
                MailWords words = button.equals("test") ? editor.words() : MailWords.usual(mail, new Texts(locale));
                pages.render(ctx, "brand.jte", new Editor(form, mail, locale, words, button));
            } else {
                pages.go(ctx, PATH + Editor.link(mail, locale) + "&done=" + button);
            }
        } catch (Refusal refusal) {
            if (refusal.faults().isEmpty()) {
                throw refusal;
            }
            Studio studio = form.page().studio();
            Form refilled = editor.savedLook(studio).refill(
                    editor.savedWords(studio).refill(form.refused(ctx, askingForLogoAgain(ctx, refusal))));
            pages.render(ctx, "brand.jte", new Editor(refilled, mail, locale, typed(refilled, editor.words()), ""));
        }
    }

    /** A page cannot give a chosen file back. */
    private static Refusal askingForLogoAgain(Context ctx, Refusal refusal) {
        UploadedFile logo = refusal.faults().containsKey("logo") ? null : ctx.uploadedFile("logo");
        if (logo == null || logo.size() == 0) {
            return refusal;
        }
        Map<String, String> faults = new LinkedHashMap<>(refusal.faults());
        faults.put("logo", "fault.logo.again");
        return new Refusal(refusal.code(), faults, List.of());
    }

    private void changeLook(Context ctx, Member operator, Editor editor) throws IOException {
        Form form = editor.form();
        UploadedFile logo = ctx.uploadedFile("logo");
        byte[] unchanged = form.typed("noLogo").isEmpty() ? null : new byte[0];
        branding().changeLook(
                operator, form.typed("colour"),
                Texts.LANGUAGES.stream().map(Locale::getLanguage)
                        .collect(toMap(language -> language, language -> form.typed("footer." + language))),
                logo == null || logo.size() == 0 ? unchanged : logo.content().readAllBytes(),
                present -> editor.savedLook(present).requireSeen(form));
    }

    private Branding branding() {
        return pages.useCases().branding();
    }

    /** As the design's colours follow from #0d5c75. All texts stay readable, whatever the colour. */
    private String css() {
        Colour own = pages.useCases().resources().studio().brand().colour();
        Colour wash = own.shade(.069, .96);
        Colour text = own.isReadableOn(wash) ? own : own.shade(1, .42);
        return """
                :root { --accent: %s; --on-accent: #ffffff; --accent-text: %s; --accent-wash: %s; }
                @media (prefers-color-scheme: dark) {
                  :root { --accent: %s; --on-accent: %s; --accent-text: %s; --accent-wash: %s; }
                }
                """.formatted(
                own.code(), text.code(), wash.code(), own.shade(.49, .863).code(), own.shade(.98, .184).code(),
                own.shade(.425, .902).code(), own.shade(.74, .251).code());
    }

    /** Pages name another address after each change. */
    private static Context keep(Context ctx, String type) {
        return ctx.contentType(type).header("Cache-Control", "max-age=3600");
    }
}
