package dev.bookpost.http.studio.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.notice.Calls;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.CallRepository.Call;
import dev.bookpost.domain.studio.notice.CallRepository.Change;
import dev.bookpost.domain.studio.notice.CallRepository.EmailState;
import dev.bookpost.domain.studio.notice.CallRepository.Topic;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.http.studio.api.MemberApi.MemberJson;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The call list: the members whom no email has told about a change. */
@NullMarked
record CallApi(UseCases useCases) {
    record ChangeJson(
            Topic topic,
            UUID resourceId,
            @Nullable UUID bookingId,
            @JsonUnwrapped Slot slot,
            @Nullable Instant movedFrom) {
        static ChangeJson of(Change change) {
            return new ChangeJson(
                    change.topic(), change.resourceId(), change.bookingId(), change.slot(), change.movedFrom());
        }
    }

    /** The entries are strings, because JavaScript would round them as numbers. */
    record CallJson(
            MemberJson member,
            @Nullable MemberJson relative,
            List<EmailState> emails,
            List<ChangeJson> changes,
            List<String> entries) {
        static CallJson of(Call call, @Nullable Member relative) {
            return new CallJson(
                    MemberJson.of(call.member(), call.member().phone()),
                    relative == null ? null : MemberJson.of(relative, relative.phone()),
                    call.member().hasEmail() ? call.emails().stream().sorted().toList() : List.of(),
                    call.changes().stream().map(ChangeJson::of).toList(),
                    call.ids().stream().map(String::valueOf).toList());
        }
    }

    record CallList(List<CallJson> items, boolean hasMore) {}

    record Told(@Nullable List<String> entries) {}

    void addTo(RoutesConfig routes) {
        routes.get("/api/calls", this::list);
        routes.post("/api/calls/{id}/told", this::markAsTold);
    }

    private void list(Context ctx) {
        Request request = new Request(ctx);
        Member reader = request.member(useCases);
        int limit = request.page().limit();
        Filter filter = new Filter(null, request.query("resourceId", UUID::fromString), null, null, null);
        List<Call> open = calls().open(reader, filter, limit + 1);
        Map<UUID, Member> relatives = calls().familyContacts(
                        reader, open.stream().map(call -> call.member().id()).toList());
        List<CallJson> items = open.stream()
                .limit(limit)
                .map(call -> CallJson.of(call, relatives.get(call.member().id())))
                .toList();
        ctx.json(new CallList(items, open.size() > limit));
    }

    private void markAsTold(Context ctx) {
        Request request = new Request(ctx);
        Member actor = request.member(useCases);
        List<String> entries = request.body(Told.class).entries();
        if (entries == null || entries.isEmpty()) {
            throw new Refusal(Map.of("entries", "fault.missing"));
        }
        List<Long> ids = Faults.readOne(
                "entries",
                entries,
                List.of(),
                "fault.unreadable",
                all -> all.stream().map(Long::valueOf).toList());
        calls().close(actor, Request.id(ctx), ids);
        ctx.status(204);
    }

    private Calls calls() {
        return useCases.calls();
    }
}
