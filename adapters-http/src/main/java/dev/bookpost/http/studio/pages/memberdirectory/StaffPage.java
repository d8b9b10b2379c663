package dev.bookpost.http.studio.pages.memberdirectory;

import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.FormRoute;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import dev.bookpost.http.studio.pages.SavedValues;
import io.javalin.config.RoutesConfig;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Staff accounts and their roles. */
@NullMarked
public record StaffPage(Pages pages) {
    /** The staff, and the form that assigns a role. */
    public record View(Form form, List<Member> staff) {
        public List<Role> roles() {
            return List.of(Role.FRONT_DESK, Role.VIEWER, Role.OPERATOR);
        }

        /** The form takes any address, so it depends on the whole list. */
        public SavedValues savedStaff() {
            Page page = form.page();
            List<String> roles = staff.stream()
                    .map(member -> member.id() + " " + member.role())
                    .toList();
            String text = staff.stream()
                    .map(member -> member.name() + " (" + roleText(member) + ")")
                    .collect(Collectors.joining(", "));
            return new SavedValues(page, "staff").choice("staff", page.text("seen.staff"), roles, text);
        }

        /** Returns what the button that removes this member's role depends on. */
        public SavedValues savedRole(Member member) {
            return new SavedValues(form.page(), member.id().toString())
                    .choice(
                            "role",
                            form.page().text("role"),
                            List.of(member.role().name()),
                            roleText(member));
        }

        public String roleText(Member member) {
            return form.page().text("role." + member.role());
        }

        private void requireSeen(Member changing) {
            boolean removes = form.typed("role").equals(Role.MEMBER.name());
            (removes ? savedRole(changing) : savedStaff()).requireSeen(form);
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
        Member member = pages.useCases()
                .staff()
                .assign(
                        operator,
                        form.typed("email"),
                        form.typed("name"),
                        form.typed("role"),
                        (changing, staff) -> new View(form, staff).requireSeen(changing));
        if (member.id().equals(operator.id()) && member.role() != Role.OPERATOR) {
            return "/";
        }
        boolean isInvited =
                member.role() != Role.MEMBER && pages.useCases().members().hasNoPassword(member.emailText());
        return "/studio/staff?done=" + (isInvited ? "invited" : "saved");
    }
}
