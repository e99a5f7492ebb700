package io.bourse.system;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.bourse.client.rest.RestClient;
import io.bourse.system.PageVenue.Customer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;
import java.util.Map;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** What operators see of a position that they close and of a deficit that they share. A deficit here holds up only USDT. */
abstract class PageProposalCases {
    private static final String ADMIN = "/api/v1/admin/";

    private RestClient second;
    private String market;
    private Customer user;
    private Customer maker;
    private Page page;

    abstract PageVenue venue();

    @BeforeEach
    void openAPosition() throws IOException {
        second = venue().exchange.operators().second();
        market = venue().list("USDT");
        user = venue().customer(market);
        maker = venue().customer(market);
        user.post("futures/transfer?asset=USDT&amount=1000&idempotency_key=usdt");
        maker.post("futures/transfer?asset=USDT&amount=100000&idempotency_key=usdt");
        maker.order("side=SELL&price=100&quantity=90");
        user.order("side=BUY&price=100&quantity=80");
        second.post(ADMIN + "controls?is_strict=true", Map.of()).ok();
        page = OperatorPage.asAdmin(venue().chromium, venue().exchange);
    }

    @AfterEach
    void endTheStrictControls() {
        venue().exchange.operators().agree(ADMIN + "controls", Map.of("is_strict", false)).ok();
    }

    @Test
    void shouldCloseOnlyThePositionThatTheOperatorsHaveSeen() {
        final String userId = user.client().userId();
        final String close = ADMIN + "perpetuals/" + market + "/close-position?customer_id=" + userId + "&position_quantity=";
        maker.order("side=BUY&price=99&quantity=90");
        second.post(close + 80, Map.of()).refused(409);
        OperatorPage.open(page, "Proposals");
        final Locator proposals = OperatorPage.row(page, "Close a position in " + market);
        assertThat(proposals.locator("dd")).hasText(new String[] {userId, "80"});
        OperatorPage.review(proposals, "Approve");

        user.order("side=BUY&price=100&quantity=5");
        page.locator("dialog .main").click();

        assertThat(page.locator("dialog .problem")).containsText("The position has changed meanwhile");
        PageVenue.look(page, "changed-position");
        page.keyboard().press("Escape");
        assertThat(proposals).containsText("80 (now 85)");
        assertThat(proposals.locator("button")).hasText(new String[] {"Discard"});
        PageVenue.look(page, "position-proposal");
        OperatorPage.act(proposals, "Discard");
        second.post(close + 85, Map.of()).refused(409);
        new FaultyLine(page, "admin/perpetuals/*/close-position*").spoil(List.of(FaultyLine.LOST_REQUEST));
        OperatorPage.review(proposals.filter(new Locator.FilterOptions().setHasText("Approve")), "Approve");
        page.locator("dialog .main").click();
        assertThat(page.locator(".attempts")).containsText("the outcome is not known yet");
        OperatorPage.confirm(page);
        assertEquals(0, user.position());
    }

    @Test
    void shouldNameTheCustomersWhoBearADeficit() {
        venue().exchange.operators().agree(ADMIN + "perpetuals/" + market + "/delisting",
            Map.of("settlement_price", "80", "effective_time", System.currentTimeMillis() + 3_600_000)).ok();
        second.post(ADMIN + "markets/" + market + "/state?state=HALT", Map.of()).ok();
        venue().exchange.operators().agree(ADMIN + "markets/" + market + "/state", Map.of("state", "DELISTED")).ok();
        second.post(ADMIN + "perpetuals/" + market + "/share-deficit", Map.of()).refused(409);

        OperatorPage.open(page, "Proposals");

        final Locator proposal = OperatorPage.row(page, "Share the deficit of " + market);
        assertThat(proposal.locator("dd")).containsText(
            new String[] {"600 USDT", "all futures wallets in USDT", "USDT)", maker.client().userId() + ": 101,600 USDT"});
        PageVenue.look(page, "deficit-proposal");
        OperatorPage.review(proposal, "Approve");
        PageVenue.look(page, "deficit-approval");
        OperatorPage.confirm(page);
        assertThat(proposal).hasCount(0);
    }
}
