package dev.bookpost.http.studio.pages.memberdirectory;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.importing.ImportFile;
import dev.bookpost.application.studio.importing.ImportPlan;
import dev.bookpost.application.studio.importing.Importer;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.http.studio.csv.CsvExport;
import dev.bookpost.http.studio.csv.DateQuestion;
import dev.bookpost.http.studio.csv.EncodedFile;
import dev.bookpost.http.studio.csv.MemberCsv;
import dev.bookpost.http.studio.csv.MemberReader;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import jakarta.servlet.MultipartConfigElement;
import jakarta.servlet.ServletException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.HashMap;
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
public record ImportPages(Pages pages) {
    private static final String PATH = "/studio/members/import";
    private static final int MAX_REQUEST_BYTES = MemberCsv.MAX_BYTES + 64 * 1024;

    private static final int MAX_CHOICES_BYTES = 64 * 1024;

    /** Base64 adds a third to a file that cannot be compressed. */
    private static final int MAX_FORM_BYTES = MAX_REQUEST_BYTES / 3 * 4 + MAX_CHOICES_BYTES;

    /** A file with the choices that were made for it. The packed file is as the form carries it. */
    private record Submission(byte[] file, String packed, Map<String, List<String>> fields) {}

    /** The page that asks for the encoding of a packed file. */
    public record EncodingQuestion(EncodingChoice choice, String file) {}

    public void addTo(RoutesConfig routes) {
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
        try {
            Submission submission = ctx.isMultipart() ? firstUpload(ctx) : resubmission(ctx);
            Form choices = new Form(form.page(), submission.fields(), null);
            EncodingChoice encoding = EncodingChoice.of(choices, new EncodedFile(submission.file()));
            if (encoding.chosen() == null) {
                pages.render(ctx, "importencoding.jte", new EncodingQuestion(encoding, submission.packed()));
            } else {
                saveOrPreview(ctx, form, ImportForm.of(encoding), submission.packed());
            }
        } catch (Refusal refusal) {
            pages.render(ctx, "upload.jte", form.refused(ctx, refusal));
        }
    }

    /** Errors are shown on the preview, because choosing other columns may be all that is needed. */
    private void saveOrPreview(Context ctx, Form query, ImportForm input, String packed) {
        Member actor = pages.member(query.page());
        Importer importer = pages.useCases().importer();
        boolean saving = query.has("save") && !ctx.isMultipart();
        Form form = input.form();
        DateQuestion question = null;
        ImportPlan plan = null;
        try {
            MemberReader reader = input.reader();
            question = reader.dateQuestion().orElse(null);
            ImportFile file = reader.read(question == null ? null : input.dateOrder());
            if (saving && input.wasPreviewed() && save(query, input, file)) {
                pages.go(ctx, "/studio/members?done=imported");
                return;
            }
            plan = importer.preview(actor, file, input.choices());
        } catch (Refusal refusal) {
            form = form.refused(ctx, refusal);
        }
        boolean unsaved = saving && plan != null;
        pages.render(
                ctx,
                "importpreview.jte",
                new ImportPreview(form, input, packed, question, plan, query.count("page"), unsaved));
    }

    /** Returns false, and saves nothing, if it would overwrite a change that the preview did not show. */
    private boolean save(Form query, ImportForm input, ImportFile file) {
        try {
            pages.useCases()
                    .importer()
                    .save(
                            pages.member(query.page()),
                            file,
                            input.choices(),
                            query.has("invite"),
                            plan -> new Faults()
                                    .unless(!input.isOutdatedBy(plan), "changes", "fault.seen")
                                    .refuse());
            return true;
        } catch (Refusal refusal) {
            if (!refusal.faults().containsKey("changes")) {
                throw refusal;
            }
            return false;
        }
    }

    private static Submission firstUpload(Context ctx) throws IOException, ServletException {
        byte[] file = upload(ctx);
        return new Submission(file, pack(file), Map.of());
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
    /** Reads the preview's form, which starts with the file and can exceed the limit for ordinary forms. */
    private static Submission resubmission(Context ctx) throws IOException {
        String body = new String(ctx.req().getInputStream().readNBytes(MAX_FORM_BYTES + 1), US_ASCII);
        int end = body.contains("&") ? body.indexOf('&') : body.length();
        if (body.length() > MAX_FORM_BYTES || body.length() - end > MAX_CHOICES_BYTES) {
            ctx.header("Connection", "close");
            throw MemberCsv.tooLarge();
        }
        if (!body.startsWith("file=")) {
            throw new Refusal(Map.of("file", "fault.missing"));
        }
        String packed = body.substring("file=".length(), end);
        // Every name and value is made of letters, digits, hyphens and underscores, so none is encoded.
        Map<String, List<String>> fields = new HashMap<>();
        Stream.of(body.substring(end).split("&"))
                .map(field -> field.split("=", 2))
                .filter(field -> field.length == 2)
                .forEach(field -> fields.put(field[0], List.of(field[1])));
        try (var gzip = new GZIPInputStream(
                new ByteArrayInputStream(Base64.getUrlDecoder().decode(packed)))) {
            return new Submission(MemberCsv.readLimited(gzip), packed, fields);
        } catch (IOException | IllegalArgumentException e) {
            throw new Refusal(Code.INVALID_REQUEST);
        }
    }

    private CsvExport export(Context ctx) {
        Page page = pages.page(ctx);
        return new CsvExport(pages.useCases(), pages.member(page), page.texts());
    }
}
