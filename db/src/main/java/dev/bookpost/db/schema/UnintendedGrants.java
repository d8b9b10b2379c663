package dev.bookpost.db.schema;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns about roles that got access to our tables without anyone deciding so. Migrations revoke the usual public roles'
 * access, so this finds what they cannot: a role with another name, and the grants that return when a dump is loaded.
 *
 * <p>The check covers roles that default privileges name, and {@code PUBLIC}, {@code anon}, {@code anonymous},
 * {@code web_anon} and {@code authenticated}, but never Bookpost's own role.
 */
@NullMarked
final class UnintendedGrants {

    private static final String WARNING = "The database role %1$s can use Bookpost's tables or functions, probably"
            + " through default privileges. It may be able to read personal data and send emails. Unless that is"
            + " intended, run this as their owner: %2$s";

    /**
     * Finds grants to everyone, to a role that has default privileges, and to the usual anonymous roles, which keep
     * their grants when the default privileges are removed. The connected role's own access is intended.
     */
    private static final String QUERY = """
            with here as (select oid from pg_namespace where nspname = current_schema()),
            ours as (select unnest(string_to_array(?, ',')) as name),
            tables as (select c.* from pg_class c, here, ours where relnamespace = here.oid and relname = name),
            objects (kind, name, owner, acl) as (
                select 'TABLE', format('%I.%I', current_schema(), relname), relowner, relacl from pg_class
                where oid in (select oid from tables)
                   or relkind = 'S' and oid in (
                       select objid from pg_depend
                       where classid = 'pg_class'::regclass and refobjid in (select oid from tables))
                union all
                select 'FUNCTION', format('%I.%I', current_schema(), proname), proowner, proacl
                from pg_proc, here, ours where pronamespace = here.oid and proname = name and prosecdef),
            grants as (
                select coalesce(quote_ident(rolname), 'PUBLIC') as role, kind,
                       string_agg(distinct name, ', ' order by name) as names
                from objects cross join aclexplode(acl) granted left join pg_roles on pg_roles.oid = grantee
                where grantee <> owner
                  and has_schema_privilege(coalesce(rolname, 'public'), current_schema(), 'usage')
                  and case when grantee = 0 then true
                           else pg_has_role(owner, 'usage') or not pg_has_role(grantee, 'usage') end
                  and (grantee = 0 or rolname in ('anon', 'anonymous', 'web_anon', 'authenticated') or exists (
                      select from pg_default_acl, aclexplode(defaclacl) automatic
                      where defaclrole = owner and defaclnamespace in (0, (select oid from here))
                        and automatic.grantee = granted.grantee
                        and (defaclobjtype = 'f') = (kind = 'FUNCTION')))
                  and rolname is distinct from current_user
                group by rolname, kind)
            select format(?, role, string_agg(format('REVOKE ALL ON %s %s FROM %s;', kind, names, role), ' '))
            from grants group by role order by role
            """;

    private UnintendedGrants() {}

    static void warn(DataSource database, @Nullable String schema) {
        Logger log = LoggerFactory.getLogger(UnintendedGrants.class);
        try (MaintenanceTransaction transaction = MaintenanceTransaction.readOnlyWithTimeout(database)) {
            if (schema != null) {
                transaction.execute("set local search_path = " + MaintenanceTransaction.quote(schema));
            }
            transaction
                    .query(QUERY, String.join(",", ourNames(transaction)), WARNING)
                    .forEach(log::warn);
        } catch (SQLException e) {
            log.warn("Could not check which database roles can use Bookpost's tables: {}", e.getMessage());
        }
    }

    private static List<String> ourNames(MaintenanceTransaction transaction) throws SQLException {
        List<String> names = new ArrayList<>(List.of("outbox_enqueue"));
        for (SchemaPart part : SchemaPart.values()) {
            if (transaction.hasTable(part.historyTable())) {
                names.addAll(part.tables(transaction));
            }
        }
        return names;
    }
}
