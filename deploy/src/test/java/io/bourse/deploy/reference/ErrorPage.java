package io.bourse.deploy.reference;

import io.bourse.engine.CloseReason;
import io.bourse.engine.RejectReason;
import io.bourse.gateway.transport.http.HttpErrors;
import io.bourse.gateway.transport.request.AccessCode;
import io.bourse.gateway.transport.request.ErrorCode;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.ServerCode;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.schema.ResultCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The codes with which the engine and the gateway reject a request, and the reasons for which an order ends. */
final class ErrorPage {
    private static final String SCENARIOS = "engine/src/test/resources/scenarios";
    /** These packages translate errors into the codes of their own protocols. */
    private static final List<String> OTHER_PROTOCOLS = List.of("binance", "fix", "binary");
    private static final int REASONS_PER_CODE = 3;
    /** Every code by the name under which the source refers to it. */
    private static final Map<String, ErrorCode> CODES = Stream.of(ErrorCode.class.getPermittedSubclasses())
        .flatMap(group -> Stream.of(group.getEnumConstants())).map(ErrorCode.class::cast)
        .collect(Collectors.toMap(code -> code.getClass().getSimpleName() + "." + code, code -> code));
    /** Errors whose code or reason is not a literal in the call that creates them. */
    private static final List<GatewayError> COMPUTED = List.of(
        new GatewayError(RequestCode.BAD_JSON, "The body is not valid JSON, or exceeds a limit of JSON."),
        new GatewayError(AccessCode.BAD_TIMESTAMP, "The timestamp is malformed or too far from the server's time."),
        new GatewayError(RequestCode.FIELD_TOO_LONG, "The field … is longer than … characters."),
        new GatewayError(TradingCode.OVERFLOW, "The exchange cannot hold more of this asset."),
        new GatewayError(ServerCode.NOT_READY, "This gateway cannot take orders yet, or is about to stop."),
        new GatewayError(ServerCode.UNHEALTHY, "The cluster or a store is unavailable or behind."),
        new GatewayError(ServerCode.WRONG_EXCHANGE_KIND, "The gateway was started as a demo, but the exchange is real."),
        new GatewayError(TradingCode.UNKNOWN_SYMBOL, "There is no such market."),
        new GatewayError(RequestCode.UNKNOWN_STREAM, "There is no such stream or market."));

    private record GatewayError(ErrorCode code, String reason) {
        String status() {
            return Integer.toString(HttpErrors.status(code));
        }
    }

    private ErrorPage() {
    }

    static String text(final Path root) throws IOException {
        final Map<String, String> closeReasons = Sources.javadoc(root, CloseReason.class);
        return new Page("Error codes", "RejectReason, CloseReason and the uses of ErrorCode").paragraph("""
            A code never changes its meaning, so a program should branch on the code and not on the text that comes with it.
            [Retries and unknown outcomes](../clients/retries.md) says which errors are safe to retry.""")
            .heading(2, "Rejections of the engine").paragraph("""
            REST and FIX report the name, and the binary protocol reports the number. Each scenario shows commands that lead to
            the rejection.""")
            .table(rejections(root), "Number", "Name", "HTTP status", "Meaning", "Scenario")
            .heading(2, "Errors of the gateway").paragraph("""
            REST and WebSocket also return these codes. The table shows up to three of the reasons that come with a code; an
            ellipsis stands for a value of the request. The gateway's codes in the binary protocol are those of
            [SessionCode](binary-messages.md#sessioncode).""")
            .table(gatewayErrors(root), "Code", "HTTP status", "Reasons")
            .heading(2, "Close reasons").paragraph("An order that is cancelled or expires has one of these reasons.")
            .table(Arrays.stream(CloseReason.values())
                .map(reason -> List.of("" + reason.code(), Page.code(reason), closeReasons.get(reason.name()))).toList(),
                "Number", "Name", "Meaning").toString();
    }

    private static List<List<String>> rejections(final Path root) throws IOException {
        final Map<String, String> meanings = Sources.javadoc(root, RejectReason.class);
        final Map<String, String> scenarios = new TreeMap<>();
        try (Stream<Path> files = Files.list(root.resolve(SCENARIOS))) {
            for (final Path file : files.toList()) {
                scenarios.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        final List<List<String>> rows = new ArrayList<>();
        for (final RejectReason reason : RejectReason.values()) {
            final String result = "\nresult " + reason + "\\b";
            final String file = scenarios.keySet().stream()
                .max(Comparator.comparingInt(name -> scenarios.get(name).split(result, -1).length)).orElseThrow();
            final int status = HttpErrors.status(RequestErrors.of(ResultCode.valueOf(reason.name())).code());
            final String link = "[" + file.replace(".txt", "") + "](../../" + SCENARIOS + "/" + file + ")";
            rows.add(List.of("" + reason.code(), Page.code(reason), "" + status,
                meanings.get(reason.name()),                 scenarios.get(file).contains("\nresult " + reason) ? link :
                    "[perpetuals](../clients/perpetuals.md)"));
        }
        return rows;
    }

    private static List<List<String>> gatewayErrors(final Path root) throws IOException {
        final List<Path> folders;
        final Path gateway = root.resolve("gateway/src/main/java/io/bourse/gateway");
        try (Stream<Path> parts = Stream.concat(Files.list(gateway), Files.list(gateway.resolve("api")))) {
            folders = parts.filter(part -> !part.endsWith("api"))
                .filter(part -> !OTHER_PROTOCOLS.contains(part.getFileName().toString())).sorted().toList();
        }
        final Map<String, List<GatewayError>> byCode =
            Stream.concat(Sources.calls(folders, "Code.").stream().flatMap(ErrorPage::error), COMPUTED.stream())
                .collect(Collectors.groupingBy(error -> error.code().name(), TreeMap::new, Collectors.toList()));
        return byCode.entrySet().stream().map(errors -> List.of(Page.code(errors.getKey()),
            errors.getValue().stream().map(GatewayError::status).distinct().sorted().collect(Collectors.joining(", ")),
            errors.getValue().stream().map(GatewayError::reason).filter(reason -> !reason.equals(Sources.UNKNOWN)).distinct()
                .sorted(Comparator.comparing((String reason) -> reason.contains(Sources.UNKNOWN)).thenComparing(String::length))
                .limit(REASONS_PER_CODE).collect(Collectors.joining(" ")))).toList();
    }

    private static Stream<GatewayError> error(final Sources.Call call) {
        return Stream.ofNullable(CODES.get(call.target().replaceFirst("[.]error$", "")))
            .map(code -> new GatewayError(code, call.arguments().stream()
                .reduce((sentence, value) -> sentence.replaceFirst("%s", value)).orElseThrow()));
    }
}
