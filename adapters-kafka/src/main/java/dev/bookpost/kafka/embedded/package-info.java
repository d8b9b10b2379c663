/** The broker that {@code --embedded} starts. */
package dev.bookpost.kafka.embedded;
