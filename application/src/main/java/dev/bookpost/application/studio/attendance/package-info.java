/**
 * Records what happened in a session: who came, who cancelled late, and whether it took place. Start at
 * {@code AttendanceRegister}.
 */
package dev.bookpost.application.studio.attendance;
