package dev.bookpost.tests.spring.transaction;

import com.arjuna.ats.jta.TransactionManager;
import com.arjuna.ats.jta.common.jtaPropertyManager;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.spring.MailOutboxAutoConfiguration;
import dev.bookpost.spring.MailOutboxCustomizer;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.spring.job.Invitation;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.narayana.NarayanaTransactionIntegration;
import jakarta.persistence.EntityManagerFactory;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;

/** An application's pool and transaction manager, on a {@link FailingDatabase}. */
public final class TransactionHost implements AutoCloseable {

    /** The application's pool and transaction manager. */
    public enum Kind {
        JDBC,
        JPA,
        /** Agroal and Narayana, as in Quarkus. */
        JTA
    }

    static {
        System.setProperty("ObjectStoreEnvironmentBean.objectStoreDir", "target/narayana");
        System.setProperty(
                "CoordinatorEnvironmentBean.transactionStatusManagerEnable", "false"); // it would listen on a port
        System.setProperty(
                "CoreEnvironmentBean.processImplementationClassName",
                "com.arjuna.ats.internal.arjuna.utils.UuidProcessId");
    }

    public final DataSource pool;
    public final PlatformTransactionManager manager;
    EntityManagerFactory entityManagers;

    public TransactionHost(Kind kind, String url) throws SQLException {
        pool = kind == Kind.JTA ? jtaPool(url) : plainPool(url);
        manager = switch (kind) {
            case JDBC -> new DataSourceTransactionManager(pool);
            case JPA -> jpaManager();
            case JTA -> new JtaTransactionManager(TransactionManager.transactionManager());
        };
    }

    /** Without auto-commit, nothing hides a missing commit. */
    private static DataSource plainPool(String url) {
        FailingDatabase database = new FailingDatabase();
        database.setUrl(url);
        HikariDataSource hikari = Jdbc.pool(null, 6);
        hikari.setDataSource(database);
        hikari.setAutoCommit(false);
        return hikari;
    }

    private static DataSource jtaPool(String url) throws SQLException {
        var integration = new NarayanaTransactionIntegration(
                TransactionManager.transactionManager(),
                jtaPropertyManager.getJTAEnvironmentBean().getTransactionSynchronizationRegistry());
        return AgroalDataSource.from(new AgroalDataSourceConfigurationSupplier()
                .connectionPoolConfiguration(settings -> settings.maxSize(8)
                        .transactionIntegration(integration)
                        .connectionFactoryConfiguration(
                                factory -> factory.connectionProviderClass(FailingDatabase.class)
                                        .jdbcUrl(url))));
    }

    private PlatformTransactionManager jpaManager() {
        var factory = new LocalContainerEntityManagerFactoryBean();
        factory.setDataSource(pool);
        factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        factory.setManagedTypes(PersistenceManagedTypes.of(Invitation.class.getName()));
        factory.afterPropertiesSet();
        entityManagers = factory.getObject();
        return new JpaTransactionManager(entityManagers);
    }

    /** Starts the starter, which sends only when it is asked to. */
    public ConfigurableApplicationContext start(MailGateway gateway) {
        return start(gateway, List.of(), "bookpost.outbox.dispatch=false");
    }

    ConfigurableApplicationContext start(MailGateway gateway, List<Class<?>> configurations, String property) {
        var context = new AnnotationConfigApplicationContext();
        TestPropertyValues.of("bookpost.outbox.mail-sender=true", "bookpost.outbox.from=hello@shop.example", property)
                .applyTo(context);
        configurations.forEach(context::register);
        if (entityManagers != null) {
            context.getBeanFactory().registerSingleton("entityManagerFactory", entityManagers);
        }
        context.getBeanFactory().registerSingleton("dataSource", pool);
        context.registerBean(PlatformTransactionManager.class, () -> manager);
        context.registerBean(MailOutboxCustomizer.class, () -> builder -> builder.gateway(gateway));
        context.register(MailOutboxAutoConfiguration.class);
        context.refresh();
        return context;
    }

    @Override
    public void close() {
        if (entityManagers != null) {
            entityManagers.close();
        }
        if (pool instanceof AgroalDataSource agroal) {
            agroal.close();
        } else {
            ((HikariDataSource) pool).close();
        }
    }
}
