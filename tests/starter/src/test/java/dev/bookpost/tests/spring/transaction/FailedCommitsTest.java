package dev.bookpost.tests.spring.transaction;

import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.spring.job.Rollbacks;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** PostgreSQL can refuse a commit, or turn it into a rollback without an error. */
@Tag("slow")
@OnDatabases(Dbms.POSTGRESQL)
class FailedCommitsTest extends RollbackFixture {

    @ParameterizedTest
    @EnumSource(names = {"JDBC", "JPA"})
    void a_failed_commit_sends_only_if_nobody_knows_its_result(TransactionHost.Kind kind) {
        assertThatNoException().isThrownBy(() -> {
            Rollbacks.checkFailedCommit(contexts.get(kind), "raise unique_violation", "ROLLED_BACK");
            Rollbacks.checkFailedCommit(contexts.get(kind), "perform pg_terminate_backend(pg_backend_pid())", "SENT");
        });
    }

    @ParameterizedTest
    @EnumSource(TransactionHost.Kind.class)
    void a_commit_that_postgresql_turns_into_a_rollback_sends_nothing(TransactionHost.Kind kind) {
        assertThatNoException().isThrownBy(() -> Rollbacks.checkSwallowedError(contexts.get(kind)));
    }
}
