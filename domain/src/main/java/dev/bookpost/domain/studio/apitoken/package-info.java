/** API tokens, their port and the email about a new one. Start at {@link dev.bookpost.domain.studio.apitoken.ApiToken}. */
@NullMarked
package dev.bookpost.domain.studio.apitoken;

import org.jspecify.annotations.NullMarked;
