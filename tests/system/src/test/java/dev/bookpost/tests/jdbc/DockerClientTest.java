package dev.bookpost.tests.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A machine without Docker never loads the client, so it would not notice a version conflict on this module's class path. */
class DockerClientTest {

    @Test
    void the_docker_client_of_testcontainers_links() throws ClassNotFoundException {
        Class<?> client = Class.forName("org.testcontainers.shaded.com.github.dockerjava.core.DockerClientImpl");

        assertThat(client.getDeclaredMethods()).isNotEmpty();
    }
}
