package dev.bookpost.tests.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.atomikos.datasource.xa.XID;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.store.StoreFixture;
import java.sql.Connection;
import java.util.UUID;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.boot.jdbc.DatabaseDriver;

/** The library in an XA transaction of the driver itself, with no transaction manager or pool in between. */
@Tag("slow")
@OnDatabases
class XaTransactionContract extends StoreFixture {

    /** Several drivers leave auto-commit on during an XA transaction. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void enqueue_joins_an_xa_transaction_whatever_auto_commit_says(boolean commits) throws Exception {
        XADataSource driver = BeanUtils.instantiateClass(
                Class.forName(DatabaseDriver.fromJdbcUrl(database.url).getXaDataSourceClassName()), XADataSource.class);
        new BeanWrapperImpl(driver).setPropertyValue("url", database.url);
        XAConnection xa = driver.getXAConnection();
        Xid id = new XID(UUID.randomUUID().toString(), "branch", "shop");
        try (Connection connection = xa.getConnection()) {
            assertThatThrownBy(() -> outbox.enqueue(connection, welcome(ANN))).hasMessageContaining("auto-commit mode");

            xa.getXAResource().start(id, XAResource.TMNOFLAGS);
            outbox.enqueue(connection, welcome(ANN));
            xa.getXAResource().end(id, XAResource.TMSUCCESS);
            if (commits) {
                xa.getXAResource().commit(id, true);
            } else {
                xa.getXAResource().rollback(id);
            }
        } finally {
            xa.close();
        }

        assertThat(database.emailsTo(ANN)).isEqualTo(commits ? 1 : 0);
    }
}
