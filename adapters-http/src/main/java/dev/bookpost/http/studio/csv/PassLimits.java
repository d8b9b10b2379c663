package dev.bookpost.http.studio.csv;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Recognises what a member list says against a pass, such as a refund, and the columns that might say so.
 *
 * <p>By default, {@code Status: Refunded}, an unknown status and the note "Refunded in March" give no pass.
 * {@code Payment: PayPal}, the note "Frozen shoulder" and the name "Bia Paz (refunded)" give one. The preview asks
 * about all of these. The API cannot ask, so it uses the default and reports a warning.
 */
@NullMarked
final class PassLimits {
    private static final String ENDED_EN =
            "refund(ed)?|expired|cancell?ed|terminated|frozen|suspended|paused|inactive|void(ed)?|revoked|transferred|chargeback";
    private static final String ENDED_KO = "환불|만료|정지|해지|취소|휴회|양도|탈퇴|종료|홀딩|중지";
    /** A status word anywhere. It is a reason to ask, but not to withhold a pass. */
    private static final Pattern MENTION = Pattern.compile(
            "(?i)(?<![\\w@.-])(" + ENDED_EN + "|on hold)(?![\\w@])|(" + ENDED_KO + ")(?! ?(예정|임박|일|불가))");

    /** A clause that is about the pass: "Pass expired" or "Refunded in March", but not "Frozen shoulder" or 정지은. */
    private static final Pattern STATEMENT = Pattern.compile(
            "(?i)(^|[.,;:(\\n])[\\d /년월일-]{0,20}((the|pass|membership|account|payment|is|was|fully|이용권|수강권|회원권|결제|카드|전액|기간|일시) ?){0,4}"
                    + "(" + ENDED_EN + "|on hold|(" + ENDED_KO
                    + ") ?(완료|처리|됨|함|중)?)( ?($|[.,;:()\\n])| (in|on|since|until) | \\d+[./-]\\d)");

    /** Three syllables that start like a status, such as 정지은, are a name unless they end like one, as 정지중 does. */
    private static final Pattern KOREAN_NAME = Pattern.compile("(?<![가-힣])(정지|양도)[가-힣&&[^중됨함]](?![가-힣])");

    private static final Pattern PUNCTUATION = Pattern.compile("\\p{P}");

    private static final Pattern PERSON_HEADING = Pattern.compile(
            "(teacher|instructor|trainer|coach|guardian|parent)(name)?|(담당)?(강사|선생님|트레이너|코치|담당자?|보호자|추천인)(명|이름)?");
    private static final Pattern PAYMENT_HEADING =
            Pattern.compile("payment(status|state)?|billing(status)?|paid|(결제|납부|수납|입금)(상태|여부)?");

    /** These columns may hold a means of payment instead of a status, and no list of those is complete. */
    private static final Pattern VAGUE_PAYMENT_HEADING = Pattern.compile("payment|billing|paid|결제|납부|수납|입금");

    private static final Pattern UNPAID = Pattern.compile(
            "(?i)^[(-]\\P{L}*\\d|\\b(not|unpaid|(over)?due|arrears|pending|failed|declined|bounced|disputed|reversed|charged back)\\b|미납|미수|미결제|미입금|연체|실패|대기");

    /** An amount, a date, a means of payment or a word for "done". */
    private static final Pattern PAID = Pattern.compile(
            "(?i)[^\\p{L}(-]*\\d\\P{L}*원?|((credit|debit) )?card|cash|(bank )?transfer|direct debit|monthly|yearly|completed?|succeeded|paid in full|(신용|체크)?카드|현금|(계좌|자동)? ?이체|(결제|납부|수납|입금)? ?완료|완납");

    private static final Pattern STARTS_LATER =
            Pattern.compile("(?i)upcoming|scheduled|not started|unused|미사용|(이용|사용|수강|시작) ?(예정|대기|전)");
    private static final Pattern ENDED_HEADING = Pattern.compile(
            "(is)?(" + ENDED_EN + "|onhold)|refund(ed)?(date|on|amount)|(" + ENDED_KO + ")여부|(환불|해지|탈퇴|양도)(일|일자|금액)?");
    private static final Pattern STATUS_HEADING =
            Pattern.compile("(pass|member|membership|account|client)?status|(is)?active|(이용권|수강권|회원권|회원|이용)?상태");
    private static final Pattern NO = Pattern.compile("(?i)n|no|false|x|n/a|none|아니[오요]|없음|[0.,\\p{Pd}]+");
    private static final Pattern IN_USE = Pattern.compile(
            "(?i)active|valid|current|ok|paid|new|in use|y|yes|true|o|1|예|정상|유효|활성|신규|(이용|사용|수강|진행) ?(중|가능)|만료 ?(예정|임박)");
    private static final Pattern LIMIT_HEADING =
            Pattern.compile("(?i)valid|\\bexp(ir|\\b)|until|period|duration|기간|기한|유효|만료|종료");
    private static final Pattern HARMLESS_DATE = Pattern.compile(
            "(?i)birth|\\bdob\\b|join|since|creat|regist|sign|updat|modif|added|last|first|purchas|생년|생일|가입|등록|최근|마지막|방문|결제|구매|수정");
    private static final Pattern PRODUCT_HEADING =
            Pattern.compile("(pass|package|plan|product|membership)(name|type)?|(이용권|수강권|회원권|상품)(명|이름|종류)?");

