package dev.bookpost.tests.databases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import java.util.UUID;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MariaDbTest extends MysqlContracts {

    @Override
    MysqlServer server() {
        return MysqlServer.shared(MysqlServer.Product.MARIADB);
    }

    @Nested
    class WithEmptyStringsAsNull extends ErasureContract {
        @Override
        String createDatabase() {
            return server().createDatabase() + "&sessionVariables=sql_mode='STRICT_ALL_TABLES,EMPTY_STRING_IS_NULL'";
        }

        @Test
        void an_empty_reply_is_stored() {
            UUID id = dead(welcome(ANN), Reason.NO_SUCH_ADDRESS, "");
            database.store.mailboxStatus().recordFailure("");

            assertThat(status(id).state()).isEqualTo(MailState.DEAD);
            assertThat(outbox.liftSuppression(ANN)).isTrue();
        }
    }
}
