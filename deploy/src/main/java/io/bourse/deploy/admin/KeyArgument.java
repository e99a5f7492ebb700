package io.bourse.deploy.admin;

import io.bourse.gateway.business.users.ApiKeys;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

import java.util.List;
import java.util.Map;
import java.util.Stack;

/** Moves an API key that begins with a dash behind the end of the options, so that it is not read as one of them. */
final class KeyArgument implements IParameterPreprocessor {
    private static final String END_OF_OPTIONS = "--";

    @Override
    public boolean preprocess(
        final Stack<String> arguments, final CommandSpec command, final ArgSpec argument, final Map<String, Object> info) {
        if (!arguments.contains(END_OF_OPTIONS)) {
            final List<String> keys = arguments.stream().filter(word -> word.startsWith("-"))
                .filter(ApiKeys::isWellFormed).toList();
            for (final String key : keys) {
                arguments.remove(key);
                // The last word of the command is at the bottom of the stack.
                arguments.addAll(0, List.of(key, END_OF_OPTIONS));
            }
        }
        // The parser goes on with the changed arguments.
        return false;
    }
}
