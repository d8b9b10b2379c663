package dev.bookpost.http.studio.pages;

import dev.bookpost.domain.studio.booking.Resource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What a messenger or a social network shows for a link to a public page, from its Open Graph tags. */
@NullMarked
public record LinkPreview(
        String title,
        String description,
        String url,
        @Nullable String image) {

    private static final int MAX_DESCRIPTION = 200;

    /** Describes a page about the whole studio. */
    public static LinkPreview of(Page page, String title) {
        return of(
                page,
                page.join(title, page.letterhead().name()),
                page.text(page.studio().intro()));
    }

    public static LinkPreview of(Page page, Resource resource) {
        String days = new ResourceDays(page, resource).text();
        return of(page, page.join(page.text(resource.name()), days), page.text(resource.description()));
    }

    /** Only a studio's own logo is used, because previews cannot show the default one, which is an SVG file. */
    private static LinkPreview of(Page page, String title, String text) {
        String image = page.studio().brand().logo() == null
                ? null
                : page.publicUrl() + page.logo().substring(page.base().length());
        return new LinkPreview(title, shorten(text.replaceAll("\\s+", " ")), page.publicUrl() + page.address(), image);
    }

    private static String shorten(String text) {
        return text.codePointCount(0, text.length()) <= MAX_DESCRIPTION
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_DESCRIPTION - 1)) + "…";
    }
}
