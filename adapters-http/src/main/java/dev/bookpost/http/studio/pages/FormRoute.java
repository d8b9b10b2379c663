package dev.bookpost.http.studio.pages;

import dev.bookpost.domain.studio.refusal.Refusal;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;

/**
 * A page with forms that post back to it. A refused form is shown again with what was typed.
 *
 * @param submit makes the change and returns the path to redirect to
 */
@NullMarked
public record FormRoute(
        Pages pages,
        String template,
        BiFunction<Context, Form, Record> view,
        BiFunction<Context, Form, String> submit) {
    public void addTo(RoutesConfig routes, String path) {
        routes.get(path, ctx -> show(ctx, new Form(pages.page(ctx), ctx.queryParamMap(), null)));
        routes.post(path, ctx -> {
            Form form = Form.of(pages.page(ctx), ctx);
            try {
                pages.go(ctx, submit.apply(ctx, form));
            } catch (Refusal refusal) {
                show(ctx, form.refused(ctx, refusal));
            }
        });
    }

    private void show(Context ctx, Form form) {
        pages.render(ctx, template, view.apply(ctx, form));
    }
}
