package dev.bookpost.http.pages;

import dev.bookpost.application.directory.MemberImport;
import dev.bookpost.application.member.Access;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.Refusal.Code;
import dev.bookpost.domain.member.Member;
import dev.bookpost.http.csv.CsvExport;
import dev.bookpost.http.csv.MemberCsv;
import dev.bookpost.http.internal.TransferFailure;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import jakarta.servlet.MultipartConfigElement;
import jakarta.servlet.ServletException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.NullMarked;

/**
 * CSV import and export. The preview carries the compressed file in a hidden field, so the server stores nothing
 * and any process can take the confirmation.
 */
@NullMarked
record ImportPages(Pages pages) {
    private static final String PATH = "/studio/members/import";
    private static final int ROWS_SHOWN = 20;
    private static final int MAX_REQUEST_BYTES = MemberCsv.MAX_BYTES + 64 * 1024;

    record Preview(Form form, MemberImport.Outcome outcome, List<String> ignored, String file) {
        /** Shows both ends of the file, because totals and footnotes at the end look like members. */
        List<Member> created() {
            List<Member> all = outcome.created();
            int half = ROWS_SHOWN / 2;
            return all.size() <= ROWS_SHOWN
                    ? all
                    : Stream.concat(all.stream().limit(half), all.stream().skip(all.size() - half))
                            .toList();
        }

        List<MemberImport.Update> updated() {
            return outcome.updated().stream().limit(ROWS_SHOWN).toList();
        }

        long invitations() {
            return outcome.created().stream().filter(Member::hasEmail).count();
        }

        String describe(Member member) {
            return form.page()
                    .join(
                            member.name(),
                            member.emailText(),
                            member.phone(),
                            member.locale().getDisplayLanguage(member.locale()));
        }
    }

    void addTo(RoutesConfig routes) {
        routes.get(PATH, ctx -> pages.render(ctx, "upload.jte", authorize(ctx)));
        routes.post(PATH, this::submit);
        routes.get("/studio/members/export", ctx -> export(ctx).members(ctx));
        routes.get("/studio/bookings/export", ctx -> export(ctx).bookings(ctx));
    }

    private Form authorize(Context ctx) {
        Page page = pages.page(ctx);
        Access.toRunDesk(pages.member(page));
        return new Form(page, ctx.queryParamMap(), null);
    }

    private void submit(Context ctx) throws IOException, ServletException {
        Form form = authorize(ctx);
        Member actor = pages.member(form.page());
        MemberImport importer = pages.useCases().memberImport();
        try {
            if (form.has("save")) {
                var mode = form.has("invite") ? MemberImport.Mode.SAVE_AND_INVITE : MemberImport.Mode.SAVE;
                importer.run(actor, new MemberCsv(unpack(ctx)).sheet(), mode);
                pages.go(ctx, "/studio/members?done=imported");
            } else {
                byte[] file = upload(ctx);
                MemberCsv csv = new MemberCsv(file);
                MemberImport.Outcome outcome = importer.run(actor, csv.sheet(), MemberImport.Mode.PREVIEW);
                pages.render(ctx, "importpreview.jte", new Preview(form, outcome, csv.ignoredHeadings(), pack(file)));
            }
        } catch (Refusal refusal) {
            pages.render(ctx, "upload.jte", form.refused(ctx, refusal));
        }
    }
    /** The higher upload limit applies to this request only, and only after its sender was authorized. */
    private static byte[] upload(Context ctx) throws IOException, ServletException {
        if (ctx.req().getContentLengthLong() > MAX_REQUEST_BYTES) {
            ctx.header("Connection", "close");
            throw MemberCsv.tooLarge();
        }
        ctx.attribute(
                "org.eclipse.jetty.multipartConfig",
                new MultipartConfigElement(
                        System.getProperty("java.io.tmpdir"), MAX_REQUEST_BYTES, MAX_REQUEST_BYTES, MAX_REQUEST_BYTES));
        var part = ctx.req().getPart("file");
        if (part == null) {
            throw new Refusal(Map.of("file", "fault.missing"));
        }
        try (InputStream content = part.getInputStream()) {
            return MemberCsv.readLimited(content);
        }
    }

    private static String pack(byte[] file) throws IOException {
        var packed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(packed)) {
            gzip.write(file);
        }
        return Base64.getUrlEncoder().withoutPadding().encodeToString(packed.toByteArray());
    }
    /** Reads the form's only field as a stream, because it can exceed the limit for ordinary forms. */
    private static byte[] unpack(Context ctx) throws IOException {
        try (InputStream body = ctx.req().getInputStream()) {
            body.skipNBytes("file=".length());
            try (var gzip = new GZIPInputStream(Base64.getUrlDecoder().wrap(body))) {
                return MemberCsv.readLimited(gzip);
            }
        } catch (IOException e) {
            if (TransferFailure.of(e) == TransferFailure.CLIENT_GONE) {
                throw e;
            }
            throw new Refusal(Code.INVALID_REQUEST);
        }
    }

    private CsvExport export(Context ctx) {
        Page page = pages.page(ctx);
        return new CsvExport(pages.useCases().exports(), pages.member(page), page.texts());
    }
}
