package host;

import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpStatus;
import org.springframework.security.access.hierarchicalroles.RoleHierarchy;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.AnonymousAuthenticationFilter;
import org.springframework.security.web.authentication.HttpStatusEntryPoint;

/** Ann is an administrator, and Bob a customer. Without {@code host.tokens}, Spring Boot's default form login applies. */
@Configuration
@ConditionalOnClass(HttpSecurity.class)
class Security {

    @Bean
    InMemoryUserDetailsManager users() {
        return new InMemoryUserDetailsManager(
                User.withUsername("ann").password("{noop}secret").roles("ADMIN").build(),
User.withUsername("cy").password("{noop}secret").authorities("ADMIN").build(), User.withUsername("di").password("{noop}secret").roles("OWNER").build(),
                User.withUsername("bob")
                        .password("{noop}secret")
                        .roles("CUSTOMER")
                        .build());
    }

    @Bean RoleHierarchy ownersAreAdministrators() {
return own -> AuthorityUtils.authorityListToSet(own).contains("ROLE_OWNER") ? AuthorityUtils.createAuthorityList("ROLE_OWNER", "ROLE_ADMIN") : own;
}

/** Covers the paths in {@code host.tokens}, and lets anybody through to those in {@code host.open}. */
    @Bean
    @ConditionalOnProperty("host.tokens")
    SecurityFilterChain tokens(HttpSecurity http, Environment environment) throws Exception {
        Filter bearer = (request, response, chain) -> {
            String name = String.valueOf(((HttpServletRequest) request).getHeader("Authorization"))
                    .replace("Bearer ", "");
            if (users().userExists(name)) {
                SecurityContextHolder.getContext()
                        .setAuthentication(UsernamePasswordAuthenticationToken.authenticated(
                                name, null, users().loadUserByUsername(name).getAuthorities()));
            }
            chain.doFilter(request, response);
        };
        return http.securityMatcher(environment.getProperty("host.tokens"))
                .csrf(csrf -> csrf.disable())
                .sessionManagement(sessions -> sessions.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
                .exceptionHandling(
                        errors -> errors.authenticationEntryPoint(new HttpStatusEntryPoint(HttpStatus.UNAUTHORIZED)))
                .addFilterBefore(bearer, AnonymousAuthenticationFilter.class)
                .authorizeHttpRequests(
                        requests -> requests.requestMatchers(environment.getProperty("host.open", "/open/**"))
                                .permitAll()
                                .anyRequest()
                                .authenticated())
                .build();
    }
}
