package dev.bookpost.domain.outbox.health;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Reply;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the replies that failed emails have in common. */
@NullMarked
public final class CommonReplies {
    private static final int SAMPLE = 50;

    /** Addresses and ids, which differ between replies that mean the same. Enhanced status codes stay. */
    private static final Pattern VARYING = Pattern.compile("\\s(?![245]\\.\\d+\\.\\d+\\s)\\S*[\\d@]\\S*");

    private CommonReplies() {}

    /** Groups the replies that mean the same, with the largest group first. */
    public static Stream<List<String>> group(Stream<String> replies) {
        return group(replies, Function.identity());
    }

    /** Also takes what to compare in place of each reply. */
    static Stream<List<String>> group(Stream<String> replies, Function<String, String> meaning) {
        Map<String, String> keys = new HashMap<>();
        return replies
                .collect(Collectors.groupingBy(
                        reply -> keys.computeIfAbsent(
                                reply,
                                text -> VARYING.matcher(meaning.apply(text)).replaceAll("")),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .sorted(Comparator.comparingInt(alike -> -alike.size()));
    }

    /** Returns the commonest last failure in a sample of these emails, without addresses, or an empty string. */
    public static String commonest(List<UUID> ids, Function<List<UUID>, List<List<Attempt>>> logsOf) {
        Stream<String> replies = logsOf.apply(ids.stream().limit(SAMPLE).toList()).stream()
                .flatMap(log -> log.reversed().stream()
                        .filter(line -> line.code() / 100 != 2)
                        .limit(1))
                .map(CommonReplies::replyIn);
        return group(replies).findFirst().map(List::getFirst).orElse("");
    }

    /** A note quotes the reply after its first colon. */
    private static String replyIn(Attempt line) {
        String text = requireNonNullElse(line.text(), "");
        return new Reply(line.code(), line.recordsNoAttempt() ? text.substring(text.indexOf(':') + 1) : text)
                .redacted();
    }
}
