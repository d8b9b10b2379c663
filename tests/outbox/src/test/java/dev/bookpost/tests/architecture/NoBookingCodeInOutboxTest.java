package dev.bookpost.tests.architecture;

class NoBookingCodeInOutboxTest extends NoBookingCodeContract {}
