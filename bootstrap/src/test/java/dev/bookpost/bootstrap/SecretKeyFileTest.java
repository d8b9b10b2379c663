package dev.bookpost.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretKeyFileTest {

    @TempDir
    Path directory;

    @Test
    void the_key_is_random_private_and_generated_once() throws IOException {
        String key = SecretKeyFile.readOrCreate(directory);
        assertThat(key)
                .hasSize(64)
                .isEqualTo(SecretKeyFile.readOrCreate(directory))
                .isNotEqualTo(SecretKeyFile.readOrCreate(directory.resolve("other")));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(SecretKeyFile.in(directory))))
                .isEqualTo("rw-------");
    }

    @Test
    void a_damaged_key_is_reported_and_kept() throws IOException {
        Path file = Files.writeString(SecretKeyFile.in(directory), "short");
        assertThatThrownBy(() -> SecretKeyFile.readOrCreate(directory)).hasMessageContaining(file.toString());
        assertThat(file).hasContent("short");
    }
}
