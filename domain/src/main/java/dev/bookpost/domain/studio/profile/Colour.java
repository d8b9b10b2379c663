package dev.bookpost.domain.studio.profile;

import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** @param code such as {@code #0d5c75} */
public record Colour(String code) {

    private static final Pattern CODE = Pattern.compile("#[0-9a-f]{6}");
    public static final Colour WHITE = new Colour("#ffffff");

    public Colour {
        if (!CODE.matcher(code).matches()) {
            throw new IllegalArgumentException("Not a colour: " + code);
        }
    }

    /** Whether texts in one of the two can be read on the other. */
    public boolean isReadableOn(Colour other) {
        return contrast(other) >= 4.5; // level AA of WCAG
    }

    /** As WCAG defines it, from 1 to 21. */
    public double contrast(Colour other) {
        double ratio = (luminance() + .05) / (other.luminance() + .05);
        return Math.max(ratio, 1 / ratio);
    }

    private double luminance() {
        double[] light = parts()
                .mapToDouble(part -> part <= 10 ? part / 3294.6 : Math.pow((part / 255.0 + .055) / 1.055, 2.4))
                .toArray();
        return .2126 * light[0] + .7152 * light[1] + .0722 * light[2];
    }

    /**
     * Another one of the same hue.
     *
     * @param saturation times that of this one
     * @param brightness from 0 to 1
     */
    public Colour shade(double saturation, double brightness) {
        double strongest = parts().max().orElseThrow();
        int[] parts = parts().mapToDouble(part -> strongest == 0 ? 1 : part / strongest)
                .mapToInt(part -> (int) Math.round(255 * brightness * (1 - saturation * (1 - part))))
                .toArray();
        return new Colour("#%02x%02x%02x".formatted(parts[0], parts[1], parts[2]));
    }

    /** Red, green and blue. */
    private IntStream parts() {
        return IntStream.of(1, 3, 5).map(at -> Integer.parseInt(code, at, at + 2, 16));
    }
}
