package io.bourse.deploy.demo;

import io.bourse.client.rest.RestClient;

import java.util.Map;

/** The two operators of a production exchange that is only demonstrated, measured or tested. */
public record TwoOperators(RestClient first, RestClient second) {
    /** Sends a request, and once more as the second operator if it needs consent. */
    public RestClient.Response agree(final String path, final Map<String, ?> fields) {
        final RestClient.Response response = first.post(path, fields);
        return "APPROVAL_NEEDED".equals(response.text("code")) ? second.post(path, fields) : response;
    }

    /** Defines an asset whose payments need no approval. */
    public void listWithoutApprovals(final String asset, final int decimals) {
        first.post("/api/v1/admin/assets", Map.of("symbol", asset, "decimals", decimals)).ok();
        waiveApprovals(asset);
    }

    /** Raises both thresholds of an asset to the whole coins that the exchange can hold. */
    public void waiveApprovals(final String asset) {
        final String most = first.get("/api/v1/assets/" + asset).ok().text("max_exchange_holding").split("[.]")[0];
        agree("/api/v1/admin/assets/" + asset + "/withdrawal-limit",
            Map.of("approval_above", most, "deposit_approval_above", most)).ok();
    }
}
