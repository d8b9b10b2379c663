package dev.bookpost.http.studio.pages.memberdirectory;

import dev.bookpost.application.studio.pass.Passes;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import dev.bookpost.http.studio.pages.PassRow;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The passes that are running out, so that staff can ask their members to renew.
 *
 * <p>Those are the passes with at most two visits or 14 days left, and those used up in the last 14 days, unless they
 * were for a single visit. A pass leaves the list once the member has renewed it.
 */
@NullMarked
public record PassListPage(Pages pages) {
    private static final int PAGE_SIZE = 50;

    /** A pass and its holder. */
    public record Row(Member member, PassRow pass) {}

    /** One page of passes. */
    public record View(Form form, List<Row> rows, int offset, boolean hasMore) {
        public String link(int pagesLater) {
            return "?offset=" + Math.max(0, offset + pagesLater * PAGE_SIZE);
        }
    }

    public void addTo(RoutesConfig routes) {
        routes.get("/studio/passes", ctx -> pages.render(ctx, "passlist.jte", view(ctx)));
    }

    private View view(Context ctx) {
        Page page = pages.page(ctx);
        Form form = new Form(page, ctx.queryParamMap(), null);
        int offset = form.count("offset");
        List<Passes.Holding> found =
                pages.useCases().passes().runningOut(pages.member(page), page.now(), offset, PAGE_SIZE + 1);
        List<Row> rows = found.stream()
                .limit(PAGE_SIZE)
                .map(holding -> new Row(holding.member(), PassRow.of(pages, page, holding.pass())))
                .toList();
        return new View(form, rows, offset, found.size() > PAGE_SIZE);
    }
}
