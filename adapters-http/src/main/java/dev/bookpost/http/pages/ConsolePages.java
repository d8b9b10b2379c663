package dev.bookpost.http.pages;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.bookpost.application.desk.Deliveries;
import dev.bookpost.application.desk.Mails;
import dev.bookpost.application.desk.Mails.Story;
import dev.bookpost.application.member.Access;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.MailDesk.Act;
import dev.bookpost.domain.outbox.MailDesk.Minute;
import dev.bookpost.domain.outbox.MailFlow;
import dev.bookpost.domain.outbox.MailPreview.Part;
import dev.bookpost.domain.outbox.MailboxStatus.Failure;
import dev.bookpost.domain.outbox.ProviderCheck;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.internal.Captures;
import dev.bookpost.domain.outbox.internal.Provider;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/** Where staff see whether mail flows, and what happened to one. */
public final class ConsolePages {

    private static final int MINUTES = 60;

    private final Pages pages;
    private final Mails mails;
    /** Many leave the overview open, so they share the figures. Their sessions are checked on every refresh. */
    private final Cache<Instant, Figures> overviews =
            Caffeine.newBuilder().expireAfterWrite(Duration.ofSeconds(2)).build();

    public ConsolePages(Pages pages) {
        this.pages = pages;
        mails = pages.useCases().mails();
    }

    public void addTo(RoutesConfig routes) {
        routes.get("/console", this::overview);
        routes.post("/console", ctx -> {
            mails.setPaused(pages.member(pages.page(ctx)), "pause".equals(ctx.formParam("do")));
            pages.go(ctx, "/console");
        });
        routes.post("/console/relay", ctx -> {
            Page page = pages.page(ctx);
            pages.render(ctx, "relay.jte", new Relay(page, mails.checkProviders(pages.member(page))));
        });
        routes.get("/console/relay", ctx -> pages.go(ctx, "/console"));
        routes.get("/console/check", ctx -> pages.go(ctx, "/console/mails?state=DEAD"));
        routes.get("/console/mails/{id}", ctx -> {
            Page page = pages.page(ctx);
            Member reader = pages.member(page);
            UUID id = ResourcePages.id(ctx);
            Story story = mails.story(reader, id);
            Deliveries.Entry entry = mails.deliveries().of(List.of(story.mail())).getFirst();
            pages.render(ctx, "mail.jte", new MailPage(page, story, entry, mails.hidesContents(reader, id)));
        });
        routes.post("/console/mails/{id}", this::act);
        routes.get("/console/mails/{id}/preview", ctx -> {
            Page page = pages.page(ctx);
            pages.showMail(ctx, page, mails.preview(pages.member(page), ResourcePages.id(ctx), Part.HTML));
        });
    }

    record Relay(Page page, List<ProviderCheck> checks) {}

    private record Figures(
            MailDesk.Overview now, Optional<Failure> mailboxFailure, List<ProviderStatus> providers, Set<UUID> notSent,
            int captures) {}

