package dev.bookpost.tests.architecture;

class NoBookingCodeInStarterTest extends NoBookingCodeContract {}
