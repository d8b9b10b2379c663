package dev.bookpost.spring.internal.web;

import dev.bookpost.spring.internal.config.ConsoleProperties;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.MethodInvoker;

/** Decides whether a signed-in user may open the console. It uses reflection, to depend on no version of Spring Security. */
@NullMarked
public final class ConsoleAccess {
    private static final String SECURITY = "org.springframework.security.";

    private final ConsoleProperties properties;
    private final BeanFactory beans;
    private final AtomicReference<String> lastRefusal = new AtomicReference<>("");

    public ConsoleAccess(ConsoleProperties properties, BeanFactory beans) {
        this.properties = properties;
        this.beans = beans;
    }

    boolean admits(HttpServletRequest request, Principal user) {
        String role = properties.role().strip();
        if (!role.isEmpty() && request.isUserInRole(role)) {
            return true;
        }
        String needed = role.isEmpty() ? properties.authority().strip() : withPrefix(role);
        List<String> granted = authoritiesOf(user);
        if (granted.contains(needed)) {
            return true;
        }
        if (!granted.toString().equals(lastRefusal.getAndSet(granted.toString()))) {
            LoggerFactory.getLogger(ConsoleAccess.class)
                    .warn(
                            "The console refused a user with the authorities {}, because {} requires {}. For an authority without a prefix, set bookpost.outbox.console.authority instead of the role",
                            granted,
                            properties.accessProperty(),
                            needed);
        }
        return false;
    }

    private String withPrefix(String role) {
        String prefix = bean("config.core.GrantedAuthorityDefaults")
                .map(defaults -> String.valueOf(call(defaults, "getRolePrefix")))
                .orElse("ROLE_");
        return role.startsWith(prefix) ? role : prefix + role;
    }

    /** Includes those that the application's RoleHierarchy grants. */
    private List<String> authoritiesOf(Principal user) {
        if (type("core.Authentication").filter(type -> type.isInstance(user)).isEmpty()
                || !(call(user, "getAuthorities") instanceof Collection<?> own)) {
            return List.of();
        }
        Collection<?> reachable = (Collection<?>) bean("access.hierarchicalroles.RoleHierarchy")
                .map(hierarchy -> call(hierarchy, "getReachableGrantedAuthorities", own))
                .orElse(own);
        return reachable.stream()
                .map(authority -> call(authority, "getAuthority"))
                .filter(Objects::nonNull)
                .map(String::valueOf)
                .toList();
    }

    private Optional<Object> bean(String typeName) {
        return type(typeName).map(type -> beans.getBeanProvider(type).getIfUnique());
    }

    private static Optional<Class<?>> type(String name) {
        return ClassUtils.isPresent(SECURITY + name, null)
                ? Optional.of(ClassUtils.resolveClassName(SECURITY + name, null))
                : Optional.empty();
    }

    private static @Nullable Object call(Object target, String method, Object... arguments) {
        MethodInvoker invoker = new MethodInvoker();
        invoker.setTargetObject(target);
        invoker.setTargetMethod(method);
        invoker.setArguments(arguments);
        try {
            invoker.prepare();
            return invoker.invoke();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Could not read the authorities of the console's visitor", e);
        }
    }
}
