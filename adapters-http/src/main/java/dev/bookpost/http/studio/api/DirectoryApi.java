package dev.bookpost.http.studio.api;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.importing.ImportChoices;
import dev.bookpost.application.studio.importing.ImportFile;
import dev.bookpost.application.studio.importing.ImportPlan;
import dev.bookpost.application.studio.importing.Importer;
import dev.bookpost.application.studio.member.Profile;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.http.server.Limits;
import dev.bookpost.http.studio.api.MemberApi.MemberJson;
import dev.bookpost.http.studio.csv.CsvExport;
import dev.bookpost.http.studio.csv.CsvTable;
import dev.bookpost.http.studio.csv.DateOrder;
import dev.bookpost.http.studio.csv.EncodedFile;
import dev.bookpost.http.studio.csv.Encoding;
import dev.bookpost.http.studio.csv.MemberCsv;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Editing, importing and exporting members, and managing staff. */
@NullMarked
record DirectoryApi(UseCases useCases, Limits limits) {
    private static final Pattern CHARSET = Pattern.compile("(?i);\\s*charset=\"?([^\";\\s]+)");

    record Changes(
            @Nullable String email,
            @Nullable String name,
            @Nullable String phone,
            @Nullable String locale,
            @Nullable Boolean emailConfirmed) {}

    record Assignment(
            @Nullable String email,
            @Nullable String name,
            @Nullable String role) {}

    void addTo(RoutesConfig routes) {
        routes.post("/api/members/import", this::importMembers);
        routes.get("/api/members/export", ctx -> export(ctx).members(ctx));
        routes.get("/api/bookings/export", ctx -> export(ctx).bookings(ctx));
        routes.get(
                "/api/members/{id}", this::member); // It goes after the export, because the first matching route wins.
        routes.patch("/api/members/{id}", this::edit);
        routes.post("/api/members/{id}/invite", this::invite);
        routes.get("/api/staff", this::listStaff);
        routes.post("/api/staff", this::assignRole);
    }

    private void member(Context ctx) {
        Member reader = caller(ctx);
        Member member = useCases.accounts().get(reader, Request.id(ctx));
        ctx.json(MemberApi.MemberJson.of(member, reader.role() == Role.MEMBER ? null : member.phone()));
    }

    private void importMembers(Context ctx) throws IOException {
        Member actor = caller(ctx);
        Access.toRunDesk(actor);
        Request request = new Request(ctx);
        boolean invite = request.flag("invite");
        boolean dryRun = request.flag("dryRun");
        DateOrder dateOrder = request.query("dateOrder", DateOrder::valueOf);
        if (requireNonNullElse(ctx.header("Content-Type"), "").matches("(?i)(application/json|multipart/).*")) {
            throw Refusal.because(Code.UNSUPPORTED_MEDIA_TYPE, "fault.csv.type");
        }
        EncodedFile upload = new EncodedFile(MemberCsv.readLimited(ctx.req().getInputStream()));
        String charset = charsetOf(upload, declaredCharset(ctx));
        CsvTable table = new CsvTable(upload.text(Encoding.charsetNamed(charset)));
        Importer importer = useCases.importer();
        Function<ImportFile, ImportPlan> previewOrSave = file -> dryRun
                ? importer.preview(actor, file, ImportChoices.DEFAULTS)
                : importer.save(actor, file, ImportChoices.DEFAULTS, invite, plan -> {});
        ctx.json(new UnattendedImport(previewOrSave, dateOrder, charset, new Texts(request.locale())).run(table));
    }

    /**
     * Many clients send the same charset with every file, so it does not override the detection. But a short Korean file can be valid UTF-8
     * by accident, so a file that has a reading in both is refused.
     */
    private static String charsetOf(EncodedFile upload, Optional<String> declared) {
        Optional<Encoding> detected = upload.detect();
        if (detected.isEmpty()) {
            return declared.orElseThrow(() -> unclear(upload));
        }
        Encoding encoding = detected.get();
        if (declared.isPresent() && hasOtherReading(upload, encoding, declared.get())) {
            throw new Refusal(Map.of("charset", "fault.csv.conflict|" + declared.get() + "|" + encoding.label()));
        }
        return encoding.label();
    }

    private static boolean hasOtherReading(EncodedFile upload, Encoding detected, String declared) {
        try {
            return upload.hasOtherReading(detected.charset(), Encoding.charsetNamed(declared));
        } catch (Refusal _) { // a name such as utf8mb4 is no encoding. Reading the file finds any other error again
            return false;
        }
    }

    private static Optional<String> declaredCharset(Context ctx) {
        Matcher charset = CHARSET.matcher(requireNonNullElse(ctx.header("Content-Type"), ""));
        return charset.find() ? Optional.of(charset.group(1)) : Optional.empty();
    }

    private static Refusal unclear(EncodedFile upload) {
        String labels = upload.examples().keySet().stream().map(Encoding::label).collect(Collectors.joining(", "));
        return new Refusal(Map.of("charset", "fault.csv.unclear|" + labels));
    }

    private void edit(Context ctx) {
        Member actor = caller(ctx);
        Changes body = new Request(ctx).body(Changes.class);
        Profile profile = new Profile(body.name(), body.phone(), body.locale(), null, null);
        Member member = MemberApi.parseEmailConfirmed(body.emailConfirmed())
                ? useCases.verifiedMembers().edit(actor, Request.id(ctx), body.email(), profile)
                : useCases.directory().edit(actor, Request.id(ctx), body.email(), profile);
        ctx.json(json(member));
    }

    private void invite(Context ctx) {
        Member actor = caller(ctx);
        Access.toRunDesk(actor);
        Member member = useCases.accounts().get(actor, Request.id(ctx));
        new Request(ctx).limitInvitation(limits, member.emailText(), () -> {
            useCases.directory().invite(actor, member.id());
            return ctx.status(202);
        });
    }

    private void listStaff(Context ctx) {
        List<Member> staff = useCases.staff().list(caller(ctx));
        ctx.json(Map.of("items", staff.stream().map(DirectoryApi::json).toList()));
    }

    private void assignRole(Context ctx) {
        Member operator = caller(ctx);
        Assignment body = new Request(ctx).body(Assignment.class);
        ctx.json(json(useCases.staff()
                .assign(
                        operator,
                        requireNonNullElse(body.email(), ""),
                        requireNonNullElse(body.name(), ""),
                        requireNonNullElse(body.role(), ""))));
    }

    private CsvExport export(Context ctx) {
        return new CsvExport(useCases, caller(ctx), new Texts(new Request(ctx).locale()));
    }

    private static MemberJson json(Member member) {
        return MemberJson.of(member, member.phone());
    }

    private Member caller(Context ctx) {
        return new Request(ctx).member(useCases);
    }
}
