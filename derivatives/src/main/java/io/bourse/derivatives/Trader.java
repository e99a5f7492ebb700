package io.bourse.derivatives;

import io.bourse.engine.Account;
import io.bourse.engine.collection.Keyed;

/** What an account has in perpetuals. */
final class Trader extends Keyed {
    final Account account;
    /** The start of its positions, in the order of their markets. */
    Position firstPosition;
    /** The start of its futures wallets, in the order of their assets. */
    Margin firstWallet;
    /** Whether {@link Watch} will look at it before the command ends. */
    boolean isTouched;

    Trader(final Account account) {
        this.account = account;
    }

    Position position(final Market market) {
        Position position = firstPosition;
        while (position != null && position.market != market) {
            position = position.next;
        }
        return position;
    }

    Margin wallet(final int assetId) {
        Margin wallet = firstWallet;
        while (wallet != null && wallet.assetId != assetId) {
            wallet = wallet.next;
        }
        return wallet;
    }

    int positionCount(final boolean onlyActive) {
        int count = 0;
        for (Position it = firstPosition; it != null; it = it.next) {
            count += onlyActive && !it.isActive() ? 0 : 1;
        }
        return count;
    }
}
