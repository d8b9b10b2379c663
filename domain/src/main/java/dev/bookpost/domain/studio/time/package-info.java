/** A span of time, which is a {@code Slot}, and how spans overlap. */
package dev.bookpost.domain.studio.time;
