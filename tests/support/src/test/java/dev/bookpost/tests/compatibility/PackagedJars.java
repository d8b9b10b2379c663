package dev.bookpost.tests.compatibility;

import dev.bookpost.tests.install.Shell;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/** Finds the library's jars. They need the package phase. */
public final class PackagedJars {

    private PackagedJars() {}

    /** Asks the last build for the name, because jars of other versions may be left in the directory. */
    public static Path of(String module) throws IOException {
        Path target = Shell.PROJECT.resolve(Path.of("library", module, "target"));
        Properties build = new Properties();
        try (Reader file = Files.newBufferedReader(target.resolve("maven-archiver/pom.properties"))) {
            build.load(file);
        }
        return target.resolve(build.getProperty("artifactId") + "-" + build.getProperty("version") + ".jar");
    }
}
