package io.bourse.engine;

import io.bourse.engine.collection.IntrusiveList;
import io.bourse.engine.collection.Keyed;

/** A pending withdrawal; its amount is locked until it is settled or rejected. */
final class Withdrawal extends Keyed {
    long withdrawalId;
    long amount;
    int assetId;
    Account account;
    final IntrusiveList.Link<Withdrawal> link = new IntrusiveList.Link<>();
    Withdrawal nextFree;
}
