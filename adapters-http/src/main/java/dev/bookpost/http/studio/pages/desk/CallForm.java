package dev.bookpost.http.studio.pages.desk;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Pages;
import io.javalin.config.RoutesConfig;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Ticks off a call or emails its bookings again, and returns to the page that listed it. */
@NullMarked
public record CallForm(Pages pages) {
    private static final Pattern STAFF_PAGE = Pattern.compile("/(studio|bookings)/[\\w/?&=:.+-]*");

    public void addTo(RoutesConfig routes) {
        routes.get("/studio/calls", ctx -> pages.go(ctx, "/studio/day"));
        routes.post("/studio/calls", ctx -> {
            Form form = Form.of(pages.page(ctx), ctx);
            String back = STAFF_PAGE.matcher(form.typed("back")).matches() ? form.typed("back") : "/studio/day";
            if (form.page().member().isEmpty()) {
                pages.askToSignIn(ctx, back);
                return;
            }
            Member actor = pages.member(form.page());
            Access.toRunDesk(actor);
            UUID memberId = form.id("member");
            List<Long> entries = Faults.readOne(
                    "entries",
                    form.typed("entries"),
                    List.of(),
                    "fault.unreadable",
                    ids -> Stream.of(ids.split(",")).map(Long::valueOf).toList());
            if (form.has("resend")) {
                pages.useCases().currentDetails().sendForCall(actor, memberId);
            } else {
                pages.useCases().calls().close(actor, memberId, entries);
            }
            pages.go(
                    ctx, back + (back.contains("?") ? "&" : "?") + (form.has("resend") ? "done=emailed" : "done=told"));
        });
    }
}
