package io.bourse.wallet;

import io.bourse.wallet.chain.Chain;
import io.bourse.wallet.chain.Problem;
import io.bourse.wallet.store.Records;
import io.bourse.wallet.store.Transfer;
import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.stream.LongStream;

/** Keeps the exchange supplied with unused addresses, and learns which users have got them. */
final class AddressPool {
    private static final int FREE_MIN = 100;
    private static final int BATCH = 50;

    private final Records records;
    private final Chain chain;
    private final Custodian exchange;

    AddressPool(final Records records, final Chain chain, final Custodian exchange) {
        this.records = records;
        this.chain = chain;
        this.exchange = exchange;
    }

    /** An address is recorded when the exchange lists it, so it makes no difference whether the records were lost. */
    void refresh() {
        int free = learn();
        if (records.holdings().address(Transfer.HOT) == null) {
            exchange.supply(Transfer.HOT, List.of(chain.newAddress(Transfer.HOT)));
            free = learn();
        }
        for (int i = 0; i < FREE_MIN / BATCH && free < FREE_MIN; i++) {
            final long first = records.holdings().lastNumber() + 1;
            exchange.supply(first, LongStream.range(first, first + BATCH).mapToObj(chain::newAddress).toList());
            free = learn();
        }
    }

    /** Users get addresses in their order, so only those after the last given one can change. Returns how many are free. */
    private int learn() {
        long after = records.sql().number(-1, "select max(number) from addresses where user_id is not null");
        int free = 0;
        for (JsonNode page = exchange.addresses(after); !page.isEmpty(); page = exchange.addresses(after)) {
            final JsonNode addresses = page;
            records.sql().atomically(() -> addresses.forEach(this::record));
            free += (int) page.valueStream().filter(it -> it.get("number").asLong() > 0 && !it.hasNonNull("user_id")).count();
            after = page.get(page.size() - 1).get("number").asLong();
        }
        return free;
    }

    private void record(final JsonNode listed) {
        final long number = listed.get("number").asLong();
        final String address = listed.get("address").asString();
        final String known = records.holdings().address(number);
        if (known == null ? !chain.owns(number, address) : !known.equals(address)) {
            throw new Problem("the exchange has the address " + address + ", whose key this wallet lacks: restore the keys");
        }
        if (known == null || listed.hasNonNull("user_id")) {
            records.sql()
                .run("replace into addresses values (?, ?, ?)", number, address, listed.get("user_id").stringValue(null));
        }
    }
}
