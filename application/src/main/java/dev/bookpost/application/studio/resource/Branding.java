package dev.bookpost.application.studio.resource;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.capture.MailPreview;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.emails.BookingMails;
import dev.bookpost.domain.studio.emails.MemberMails;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.profile.Colour;
import dev.bookpost.domain.studio.profile.MailWords;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.profile.Studio.Brand;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.text.Localized;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.text.Typed;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** What a studio makes its own: the words of its mails to members, and the look of mails and pages. */
public record Branding(Transactions transactions, MailPreview preview) {

    /** See {@link Studio#words}. */
    public static final List<String> MAILS = List.of(
            BookingMails.CONFIRMED, BookingMails.TO_CONFIRM, BookingMails.RECEIVED, "booking-failed.REJECTED",
            "booking-failed.HOLD_EXPIRED", BookingMails.CHANGED, "booking-cancelled.MEMBER",
            "booking-cancelled.OPERATOR", BookingMails.REMINDER, MemberMails.WELCOME, MemberMails.INVITATION,
            MemberMails.PASSWORD_RESET, MemberMails.EMAIL_CHANGE, MemberMails.EMAIL_CHANGED);

    public static final int LARGEST_LOGO = 100_000;
    private static final int MAX_LOGO_PIXELS = 4_096;
    private static final int PNG_WIDTH_OFFSET = 16;
    private static final int PNG_HEIGHT_OFFSET = 20;
    private static final long START_OF_PNG = 0x89504E470D0A1A0AL;
    private static final long END_OF_PNG = 0x49454E44AE426082L;

    /** @return the HTML of a mail that says this */
    public String preview(Member reader, String mail, Locale locale, MailWords words) {
        Access.toRead(reader);
        Mail draft = transactions.call(tx -> tx.outbox().draft(sample(tx, reader, mail, locale, words)));
        return preview.show(draft, MailPreview.Part.HTML).orElseThrow(() -> new Refusal(Code.INVALID_REQUEST));
    }

    /** Mails this to the operator, and changes nothing. */
    public void test(Member operator, String mail, Locale locale, MailWords words) {
        Access.toChange(operator);
        MailWords clean = clean(mail, words);
        transactions.run(tx -> tx.outbox().add(sample(tx, operator, mail, locale, clean)));
    }

    private NewMail sample(Transaction tx, Member writer, String mail, Locale locale, MailWords words) {
        Studio studio = tx.resources().studio().with(mail, locale, words);
        Member reader = writer.withLocale(locale);
        return mail.startsWith("booking-")
                ? BookingMails.sample(mail, studio, reader)
                : MemberMails.sample(mail, studio, reader);
    }

    /** The words of the catalogue are not kept, so that they stay those of the catalogue. The check is given the locked studio. */
    public void write(Member operator, String mail, Locale locale, MailWords words, Consumer<Studio> check) {
        Access.toChange(operator);
        MailWords clean = clean(mail, words);
        MailWords own = clean.equals(MailWords.usual(mail, new Texts(locale))) ? null : clean;
        transactions.run(tx -> {
            Studio studio = tx.resources().lockStudio();
            check.accept(studio);
            tx.resources().save(studio.with(mail, locale, own));
        });
    }

    private static MailWords clean(String mail, MailWords typed) {
        List<String> known = MailWords.usual(mail, new Texts(Locale.ENGLISH)).placeholders();
        Faults faults = new Faults();
        Map.of("subject", typed.subject(), "first", typed.first(), "second", typed.second()).forEach((field, text) ->
                MailWords.placeholdersIn(text)
                        .filter(placeholder -> !known.contains(placeholder))
                        .forEach(unknown -> faults.unless(false, field, "fault.placeholder|" + unknown)));
        Function<String, String> line = text -> Typed.line(text, 200).orElseThrow();
        Function<String, String> paragraph = text -> Typed.lines(text, 2_000).orElseThrow();
        MailWords clean = new MailWords(
                faults.read("subject", typed.subject(), "", "fault.subject", line),
                faults.read("first", typed.first(), "", "fault.note", paragraph),
                faults.read("second", typed.second(), "", "fault.note", paragraph));
        faults.refuse();
        return clean;
    }

    /**
     * @param footer by language
     * @param logo a PNG file, for many mail programs show no SVG; null: it stays as it is; empty: it goes
     * @param check is given the locked studio, and can refuse the change
     */
    public void changeLook(Member operator, String colour, Map<String, String> footer, byte[] logo, Consumer<Studio> check) {
        Access.toChange(operator);
        Faults faults = new Faults();
        Colour newColour = faults.read("colour", colour, null, "fault.colour", code ->
                Optional.of(new Colour(code)).filter(Colour.WHITE::isReadableOn).orElseThrow());
        Localized newFooter = faults.read("footer", footer, Localized.NONE, "fault.texts", Localized::texts);
        boolean isPicture = logo != null && logo.length > 0;
        faults.unless(!isPicture || isPng(logo) && isWithinLimits(logo), "logo", "fault.logo").refuse();
        transactions.run(tx -> {
            Studio studio = tx.resources().lockStudio();
            check.accept(studio);
            String version = isPicture ? Integer.toHexString(Arrays.hashCode(logo))
                    : logo == null ? studio.brand().logo() : null;
            tx.resources().save(studio.with(new Brand(newColour, version, newFooter, studio.brand().words())));
            if (logo != null) {
                tx.resources().saveLogo(logo);
            }
        });
    }

    /** A small file can still decode to gigabytes in the reader's browser or email client. */
    private static boolean isWithinLimits(byte[] png) {
        return png.length <= LARGEST_LOGO && IntStream.of(PNG_WIDTH_OFFSET, PNG_HEIGHT_OFFSET)
                .map(ByteBuffer.wrap(png)::getInt)
                .allMatch(pixels -> pixels > 0 && pixels <= MAX_LOGO_PIXELS);
    }

    /** A whole file: the end is there too. */
    private static boolean isPng(byte[] file) {
        return file.length > PNG_HEIGHT_OFFSET + Long.BYTES && ByteBuffer.wrap(file).getLong() == START_OF_PNG
                && ByteBuffer.wrap(file).getLong(file.length - Long.BYTES) == END_OF_PNG;
    }

    /** Empty: the studio has none. */
    public Optional<byte[]> logo() {
        return transactions.call(tx -> tx.resources().logo()).filter(logo -> logo.length > 0);
    }
}
