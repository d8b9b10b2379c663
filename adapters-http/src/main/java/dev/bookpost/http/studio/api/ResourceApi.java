package dev.bookpost.http.studio.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.availability.SlotSearch;
import dev.bookpost.application.studio.resource.ResourceForm;
import dev.bookpost.application.studio.resource.StudioForm;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Occupancy.FreeSlot;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.http.server.Json;
import dev.bookpost.http.server.ListFilters;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The studio, and what can be booked there. */
public record ResourceApi(UseCases useCases) {
    private static final Duration MAX_PERIOD = Duration.ofDays(31);

    /** @param name in the language of the reader */
    record ResourceJson(UUID id, String name, @JsonUnwrapped ResourceForm form) {}

    record SlotJson(@JsonUnwrapped Slot slot, int free) {}

    record Availability(int capacity, List<TakenUnit> taken) {}

    record TakenUnit(int unit, @JsonUnwrapped Slot slot) {}

    public void addTo(RoutesConfig routes) {
        routes.get("/api/studio", ctx -> ctx.json(StudioForm.of(useCases.resources().studio())));
        routes.patch("/api/studio", ctx -> {
            Member operator = new Request(ctx).member(useCases);
            ObjectNode given = new Request(ctx).body(ObjectNode.class);
            ctx.json(StudioForm.of(
                    useCases.resources().changeStudio(operator, present -> merge(ctx, present, given, StudioForm.class))));
        });
        routes.get("/api/resources", this::list);
        routes.post("/api/resources", ctx -> {
            Member operator = new Request(ctx).member(useCases);
            ObjectNode body = new Request(ctx).body(ObjectNode.class);
            ResourceForm form = merge(ctx, Map.of(), body, ResourceForm.class);
            String key = Optional.ofNullable(ctx.header("Idempotency-Key"))
                    .filter(given -> !given.isEmpty())
                    .orElseGet(() -> UUID.randomUUID().toString());
            Resource added = new Request(ctx).markIfReplay(useCases.resources().add(operator, key, form));
            ctx.status(201).header("Location", "resources/" + added.id()).json(json(ctx, added));
        });
        routes.get("/api/resources/{id}", ctx -> ctx.json(json(ctx, useCases.resources().get(Request.id(ctx)))));
        routes.patch("/api/resources/{id}", ctx ->
                ctx.json(json(ctx, change(ctx, new Request(ctx).body(ObjectNode.class)))));
        routes.delete("/api/resources/{id}", ctx -> {
            change(ctx, JsonNodeFactory.instance.objectNode().put("archived", true));
            ctx.status(204);
        });
        routes.get("/api/resources/{id}/slots", this::slots);
        routes.get("/api/resources/{id}/availability", this::availability);
    }

    private void list(Context ctx) {
        Request request = new Request(ctx);
        Page<Resource> page = new ListFilters(ctx).archived(() -> isStaff(request))
                ? useCases.resources().archived(request.member(useCases), request.page())
                : useCases.resources().list(request.page());
        List<Resource> current = page.items().stream()
                .filter(resource -> !resource.ownRules().hasEnded(useCases.resources().clock().instant()))
                .toList();
        boolean showsAll = current.size() == page.items().size() || isStaff(request);
        ctx.json((showsAll ? page : new Page<>(current, page.next())).map(resource -> json(ctx, resource)));
    }

    private Resource change(Context ctx, ObjectNode given) {
        Request request = new Request(ctx);
        return useCases.resources().change(
                request.member(useCases), Request.id(ctx), present -> merge(ctx, present, given, ResourceForm.class));
    }

    private void slots(Context ctx) {
        Integer minutes = ctx.queryParamAsClass("minutes", Integer.class).getOrNull();
        Resource resource = useCases.resources().get(Request.id(ctx));
        SlotSearch search = useCases.slotSearch();
        SlotSearch.Query query = new SlotSearch.Query(ctx.queryParam("from"), ctx.queryParam("to"), minutes);
        UUID moving = new ListFilters(ctx).idUnlessEmpty("forBooking");
        List<FreeSlot> slots = moving == null
                ? search.toBook(resource, query)
                : search.toMove(resource, query, booking(ctx, moving));
        ctx.json(Map.of("items", slots.stream()
                .map(free -> new SlotJson(free.slot(), free.places()))
                .toList()));
    }

    private void availability(Context ctx) {
        Instant from = ctx.queryParamAsClass("from", Instant.class).get();
        Instant to = ctx.queryParamAsClass("to", Instant.class).get();
        new Faults()
                .unless(Duration.between(from, to).toSeconds() > 0, "to", "fault.end")
                .unless(!to.isAfter(from.plus(MAX_PERIOD)), "to", "fault.span.month")
                .refuse();
        Occupancy occupancy = useCases.resources().occupancy(Request.id(ctx), new Slot(from, to));
        List<TakenUnit> taken = occupancy.taken().stream()
                .map(booking -> new TakenUnit(booking.unit(), booking.during()))
                .sorted(Comparator.comparing((TakenUnit unit) -> unit.slot().start())
                        .thenComparingInt(TakenUnit::unit))
                .toList();
        ctx.json(new Availability(occupancy.resource().capacity(), taken));
    }

    private Booking booking(Context ctx, UUID id) {
        return useCases.request(new Request(ctx).member(useCases)).find(id).booking();
    }

    private boolean isStaff(Request request) {
        try {
            Access.toRead(request.member(useCases));
            return true;
        } catch (Refusal notStaff) {
            return false;
        }
    }

    private static ResourceJson json(Context ctx, Resource resource) {
        String name = resource.name().in(new Request(ctx).locale());
        return new ResourceJson(resource.id(), name, ResourceForm.of(resource));
    }

    /** Fields that are given replace the present ones; null gives a field its default back. */
    private static <T> T merge(Context ctx, Object present, ObjectNode given, Class<T> type) {
        ObjectNode merged = Json.MAPPER.valueToTree(present);
        merged.setAll(given);
        merged.remove("id"); // so that an answer can be sent back
        JsonNode name = merged.remove("name");
        if (name != null && !given.has("names")) {
            merged.withObjectProperty("names").set(new Request(ctx).locale().getLanguage(), name);
        }
        return Json.read(merged.toString().getBytes(UTF_8), type);
    }
}
