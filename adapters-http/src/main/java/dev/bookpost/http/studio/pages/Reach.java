package dev.bookpost.http.studio.pages;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.notice.Announcements;
import dev.bookpost.application.studio.notice.CurrentDetails;
import dev.bookpost.domain.outbox.health.MailFlow;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.ChangePolicy;
import dev.bookpost.domain.studio.emails.CalendarEntry;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.CallRepository;
import dev.bookpost.domain.studio.notice.CallRepository.Topic;
import dev.bookpost.domain.studio.text.Times;
import dev.bookpost.domain.studio.time.Slot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What staff pages say about reaching members. Each method reads the database. */
@NullMarked
public record Reach(UseCases useCases, Page page) {
    private static final int MAX_CALLS = 100;

    /** A member to call, why no email told them, what to tell them, and the ids of those entries, separated by commas. */
    public record Call(
            Member member,
            @Nullable Member relative,
            String why,
            List<String> news,
            String ids,
            boolean offersResend) {}

    /** The first calls to make. */
    public record CallList(List<Call> shown, boolean hasMore) {}

    public static Filter of(@Nullable UUID resourceId, Slot span) {
        return new Filter(null, resourceId, null, span.start(), span.end());
    }

    public static Filter of(Booking booking) {
        return new Filter(
                null,
                booking.resourceId(),
                booking.memberId(),
                booking.slot().start(),
                booking.slot().end());
    }

    public static Filter anyTime(@Nullable UUID resourceId) {
        return new Filter(null, resourceId, null, null, null);
    }

    /** Says why emails are not being sent, if that is so. The outbox's overview says it itself, and every page of the console mentions a pause. */
    public Optional<String> outage() {
        if (page.path().equals("/console")) {
            return Optional.empty();
        }
        Overview outbox = useCases.mails().overview(reader(), page.now());
        MailFlow flow = MailFlow.of(outbox);
        if (flow == MailFlow.PAUSED && page.path().startsWith("/console/")) {
            return Optional.empty();
        }
        String key = switch (flow) {
            case FLOWING, THROTTLED -> useCases.mails().delayed(reader()).count() == 0 ? null : "outage.delayed";
            case PAUSED -> "outage.paused";
            case NO_DISPATCHER -> outbox.waiting() == 0 ? null : "outage.stopped";
            case RELAY_SLOW, KAFKA_BEHIND, DATABASE_BEHIND, KEY_MISSING -> "outage.delayed";
            default -> "outage.stopped";
        };
        return Optional.ofNullable(key)
                .or(() -> !page.consoleOnly() && useCases.calls().isAnyDelayed(reader())
                        ? Optional.of("outage.delayed")
                        : Optional.empty())
                .map(state -> page.text(state) + " " + page.text("outage.text"));
    }

    public List<Member> withoutWorkingAddress(Filter filter, Predicate<Slot> wanted) {
        Filter upcoming = new Filter(
                null,
                filter.resourceId(),
                filter.memberId(),
                requireNonNullElse(filter.from(), page.now()),
                filter.to());
        return useCases.calls().withoutWorkingAddress(reader(), upcoming, wanted);
    }

    public CallList toCall(Filter filter) {
        List<CallRepository.Call> open = useCases.calls().open(reader(), filter, MAX_CALLS + 1);
        List<UUID> resourceIds = open.stream()
                .flatMap(call -> call.changes().stream())
                .map(CallRepository.Change::resourceId)
                .distinct()
                .toList();
        Map<UUID, Resource> resources = useCases.resources().getAll(resourceIds).stream()
                .collect(Collectors.toMap(Resource::id, resource -> resource));
        Map<UUID, Member> relatives = useCases.calls()
                .familyContacts(
                        reader(), open.stream().map(call -> call.member().id()).toList());
        Set<String> suppressed = useCases.currentDetails()
                .suppressedAmong(
                        open.stream().map(call -> call.member().email()).toList());
        return new CallList(
                open.stream()
                        .limit(MAX_CALLS)
                        .map(call -> new Call(
                                call.member(),
                                relatives.get(call.member().id()),
                                why(call, suppressed),
                                news(call.changes(), resources),
                                call.ids().stream().map(String::valueOf).collect(Collectors.joining(",")),
                                offersResend(call, suppressed)))
                        .toList(),
                open.size() > MAX_CALLS);
    }

    private static boolean offersResend(CallRepository.Call call, Set<String> suppressed) {
        return call.member().hasEmail()
                && !suppressed.contains(call.member().emailText())
                && !call.bookingsToEmail().isEmpty();
    }

    private String why(CallRepository.Call call, Set<String> suppressed) {
        if (!call.member().hasEmail()) {
            return page.text("group.noEmail");
        }
        String states = page.join(call.emails().stream()
                .sorted()
                .map(state -> page.text("calls.email." + state))
                .toArray(String[]::new));
        return page.join(states, suppressed.contains(call.member().emailText()) ? page.text("calls.suppressed") : "");
    }

    private List<String> news(List<CallRepository.Change> changes, Map<UUID, Resource> resources) {
        List<String> lines = new ArrayList<>();
        for (CallRepository.Change change : changes) {
            Resource resource = requireNonNull(resources.get(change.resourceId()));
            Times times = page.times(resource.rules().zone());
            String before = change.movedFrom() == null ? "" : times.moment(change.movedFrom(), page.now());
            String news = describe(change, resource, before);
            boolean endedAfterMove =
                    !before.isEmpty() && (change.topic() == Topic.CANCELLED || change.topic() == Topic.DECLINED);
            lines.add(page.join(
                    page.text(resource.name()),
                    times.near(change.slot().start(), page.now()),
                    news,
                    endedAfterMove ? page.text("call.originally", before) : ""));
        }
        return lines.stream().distinct().toList();
    }

    private String describe(CallRepository.Change change, Resource resource, String before) {
        if (change.topic() == Topic.CALLED_OFF && resource.rules().isClosed(change.slot())) {
            return page.text("call.CLOSED");
        }
        String value = switch (change.topic()) {
            case LENGTH ->
                page.times(resource.rules().zone())
                        .clock(ChangePolicy.currentTime(resource, change.slot()).end());
            case PLACE ->
                CalendarEntry.place(
                        resource.place(page.texts().locale()), page.letterhead().address());
            case REGULAR_TEACHER -> resource.requirements().teacher();
            default -> before;
        };
        return page.text("call." + change.topic(), value.isEmpty() ? "–" : value);
    }

    /** Returns what staff can email about a resource or, with null, about all of them. */
    public Announcements.Offer newDetails(@Nullable UUID resourceId) {
        return useCases.announcements().offer(reader(), resourceId);
    }

    /** Returns why the current details of a booking cannot be emailed. */
    public Optional<CurrentDetails.Obstacle> obstacleToEmailing(Booking booking, Member member) {
        return useCases.currentDetails().obstacle(booking, member);
    }

    private Member reader() {
        return page.member().orElseThrow();
    }
}
