/**
 * Creates, checks and revokes API tokens. Start at {@link dev.bookpost.application.studio.apitoken.ApiTokens}. The routes that
 * a token cannot use are in the HTTP adapter's {@code TokenAccess}.
 */
@NullMarked
package dev.bookpost.application.studio.apitoken;

import org.jspecify.annotations.NullMarked;
