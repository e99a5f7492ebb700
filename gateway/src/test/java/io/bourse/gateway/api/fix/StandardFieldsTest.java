package io.bourse.gateway.api.fix;

import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import quickfix.DataDictionary;
import quickfix.FieldMap;
import quickfix.FieldNotFound;
import quickfix.Group;
import quickfix.Message;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.NoOrders;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Walks the data dictionary: the gateway must reject exactly those fields of a request that the manual does not list. */
class StandardFieldsTest {
    private static final DataDictionary DICTIONARY = Dictionary.ofGateway();
    private static final int HONOURED = 2;
    private static final int WITHOUT_EFFECT = 3;

    static Stream<String> requestTypes() {
        return Pattern.compile("msgtype=\"(\\w+)\"").matcher(new String(Dictionary.xml(), StandardCharsets.UTF_8)).results()
            .map(match -> match.group(1)).filter(type -> RequestNumber.isNumbered(type) || Queries.isQuery(type));
    }

    @ParameterizedTest
    @MethodSource("requestTypes")
    void shouldRejectEveryFieldThatTheManualDoesNotList(final String type) throws IOException, FieldNotFound {
        final String rows = "Every request|.*[( ]" + type + "[,)].*";
        final Set<Integer> honoured = listed(rows, HONOURED);
        final Set<Integer> withoutEffect = listed(rows, WITHOUT_EFFECT);
        final List<List<Integer>> paths = fields(type).flatMap(tag -> paths(DICTIONARY, type, List.of(tag))).toList();

        assertTrue(paths.stream().map(List::getLast).toList().containsAll(honoured), "the message has its honoured fields");
        for (final List<Integer> path : paths) {
            final boolean isListed =
                path.stream().dropWhile(honoured::contains).findFirst().map(withoutEffect::contains).orElse(true);
            assertEquals(isListed, isAccepted(type, path), path::toString);
        }
    }

    @Test
    void shouldListEveryFieldOfTheLogonAndTheHeader() throws IOException {
        assertEquals(fields(MsgType.LOGON).collect(Collectors.toSet()), listed("Logon.*", HONOURED, WITHOUT_EFFECT));
        assertEquals(fields(DataDictionary.HEADER_ID).collect(Collectors.toSet()), listed("Header", HONOURED, WITHOUT_EFFECT));
    }

    private static Stream<Integer> fields(final String type) {
        return IntStream.of(DICTIONARY.getOrderedFields()).filter(tag -> DICTIONARY.isMsgField(type, tag)).boxed();
    }

    /** A path is a field behind the groups that contain it. Returns this one, and those in it if it is a group. */
    private static Stream<List<Integer>> paths(final DataDictionary outer, final String type, final List<Integer> path) {
        if (!outer.isGroup(type, path.getLast())) {
            return Stream.of(path);
        }
        final DataDictionary group = outer.getGroup(type, path.getLast()).getDataDictionary();
        return Stream.concat(Stream.of(path), IntStream.of(group.getOrderedFields()).boxed()
            .flatMap(tag -> paths(group, type, Stream.concat(path.stream(), Stream.of(tag)).toList())));
    }

    private static boolean isAccepted(final String type, final List<Integer> path) throws FieldNotFound {
        final Message message = new Message();
        message.getHeader().setString(MsgType.FIELD, type);
        message.getHeader().setInt(MsgSeqNum.FIELD, 1);
        FieldMap fields = message;
        for (int i = 1; i < path.size(); i++) {
            final Group entry = new Group(path.get(i - 1), path.get(i));
            fields.addGroupRef(entry);
            fields = entry;
        }
        fields.setInt(path.getLast(), 1);
        final Incoming request = new Incoming(message);
        try {
            StandardFields.check(request);
            request.getGroups(NoOrders.FIELD).forEach(StandardFields::checkOrder);
            return true;
        } catch (final RequestError rejection) {
            assertEquals(RequestCode.UNEXPECTED_FIELD, rejection.code());
            return false;
        }
    }

    private static Set<Integer> listed(final String rows, final int... columns) throws IOException {
        return Files.readString(Path.of("../docs/reference/fix-messages.md")).split("## Standard fields")[1].lines()
            .filter(line -> line.startsWith("| ")).map(line -> line.split("\\|")).filter(cells -> cells[1].strip().matches(rows))
            .flatMap(cells -> IntStream.of(columns).mapToObj(column -> cells[column]))
            .flatMap(cell -> Pattern.compile("\\d+").matcher(cell).results()).map(match -> Integer.valueOf(match.group()))
            .collect(Collectors.toSet());
    }
}
