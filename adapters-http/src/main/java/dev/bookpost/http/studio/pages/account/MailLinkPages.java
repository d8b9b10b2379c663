package dev.bookpost.http.studio.pages.account;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.member.Members;
import dev.bookpost.application.studio.member.Profile;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.MemberRepository.Proof;
import dev.bookpost.domain.studio.member.Token.Purpose;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.http.studio.pages.Destination;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import dev.bookpost.http.studio.pages.Pages.Message;
import dev.bookpost.http.studio.pages.RequestedWaitlist;
import dev.bookpost.http.studio.pages.Unconfirmed;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Where links of mails lead. Mail programs open them too, so that only the button changes anything. */
public record MailLinkPages(Pages pages) {

    public void addTo(RoutesConfig routes) {
        for (Link link : Link.values()) {
            routes.get("/" + link.text(), ctx -> orOfferNewLink(ctx, link, () -> open(ctx, link, null)));
            routes.post("/" + link.text(), ctx -> orOfferNewLink(ctx, link, () -> act(ctx, link)));
        }
        new NewLinkPage(pages).addTo(routes);
    }

    private void orOfferNewLink(Context ctx, Link link, Runnable answer) {
        try {
            answer.run();
        } catch (Refusal refusal) {
            if (link == Link.UNSUBSCRIBE || !refusal.faults().containsKey("token")) {
                throw refusal;
            }
            new NewLinkPage(pages).offer(ctx, link.text());
        }
    }

    enum Link {
        CONFIRM, RESET, UNSUBSCRIBE;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param firstPassword the member has no password yet */
    public record Question(Form form, Link about, Proof proof, boolean firstPassword) {
        /** The start of the catalogue keys for this page. */
        public String keys() {
            return firstPassword && about == Link.RESET ? "first-password" : about.text();
        }


        /** Who has not signed in as the owner of the address has not proved to know the password. */
        public boolean asksForPassword() {
            return about == Link.RESET || about == Link.CONFIRM && !isOwner() && !proof.changesAddress();
        }

        /** Whether the member chose a password when signing up, and has to be told why that is not enough. */
        public boolean asksForPasswordAgain() {
            return about == Link.CONFIRM && asksForPassword() && !firstPassword;
        }

        public Optional<RequestedWaitlist> awaited() {
            return about == Link.UNSUBSCRIBE ? Optional.empty() : new Unconfirmed(form.page(), proof.member()).awaited();
        }

        public boolean asksForCurrentPassword() {
            return proof.changesAddress() && !isOwner();
        }

        public String explanation() {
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
            thank(ctx, link, pages.page(ctx));
        } else {
            Form form = new Form(pages.page(ctx), refusal == null ? Map.of() : ctx.formParamMap(), refusal);
            boolean firstPassword = pages.useCases().members().hasNoPassword(proof.member().email().value());
            pages.render(ctx, "question.jte", new Question(form, link, proof, firstPassword));
        }
    }

    private void act(Context ctx, Link link) {
        String token = ctx.queryParamAsClass("token", String.class).get();
        if (link == Link.UNSUBSCRIBE) {
            pages.useCases().accounts().unsubscribe(token);
            thank(ctx, link, pages.page(ctx));
            return;
        }
        String password = ctx.formParam("password"); // first, so that an unreadable form is reported as such
        Members members = pages.useCases().members();
        Proof proof = members.read(Purpose.valueOf(link.name()), token);
        Destination destination = new Destination(pages.useCases().newcomers());
        Optional<String> planned = members.returnPath(token).or(() -> destination.bookingAwaitingConfirmation(proof.member()));
        boolean isFirstPassword = password != null && members.hasNoPassword(proof.member().email().value());
        Form form = Form.of(pages.page(ctx), ctx);
        Optional<RequestedWaitlist> awaited = new Unconfirmed(form.page(), proof.member()).awaited();
        try {
            if (link == Link.CONFIRM) {
                pages.limited().confirm(ctx, token, pages.session(ctx), password, ctx.formParam("currentPassword"));
            } else {
                members.resetPassword(token, ctx.formParamAsClass("password", String.class).get());
            }
        } catch (Refusal refusal) {
            if (!refusal.faults().containsKey("password") && !refusal.faults().containsKey("currentPassword")) {
                throw refusal;
            }
            open(ctx.status(400), link, refusal);
            return;
        }
        Member member = proof.member().withConfirmed(requireNonNullElse(proof.address(), proof.member().email()));
        boolean usedBefore = link == Link.CONFIRM && proof.member().hasConfirmed(proof.address());
        boolean isSignedIn = signIn(ctx, member, usedBefore, isFirstPassword); // first, because the link is used up
        Optional<String> next = awaited.flatMap(waitlist -> joinIfAccepted(member, waitlist, form))
                .or(() -> planned)
                .or(() -> link == Link.CONFIRM ? Optional.of(Destination.start(member)) : Optional.empty());
        if (!isSignedIn) {
            thank(ctx, link, pages.page(ctx));
        } else if (next.isPresent()) {
            pages.go(ctx, next.get());
        } else {
            thank(ctx, link, pages.page(ctx).with(member));
        }
    }

    /** Returns the page that shows the result, or nothing if the member has declined. */
    private Optional<String> joinIfAccepted(Member member, RequestedWaitlist waitlist, Form form) {
        pages.useCases().newcomers().dropWaitlistRequest(member);
        if (waitlist.isDeclinedIn(form)) {
            return Optional.empty();
        }
        // A request that was made after this page had opened is not accepted, so the next page asks about it.
        boolean joined = waitlist.acceptedIn(form)
                .map(request -> pages.useCases().newcomers().join(member, request))
                .orElse(false);
        return Optional.of(Destination.afterJoining(waitlist.request(), joined));
    }

    /**
     * Signs in with the password that was just typed, so a link alone never opens a session. Returns false if the
     * browser has neither a password nor the member's session.
     *
     * @param usedBefore the link has set no password this time, so the typed one may be a guess
     * @param isFirstPassword someone else chose the account's language, so it now takes the page's, as a sign-up does
     */
    private boolean signIn(Context ctx, Member member, boolean usedBefore, boolean isFirstPassword) {
        Members members = pages.useCases().members();
        if (members.findBySession(pages.session(ctx)).map(Member::id).equals(Optional.of(member.id()))) {
            return true;
        }
        String password = ctx.formParam(ctx.formParam("password") == null ? "currentPassword" : "password");
        if (password == null || members.hasNoPassword(member.email().value())) {
            return false;
        }
        Members.Session session = usedBefore
                ? pages.limited().signIn(ctx, member.email().value(), password)
                : members.signIn(member.email().value(), password, ctx.userAgent());
        Member known = pages.useCases().accounts().adoptLanguage(session.member(), pages.page(ctx).texts().locale());
        Member signedIn = pages.wantedLanguage(ctx)
                .filter(language -> isFirstPassword && !language.equals(known.locale()))
                .map(language -> new Profile(null, null, language.toLanguageTag(), null, null))
                .map(profile -> pages.useCases().accounts().change(known, profile))
                .orElse(known);
        pages.signIn(ctx, new Members.Session(signedIn, session.token()));
        return true;
    }

    private void thank(Context ctx, Link link, Page page) {
        pages.render(ctx, "message.jte", new Message(page, page.text(link.text() + ".done"), link != Link.UNSUBSCRIBE));
    }
}
