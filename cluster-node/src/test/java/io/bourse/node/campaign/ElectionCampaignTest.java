package io.bourse.node.campaign;

import io.bourse.Figures;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;

/** A campaign fails at its first violation. */
final class ElectionCampaignTest {
    @Test
    @Tag("gate")
    @Timeout(600)
    void shouldFindNothingInAShortCampaign() throws IOException {
        run("--elections=20", "--members=3");
    }

    @Test
    @Tag("elections")
    @Timeout(1_800)
    void shouldFindNothingAmongThreeAndFiveMembers() throws IOException {
        run("--elections=300", "--members=3,5");
    }

    private static void run(final String elections, final String members) throws IOException {
        Figures.note("election campaign: " + ElectionCampaign.of(elections, members, "--seed=" + Seeds.seed()).run());
    }
}
