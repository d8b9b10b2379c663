package dev.bookpost.http.studio.pages.memberdirectory;

import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.FormRoute;
import dev.bookpost.http.studio.pages.Pages;
import io.javalin.config.RoutesConfig;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Staff accounts and their roles. */
@NullMarked
public record StaffPage(Pages pages) {
    /** The staff, and the form that assigns a role. */
    public record View(Form form, List<Member> staff) {
        public List<Role> roles() {
            return List.of(Role.FRONT_DESK, Role.VIEWER, Role.OPERATOR);
        }
    }

    public void addTo(RoutesConfig routes) {
        new FormRoute(pages, "staff.jte", (ctx, form) -> view(form), (ctx, form) -> assign(form))
                .addTo(routes, "/studio/staff");
    }

    private View view(Form form) {
        return new View(form, pages.useCases().staff().list(pages.member(form.page())));
    }

    private String assign(Form form) {
        Member operator = pages.member(form.page());
        Member member =
                pages.useCases().staff().assign(operator, form.typed("email"), form.typed("name"), form.typed("role"));
        if (member.id().equals(operator.id()) && member.role() != Role.OPERATOR) {
            return "/";
        }
        boolean isInvited =
                member.role() != Role.MEMBER && pages.useCases().members().hasNoPassword(member.emailText());
        return "/studio/staff?done=" + (isInvited ? "invited" : "saved");
    }
}
