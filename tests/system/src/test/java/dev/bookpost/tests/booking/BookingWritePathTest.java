package dev.bookpost.tests.booking;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import dev.bookpost.application.studio.lifecycle.BookingLifecycle;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository;
import dev.bookpost.tests.architecture.ProductionClasses;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BookingWritePathTest {
    private static final Set<String> WRITES = Set.of("add", "save", "move", "revise", "eraseNotes");
    private static final ArchRule ONE_WRITER = noClasses()
            .that()
            .doNotBelongToAnyOf(BookingLifecycle.class)
            .should()
            .accessTargetWhere(DescribedPredicate.describe(
                    "a booking is written",
                    access -> access.getTargetOwner().isAssignableTo(BookingRepository.class)
                            && WRITES.contains(access.getName())));

    record Caller(BookingRepository bookings) {
        void write(Booking booking) {
            bookings.save(booking);
        }
    }

    record Referrer(BookingRepository bookings) {
        Consumer<Booking> writer() {
            return bookings::save;
        }
    }

    @Test
    void only_the_lifecycle_writes_bookings() {
        ONE_WRITER.check(ProductionClasses.ALL);
    }

    @Test
    void the_rule_knows_every_write_method() {
        assertThat(BookingRepository.class.getMethods())
                .filteredOn(method -> method.getReturnType() == void.class
                        && !method.getName().startsWith("lock"))
                .extracting(method -> method.getName())
                .hasSameElementsAs(WRITES);
    }

    @ParameterizedTest
    @ValueSource(classes = {Caller.class, Referrer.class})
    void any_other_writer_breaks_the_rule(Class<?> writer) {
        assertThat(ONE_WRITER
                        .evaluate(new ClassFileImporter().importClasses(writer))
                        .hasViolation())
                .isTrue();
    }
}
