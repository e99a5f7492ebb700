package io.bourse.accounts;

import io.bourse.testing.MutantCompiler;
import io.bourse.testing.MutantLoader;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Compares the rules of custody with a naive model, and checks that this comparison finds planted defects. */
class CustodyModelTest {
    private static Optional<String> difference(final LongFunction<String> run, final long firstSeed, final int runs) {
        return LongStream.range(0, runs).mapToObj(i -> run.apply(firstSeed + i)).filter(Objects::nonNull).findFirst();
    }

    @Test
    void shouldAgreeWithTheModel() {
        assertEquals(Optional.empty(), difference(new CustodyRun(), Seeds.seed(), 100));
    }

    @Tag("fuzzing")
    @ParameterizedTest
    @CsvSource(delimiter = '#', textBlock = """
        Withdrawals # other.status() != Target.State.REJECTED # true
        Withdrawals # Refused.require(left >= 0 # Refused.require(left > 0
        Withdrawals # other.requested().plus(Target.COUNTED).isAfter(rows.now()) # true
        Withdrawals # .count() + 1 >= Approval.NEEDED # .count() >= 0
        Withdrawals # owners.isSamePerson(each.userId(), it.operatorId()) # false
        Clearances # account.block() == AccountBlock.FROZEN # false
        Withdrawals # !(it.isPlay() && owners.isDemo()) # !it.isPlay()
        Addresses # !address.usable().isAfter(rows.now()) # true
        Addresses # each.usable().isBefore(usable) # true
        Payments # !owners.isSamePerson(other, it.operatorId()) # true
        Payments # if (reference.accountId() == accountId) # if (reference != null)
        Payments # owners.isSamePerson(first.proposedBy(), it.operatorId()) # false
        """)
    @SuppressWarnings("unchecked")
    void shouldFindAPlantedDefect(final String file, final String original, final String replacement) throws Exception {
        final Map<String, byte[]> classes =
            MutantCompiler.compile(Path.of("src/main/java/io/bourse/accounts", file + ".java"), original, replacement);
        final LongFunction<String> run = (LongFunction<String>) new MutantLoader("io.bourse.accounts.", classes)
            .loadClass(CustodyRun.class.getName()).getDeclaredConstructor().newInstance();

        assertTrue(difference(run, Seeds.seed(), 2_000).isPresent());
    }
}
