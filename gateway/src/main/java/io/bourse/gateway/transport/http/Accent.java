package io.bourse.gateway.transport.http;

import java.util.Locale;

/** The style of an accent colour. In both colour schemes it keeps the contrast that WCAG 2 asks of text. */
final class Accent {
    private static final double CONTRAST_MIN = 4.5;
    /** The backgrounds of style.css that are closest to the colour of text. */
    private static final int DARKEST_LIGHT = 0xedeff3;
    private static final int LIGHTEST_DARK = 0x1b212e;
    private static final int STEPS = 100;

    private Accent() {
    }

    static String style(final int colour) {
        return String.format(Locale.ROOT,
            ":root { --accent: #%06x; }%n@media (prefers-color-scheme: dark) { :root { --accent: #%06x; } }%n",
            readable(colour, DARKEST_LIGHT, 0), readable(colour, LIGHTEST_DARK, 0xff));
    }

    /** Moves all channels towards a value until the colour can be read on the background. */
    private static int readable(final int colour, final int background, final int towards) {
        for (int step = 0; ; step++) {
            int mixed = 0;
            for (int shift = 0; shift <= 16; shift += 8) {
                mixed |= ((colour >> shift & 0xff) * (STEPS - step) + towards * step) / STEPS << shift;
            }
            final double ratio = (luminance(mixed) + 0.05) / (luminance(background) + 0.05);
            if ((towards == 0 ? 1 / ratio : ratio) >= CONTRAST_MIN) {
                return mixed;
            }
        }
    }

    private static double luminance(final int colour) {
        return 0.2126 * linear(colour >> 16) + 0.7152 * linear(colour >> 8) + 0.0722 * linear(colour);
    }

    private static double linear(final int channel) {
        final double value = (channel & 0xff) / 255.0;
        return value <= 0.04045 ? value / 12.92 : Math.pow((value + 0.055) / 1.055, 2.4);
    }
}
