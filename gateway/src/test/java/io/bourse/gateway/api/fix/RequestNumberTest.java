package io.bourse.gateway.api.fix;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quickfix.FieldNotFound;
import quickfix.field.RefMsgType;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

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

    @ParameterizedTest
    @CsvSource({"D,1", "F,1", "G,1", "q,1", "E,128", "K,1", "i,1", "Z,128", "UM,1"})
    void shouldNameTheMessageOfEveryPartInItsRejection(final String type, final int partCount) throws FieldNotFound {
        long previous = RequestNumber.of(5, 76, RequestNumber.MARK);
        for (int later = partCount - 1; later >= 0; later--) {
            final long number = RequestNumber.part(RequestNumber.of(5, 77, type.charAt(0)), later);
            assertEquals(type, Responses.refusal(number, 5, "", Reports.NOT_SENT).getString(RefMsgType.FIELD));
            assertEquals(later == 0 ? 78 : 77, RequestNumber.nextMsgSeqNum(number));
            assertTrue(previous < number && number < RequestNumber.of(5, 77, RequestNumber.MARK));
            previous = number;
        }
    }

    @Test
    void shouldKeepTheReleasedNumberOfAMarginChange() {
        assertEquals(1L << 62 | ((5L << 31 | 77) << 3 | 3) << 7 | 127, RequestNumber.of(5, 77, 'U'));
    }
}
