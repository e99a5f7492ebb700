package io.bourse.wallet.chain;

import org.web3j.utils.Numeric;

import java.math.BigInteger;

/** The call data of the functions of a token, in hex. */
public final class Erc20 {
    /** Asks for the number of decimals. */
    public static final String DECIMALS = "0x313ce567";

    private static final int WORD_DIGITS = 64;

    private Erc20() {
    }

    /** Sends units of the caller to an address. */
    public static String transfer(final String address, final BigInteger units) {
        return "0xa9059cbb" + word(Numeric.toBigInt(address)) + word(units);
    }

    /** Asks for the units of an address. */
    public static String balanceOf(final String address) {
        return "0x70a08231" + word(Numeric.toBigInt(address));
    }

    private static String word(final BigInteger value) {
        return Numeric.toHexStringNoPrefixZeroPadded(value, WORD_DIGITS);
    }
}
