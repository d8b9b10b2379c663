package dev.bookpost.bench;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** An order confirmation with random lines, so that it compresses about as well as a real one. Every fourth is in Korean. */
@NullMarked
record VariedEmail(String to, String subject, String text, String html) {

    private static final String ROW = """
            <tr><td style="padding:%dpx 0;border-bottom:1px solid #e5e7eb;font-family:Helvetica,Arial,sans-serif">
            <a href="https://shop.example/p/%x" style="color:#1d4ed8">%s</a></td><td align="right">%d.%02d</td></tr>
            """;

    /** Returns the same emails at each call. The text and the HTML of each have about this many characters together. */
    static List<VariedEmail> ofSize(int characters) {
        return IntStream.range(0, 20).mapToObj(seed -> create(seed, characters)).toList();
    }

    private static VariedEmail create(int seed, int characters) {
        Random random = new Random(seed);
        boolean isKorean = seed % 4 == 0;
        List<String> words =
                IntStream.range(0, 500).mapToObj(i -> word(random, isKorean)).toList();
        StringBuilder text = new StringBuilder();
        StringBuilder html = new StringBuilder("<table>\n");
        while (text.length() + html.length() < characters) {
            String line = random.ints(3 + random.nextInt(6), 0, words.size())
                    .mapToObj(words::get)
                    .collect(Collectors.joining(" "));
            text.append(line).append('\n');
            html.append(ROW.formatted(
                    4 + random.nextInt(8), random.nextLong(), line, random.nextInt(300), random.nextInt(100)));
        }
        return new VariedEmail(
                "customer" + seed + "@mail.example", "Order " + words.getFirst(), text.toString(), html + "</table>");
    }

    private static String word(Random random, boolean isKorean) {
        IntStream letters =
                isKorean ? random.ints(1 + random.nextInt(3), '가', '힣') : random.ints(2 + random.nextInt(8), 'a', 'z');
        return letters.mapToObj(Character::toString).collect(Collectors.joining());
    }
}
