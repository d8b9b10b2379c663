package dev.bookpost.http;

import dev.bookpost.application.internal.UseCases;
import dev.bookpost.domain.Faults;
import dev.bookpost.domain.text.Typed;
import dev.bookpost.http.Limits.Limit;
import dev.bookpost.http.api.BookingApi;
import dev.bookpost.http.api.MemberApi;
import dev.bookpost.http.api.OutboxApi;
import dev.bookpost.http.api.ResourceApi;
import dev.bookpost.http.api.StudioApi;
import dev.bookpost.http.pages.AccountPages;
import dev.bookpost.http.pages.BookingPages;
import dev.bookpost.http.pages.BrandPages;
import dev.bookpost.http.pages.ChoicePages;
import dev.bookpost.http.pages.ConsolePages;
import dev.bookpost.http.pages.DayPages;
import dev.bookpost.http.pages.EndTimePage;
import dev.bookpost.http.pages.InboxPages;
import dev.bookpost.http.pages.InboxPages.Inbox;
import dev.bookpost.http.pages.MailLinkPages;
import dev.bookpost.http.pages.Pages;
import dev.bookpost.http.pages.ResourcePages;
import dev.bookpost.http.pages.SettingsPages;
import dev.bookpost.http.pages.SetupPages;
import dev.bookpost.http.pages.SignInPages;
import dev.bookpost.http.pages.StudioPages;
import dev.bookpost.http.pages.internal.PageFeatures;
import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import io.javalin.config.SizeUnit;
import io.javalin.http.Context;
import io.javalin.http.staticfiles.Location;
import io.javalin.json.JavalinJackson;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The entrance to this adapter. */
public final class HttpServer implements AutoCloseable {

    private static final int MAX_REQUEST_BYTES = 64 * 1024;

    private final Javalin javalin;

    /** @param inbox null: mails leave the service */
    public HttpServer(
            HttpSettings settings, UseCases useCases, Monitoring monitoring, Inbox inbox,
            List<HttpExtension> extensions, PageFeatures features) {
        Limits limits = new Limits(new Sources(settings.trustedProxies()), settings.throttleFactor(), useCases.clock());
        LimitedMembers members = new LimitedMembers(useCases.members(), useCases.accounts(), limits);
        Pages pages = new Pages(useCases, settings, members);
        SignInPages signIn = new SignInPages(pages, members);
        javalin = Javalin.create(config -> {
            configureServer(config, settings, monitoring, new Refusals(pages));
            configure(config);
            config.routes.before(ctx -> {
                if (!Pages.isWebhook(ctx)) { // a provider retries only a few times
                    limits.count(ctx, Limit.REQUESTS);
                }
            });
            config.routes.before(pages::refuseOtherSites);
            new MemberApi(useCases, members).addTo(config.routes);
            new ResourceApi(useCases).addTo(config.routes);
            new StudioApi(useCases, limits, settings.publicUrl()).addTo(config.routes);
            new BookingApi(useCases, limits).addTo(config.routes);
            // The first matching route wins, so these go before /api/outbox/{id}.
            extensions.forEach(extension -> extension.addTo(config, limits));
            new OutboxApi(useCases).addTo(config.routes);
            new Docs(settings, useCases.clock()).addTo(config.routes);
            new ResourcePages(pages).addTo(config.routes);
            new ChoicePages(pages, signIn, limits).addTo(config.routes);
            new BookingPages(pages).addTo(config.routes);
            new DayPages(pages).addTo(config.routes);
            new StudioPages(pages, limits).addTo(config.routes, features.hasEventWebhook());
            new EndTimePage(pages).addTo(config.routes);
            signIn.addTo(config.routes);
            new AccountPages(pages, members).addTo(config.routes);
            new MailLinkPages(pages).addTo(config.routes);
            new SetupPages(pages).addTo(config.routes);
            new SettingsPages(pages).addTo(config.routes);
            new ConsolePages(pages, features, inbox != null).addTo(config.routes);
            new BrandPages(pages).addTo(config.routes);
            if (inbox != null) {
                new InboxPages(pages, inbox).addTo(config.routes, features.tour());
            }
        });
        javalin.start(settings.host(), settings.port());
    }

    /** Starts a server without the booking service. It has only health, metrics and these routes. */
    public HttpServer(HttpSettings settings, Monitoring monitoring, List<HttpExtension> extensions) {
        Limits limits = new Limits(new Sources(settings.trustedProxies()), settings.throttleFactor());
        javalin = Javalin.create(config -> {
            configureServer(config, settings, monitoring, new Refusals(null));
            extensions.forEach(extension -> extension.addTo(config, limits));
        });
        javalin.start(settings.host(), settings.port());
    }

    private static void configureServer(
            JavalinConfig config, HttpSettings settings, Monitoring monitoring, Refusals refusals) {
        Jetty.configure(config);
        config.jsonMapper(new JavalinJackson(Json.MAPPER, true));
        config.requestLogger.http(monitoring::time);
        if (settings.managementPort() == null || settings.publicMetrics()) {
            monitoring.addTo(config, settings.isLocal() || settings.publicMetrics());
        }
        refusals.addTo(config.routes);
        config.routes.before(ctx -> setSecurityHeaders(ctx, settings.https()));
        config.routes.before(ctx -> ctx.res().addHeader("Vary", "Accept-Encoding"));
    }

    private static void setSecurityHeaders(Context ctx, boolean https) {
        ctx.header(
                "Content-Security-Policy",
                "default-src 'none'; style-src 'self'; img-src 'self'; script-src 'self'; connect-src 'self'; "
                        + "frame-src 'self'; form-action 'self'; base-uri 'none'"
                        + (Pages.isEmbedded(ctx) ? "" : "; frame-ancestors 'none'"));
        ctx.header("X-Content-Type-Options", "nosniff");
        ctx.header("Referrer-Policy", "same-origin"); // links in mails hold secrets
        ctx.header("Cache-Control", "no-store");
        if (https) {
            ctx.header("Strict-Transport-Security", "max-age=31536000");
        }
    }

    private static void configure(JavalinConfig config) {
        config.jetty.modifyServer(server -> server.insertHandler(new UncachedBookings()));
        config.http.prefer405over404 = true;
        config.http.maxRequestSize = MAX_REQUEST_BYTES;
        config.jetty.multipartConfig.maxTotalRequestSize(BrandPages.MOST_BYTES, SizeUnit.BYTES);
        addFiles(config, "/", "/public");
        addFiles(config, "/assets/htmx", "/META-INF/resources/webjars/htmx.org/2.0.10");
        addFiles(config, "/assets/swagger-ui", "/META-INF/resources/webjars/swagger-ui/5.34.1");
        config.validation.register(UUID.class, UUID::fromString);
        config.validation.register(Instant.class, text -> Faults.readOne("time", text, null, "fault.instant", Typed::instant));
        config.validation.register(LocalDate.class, Typed::day);
        config.validation.register(YearMonth.class, text -> YearMonth.from(Typed.day(text + "-01")));
    }

    private static void addFiles(JavalinConfig config, String path, String directory) {
        config.staticFiles.add(files -> {
            files.hostedPath = path;
            files.directory = directory;
            files.location = Location.CLASSPATH;
            files.headers = Map.of("Cache-Control", "max-age=3600");
            files.precompressMaxSize = 2_000_000; // each file is read and compressed once
        });
    }

    public int port() {
        return javalin.port();
    }

    @Override
    public void close() {
        javalin.stop();
    }
}
