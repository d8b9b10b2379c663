/**
 * Reads member lists as spreadsheets save them, and writes the exports. Start at {@code MemberCsv} or {@code CsvExport}.
 */
package dev.bookpost.http.studio.csv;
