package io.bourse.system;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.ScreenshotAnimations;

import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import javax.imageio.ImageIO;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Compares pages with their pictures in {@code docs/images}; {@code -Dpictures.rewrite=true} replaces the pictures. It compares
 * the mean colours of small squares, which hardly depend on how a browser smooths letters.
 */
final class Screenshots {
    /** Share of the compared squares that may differ. */
    static final double TOLERANCE = 0.005;

    private static final Path PICTURES = Path.of(System.getProperty("bourse.root", "../.."), "docs/images");
    private static final Path TARGET = Path.of(System.getProperty("bourse.target", "target"));
    private static final int SQUARE_CSS_PIXELS = 12;
    /** Allowed difference in the mean of a colour channel, out of 255. */
    private static final int COLOUR_TOLERANCE = 24;

    private Screenshots() {
    }

    /** @param changing selector of the elements with prices, times and ids, which are left out */
    static void assertLooksLike(final Page page, final String name, final String changing) throws IOException {
        if (Boolean.getBoolean("pictures.rewrite")) {
            Files.copy(take(page, name), PICTURES.resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }
        final double share = difference(page, name, changing);
        System.out.printf("%s differs in %.2f %% of its area%n", name, share * 100);
        assertTrue(share <= TOLERANCE, () -> "%s differs from %s in %.2f %% of its area; if that is intended, run with %s"
            .formatted(TARGET.resolve(name), PICTURES.resolve(name), share * 100, "-Dpictures.rewrite=true"));
    }

    /** Share of the compared squares that differ, 0 to 1. */
    static double difference(final Page page, final String name, final String changing) throws IOException {
        final BufferedImage actual = ImageIO.read(take(page, name).toFile());
        final BufferedImage expected = ImageIO.read(PICTURES.resolve(name).toFile());
        assertEquals(List.of(expected.getWidth(), expected.getHeight()), List.of(actual.getWidth(), actual.getHeight()), name);
        final int scale = actual.getWidth() / page.viewportSize().width;
        final List<Rectangle2D> ignored = new ArrayList<>();
        for (final Locator element : page.locator(changing).all()) {
            final BoundingBox box = element.boundingBox();
            if (box != null) {
                ignored.add(new Rectangle2D.Double(box.x * scale, box.y * scale, box.width * scale, box.height * scale));
            }
        }
        final int side = SQUARE_CSS_PIXELS * scale;
        int comparedCount = 0;
        int differentCount = 0;
        for (int y = 0; y + side <= actual.getHeight(); y += side) {
            for (int x = 0; x + side <= actual.getWidth(); x += side) {
                final Rectangle2D square = new Rectangle2D.Double(x, y, side, side);
                if (ignored.stream().noneMatch(square::intersects)) {
                    comparedCount++;
                    differentCount += differ(
                        expected.getRGB(x, y, side, side, null, 0, side), actual.getRGB(x, y, side, side, null, 0, side)) ? 1 : 0;
                }
            }
        }
        return (double) differentCount / comparedCount;
    }

    private static boolean differ(final int[] expected, final int[] actual) {
        for (final int shift : new int[]{0, 8, 16}) {
            int sum = 0;
            for (int i = 0; i < expected.length; i++) {
                sum += (expected[i] >> shift & 0xff) - (actual[i] >> shift & 0xff);
            }
            if (Math.abs(sum) > COLOUR_TOLERANCE * expected.length) {
                return true;
            }
        }
        return false;
    }

    private static Path take(final Page page, final String name) {
        // The font of the system differs between machines. This one is in the package fonts-dejavu-core.
        page.evaluate("document.body.style.fontFamily = 'DejaVu Sans'; document.activeElement.blur(); scrollTo(0, 0)");
        page.mouse().move(0, 0);
        page.screenshot(new Page.ScreenshotOptions().setPath(TARGET.resolve(name)).setAnimations(ScreenshotAnimations.DISABLED));
        return TARGET.resolve(name);
    }
}
