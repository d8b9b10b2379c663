package dev.bookpost.http.csv;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The columns that an import reads, with the English and Korean headings that identify them. */
@NullMarked
public enum MemberColumn {
    NAME("(full|member|customer|client|student|contact|display)?name|member|이름|성명|성함|(회원|고객|수강생)(명|이름|성명)"),
    FIRST_NAME("(first|given|fore)name"),
    LAST_NAME("(last|family|sur)name|성"),
    EMAIL("(member|customer|client|contact)?e?mail(address)?|(이|e|전자)?메일(주소)?|전자우편(주소)?"),
    PHONE("((mobile|cell|tele|contact)?phone|mobile|cell|tel)(number|no)?|contact(number|no)"
            + "|(휴대전화|전화|휴대폰|핸드폰|폰)(번호)?|연락처"),
    LANGUAGE("language|locale|언어");

    private static final int MAX_HEADING = 100;
    private final Pattern headings;

    MemberColumn(String headings) {
        this.headings = Pattern.compile(headings);
    }
    /** Ignores case, spacing, punctuation and remarks in parentheses. */
    static Optional<MemberColumn> of(String heading) {
        if (heading.length() > MAX_HEADING) {
            return Optional.empty();
        }
        String letters = Normalizer.normalize(heading, Normalizer.Form.NFKC)
                .toLowerCase(Locale.ROOT)
                .replaceAll("\\([^,;\t]*\\)|[^\\p{L}\\d]", "");
        return Stream.of(values())
                .filter(column -> column.headings.matcher(letters).matches())
                .findFirst();
    }
}
