package dev.bookpost.spring;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.ReflectionUtils;

/** Looks behind the proxies around a data source or another bean. */
@NullMarked
final class Wrappers {

    private Wrappers() {}

    /** Returns Spring's AOP proxies around a bean, starting with the outermost. */
    static Stream<Advised> proxiesOf(@Nullable Object bean) {
        return bean instanceof Advised proxy
                ? Stream.concat(Stream.of(proxy), proxiesOf(AopProxyUtils.getSingletonTarget(proxy)))
                : Stream.empty();
    }

    static <T> Optional<T> unwrap(DataSource dataSource, Class<T> type) {
        try {
            return dataSource.isWrapperFor(type) ? Optional.of(dataSource.unwrap(type)) : Optional.empty();
        } catch (SQLException | UnsupportedOperationException notSupported) { // not every data source implements it
            return Optional.empty();
        }
    }

    /** Returns the data source to which the current thread's connections are routed, or the given one if it does not route. */
    static DataSource routedTarget(DataSource dataSource) {
        return unwrap(dataSource, AbstractRoutingDataSource.class)
                .map(routing -> routedTarget(targetOf(routing)))
                .orElse(dataSource);
    }

    /** Spring exposes the target only to subclasses. */
    private static DataSource targetOf(AbstractRoutingDataSource routing) {
        Method method = requireNonNull(
                ReflectionUtils.findMethod(AbstractRoutingDataSource.class, "determineTargetDataSource"));
        ReflectionUtils.makeAccessible(method);
        return (DataSource) requireNonNull(ReflectionUtils.invokeMethod(method, routing));
    }
}
