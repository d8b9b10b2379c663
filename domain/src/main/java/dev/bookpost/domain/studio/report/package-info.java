/** The port for the monthly report's figures. */
package dev.bookpost.domain.studio.report;
