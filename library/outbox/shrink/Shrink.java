import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Removes the classes and members of jOOQ that the library never uses from its shaded jar. The JVM would otherwise link thousands of
 * their default methods at each start. Jackson loses only the names of its local variables. Every other entry keeps its bytes, order and time, so the build stays reproducible.
 */
final class Shrink {

    private static final String JOOQ = "dev/bookpost/shaded/jooq/";
    private static final String JACKSON = "dev/bookpost/shaded/jackson/";
    private static final short JAVA_21 = 65;
    private static final int VERSION_OFFSET = 6;

    private Shrink() {}

    /** Takes the jar to replace, the file of rules, and a folder for temporary files. */
    public static void main(String[] arguments) throws Exception {
        Path jar = Path.of(arguments[0]);
        Path work = Files.createDirectories(Path.of(arguments[2]));
        Path jdk = work.resolve("jdk.jar");
        Path used = work.resolve("used.jar");
        Path verified = work.resolve("verified.jar");
        Path result = work.resolve("result.jar");
        copyJdkClasses(jdk);
        // ProGuard's options cannot quote every path, so they name these system properties as <jar>, <jdk> and so on.
        Map<String, Path> files =
                Map.of("jar", jar, "jdk", jdk, "used", used, "verified", verified, "rules", Path.of(arguments[1]));
        String libraries = "-libraryjars <jdk> -libraryjars <jar>(!" + JOOQ + "**,!" + JACKSON
                + "**,dev/bookpost/shaded/**.class)";
        runProGuard(
                files,
                "-injars <jar>(" + JOOQ + "**.class," + JACKSON
                        + "**.class,!dev/bookpost/shaded/**,dev/bookpost/**.class)",
                "-outjars <used>(" + JOOQ + "**," + JACKSON + "**)",
                libraries,
                "-include <rules> -dontpreverify");
        // Shrinking drops the stack maps. Computing them for our own classes too would need all their dependencies.
        runProGuard(files, "-injars <used> -outjars <verified>", libraries, "-dontshrink -dontobfuscate");
        replaceClasses(jar, verified, result);
        Files.move(result, jar, StandardCopyOption.REPLACE_EXISTING);
    }

    /**
     * ProGuard must see which methods the JDK can call, and not every JDK has a jmods folder. It reads only their signatures, so
     * the classes are labelled as Java 21, in case the JDK is newer than ProGuard.
     */
    private static void copyJdkClasses(Path target) throws IOException {
        Path modules = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(target))) {
            out.setLevel(0);
            for (String module : List.of("java.base", "java.logging", "java.sql", "java.xml")) {
                Path root = modules.resolve(module);
                for (Path file : publicClasses(root)) {
                    out.putNextEntry(new ZipEntry(root.relativize(file).toString()));
                    out.write(ByteBuffer.wrap(Files.readAllBytes(file))
                            .putShort(VERSION_OFFSET, JAVA_21)
                            .array());
                }
            }
        }
    }

    private static List<Path> publicClasses(Path module) throws IOException {
        try (Stream<Path> files = Files.walk(module)) {
            return files.filter(file -> module.relativize(file).toString().matches("(javax?|org)/.*\\.class"))
                    .toList();
        }
    }

    /** ProGuard is licensed under the GPL, so it is started as a command, and no code of ours links to it. */
    private static void runProGuard(Map<String, Path> files, String... options) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        files.forEach((name, file) -> command.add("-D" + name + "=" + file));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), "proguard.ProGuard"));
        command.addAll(List.of(options));
        // An earlier result is never up to date, and jOOQ refers to many optional libraries that are missing.
        command.add("-forceprocessing -dontoptimize -dontwarn -dontnote");
        int status = new ProcessBuilder(command).inheritIO().start().waitFor();
        if (status != 0) {
            throw new IllegalStateException("ProGuard ended with status " + status);
        }
    }

    private static void replaceClasses(Path jar, Path used, Path result) throws IOException {
        try (ZipFile whole = new ZipFile(jar.toFile());
                ZipFile shrunk = new ZipFile(used.toFile());
                ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(result))) {
            for (ZipEntry original : Collections.list(whole.entries())) {
                String name = original.getName();
                ZipFile source =
                        (name.startsWith(JOOQ) || name.startsWith(JACKSON)) && name.endsWith(".class") ? shrunk : whole;
                ZipEntry kept = source.getEntry(name);
                if (kept != null) {
                    ZipEntry copy = new ZipEntry(name);
                    copy.setTimeLocal(original.getTimeLocal());
                    out.putNextEntry(copy);
                    try (InputStream bytes = source.getInputStream(kept)) {
                        bytes.transferTo(out);
                    }
                }
            }
        }
    }
}
