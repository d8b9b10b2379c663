package dev.bookpost.domain.booking;

import dev.bookpost.domain.member.Member;
import org.jspecify.annotations.NullMarked;

/** A booking with its resource and its member. */
@NullMarked
public record Visit(Booking booking, Resource resource, Member member) {}
