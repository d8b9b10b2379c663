package dev.bookpost.tests.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.regex.Pattern;

/** Bookpost's compiled classes without the tests. They are imported once, because that takes seconds. */
public final class ProductionClasses {
    private static final Pattern TEST_MODULES = Pattern.compile(".*/tests/(?!bench/)[a-z-]+/target/.*");

    public static final JavaClasses ALL = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(location -> !location.matches(TEST_MODULES))
            .importPackages("dev.bookpost");

    private ProductionClasses() {}

    /** Tells whether jOOQ or jte generated the class. */
    public static boolean isGenerated(JavaClass type) {
        return type.getName().matches(".*(\\.generated\\.|\\.Jte\\w+Generated).*");
    }
}
