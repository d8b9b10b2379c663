package dev.bookpost.http.studio.pages.account;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.member.Profile;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Pages;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** The button with which someone who is signed in changes the language of her pages and her emails. */
@NullMarked
record LanguageForm(Pages pages) {

    void addTo(RoutesConfig routes) {
        routes.post("/language", ctx -> {
            Form form = Form.of(pages.page(ctx), ctx);
            Locale chosen = Texts.bestOf(form.typed("locale"));
            form.page().member().ifPresent(member -> save(ctx, member, chosen));
            pages.keepLanguage(ctx, chosen);
            String back = requireNonNullElse(ctx.queryParam("back"), "");
            pages.go(ctx, SignInPages.PATH.matcher(back).matches() ? back : "/");
        });
    }

    private void save(Context ctx, Member member, Locale chosen) {
        if (!member.locale().equals(chosen)) {
            pages.limited().change(ctx, member, new Profile(null, null, chosen.toLanguageTag(), null, null));
        }
    }
}
