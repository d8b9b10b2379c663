package dev.bookpost.tests.spring.pools;

import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.aop.scope.ScopedProxyFactoryBean;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.support.SimpleThreadScope;

/** A pool behind Spring's scoped proxy, which is replaced as Spring Cloud's refresh scope would replace it. */
final class RefreshedPool implements AutoCloseable {

    private final Supplier<TestPool> pools;
    private final ScopedProxyFactoryBean proxy = new ScopedProxyFactoryBean();
    private volatile TestPool current;

    RefreshedPool(Supplier<TestPool> pools) {
        this.pools = pools;
        current = pools.get();
        DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        beans.registerScope("refresh", new SimpleThreadScope() {
            @Override
            public Object get(String name, ObjectFactory<?> unused) {
                return current.source();
            }
        });
        RootBeanDefinition pool = new RootBeanDefinition(DataSource.class);
        pool.setScope("refresh");
        beans.registerBeanDefinition("pool", pool);
        proxy.setTargetBeanName("pool");
        proxy.setBeanFactory(beans);
    }

    DataSource proxy() {
        return (DataSource) proxy.getObject();
    }

    TestPool refresh() {
        TestPool old = current;
        current = pools.get();
        old.close();
        return current;
    }

    @Override
    public void close() {
        current.close();
    }
}
