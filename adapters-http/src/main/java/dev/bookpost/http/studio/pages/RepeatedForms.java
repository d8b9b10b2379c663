package dev.bookpost.http.studio.pages;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.forms.LastForm;
import dev.bookpost.application.studio.forms.SentForms;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Token;
import dev.bookpost.http.server.Json;
import dev.bookpost.http.server.RequestKind;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import io.javalin.http.UploadedFile;
import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Handles each form once, however often it is sent. No page has to do anything for that.
 *
 * <p>Every form of a page gets a random value in a hidden field. Two requests with the same address and fields are therefore one form that was
 * sent twice, for example by a double tap, and the second gets the answer to the first. A refusal is not kept, so that it can be tried again.
 *
 * <p>An answer goes only to the member who got it first, and only while she is signed in. For anyone else the form is a new one, which is
 * again handled once. For example, the same sign-in form works again after signing out.
 *
 * <p>It is also handled again once she has sent another form, because the answer may no longer be true. Its {@linkplain Form#key key} then
 * keeps it from creating anything twice. That key changes only after she has undone something. For example, she books, cancels, goes back
 * and books again, and the use case must not find the cancelled booking under it.
 *
 * <p>The answer is stored under one digest of the request, and encrypted with another. So only someone who has the form can read it.
 *
 * @param maxBytes the size of the largest form. A larger request is left to its route, which refuses it
 */
@NullMarked
public record RepeatedForms(Pages pages, int maxBytes) {
    /** The name of the hidden field. */
    public static final String FIELD = "once";

    private static final String TURN = RepeatedForms.class.getName() + ".turn";
    private static final String THIS_FORM = RepeatedForms.class.getName() + ".form";
    private static final String KEEP = RepeatedForms.class.getName() + ".keep";
    private static final String SIGNED_IN = RepeatedForms.class.getName() + ".signedIn";
    private static final Pattern POSTED_FORM = Pattern.compile("(?s)(<form [^>]*method=\"post\".*?)</form>");

    /** A preview changes nothing. An import reads its own large body, and repeating it changes nothing either. */
    private static final Pattern EXEMPT = Pattern.compile("/studio/(mails/preview|members/import)/?");

    /** The actions that end a pass, a place on a waitlist or an account. */
    private static final Set<String> UNDOING = Set.of("revoke", "leave", "erase");

    private record SignedIn(String session, @Nullable UUID member) {}

    /** The round counts the earlier answers to this request that were outdated, or not for its sender. */
    private record Turn(String request, int round, SignedIn sender) {
        byte[] id() {
            return Token.digest("id " + round + " " + request);
        }

        byte[] key() {
            return Token.digest("key " + request);
        }

        UUID name() {
            return UUID.nameUUIDFromBytes(id());
        }
    }

    /** Adds the hidden field to each form of a page. Templates escape what users typed, so every tag is one of ours. */
    static String mark(String html) {
        return POSTED_FORM
                .matcher(html)
                .replaceAll("$1<input type=\"hidden\" name=\"" + FIELD + "\" value=\"" + UUID.randomUUID()
                        + "\" autocomplete=\"off\"></form>");
    }

    /** Keeps the answer even though it is a refusal, because the request has done something, such as sending an email. */
    public static void keepRefusal(Context ctx) {
        ctx.attribute(KEEP, true);
    }

    /** Keeps no answer even though it is a redirect, because the form was not handled. */
    static void keepNothing(Context ctx) {
        ctx.attribute(KEEP, false);
    }

    /** Notes that the answer signs a member in, or with an empty session and no member, out. */
    static void changeSession(Context ctx, String session, @Nullable UUID member) {
        ctx.attribute(SIGNED_IN, new SignedIn(session, member));
    }

    /** Returns the fields of a request, with a key that its member has not used before she last undid something. */
    static Map<String, List<String>> fields(Context ctx) {
        LastForm form = ctx.attribute(THIS_FORM);
        String key = form == null ? null : ctx.formParam("key");
        if (form == null || key == null || key.isEmpty() || form.salt().equals(LastForm.NO_SALT)) {
            return ctx.formParamMap();
        }
        Map<String, List<String>> fields = new LinkedHashMap<>(ctx.formParamMap());
        fields.put("key", List.of(uuidOf(form.salt() + key).toString()));
        return fields;
    }

    private static UUID uuidOf(String text) {
        return UUID.nameUUIDFromBytes(Token.digest(text));
    }

    public void addTo(RoutesConfig routes) {
        routes.before(this::answerOrTakeTurn);
        routes.after(this::endTurn);
    }

    private void answerOrTakeTurn(Context ctx) throws IOException, GeneralSecurityException {
        if (!isMarkedForm(ctx)) {
            return;
        }
        String request = describe(ctx);
        String session = pages.session(ctx);
        SignedIn sender = new SignedIn(session, memberOf(session).orElse(null));
        Optional<KeptAnswer> answer = Optional.empty();
        for (int round = 0; answer.isEmpty(); round++) {
            Turn turn = new Turn(request, round, sender);
            Optional<SentForms.Earlier> earlier = pages.useCases().sentForms().answerOrTurn(turn.id());
            if (earlier.isEmpty()) {
                takeTurn(ctx, turn);
                return;
            }
            answer = KeptAnswer.decrypt(earlier.get().answer(), turn.key())
                    .forSession(session, this::memberOf)
                    .filter(kept -> earlier.get().isSimultaneous() || isLastOf(kept.member(), turn));
        }
        answer.get().sendTo(ctx);
        ctx.skipRemainingHandlers();
    }

    private void takeTurn(Context ctx, Turn turn) {
        ctx.attribute(TURN, turn);
        UUID salt = undoesSomething(ctx)
                ? turn.name()
                : pages.useCases()
                        .sentForms()
                        .lastOf(turn.sender().member())
                        .map(LastForm::salt)
                        .orElse(LastForm.NO_SALT);
        ctx.attribute(THIS_FORM, new LastForm(turn.name(), salt));
    }

    private static boolean undoesSomething(Context ctx) {
        return ctx.path().endsWith("/cancel")
                || ctx.formParam("revoke") != null
                || UNDOING.contains(String.valueOf(ctx.formParam("action")));
    }

    private boolean isLastOf(@Nullable UUID member, Turn turn) {
        return pages.useCases()
                .sentForms()
                .lastOf(member)
                .map(last -> last.turn().equals(turn.name()))
                .orElse(true);
    }

    private Optional<UUID> memberOf(String session) {
        return pages.useCases().members().findBySession(session).map(Member::id);
    }

    private void endTurn(Context ctx) throws IOException, GeneralSecurityException {
        Turn turn = ctx.attribute(TURN);
        if (turn == null) {
            return;
        }
        LastForm form = ctx.attribute(THIS_FORM);
        if (form != null && requireNonNullElse(ctx.<Boolean>attribute(KEEP), ctx.statusCode() < 400)) {
            SignedIn after = requireNonNullElse(ctx.<SignedIn>attribute(SIGNED_IN), turn.sender());
            KeptAnswer answer = KeptAnswer.of(ctx, turn.sender().session(), after.session(), after.member());
            pages.useCases().sentForms().keep(turn.id(), answer.encrypt(turn.key()), after.member(), form);
        } else {
            pages.useCases().sentForms().release(turn.id());
        }
    }

    private boolean isMarkedForm(Context ctx) {
        return ctx.method().equals(HandlerType.POST)
                && RequestKind.isPage(ctx)
                && !EXEMPT.matcher(ctx.path()).matches()
                && ctx.req().getContentLengthLong() <= maxBytes
                && (ctx.isFormUrlencoded() || ctx.isMultipartFormData())
                && ctx.formParam(FIELD) != null;
    }

    /** The body itself would not do, because a browser separates the parts of each upload with another random text. */
    private static String describe(Context ctx) throws IOException {
        List<Object> parts = new ArrayList<>(
                List.of(ctx.path(), String.valueOf(ctx.queryString()), new TreeMap<>(ctx.formParamMap())));
        for (UploadedFile file : ctx.uploadedFiles()) {
            try (InputStream content = file.content()) {
                parts.add(Base64.getEncoder().encodeToString(content.readAllBytes()));
            }
        }
        return Json.MAPPER.writeValueAsString(parts);
    }
}