    /** Part of a postal address, whose values can look like a date (12-3-15) or a status (Frozen Lake Road). */
    private static final Pattern ADDRESS_HEADING = Pattern.compile(
            ".*(addr(ess)?(line)?|street|city|town|suburb|province|region|county|country|zip(code)?|post(al)?code|주소|우편번호)");

    /** Accounting programs put a state such as CA here, and subscription services a status such as "past due". */
    private static final Pattern BILLING_STATE = Pattern.compile("(?i)billing\\P{L}*state\\P{L}*");

    private PassLimits() {}

    static boolean isStatus(String heading) {
        String letters = letters(heading);
        return STATUS_HEADING.matcher(letters).matches()
                || PAYMENT_HEADING.matcher(letters).matches()
                || ENDED_HEADING.matcher(letters).matches();
    }

    /** Whether a cell in a column of free text has a word such as "refunded", whatever it refers to. */
    static boolean mentionsEnd(String heading, String cell) {
        String letters = letters(heading);
        return MENTION.matcher(plain(cell)).find()
                && !PERSON_HEADING.matcher(letters).matches()
                && !ADDRESS_HEADING.matcher(letters).matches();
    }

    /** Whether a "Billing State" is a subscription's status, because the file has no billing address that it could be part of. */
    static boolean isBillingStatus(String heading, String cell, List<String> allHeadings) {
        return BILLING_STATE.matcher(heading).matches()
                && !cell.matches("[A-Z]{0,3}")
                && allHeadings.stream()
                        .map(PassLimits::letters)
                        .noneMatch(other -> other.startsWith("billing")
                                && ADDRESS_HEADING.matcher(other).matches());
    }

    /** Whether a name comes with a status word, as in "Bia Paz - cancelled". It is only ever a reason to ask. */
    static boolean mentionsEndBesideName(String cell) {
        String words = PUNCTUATION.matcher(plain(cell)).replaceAll(" ");
        return MENTION.matcher(KOREAN_NAME.matcher(words).replaceAll("")).find();
    }

    /** Whether the pass is left out unless staff add it. Under a heading such as Status, an unknown value counts too. */
    static boolean rulesOut(String heading, String typed) {
        String cell = plain(typed);
        if (cell.isEmpty() || cell.equals("-")) {
            return false;
        }
        String letters = letters(heading);
        if (ENDED_HEADING.matcher(letters).matches()) {
            return !NO.matcher(cell).matches();
        }
        if (BILLING_STATE.matcher(heading).matches()) {
            return !saysUsable("billing", cell);
        }
        if (!isStatus(heading)) {
            return mentionsEnd(heading, cell) && STATEMENT.matcher(cell).find();
        }
        if (VAGUE_PAYMENT_HEADING.matcher(letters).matches() && !saysUnpaid(cell)) {
            return false;
        }
        return !saysUsable(letters, cell);
    }

    /** Whether staff are asked about the pass even if the cell does not rule it out. */
    static boolean castsDoubt(String heading, String cell) {
        String letters = letters(heading);
        return VAGUE_PAYMENT_HEADING.matcher(letters).matches()
                ? !letters(cell).isEmpty() && !saysUsable(letters, plain(cell))
                : mentionsEnd(heading, cell);
    }

    private static boolean saysUnpaid(String cell) {
        return MENTION.matcher(cell).find()
                || UNPAID.matcher(cell).find()
                || NO.matcher(cell).matches();
    }

    private static boolean saysUsable(String headingLetters, String cell) {
        Pattern alsoUsable = PAYMENT_HEADING.matcher(headingLetters).matches() ? PAID : STARTS_LATER;
        return IN_USE.matcher(cell).matches() || alsoUsable.matcher(cell).matches();
    }

    /** Whether a column that was not recognised could be when the passes end. */
    static boolean mayBeExpiry(String heading, List<String> samples) {
        long dates = samples.stream()
                .filter(cell -> !cell.matches("[\\d.,]{1,7}")
                        && !SpreadsheetDate.readings(cell.replaceFirst(".*~", ""))
                                .isEmpty())
                .count();
        return !samples.isEmpty()
                && !ADDRESS_HEADING.matcher(letters(heading)).matches()
                && (LIMIT_HEADING.matcher(heading).find()
                        || (2 * dates > samples.size()
                                && !HARMLESS_DATE.matcher(heading).find()));
    }

    /** Whether a column names the kind of pass, which may be for some resources only. */
    static boolean namesProduct(String heading) {
        return PRODUCT_HEADING.matcher(letters(heading)).matches();
    }

    /** Ignores full-width letters and a final period. */
    private static String plain(String text) {
        String normal = Normalizer.normalize(text, Normalizer.Form.NFKC);
        return normal.endsWith(".") ? normal.substring(0, normal.length() - 1) : normal;
    }

    private static String letters(String heading) {
        return plain(heading).toLowerCase(Locale.ROOT).replaceAll("\\P{L}", "");
    }
}
