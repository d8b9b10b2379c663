package dev.bookpost.spring.internal.web;

import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.spring.internal.config.ConsoleProperties;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.security.Principal;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.core.Ordered;
import org.springframework.util.function.SingletonSupplier;

/**
 * Passes requests for the console's path to the console. Nothing else serves its pages, so a request that this filter does not
 * recognize, such as an encoded path or a forward, cannot reach them.
 */
@NullMarked
public final class ConsoleFilter implements Filter, Ordered, SmartInitializingSingleton {

    private static final String CSRF_TOKEN = "org.springframework.security.web.csrf.CsrfToken";

    private final ConsoleProperties properties;
    private final ConsoleAccess access;
    private final SingletonSupplier<Optional<OutboxConsole>> console;

    /** Filters are created before other beans, so the outbox is looked up later. */
    public ConsoleFilter(
            ConsoleProperties properties, Supplier<@Nullable JdbcMailOutbox> outbox, ConsoleAccess access) {
        this.access = access;
        this.properties = properties;
        console = SingletonSupplier.of(() -> Optional.ofNullable(outbox.get()).map(properties::consoleOf));
    }

    @Override
    public void afterSingletonsInstantiated() {
        // Building it now lets an invalid property stop the start. A test may have replaced the outbox, as with the
        // test kit's.
        if (console.obtain().isEmpty()) {
            LoggerFactory.getLogger(ConsoleFilter.class)
                    .warn("The console is off, because the application's MailOutbox is not a JdbcMailOutbox.");
        } else {
            LoggerFactory.getLogger(ConsoleFilter.class)
                    .info(
                            "The outbox console is at {}/, below the context path. Access is set by {}",
                            properties.path(),
                            properties.accessProperty());
        }
    }

    /** A role needs Spring Security to have run. A password must come first, or Spring Security would reject it. */
    @Override
    public int getOrder() {
        return properties.usesApplicationLogin() ? LOWEST_PRECEDENCE : WebhookFilter.BEFORE_SECURITY;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (request instanceof HttpServletRequest http
                && (http.getRequestURI() + "/").startsWith(http.getContextPath() + properties.path() + "/")
                && console.obtain().isPresent()) {
            answer(http, (HttpServletResponse) response);
        } else {
            chain.doFilter(request, response);
        }
    }

    private void answer(HttpServletRequest request, HttpServletResponse response) throws IOException, ServletException {
        OutboxConsole.Request visit = OutboxConsole.Request.of(
                request.getMethod(),
                request.getRequestURI().substring(request.getContextPath().length()),
                request.getQueryString(),
                name -> header(request, name),
                new FormBody(request));
        if (properties.usesApplicationLogin()) {
            Principal user = request.getUserPrincipal();
            if (user == null && askToSignIn(request, response)) {
                return;
            }
            if (user != null && access.admits(request, user)) {
                visit = withCsrfToken(visit.signedInAs(user.getName()), request.getAttribute(CSRF_TOKEN));
            }
        }
        OutboxConsole.StreamedResponse answer = console.obtain().orElseThrow().stream(visit);
        response.setStatus(answer.status());
        answer.headers().forEach((name, value) -> {
            if (name.equals("Set-Cookie")) {
                response.addHeader(name, value); // The host may have set its session or CSRF cookie.
            } else {
                response.setHeader(name, value);
            }
        });
        answer.body().transferTo(response.getOutputStream());
    }

    /** Returns whether the host has answered. It does not if none of its security chains covers the path. */
    private static boolean askToSignIn(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        request.authenticate(response);
        return response.isCommitted() || response.getStatus() != HttpServletResponse.SC_OK;
    }

    /** Spring's ForwardedHeaderFilter hides the proxy's headers, and applies them to the request's URL instead. */
    private static @Nullable String header(HttpServletRequest request, String name) {
        String value = request.getHeader(name);
        return value == null && name.equals("X-Forwarded-Host")
                ? request.getRequestURL().toString().split("/", 4)[2]
                : value;
    }

    /** Reads the token as a bean, so that the starter depends on no version of Spring Security. */
    private static OutboxConsole.Request withCsrfToken(OutboxConsole.Request visit, @Nullable Object token) {
        if (token == null) {
            return visit;
        }
        BeanWrapper bean = new BeanWrapperImpl(token);
        return visit.withCsrfToken(
                String.valueOf(bean.getPropertyValue("parameterName")), String.valueOf(bean.getPropertyValue("token")));
    }
}
