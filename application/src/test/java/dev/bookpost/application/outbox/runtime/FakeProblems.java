package dev.bookpost.application.outbox.runtime;

import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.health.ProblemRepository;
import dev.bookpost.domain.outbox.health.ResendDeadlines;
import dev.bookpost.domain.outbox.health.UndeliveredList;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/** The recent problems of a store in which emails can only die. */
public final class FakeProblems {

    private FakeProblems() {}

    /** Answers {@code OutboxStore.readProblems}, and takes that method's argument. */
    @SuppressWarnings("unchecked") // A proxy's arguments have no types.
    public static Object read(Object work, Instant now, List<Instant> deaths) {
        ProblemRepository problems = (ProblemRepository) Proxy.newProxyInstance(
                FakeProblems.class.getClassLoader(),
                new Class<?>[] {ProblemRepository.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "now" -> now;
                    case "deadAfter" ->
                        deaths.stream()
                                .filter(((Instant) arguments[0])::isBefore)
                                .map(at -> new ProblemRepository.Death(
                                        new UUID(0, at.getEpochSecond()), Reason.GIVEN_UP, at))
                                .toList();
                    case "delayedAfter" -> DelayedEmails.NONE;
                    case "undeliveredAfter" -> UndeliveredList.EMPTY;
                    case "deadlinesOfKept" -> ResendDeadlines.NONE;
                    case "hasSentAfter" -> false;
                    default -> emptyOf(method.getReturnType());
                });
        return ((Function<ProblemRepository, ?>) work).apply(problems);
    }

    private static Object emptyOf(Class<?> type) {
        return Map.of(int.class, 0, List.class, List.of(), Set.class, Set.of(), Map.class, Map.of())
                .get(type);
    }
}
