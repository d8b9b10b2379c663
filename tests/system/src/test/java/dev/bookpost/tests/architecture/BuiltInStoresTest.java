package dev.bookpost.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.internal.desk.InternalDesk;
import dev.bookpost.domain.outbox.internal.desk.SuppressionRepository;
import dev.bookpost.domain.outbox.internal.resend.LossRepository;
import dev.bookpost.domain.outbox.internal.resend.ResendRepository;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The released ports have defaults, so that other people's stores keep compiling. A built-in store that forgot such a method would
 * compile too, and silently give empty answers.
 */
class BuiltInStoresTest {

    @ParameterizedTest
    @CsvSource({
        "JooqOutboxStore, MysqlOutboxStore",
        "JooqOutboxRepository, MysqlOutboxRepository",
        "JooqOperatorRepository, MysqlOperatorRepository",
        "JooqProblems, MysqlProblems",
        "JooqWaits, MysqlWaits",
        "JooqDeliveries, MysqlDeliveries",
        "JooqBounceRepository, MysqlBounceRepository",
        "JooqAlertRepository, MysqlAlertRepository"
    })
    void both_stores_override_the_same_defaults(String postgres, String mysql) throws ClassNotFoundException {
        assertThat(inheritedDefaults("dev.bookpost.persistence.outbox.internal.mysql." + mysql))
                .isEqualTo(inheritedDefaults("dev.bookpost.persistence.outbox." + postgres));
    }

    @Test
    void the_internal_desk_has_no_defaults() {
        assertThat(List.of(
                        InternalDesk.class, SuppressionRepository.class, LossRepository.class, ResendRepository.class))
                .flatMap(port -> List.of(port.getMethods()))
                .noneMatch(Method::isDefault);
    }

    private static List<String> inheritedDefaults(String className) throws ClassNotFoundException {
        return Stream.of(Class.forName(className).getMethods())
                .filter(Method::isDefault)
                // On MySQL, the library runs this check itself, in MysqlWriteCheck.
                .filter(method -> !method.getName().equals("requireWritable"))
                .map(Method::toString)
                .sorted()
                .toList();
    }
}