    /** @param acts none when the page only refreshes itself */
    record Overview(
            Page page, MailDesk.Overview now, MailFlow flow, Optional<Failure> mailboxFailure,
            List<ProviderStatus> providers, Set<UUID> notSent, List<Act> acts, int captures) {

        boolean capturesAll() {
            return providers.stream().anyMatch(provider -> provider.name().equals(Provider.CAPTURE.id()));
        }

        boolean usesFallback() {
            return providers.size() > 1 && providers.getLast().active();
        }

        String tone() {
            return switch (flow) {
                case FLOWING -> usesFallback() ? "wait" : "ok";
                case PAUSED, THROTTLED -> "wait";
                default -> "bad";
            };
        }

        String summary() {
            return switch (flow) {
                case FLOWING -> page.text(usesFallback() ? "console.fallback" : "console.flows");
                case PAUSED -> page.text("console.paused");
                case THROTTLED -> page.text("console.throttled");
                default -> page.text("console.stands");
            };
        }

        boolean offersRetry() {
            return switch (flow) {
                case FLOWING, THROTTLED -> usesFallback() && page.isForOperator();
                case NO_DISPATCHER, KEY_MISSING -> false;
                default -> page.isForOperator();
            };
        }

        /** When the queue will be empty, and whether sends are waiting for slow replies. */
        List<String> notes() {
            List<String> notes = new ArrayList<>();
            if (flow == MailFlow.THROTTLED || flow == MailFlow.RELAY_SLOW) {
                String key = now.waiting() < MailDesk.MOST_COUNTED ? "console.estimate" : "console.estimate.more";
                now.delivery().timeToSend(now.waiting())
                        .ifPresent(time -> notes.add(page.text(key, page.duration((int) time.toSeconds()))));
            }
            if (now.delivery().slowSends() > 0) {
                notes.add(page.text("console.slow", now.delivery().slowSends()));
            }
            return notes;
        }

        int most() {
            return now.lastHour().stream().mapToInt(minute -> minute.sent() + minute.waiting()).max().orElse(0);
        }

        /** The bars of all minutes as one path, in a box of 240 by 100. Those of waiting mails stand on the others. */
        String bars(boolean waiting) {
            StringBuilder path = new StringBuilder();
            Instant first = page.now().truncatedTo(ChronoUnit.MINUTES).minus(Duration.ofMinutes(MINUTES - 1));
            for (Minute minute : now.lastHour()) {
                long x = 4 * Duration.between(first, minute.at()).toMinutes();
                int sent = 100 * minute.sent() / most();
                int height = waiting ? 100 * minute.waiting() / most() : sent;
                if (x >= 0 && height > 0) {
                    path.append("M%d %dv-%dh3v%dz".formatted(x, waiting ? 100 - sent : 100, height, height));
                }
            }
            return path.toString();
        }
    }

    private void overview(Context ctx) {
        boolean refreshes = ctx.header("HX-Request") != null;
        Page page = pages.page(ctx);
        Member reader = pages.member(page);
        Access.toRead(reader); // what is kept for others asks nobody who reads it
        Instant midnight =
                LocalDate.ofInstant(page.now(), page.studio().zone()).atStartOfDay(page.studio().zone()).toInstant();
        Function<Instant, Figures> read = since -> {
            MailDesk.Overview now = mails.overview(reader, since);
            return new Figures(
                    now, mails.mailboxFailure(reader), mails.deliveries().providers(reader),
                    mails.deliveries().notSent(now.delivery().recentBounces()),
                    mails.deliveries().recentCaptures(reader));
        };
        Figures figures = refreshes ? overviews.get(midnight, read) : read.apply(midnight);
        MailDesk.Overview now = figures.now();
        List<Act> acts = refreshes ? List.of() : mails.acts(reader);
        pages.render(ctx, "console.jte", new Overview(
                page, now, MailFlow.of(now), figures.mailboxFailure(), figures.providers(), figures.notSent(), acts,
                figures.captures()));
    }

    record MailPage(Page page, Story story, Deliveries.Entry entry, boolean hidesContents) {

        /** How one attempt looks, and its key in the catalogue. */
        static Map.Entry<Look, String> lookOf(Attempt attempt) {
            if (Captures.isCapture(attempt)) {
                return Map.entry(Look.NOT_SENT, "captured");
            }
            // An SMTP reply starts with its code. An HTTP status does not say whether a failure is permanent.
            boolean isFromApi = attempt.code() > 0 && !String.valueOf(attempt.text()).matches("\\d.*");
            return attempt.code() / 100 == 2 ? Map.entry(Look.SENT, "accepted")
                    : isFromApi ? Map.entry(Look.WAITING, "error")
                    : attempt.code() >= 500 ? Map.entry(Look.REFUSED, "refused")
                    : Map.entry(Look.WAITING, attempt.code() > 0 ? "later" : "silent");
        }
    }

    private void act(Context ctx) {
        Member operator = pages.member(pages.page(ctx));
        UUID id = ResourcePages.id(ctx);
        if ("discard".equals(ctx.formParam("do"))) {
            mails.discard(operator, id);
        } else {
            mails.requeue(operator, id, "lift".equals(ctx.formParam("do")));
        }
        pages.go(ctx, "/console/mails/" + id);
    }
}
