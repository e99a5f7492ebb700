package io.bourse.gateway.fix;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

class RequestNumberTest {
    @Test
    void shouldContinueAfterANumberOfTheFirstLayout() {
        final long stored = (5L << 31 | 77) << 3;
        assertEquals(RequestNumber.of(5, 77, 'G'), RequestNumber.upgraded(stored | 2));
        assertEquals(RequestNumber.of(5, 77, RequestNumber.MARK), RequestNumber.upgraded(stored | 4));
        assertEquals(78, RequestNumber.nextMsgSeqNum(RequestNumber.upgraded(stored)));
        assertEquals(1, RequestNumber.nextMsgSeqNum(RequestNumber.upgraded(0)));
        assertFalse(RequestNumber.hasNext(RequestNumber.upgraded(1L << 61)));
    }
}
