package dev.bookpost.http.studio.pages.memberdirectory;

import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.MemberQuery;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.FormRoute;
import dev.bookpost.http.studio.pages.Pages;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Searching and adding members. */
@NullMarked
public record MemberListPage(Pages pages) {
    private static final int PAGE_SIZE = 50;

    /** One page of the members who match the search. */
    public record View(Form form, List<Member> members, int offset, boolean hasMore) {
        public String link(int pagesLater) {
            return "?query=" + Pages.encode(form.typed("query")) + "&offset="
                    + Math.max(0, offset + pagesLater * PAGE_SIZE);
        }
    }

    public void addTo(RoutesConfig routes) {
        routes.get("/studio/members/find", this::find);
        new FormRoute(pages, "members.jte", (ctx, form) -> view(form), (ctx, form) -> add(form))
                .addTo(routes, "/studio/members");
    }

    /** A full name, address or phone number that only one member has opens their page. */
    private void find(Context ctx) {
        Form form = new Form(pages.page(ctx), ctx.queryParamMap(), null);
        View view = view(form);
        List<Member> found = view.members();
        boolean exact = found.size() == 1 && new MemberQuery(form.typed("query")).matchesExactly(found.getFirst());
        pages.go(ctx, "/studio/members" + (exact ? "/" + found.getFirst().id() : view.link(0)));
    }

    private View view(Form form) {
        int offset = form.count("offset");
        List<Member> found = pages.useCases()
                .directory()
                .byName(pages.member(form.page()), form.typed("query"), offset, PAGE_SIZE + 1);
        return new View(form, found.stream().limit(PAGE_SIZE).toList(), offset, found.size() > PAGE_SIZE);
    }

    private String add(Form form) {
        Member actor = pages.member(form.page());
        Member member = form.has("invite") && form.has("email")
                ? pages.useCases().members().invite(actor, form.typed("email"), form.profile())
                : pages.useCases()
                        .directory()
                        .add(actor, form.typed("email"), form.profile(), form.key())
                        .value();
        return "/studio/members/" + member.id() + "?done=saved";
    }
}
