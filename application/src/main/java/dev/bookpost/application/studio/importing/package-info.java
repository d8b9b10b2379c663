/**
 * Imports members and their passes from a file, all or nothing. Start at {@code Importer}, which has {@code ImportPlanner}
 * decide what each line stores.
 */
package dev.bookpost.application.studio.importing;
