/**
 * Reads member lists as spreadsheets save them, and writes the exports. Start at {@code MemberReader} or {@code CsvExport}.
 */
package dev.bookpost.http.studio.csv;
