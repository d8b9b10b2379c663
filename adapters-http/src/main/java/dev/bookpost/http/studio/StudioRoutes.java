package dev.bookpost.http.studio;

import dev.bookpost.application.studio.UseCases;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.text.Typed;
import dev.bookpost.http.server.HttpExtension;
import dev.bookpost.http.server.HttpServer;
import dev.bookpost.http.server.HttpSettings;
import dev.bookpost.http.server.LimitedMembers;
import dev.bookpost.http.server.Limits;
import dev.bookpost.http.server.Limits.Limit;
import dev.bookpost.http.server.Monitoring;
import dev.bookpost.http.server.RequestKind;
import dev.bookpost.http.studio.api.BookingApi;
import dev.bookpost.http.studio.api.Docs;
import dev.bookpost.http.studio.api.MemberApi;
import dev.bookpost.http.studio.api.OutboxApi;
import dev.bookpost.http.studio.api.ResourceApi;
import dev.bookpost.http.studio.api.StudioApi;
import dev.bookpost.http.studio.pages.PageFeatures;
import dev.bookpost.http.studio.pages.Pages;
import dev.bookpost.http.studio.pages.RepeatedForms;
import dev.bookpost.http.studio.pages.account.AccountPages;
import dev.bookpost.http.studio.pages.account.FeedPages;
import dev.bookpost.http.studio.pages.account.MailLinkPages;
import dev.bookpost.http.studio.pages.account.SignInPages;
import dev.bookpost.http.studio.pages.booking.BookingPages;
import dev.bookpost.http.studio.pages.booking.ChoicePages;
import dev.bookpost.http.studio.pages.booking.EndTimePage;
import dev.bookpost.http.studio.pages.booking.ResourcePages;
import dev.bookpost.http.studio.pages.booking.SeriesPage;
import dev.bookpost.http.studio.pages.console.ConsolePages;
import dev.bookpost.http.studio.pages.demo.InboxPages;
import dev.bookpost.http.studio.pages.desk.CallForm;
import dev.bookpost.http.studio.pages.desk.DayPages;
import dev.bookpost.http.studio.pages.desk.MonthPage;
import dev.bookpost.http.studio.pages.desk.TimetablePages;
import dev.bookpost.http.studio.pages.memberdirectory.ImportPages;
import dev.bookpost.http.studio.pages.memberdirectory.MemberListPage;
import dev.bookpost.http.studio.pages.memberdirectory.MemberPage;
import dev.bookpost.http.studio.pages.memberdirectory.PassListPage;
import dev.bookpost.http.studio.pages.memberdirectory.StaffPage;
import dev.bookpost.http.studio.pages.settings.ApiAccessPage;
import dev.bookpost.http.studio.pages.settings.BrandPages;
import dev.bookpost.http.studio.pages.settings.ClassMoveForm;
import dev.bookpost.http.studio.pages.settings.NotificationsPage;
import dev.bookpost.http.studio.pages.settings.SettingsPages;
import dev.bookpost.http.studio.pages.settings.SetupPages;
import io.javalin.config.JavalinConfig;
import io.javalin.config.RoutesConfig;
import io.javalin.config.SizeUnit;
import io.javalin.http.Context;
import io.javalin.http.staticfiles.Location;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Lists the routes of the studio's API and pages. The first route that matches a request answers it. */
@NullMarked
public final class StudioRoutes {

    private static final int MAX_REQUEST_BYTES = 64 * 1024;

    private final HttpSettings settings;
    private final UseCases useCases;
    private final PageFeatures features;
    private final Limits limits;
    private final LimitedMembers members;
    private final Pages pages;

    public StudioRoutes(HttpSettings settings, UseCases useCases, PageFeatures features) {
        this.settings = settings;
        this.useCases = useCases;
        this.features = features;
        limits = new Limits(settings, useCases.clock());
        members = new LimitedMembers(useCases.members(), useCases.accounts(), limits);
        pages = new Pages(useCases, settings, members);
    }

