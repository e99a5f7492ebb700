package io.bourse.gateway.transport.request;

import io.bourse.schema.ResultCode;
import org.junit.jupiter.api.Test;

import java.util.EnumSet;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class RequestErrorsTest {
    @Test
    void shouldDeclareEveryRejectionOfTheEngineUnderItsName() {
        for (final ResultCode code : EnumSet.complementOf(EnumSet.of(ResultCode.OK, ResultCode.NULL_VAL))) {
            assertEquals(code.name(), RequestErrors.of(code).code().name());
        }
    }
}
