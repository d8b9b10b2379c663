package dev.bookpost.http.studio.pages.account;

import dev.bookpost.application.studio.member.Members;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.FormRoute;
import dev.bookpost.http.studio.pages.Pages;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Emails a new confirmation or password link. It is also what an expired link shows. */
@NullMarked
public record NewLinkPage(Pages pages) {
    private static final String PATH = "/new-link";

    /**
     * The form that asks for a link.
     *
     * @param about {@code confirm} or {@code reset}
     * @param expired whether the visitor came with a link that does not work
     * @param unconfirmed the signed-in visitor's address, if the link would confirm it; otherwise the page asks for one
     */
    public record View(Form form, String about, boolean expired, Optional<String> unconfirmed) {
        /** Her address is confirmed, so the link was for a change of address, which needs her password. */
        public boolean leadsToAccount() {
            return about.equals("confirm") && form.page().member().isPresent() && unconfirmed.isEmpty();
        }
    }

    void addTo(RoutesConfig routes) {
        new FormRoute(pages, "newlink.jte", (ctx, form) -> view(form, form.typed("about"), false), this::send)
                .addTo(routes, PATH);
    }

    /** Answers a link that has expired or was used. */
    void offer(Context ctx, String about) {
        pages.render(ctx.status(400), "newlink.jte", view(new Form(pages.page(ctx), Map.of(), null), about, true));
    }

    private View view(Form form, String about, boolean expired) {
        boolean confirms = !about.equals("reset");
        Optional<String> unconfirmed = form.page()
                .member()
                .filter(member -> confirms && !member.emailConfirmed())
                .map(member ->
                        pages.useCases().newcomers().addressToConfirm(member).value());
        return new View(form, confirms ? "confirm" : "reset", expired, unconfirmed);
    }

    private String send(Context ctx, Form form) {
        if (form.page().consoleOnly()) {
            throw Refusal.notFound();
        }
        View view = view(form, form.typed("about"), false);
        if (view.about().equals("reset")) {
            pages.limited().forgotPassword(ctx, form.typed("email"), null);
            return PATH + "?about=reset&done=resetLink";
        }
        Members members = pages.useCases().members();
        return pages.limited().limits().countMail(ctx, view.unconfirmed().orElse(form.typed("email")), () -> {
            if (view.unconfirmed().isPresent()) {
                members.resendConfirmation(pages.member(form.page()));
                return PATH + "?done=ownLink";
            }
            members.resendConfirmation(form.typed("email"));
            return PATH + "?done=confirmLink";
        });
    }
}
