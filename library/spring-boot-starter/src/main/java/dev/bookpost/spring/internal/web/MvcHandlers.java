package dev.bookpost.spring.internal.web;

import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletRegistration;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.web.HttpRequestMethodNotSupportedException;
import org.springframework.web.context.WebApplicationContext;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.HandlerExecutionChain;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.resource.DefaultServletHttpRequestHandler;
import org.springframework.web.servlet.support.WebContentGenerator;
import org.springframework.web.util.ServletRequestPathUtils;

/** Finds out whether an application could answer a webhook by itself. Load it only if Spring MVC is on the class path. */
@NullMarked
public final class MvcHandlers {

    /** The names of the servlets that a container adds by itself. */
    private static final Set<String> OF_CONTAINER = Set.of("default", "jsp");

    private MvcHandlers() {}

    /** Whether Spring MVC gets all requests, because there is no other servlet. */
    public static boolean getAllRequests(ApplicationContext context) {
        ServletContext container = context instanceof WebApplicationContext web ? web.getServletContext() : null;
        List<? extends ServletRegistration> servlets = container == null
                ? List.of()
                : container.getServletRegistrations().values().stream()
                        .filter(servlet -> !OF_CONTAINER.contains(servlet.getName()))
                        .toList();
        return servlets.size() == 1
                && servlets.getFirst().getMappings().contains("/")
                && DispatcherServlet.class.getName().equals(servlets.getFirst().getClassName());
    }

    /** Whether a controller, a route or another handler would take this POST. Static files and views would not. */
    public static boolean haveOneFor(HttpServletRequest post, ApplicationContext context) {
        HttpServletRequest probe = new WithOwnAttributes(post);
        ServletRequestPathUtils.parseAndCache(probe);
        return BeanFactoryUtils.beansOfTypeIncludingAncestors(context, HandlerMapping.class).values().stream()
                .anyMatch(mapping -> takes(mapping, probe));
    }

    private static boolean takes(HandlerMapping mapping, HttpServletRequest post) {
        try {
            HandlerExecutionChain chain = mapping.getHandler(post);
            return chain != null && takesPosts(chain.getHandler());
        } catch (HttpRequestMethodNotSupportedException onlyOtherMethods) {
            return false;
        } catch (Exception refusal) {
            return true; // for example, a handler that expects another content type
        }
    }

    private static boolean takesPosts(Object handler) {
        String[] methods = handler instanceof WebContentGenerator generator ? generator.getSupportedMethods() : null;
        return !(handler instanceof DefaultServletHttpRequestHandler)
                && (methods == null || List.of(methods).contains("POST"));
    }

    /** Looking for a handler sets attributes, which must not stay on a request that the application then gets. */
    private static final class WithOwnAttributes extends HttpServletRequestWrapper {

        private final Map<String, Object> attributes = new HashMap<>();

        WithOwnAttributes(HttpServletRequest request) {
            super(request);
            Collections.list(request.getAttributeNames())
                    .forEach(name -> attributes.put(name, request.getAttribute(name)));
        }

        @Override
        public @Nullable Object getAttribute(String name) {
            return attributes.get(name);
        }

        @Override
        public Enumeration<String> getAttributeNames() {
            return Collections.enumeration(List.copyOf(attributes.keySet()));
        }

        @Override
        public void setAttribute(String name, Object value) {
            attributes.put(name, value);
        }

        @Override
        public void removeAttribute(String name) {
            attributes.remove(name);
        }
    }
}
