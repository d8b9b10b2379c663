package dev.bookpost.bootstrap.settings;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Reads a settings file, written either as Java properties or as shell assignments. Where the two syntaxes disagree
 * about a value, it reports the line. Messages never repeat a value, which may be a secret.
 */
@NullMarked
public final class SettingsFile {

    private static final int MAX_BYTES = 1 << 20;
    private static final Pattern ASSIGNMENT =
            Pattern.compile("(?s)(?<export>(?i:export)\\h+)?(?<name>[^=:\\h]*)\\h*[=:]?\\h*(?<value>.*)");
    private static final Pattern QUOTED =
            Pattern.compile("(?s)(?:'(?<single>[^']*)'|\"(?<double>(?:[^\"\\\\]++|\\\\.)*+)\")\\h*(?:(?<=\\h)#.*)?");
    private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(?:u\\p{XDigit}{4}|[\\p{Punct} ])");
    private static final Pattern COMMENT = Pattern.compile("\\h#.*");

    /** A value with its location, such as {@code bookpost.conf, line 3}. */
    public record Entry(String value, String location) {}

    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final List<String> errors = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    private SettingsFile() {}

    /** Parses the text of a file. The file name is used only in messages. */
    public static SettingsFile parse(String fileName, String text) {
        SettingsFile file = new SettingsFile();
        List<String> lines = text.lines()
                .map(line -> line.replaceFirst("^[\\h\\f\\uFEFF]+", ""))
                .toList();
        int next = 0;
        while (next < lines.size()) {
            String line = lines.get(next++);
            if (line.isEmpty() || line.startsWith("#") || line.startsWith("!")) {
                continue;
            }
            String location = fileName + ", line " + next;
            StringBuilder assignment = new StringBuilder();
            while (isContinued(line) && next < lines.size() && !isSetting(lines.get(next))) {
                assignment.append(line, 0, line.length() - 1);
                line = lines.get(next++);
            }
            file.add(assignment.append(line).toString(), location);
        }
        return file;
    }

    /**
     * Reads up to 1 MB of UTF-8, or of UTF-16 with a byte order mark.
     *
     * @throws IOException with a message for the user
     */
    public static String readText(Path path) throws IOException {
        byte[] bytes;
        try (InputStream file = Files.newInputStream(path)) {
            bytes = file.readNBytes(MAX_BYTES + 1);
        } catch (IOException e) {
            throw new IOException("Could not read " + path + ". Check that the file exists and is readable.", e);
        }
        if (bytes.length > MAX_BYTES) {
            throw new IOException(path + " is larger than the limit of 1 MB.");
        }
        int mark = bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar();
        Charset charset = mark == 0xFEFF || mark == 0xFFFE ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
        CharBuffer decoded = CharBuffer.allocate(bytes.length);
        boolean malformed = charset.newDecoder()
                .decode(ByteBuffer.wrap(bytes), decoded, true)
                .isError();
        String text = decoded.flip().toString();
        if (malformed || text.indexOf(0) >= 0) {
            long line = 1
                    + text.chars().takeWhile(c -> c != 0).filter(c -> c == '\n').count();
            throw new IOException(path + ", line " + line + ": This is not UTF-8 text. Save the file as UTF-8.");
        }
        return text.replaceFirst("^\\uFEFF", "");
    }

    private static boolean isContinued(String line) {
        return line.replace("\\\\", "").endsWith("\\");
    }

    private static boolean isSetting(String line) {
        return line.matches("(?is)(export\\h+)?bookpost_\\w+\\h*=.*");
    }

    private void add(String line, String location) {
        Matcher assignment = ASSIGNMENT.matcher(line);
        if (!assignment.matches() || !assignment.group("name").matches("(?i)bookpost[_.-][\\w.-]+")) {
            warnings.add(location + ": Ignored. Write settings like BOOKPOST_HTTP_PORT=8080.");
            return;
        }
        String name = assignment.group("name").replaceAll("[.-]", "_").toUpperCase(Locale.ROOT);
        String written = assignment.group("value");
        boolean shell = assignment.group("export") != null;
        Matcher quoted = QUOTED.matcher(written);
        String value;
        if (quoted.matches()) {
            value = quoted.group("single") != null
                    ? quoted.group("single")
                    : quoted.group("double").replaceAll("\\\\([\"\\\\$`])", "$1");
        } else {
            value = unquotedValue(shell ? COMMENT.matcher(written).replaceFirst("") : written, location + ": " + name);
        }
        Entry earlier = entries.put(name, new Entry(value, location));
        if (earlier != null && !earlier.value().equals(value)) {
            warnings.add(location + ": " + name + " replaces the value from " + earlier.location() + ".");
        }
    }

    private String unquotedValue(String written, String subject) {
        if (ESCAPE.matcher(written).replaceAll("").contains("\\")) {
            errors.add(subject + " has a backslash that would be lost. Double it, or put the value in single quotes.");
            return "";
        }
        if (written.matches("(?s)[\"'“‘].*")) {
            warnings.add(subject + " starts with an unmatched or curly quote, which is read as part of the value.");
        } else if (COMMENT.matcher(written).find()) {
            warnings.add(subject + " includes the text after #. Put comments on their own line.");
        }
        String value = ESCAPE.matcher(written).replaceAll(escape -> Matcher.quoteReplacement(unescape(escape.group())));
        return value.replaceFirst("(?<!\\h)\\h++\\z", "").strip();
    }

    private static String unescape(String escape) {
        return escape.charAt(1) == 'u'
                ? Character.toString(Integer.parseInt(escape.substring(2), 16))
                : escape.substring(1);
    }

    /** Returns the values by upper-case name. */
    public Map<String, Entry> entries() {
        return Collections.unmodifiableMap(entries);
    }

    /** Returns a message for each line that could not be read. */
    public List<String> errors() {
        return List.copyOf(errors);
    }

    /** Returns a message for each line that may not mean what its author intended. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }
}
