package dev.bookpost.application.studio.importing;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * What an import may do beyond adding people and filling empty fields.
 *
 * @param names what a different name at a known address means
 * @param replace whether stored phone numbers and languages are replaced
 * @param byLine answers for single lines, which take precedence
 * @param passes whether to add the pass of a line that staff were asked about
 */
@NullMarked
public record ImportChoices(Answer names, boolean replace, Map<Long, Answer> byLine, Map<Long, Boolean> passes) {

    /** What the page does when nothing is ticked, and so what the API does. */
    public static final ImportChoices DEFAULTS = new ImportChoices(Answer.FAMILY, false, Map.of(), Map.of());

    /** An answer to a {@link Question}. */
    public enum Answer {
        FAMILY,
        SAME_PERSON,
        RENAME,
        ADD,
        SKIP
    }

    /** What the preview asks about a line. */
    public enum Question {
        /** Is this the owner of the address under another name? */
        NAME,
        /** Is this a person? */
        PERSON;

        public List<Answer> answers() {
            return this == NAME
                    ? List.of(Answer.FAMILY, Answer.SAME_PERSON, Answer.RENAME)
                    : List.of(Answer.ADD, Answer.SKIP);
        }
    }

    Answer aboutName(ImportLine line) {
        Answer own = byLine.getOrDefault(line.number(), names);
        return Question.NAME.answers().contains(own) ? own : names;
    }

    boolean includes(ImportLine line) {
        Answer answer = byLine.get(line.number());
        return switch (line.kind()) {
            case PERSON -> true;
            case NAME_ONLY -> answer != Answer.SKIP;
            case HEADING -> answer == Answer.ADD;
        };
    }

    boolean addsPass(ImportLine line) {
        return !line.asksAboutPass() || passes.getOrDefault(line.number(), !line.objectsToPass());
    }
}
