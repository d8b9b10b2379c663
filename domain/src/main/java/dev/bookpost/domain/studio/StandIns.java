package dev.bookpost.domain.studio;

import dev.bookpost.domain.events.internal.EventRepository;
import dev.bookpost.domain.studio.internal.AccountLinkRepository;
import dev.bookpost.domain.studio.internal.CallRepository;
import dev.bookpost.domain.studio.internal.InternalRepositories;
import dev.bookpost.domain.studio.internal.NoticeRepository;
import dev.bookpost.domain.studio.internal.ScheduleRepository;
import dev.bookpost.domain.studio.internal.TermsRepository;
import dev.bookpost.domain.studio.internal.WaitlistRequestRepository;
import dev.bookpost.domain.token.internal.ApiTokenRepository;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The internal repositories of someone else's store. They ignore every write, and answer every query with an empty result
 * or false. For example, the call list is always empty, and a booking follows its resource's current rules.
 *
 * <p>A method whose result cannot be empty, such as {@link EventRepository#newest}, throws. Its callers check
 * {@link InternalRepositories#areStandIns} first.
 */
@NullMarked
final class StandIns {
    static final InternalRepositories REPOSITORIES = new InternalRepositories(
            standIn(AccountLinkRepository.class),
            standIn(ApiTokenRepository.class),
            standIn(CallRepository.class),
            standIn(EventRepository.class),
            standIn(NoticeRepository.class),
            standIn(ScheduleRepository.class),
            standIn(TermsRepository.class),
            standIn(WaitlistRequestRepository.class),
            /* areStandIns= */ true);

    private static final Map<Class<?>, Object> EMPTY_RESULTS = Map.ofEntries(
            Map.entry(boolean.class, false),
            Map.entry(Optional.class, Optional.empty()),
            Map.entry(List.class, List.of()),
            Map.entry(Set.class, Set.of()),
            Map.entry(Map.class, Map.of()));

    private StandIns() {}

    private static <T> T standIn(Class<T> port) {
        InvocationHandler handler = (proxy, method, arguments) ->
                method.isDefault() ? InvocationHandler.invokeDefault(proxy, method, arguments) : emptyResult(method);
        return port.cast(Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, handler));
    }

    private static @Nullable Object emptyResult(Method method) {
        Class<?> type = method.getReturnType();
        if (type != void.class && !EMPTY_RESULTS.containsKey(type)) {
            throw new UnsupportedOperationException("This store does not support " + method);
        }
        return EMPTY_RESULTS.get(type);
    }
}
