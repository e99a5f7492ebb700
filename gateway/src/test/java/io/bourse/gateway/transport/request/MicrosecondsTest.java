package io.bourse.gateway.transport.request;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

class MicrosecondsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"time":5,"workingTime":-1,"orderId":7}          | {"time":5000,"workingTime":-1,"orderId":7}
        {"e":"trade","E":5,"t":7,"T":4}                  | {"e":"trade","E":5000,"t":7,"T":4000}
        {"e":"depthUpdate","u":7,"C":"id"}               | {"e":"depthUpdate","u":7,"C":"id"}
        {"e":"outboundAccountPosition","u":7}            | {"e":"outboundAccountPosition","u":7000}
        {"k":{"t":60000,"T":119999,"n":3}}               | {"k":{"t":60000000,"T":119999999,"n":3}}
        [[0,"o","h","l","c","v",59999,"q",3,"V","Q","0"]] | [[0,"o","h","l","c","v",59999999,"q",3,"V","Q","0"]]
        """)
    void shouldConvertTimesAndNothingElse(final String inMilliseconds, final String inMicroseconds) {
        assertEquals(inMicroseconds, Microseconds.of(inMilliseconds).toString());
    }
}