    /**
     * Starts a server with these routes and the extensions.
     *
     * @param inbox null unless the service keeps its emails in the test inbox
     */
    public HttpServer serve(Monitoring monitoring, InboxPages.@Nullable Inbox inbox, List<HttpExtension> extensions) {
        HttpExtension all = (config, _) -> {
            configure(config);
            addChecks(config.routes);
            addApi(config.routes);
            extensions.forEach(extension -> extension.addTo(config, limits));
            addPages(config.routes, inbox);
        };
        return new HttpServer(settings, monitoring, limits, pages::refuse, List.of(all));
    }

    private void addChecks(RoutesConfig routes) {
        routes.before(ctx -> {
            if (!RequestKind.isWebhook(ctx)) { // A provider retries only a few times.
                limits.count(ctx, Limit.REQUESTS);
            }
        });
        routes.before(pages::refuseOtherSites);
        new RepeatedForms(pages, BrandPages.MOST_BYTES).addTo(routes);
    }

    private void addApi(RoutesConfig routes) {
        new MemberApi(useCases, members).addTo(routes);
        new ResourceApi(useCases).addTo(routes);
        new StudioApi(useCases, limits, settings.publicUrl()).addTo(routes);
        new BookingApi(useCases, limits).addTo(routes);
        new OutboxApi(useCases).addTo(routes);
        new Docs(settings, useCases.clock()).addTo(routes);
    }

    private void addPages(RoutesConfig routes, InboxPages.@Nullable Inbox inbox) {
        SignInPages signIn = new SignInPages(pages, members);
        new ResourcePages(pages).addTo(routes);
        new ChoicePages(pages, signIn, limits).addTo(routes);
        new BookingPages(pages).addTo(routes);
        new DayPages(pages).addTo(routes);
        new ImportPages(pages).addTo(routes); // It must come before /studio/members/{id}.
        new MemberListPage(pages).addTo(routes);
        new MemberPage(pages).addTo(routes);
        new ClassMoveForm(pages).addTo(routes);
        new CallForm(pages).addTo(routes);
        new PassListPage(pages).addTo(routes);
        new StaffPage(pages).addTo(routes);
        new ApiAccessPage(pages, limits, features.hasEventWebhook()).addTo(routes);
        new SeriesPage(pages, limits).addTo(routes);
        new TimetablePages(pages).addTo(routes);
        new NotificationsPage(pages).addTo(routes);
        new FeedPages(pages).addTo(routes);
        new MonthPage(pages).addTo(routes);
        routes.before("/studio/resources*", this::refuseFrontDesk);
        routes.before("/studio/mails*", this::refuseFrontDesk);
        new EndTimePage(pages).addTo(routes);
        signIn.addTo(routes);
        new AccountPages(pages, members).addTo(routes);
        new MailLinkPages(pages).addTo(routes);
        new SetupPages(pages).addTo(routes);
        new SettingsPages(pages).addTo(routes);
        new ConsolePages(pages, features, inbox != null).addTo(routes);
        new BrandPages(pages).addTo(routes);
        if (inbox != null) {
            new InboxPages(pages, inbox).addTo(routes, features.tour());
        }
    }

    private void refuseFrontDesk(Context ctx) {
        if (pages.page(ctx).isForFrontDesk()) {
            throw new Refusal(Code.FORBIDDEN);
        }
    }

    private static void configure(JavalinConfig config) {
        config.jetty.modifyServer(server -> server.insertHandler(new UncachedBookings()));
        config.http.prefer405over404 = true;
        config.http.maxRequestSize = MAX_REQUEST_BYTES;
        config.jetty.multipartConfig.maxTotalRequestSize(BrandPages.MOST_BYTES, SizeUnit.BYTES);
        addFiles(config, "/", "/public");
        addFiles(config, "/assets/htmx", "/META-INF/resources/webjars/htmx.org/2.0.11");
        addFiles(config, "/assets/swagger-ui", "/META-INF/resources/webjars/swagger-ui/5.36.0");
        config.validation.register(UUID.class, UUID::fromString);
        config.validation.register(
                Instant.class, text -> Faults.readOne("time", text, null, "fault.instant", Typed::instant));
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
}
