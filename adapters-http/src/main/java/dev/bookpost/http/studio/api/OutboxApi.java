package dev.bookpost.http.studio.api;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.console.Mails;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.capture.MailPreview.Part;
import dev.bookpost.domain.outbox.contents.References;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.text.Typed;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import dev.bookpost.http.server.IgnoredParameters;
import dev.bookpost.http.server.Json;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;

public record OutboxApi(UseCases useCases) {

    /** Selects dead emails for a bulk action. */
    public record DeadSelection(
            boolean all, String kind,
            @JsonFormat(with = JsonFormat.Feature.ACCEPT_CASE_INSENSITIVE_PROPERTIES) Reason reasonCode,
            Instant deadBefore, boolean dryRun, Integer limit) {

        public DeadSelection {
            limit = requireNonNullElse(limit, Integer.MAX_VALUE);
        }

        public static DeadSelection read(Context ctx) {
            DeadSelection body = new Request(ctx).body(DeadSelection.class);
            boolean filtered = body.kind() != null || body.reasonCode() != null || body.deadBefore() != null;
            new Faults().unless(body.all() || filtered, "all", "fault.missing")
                    .unless(body.limit() > 0, "limit", "fault.positive")
                    .refuse();
            return body;
        }

        public OperatorRepository.DeadFilter filter() {
            return new OperatorRepository.DeadFilter(EmailQuery.ANY.ofKind(kind).withReason(reasonCode), deadBefore);
        }
    }

    public void addTo(RoutesConfig routes) {
        routes.get("/api/outbox", this::list);
        routes.get("/api/outbox/stats", ctx -> ctx.json(StatsJson.read(useCases.mails(), member(ctx))));
        routes.post("/api/outbox/pause", ctx -> ctx.json(useCases.mails().setPaused(member(ctx), true)));
        routes.post("/api/outbox/resume", ctx -> ctx.json(useCases.mails().setPaused(member(ctx), false)));
        routes.post("/api/outbox/requeue", this::requeueAll);
        routes.post("/api/outbox/discard", this::discardAll);
        routes.post("/api/outbox/discard-queued", this::discardQueued);
        routes.get("/api/outbox/{id}", this::get);
        routes.get("/api/outbox/{id}/preview", this::preview);
        routes.post("/api/outbox/{id}/requeue", ctx ->
                ctx.json(toJson(useCases.mails().requeue(member(ctx), Request.id(ctx), false))));
        routes.post("/api/outbox/{id}/resend", this::resend);
        routes.post("/api/outbox/{id}/discard", ctx ->
                ctx.json(toJson(useCases.mails().discard(member(ctx), Request.id(ctx)))));
        routes.get("/api/suppressions", ctx ->
                ctx.json(useCases.mails().suppressions(member(ctx), new Request(ctx).page())));
        routes.delete("/api/suppressions/{address}", ctx -> {
            useCases.mails().liftSuppression(member(ctx), ctx.pathParam("address"));
            ctx.status(204);
        });
    }

    private void list(Context ctx) {
        Request request = new Request(ctx);
        Set<MailState> states = request.query("state", state -> Set.of(MailState.valueOf(state)));
        EmailQuery query = EmailQuery.ANY.in(states)
                .ofKind(ctx.queryParam("kind"))
                .to(request.query("recipient", typed -> List.of(EmailAddress.parseAnyHost(typed).orElseThrow().value())))
                .withReference(reference(request))
                .enqueuedSince(request.query("since", Typed::instant));
        Member reader = member(ctx);
        Mails mails = useCases.mails();
        ctx.json(MailJson.page(reader, mails.search(reader, query, request.page()), mails.deliveries()));
    }

    private void get(Context ctx) {
        Member reader = member(ctx);
        ObjectNode email = Json.MAPPER.valueToTree(toJson(useCases.mails().get(reader, Request.id(ctx))));
        useCases.mails().payload(reader, Request.id(ctx))
                .ifPresent(json -> email.putRawValue("payload", new RawValue(json)));
        ctx.json(email);
    }

    private EmailJson toJson(TrackedMail mail) {
        return EmailJson.forStaff(useCases.mails().deliveries().of(List.of(mail)).getFirst());
    }

    private void preview(Context ctx) {
        Request request = new Request(ctx);
        Part part = requireNonNullElse(
                request.query("part", name -> Part.valueOf(name.toUpperCase(Locale.ROOT))), Part.HTML);
        String shown = useCases.mails().preview(member(ctx), Request.id(ctx), part);
        // Members have a hand in what mails say, so a browser runs nothing of it and loads nothing for it.
        ctx.header("Content-Security-Policy",
                "sandbox; default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'self'");
        ctx.contentType(part == Part.HTML ? "text/html; charset=utf-8" : "text/plain; charset=utf-8")
                .result(part == Part.HTML ? ConsoleResponse.withoutConnections(shown) : shown);
    }

    /** A body is refused, because a caller who names an address must not think that the copy went there. */
    private void resend(Context ctx) {
        Member operator = member(ctx);
        new Faults().unless(ctx.body().matches("[\\s{}]*"), "body", "resend.noBody").refuse();
        ctx.status(201).json(toJson(useCases.resends().resend(operator, Request.id(ctx))));
    }

    private void requeueAll(Context ctx) {
        DeadSelection body = DeadSelection.read(ctx);
        ctx.json(useCases.mails().requeue(member(ctx), body.filter(), body.dryRun(), body.limit()));
    }

    private void discardAll(Context ctx) {
        Member operator = member(ctx);
        DeadSelection body = DeadSelection.read(ctx);
        ctx.json(useCases.mails().discard(operator, body.filter(), body.dryRun(), body.limit()));
    }

    private void discardQueued(Context ctx) {
        ctx.json(useCases.staffOperations()
                .as(member(ctx), operations -> new Request(ctx).body(QueueDiscardRequest.class).run(operations)));
    }

    private Member member(Context ctx) {
        return new Request(ctx).member(useCases);
    }

    private static UUID reference(Request request) {
        UUID ofText = request.query("referenceText", References::toId);
        if (ofText != null) {
            IgnoredParameters.add(request.ctx(), "reference");
        }
        return ofText != null
                ? ofText
                : request.query("reference", typed -> UUID.fromString(typed.replaceFirst("^(booking|member):", "")));
    }
}
