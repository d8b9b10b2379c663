package dev.bookpost.http.studio.csv;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What an English or Korean heading says about its column.
 *
 * @param certain false if the heading could mean something else, so that a better column takes precedence
 */
@NullMarked
record Heading(ColumnMeaning meaning, boolean certain) {
    static final Heading UNKNOWN = new Heading(ColumnMeaning.IGNORED, true);

    private static final int MAX_LENGTH = 100;
    private static final String VISITS = "(visits?|sessions?|class(es)?|lessons?|credits?)";
    private static final Map<ColumnMeaning, Pattern> HEADINGS = Map.of(
            ColumnMeaning.NAME,
            Pattern.compile("(full|member|customer|client|student|contact|display)?name|이름|성명|성함|(회원|고객|수강생)(명|이름|성명)"),
            ColumnMeaning.FIRST_NAME,
            Pattern.compile("(first|given|fore)name"),
            ColumnMeaning.LAST_NAME,
            Pattern.compile("(last|family|sur)name|성"),
            ColumnMeaning.EMAIL,
            Pattern.compile("(member|customer|client|contact|primary)?e?mail(address|1|1value)?"
                    + "|(이|e|전자)?메일(주소)?|전자우편(주소)?"),
            ColumnMeaning.PHONE,
            Pattern.compile("((mobile|cell|tele|contact|primary|home|work|business)?phone|mobile|cell|tel)"
                    + "(number|no|\\d|\\dvalue)?|contact(number|no)|(휴대전화|(집|자택|회사|직장)?전화|휴대폰|핸드폰|폰)(번호)?|연락처\\d?"),
            ColumnMeaning.LANGUAGE,
            Pattern.compile("language|locale|언어"),
            ColumnMeaning.VISITS,
            Pattern.compile("remaining" + VISITS + "?|" + VISITS + "(left|remaining|balance)|credits|passbalance"
                    + "|(이용권|수강권)?(잔여|남은)(횟수|회차|회수|수업|이용권)|잔여"),
            ColumnMeaning.EXPIRY,
            Pattern.compile(
                    "(pass|membership|package)?((exp|expiry|expires?|expiration|ends?)(date|on|at)?|lastday)"
                            + "|(valid|good)(until|to|till|through|thru)|(이용권|수강권|회원권)?((만료|종료|만기)(예정)?(일|일자|날짜)?|(유효|사용)기한|유효기간)"),
            ColumnMeaning.FIRST_DAY,
            Pattern.compile(
                    "(pass|membership|package)?starts?(date|on)|validfrom|firstday|(이용권|수강권|회원권)?(시작|개시)(일|일자|날짜)"),
            ColumnMeaning.RESOURCES,
            Pattern.compile("valid(only)?for|사용범위"));
    private static final Pattern PERSON = Pattern.compile("member|customer|client|student|회원");

    private static final Pattern REMARK = Pattern.compile("\\([^,;\t]*\\)");
    private static final Pattern OTHER_SUBJECT =
            Pattern.compile("emergency|guardian|parent|mother|father|spouse|partner"
                    + "|kin\\b|teacher|instructor|doctor|opt|consent|verified|y/n|yes|비상|긴급|보호자|부모|강사|동의|수신|여부");
    private static final Pattern HARMLESS = Pattern.compile(
            "\\((required|optional|mobile|cell|home|work|primary|full|필수|선택|본인|한글|휴대폰|핸드폰|자택|집|회|[ymd\\P{L}]*)\\)");
    private static final Pattern NOT_LETTERS = Pattern.compile("[^\\p{L}\\d?]");
    private static final Pattern MOBILE = Pattern.compile("(?i)mobile|cell|휴대|핸드");
    private static final Pattern LANDLINE = Pattern.compile("(?i)home|work|business|집|자택|회사|직장");

    /** Ignores case, spacing and punctuation, but "Member #" is a number and "Email?" is a question. */
    static Heading of(String text) {
        if (text.length() > MAX_LENGTH) {
            return UNKNOWN;
        }
        String plain = HARMLESS.matcher(
                        Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT))
                .replaceAll("");
        Matcher remark = REMARK.matcher(plain);
        boolean hasRemark = remark.find();
        if (hasRemark && OTHER_SUBJECT.matcher(remark.group()).find()) {
            return UNKNOWN;
        }
        String letters = NOT_LETTERS
                .matcher(remark.replaceAll("").replaceAll("(?<=.)#", "no"))
                .replaceAll("");
        if (PassLimits.isStatus(text)) {
            return new Heading(ColumnMeaning.STATUS, true);
        }
        if (PERSON.matcher(letters).matches()) {
            return new Heading(ColumnMeaning.NAME, false);
        }
        return Stream.of(ColumnMeaning.values())
                .filter(meaning -> HEADINGS.containsKey(meaning)
                        && HEADINGS.get(meaning).matcher(letters).matches())
                .findFirst()
                .map(meaning -> new Heading(meaning, !hasRemark))
                .orElse(UNKNOWN);
    }

    /** Orders phone columns: mobile numbers first, and home or work numbers last. */
    static int phoneRank(String text) {
        if (MOBILE.matcher(text).find()) {
            return 0;
        }
        return LANDLINE.matcher(text).find() ? 2 : 1;
    }
}
