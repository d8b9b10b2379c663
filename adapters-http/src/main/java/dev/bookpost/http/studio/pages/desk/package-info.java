/** The front desk's pages: the day, the week, the month and a class's list, with their forms. */
package dev.bookpost.http.studio.pages.desk;
