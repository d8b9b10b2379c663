package dev.bookpost.db.schema;

import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Checks what a first migration needs, because PostgreSQL's "permission denied" does not say what to ask for. */
@NullMarked
final class RequiredPrivileges {

    private static final String INSUFFICIENT_PRIVILEGE = "42501";
    private static final String LACKS_CREATE = " where not has_database_privilege(current_database(), 'create')";

    private RequiredPrivileges() {}

    static void toCreateSchema(MaintenanceTransaction transaction, String schema) throws SQLException {
        refuseIfAny(transaction.query(
                "select format(?, current_user, ?::text)" + LACKS_CREATE,
                "The role %1$I may not create the schema %2$I. Ask an administrator to run:"
                        + " CREATE SCHEMA %2$I AUTHORIZATION %1$I;",
                schema));
    }

    static void toCreateTables(MaintenanceTransaction transaction) throws SQLException {
        refuseIfAny(transaction.query(
                "select format(?, current_user, current_setting('search_path')) where current_schema() is null",
                "The role %I has no schema that it may use in its search path (%s). Ask an administrator to create"
                        + " one that it owns, or to grant it USAGE and CREATE on one."));
        refuseIfAny(transaction.query(
                "select format(?, current_user, current_schema())"
                        + " where not has_schema_privilege(current_schema(), 'create')",
                "The role %1$I may not create tables in the schema %2$I. Ask an administrator to run:"
                        + " GRANT CREATE ON SCHEMA %2$I TO %1$I;"));
    }

    static void toInstallExtension(MaintenanceTransaction transaction, String extension) throws SQLException {
        refuseIfAny(transaction.query(
                "select format(?, current_user, ?::text, current_database())" + LACKS_CREATE,
                "The role %1$I may not install the extension %2$I. Ask an administrator to run this in the database"
                        + " %3$I: CREATE EXTENSION %2$I;",
                extension));
    }

    private static void refuseIfAny(List<String> problems) throws SQLException {
        if (!problems.isEmpty()) {
            throw new SQLException(problems.getFirst(), INSUFFICIENT_PRIVILEGE);
        }
    }
}
