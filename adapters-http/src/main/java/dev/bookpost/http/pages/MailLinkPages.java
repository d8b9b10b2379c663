package dev.bookpost.http.pages;

import dev.bookpost.application.booking.Bookings;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.member.MemberRepository.Proof;
import dev.bookpost.domain.member.Token.Purpose;
import dev.bookpost.http.pages.Pages.Message;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Where links of mails lead. Mail programs open them too, so that only the button changes anything. */
public record MailLinkPages(Pages pages) {

    public void addTo(RoutesConfig routes) {
        for (Link link : Link.values()) {
            routes.get("/" + link.text(), ctx -> open(ctx, link, null));
            routes.post("/" + link.text(), ctx -> act(ctx, link));
        }
    }

    enum Link {
        CONFIRM, RESET, UNSUBSCRIBE;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param firstPassword the member is signing up, so there is no old password to speak of */
    record Question(Form form, Link about, Proof proof, boolean firstPassword) {
        /** The start of the catalogue keys for this page. */
        String keys() {
            return firstPassword ? "first-password" : about.text();
        }


        /** Who has not signed in as the owner of the address has not proved to know the password. */
        boolean asksForPassword() {
            return about == Link.RESET || about == Link.CONFIRM && !isOwner() && !proof.changesAddress();
        }

        boolean asksForCurrentPassword() {
            return proof.changesAddress() && !isOwner();
        }

        String explanation() {
            return form.page().text(proof.changesAddress() ? "confirm.change" : keys() + ".text");
        }

        private boolean isOwner() {
            return form.page().member().map(Member::id).equals(Optional.of(proof.member().id()));
        }
    }

    /** @param refusal of a password; null: nobody has chosen one yet */
    private void open(Context ctx, Link link, Refusal refusal) {
        String token = ctx.queryParamAsClass("token", String.class).get();
        Proof proof = pages.useCases().members().read(Purpose.valueOf(link.name()), token);
        if (link == Link.CONFIRM && proof.member().hasConfirmed(proof.address())) {
            thank(ctx, link);
        } else {
            Form form = new Form(pages.page(ctx), Map.of(), refusal);
            pages.render(ctx, "question.jte", new Question(form, link, proof, returnPath(link, token).isPresent()));
        }
    }

    private void act(Context ctx, Link link) {
        String token = ctx.queryParamAsClass("token", String.class).get();
        String password = link == Link.CONFIRM ? ctx.formParam("password") : null;
        Optional<Bookings.Visit> held = link == Link.CONFIRM ? heldBooking(token) : Optional.empty();
        Optional<String> returnPath = returnPath(link, token);
        Optional<String> email = returnPath.map(
                unused -> pages.useCases().members().read(Purpose.RESET, token).member().email().value());
        try {
            switch (link) {
                case CONFIRM -> pages.limited().confirm(
                        ctx, token, pages.session(ctx), password, ctx.formParam("currentPassword"));
                case RESET -> pages.useCases().members()
                        .resetPassword(token, ctx.formParamAsClass("password", String.class).get());
                case UNSUBSCRIBE -> pages.useCases().accounts().unsubscribe(token);
            }
        } catch (Refusal refusal) {
            if (!refusal.faults().containsKey("password") && !refusal.faults().containsKey("currentPassword")) {
                throw refusal;
            }
            open(ctx.status(400), link, refusal);
            return;
        }
        if (returnPath.isPresent()) {
            pages.signIn(ctx, pages.limited().signIn(ctx, email.orElseThrow(), ctx.formParam("password")));
            pages.go(ctx, returnPath.get());
            return;
        }
        held.ifPresentOrElse(visit -> showBooking(ctx, visit), () -> thank(ctx, link));
    }

    private Optional<String> returnPath(Link link, String token) {
        return link == Link.RESET ? pages.useCases().members().returnPath(token) : Optional.empty();
    }

    /** Finds the booking that is waiting for this confirmation. */
    private Optional<Bookings.Visit> heldBooking(String token) {
        Member member = pages.useCases().members().read(Purpose.CONFIRM, token).member();
        return pages.useCases().bookings().upcoming(member).stream()
                .filter(visit -> !member.emailConfirmed() && visit.booking().state().holdUntil() != null)
                .findFirst();
    }

    record Confirmed(Page page, Bookings.Visit visit, Look look) {}

    private void showBooking(Context ctx, Bookings.Visit held) {
        Page page = pages.page(ctx);
        Bookings.Visit visit = pages.useCases().bookings().visit(held.member(), held.booking().id());
        pages.render(ctx, "confirmed.jte", new Confirmed(page, visit, Look.of(visit.booking(), page.now(), false)));
    }

    private void thank(Context ctx, Link link) {
        Page page = pages.page(ctx);
        pages.render(ctx, "message.jte", new Message(page, page.text(link.text() + ".done"), link != Link.UNSUBSCRIBE));
    }
}
