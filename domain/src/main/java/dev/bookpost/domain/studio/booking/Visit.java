package dev.bookpost.domain.studio.booking;

import dev.bookpost.domain.studio.member.Member;
import org.jspecify.annotations.NullMarked;

/** A booking with its resource and its member. */
@NullMarked
public record Visit(Booking booking, Resource resource, Member member) {}
