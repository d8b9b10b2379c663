package dev.bookpost.tests.docs;

import dev.bookpost.tests.install.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A Markdown file of the project. */
record Page(Path file, String text) {

    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *(```|~~~)([^\n]*)\n(.*?)^ *\\1$");

    /** A fenced block of code, with the line of the page on which its code starts. */
    record Block(String language, int line, String code) {}

    static Page read(Path file) throws IOException {
        return new Page(file, Files.readString(file));
    }

    /** Returns the pages in the project's root and under docs, and the READMEs of the example and the benchmarks. */
    static List<Page> all() throws IOException {
        List<Page> pages = new ArrayList<>();
        for (String folder : List.of("", "docs", "library/examples/reservations", "tests", "tests/bench")) {
            int depth = folder.equals("docs") ? Integer.MAX_VALUE : 1;
            try (Stream<Path> files = Files.walk(Shell.PROJECT.resolve(folder), depth)) {
                for (Path file :
                        files.filter(each -> each.toString().endsWith(".md")).toList()) {
                    pages.add(read(file));
                }
            }
        }
        return pages;
    }

    String name() {
        return Shell.PROJECT.relativize(file).toString();
    }

    List<Block> blocks() {
        return BLOCK.matcher(text)
                .results()
                .map(block -> new Block(
                        block.group(2),
                        (int) text.substring(0, block.start(3)).lines().count() + 1,
                        block.group(3)))
                .toList();
    }

    /** Returns the text outside the blocks of code. */
    String prose() {
        return BLOCK.matcher(text).replaceAll("");
    }

    /** Returns the targets of the links and pictures that stay inside the project. */
    List<String> links() {
        return find("(?<=]\\(|src=\")(?!https?:)[^)\"]+").toList();
    }

    /** Returns the anchors that GitHub gives the headings. */
    List<String> anchors() {
        return find("(?m)^#+ .*")
                .map(heading -> heading.toLowerCase(Locale.ROOT)
                        .replaceAll("^#+ |[^\\w -]", "")
                        .replace(' ', '-'))
                .toList();
    }

    private Stream<String> find(String regex) {
        return Pattern.compile(regex).matcher(prose()).results().map(MatchResult::group);
    }
}
