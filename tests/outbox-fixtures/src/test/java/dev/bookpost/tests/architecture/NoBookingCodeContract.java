package dev.bookpost.tests.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.jdbc.Sql;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The tests of a module show that the outbox works without the booking service. Other tests go in tests/booking. */
abstract class NoBookingCodeContract {
    private static final String BOOKING_CODE = String.join(
            "|",
            ".*[.]studio[.].*",
            ".*[.]generated[.].*[.](Booking|Member|Resource|Studio).*",
            "dev.bookpost.db.Migrations");

    @Test
    void no_test_or_fixture_uses_the_booking_code_or_its_tables() {
        JavaClasses tests = new ClassFileImporter()
                .importUrls(Stream.of(getClass(), NoBookingCodeContract.class)
                        .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                        .toList());

        noClasses()
                .should()
                .dependOnClassesThat()
                .haveNameMatching(BOOKING_CODE)
                .orShould()
                .callMethod(TestDatabase.class, "create", String.class)
                .orShould()
                .callMethod(TestDatabase.class, "shared")
                .orShould()
                .callMethod(Sql.class, "sampleDatabase")
                .check(tests);
    }
}
