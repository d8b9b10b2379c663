package dev.bookpost.http.studio.pages.console;

import dev.bookpost.application.outbox.alerts.AlertChannelCheck;
import dev.bookpost.application.outbox.console.ConnectionLimit;
import dev.bookpost.application.outbox.console.OwnProcess;
import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.outbox.resend.ResendEmailsUseCase;
import dev.bookpost.application.studio.console.Mails;
import dev.bookpost.application.studio.console.MemberAddresses;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.capture.MailPreview;
import dev.bookpost.domain.outbox.providers.ProviderCheck;
import dev.bookpost.domain.studio.apitoken.ApiTokenNotice;
import dev.bookpost.domain.studio.emails.BookingMails;
import dev.bookpost.domain.studio.emails.MemberMails;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.http.outbox.console.Console;
import dev.bookpost.http.outbox.console.visit.ConsoleError;
import dev.bookpost.http.outbox.console.visit.ConsoleHost;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import dev.bookpost.http.outbox.console.visit.Parameters;
import dev.bookpost.http.outbox.console.visit.Visit;
import dev.bookpost.http.outbox.console.visit.Words;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.PageFeatures;
import dev.bookpost.http.studio.pages.Pages;
import dev.bookpost.http.studio.pages.RepeatedForms;
import io.javalin.http.Context;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Shows the console to the studio's staff, with the service's accounts, layout and members' names. */
@NullMarked
public record ServiceConsole(
        Pages pages, Mails mails, PageFeatures features, boolean hasTestInbox, Context ctx, Page page, Member member)
        implements ConsoleHost {

    static final String PATH = "/console";
    private static final List<String> KINDS = List.of(
            BookingMails.CONFIRMED,
            BookingMails.RECEIVED,
            BookingMails.FAILED,
            BookingMails.CHANGED,
            BookingMails.CANCELLED,
            BookingMails.REMINDER,
            BookingMails.TO_APPROVE,
            MemberMails.WELCOME,
            MemberMails.PASSWORD_RESET,
            MemberMails.EMAIL_CHANGE,
            ApiTokenNotice.KIND);

    /** The model of the template that puts the service's layout around the console's HTML. */
    public record Frame(Page page, String title, String content, boolean isLive) {}

    public static Words wordsOf(Page page) {
        ResourceBundle texts = page.texts().catalogue();
        return new Words(
                key -> texts.containsKey(key) ? texts.getString(key) : null,
                page.texts().locale(),
                page.studio().zone(),
                page.now());
    }

    void answer(Console.Route route) {
        send(ctx, pages.useCases().staffOperations().as(member, operations -> handle(route, operations)));
    }

    static void send(Context ctx, ConsoleResponse response) {
        ctx.status(response.status()).result(response.open());
        response.headers().forEach(ctx::header);
    }

    private ConsoleResponse handle(Console.Route route, Operations operations) {
        Map<String, List<String>> values =
                new HashMap<>(route.method().equals("GET") ? ctx.queryParamMap() : ctx.formParamMap());
        values.remove(RepeatedForms.FIELD); // a bulk action refuses fields that it does not know
        ctx.pathParamMap().forEach((name, value) -> values.put(name, List.of(value)));
        boolean isRefresh = ctx.header("HX-Request") != null;
        try {
            return route.handler()
                    .apply(new Visit(
                            process().connections().applyTo(operations),
                            this,
                            wordsOf(page),
                            new Parameters(values),
                            page.base() + PATH,
                            Map.of(),
                            isRefresh));
        } catch (ConnectionLimit.Busy e) {
            throw new Refusal(Refusal.Code.UNAVAILABLE);
        } catch (ConsoleError e) {
            throw Refusal.because(
                    switch (e.status()) {
                        case 404 -> Refusal.Code.NOT_FOUND;
                        case 409 -> Refusal.Code.WRONG_STATE;
                        default -> Refusal.Code.INVALID_REQUEST;
                    },
                    e.key());
        }
    }

    @Override
    public Optional<AlertChannelCheck> alerts() {
        return features.alerts();
    }

    @Override
    public OwnProcess process() {
        return features.process();
    }

    @Override
    public String layout(String title, String content, boolean isLive) {
        return Pages.html("console.jte", new Frame(page, title, content, isLive));
    }

    @Override
    public @Nullable String header(String name) {
        return ctx.header(name);
    }

    @Override
    public @Nullable String testInbox() {
        return hasTestInbox ? page.base() + "/inbox" : null;
    }

    @Override
    public MailPreview preview() {
        return mails.preview();
    }

    @Override
    public ResendEmailsUseCase resends(Operations operations) {
        return process().connections().applyTo(pages.useCases().resends().as(operations.operator()));
    }

    /** The studio's logo is the one image that a preview may fetch. */
    @Override
    public ConsoleResponse previewResponse(String html) {
        return ConsoleResponse.sandboxed(html.replace("cid:logo.png", page.logo()), "'self'");
    }

    @Override
    public List<String> testFields() {
        return List.of();
    }

    @Override
    public List<ProviderCheck> sendTest(Map<String, EmailAddress> addresses) {
        return mails.checkProviders(member);
    }

    @Override
    public List<String> recipients(String search, boolean isExact) {
        return process()
                .connections()
                .call(() -> addresses()
                        .withEarlier(
                                isExact ? mails.exactRecipients(member, search) : mails.recipients(member, search)));
    }

    @Override
    public boolean isExact(String search) {
        try {
            return !recipients(search, true).isEmpty();
        } catch (Refusal inexact) {
            return false;
        }
    }

    @Override
    public Map<String, String> names(List<TrackedMail> emails) {
        return process().connections().call(() -> addresses().names(emails));
    }

    @Override
    public Map<UUID, String> correctedAddresses(List<TrackedMail> emails) {
        return process().connections().call(() -> addresses().corrected(emails));
    }

    private MemberAddresses addresses() {
        return pages.useCases().staffOperations().addresses();
    }

    @Override
    public List<String> kinds() {
        return KINDS;
    }

    @Override
    public @Nullable String bookingOf(TrackedMail email) {
        return email.referenceText() == null && email.kind().startsWith("booking-")
                ? page.base() + "/bookings/" + email.reference()
                : null;
    }

    @Override
    public boolean mayKeepSubjects() {
        return page.consoleOnly();
    }
}
