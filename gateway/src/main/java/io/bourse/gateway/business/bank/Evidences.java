package io.bourse.gateway.business.bank;

import io.bourse.accounts.data.Message.Evidence;
import io.bourse.accounts.data.PersonalReference;
import org.apache.commons.codec.digest.DigestUtils;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Describes the entries of a statement so that they can be recognised in another one. The hashes are stored. */
final class Evidences {
    /** A payer chooses the text, so only so many references in it are looked up. */
    private static final int CANDIDATES_MAX = 10;
    private static final int ACCOUNTS_PER_QUERY = 1_000;
    private static final int NAME_LENGTH_MAX = 70;
    private static final int TEXT_LENGTH_MAX = 280;

    private final Map<Long, UUID> usersByAccount = new HashMap<>();
    private final Statement statement;

    /** @param users finds the users of those accounts that exist */
    Evidences(final Statement statement, final Function<List<Long>, Map<Long, UUID>> users) {
        this.statement = statement;
        statement.entries().stream().flatMap(Evidences::candidates).map(PersonalReference::accountId).distinct()
            .gather(Gatherers.windowFixed(ACCOUNTS_PER_QUERY)).map(users).forEach(usersByAccount::putAll);
    }

    Evidence of(final Entry entry) {
        return new Evidence(cut(entry.payer(), NAME_LENGTH_MAX), payerHash(entry.payer()), cut(entry.text(), TEXT_LENGTH_MAX),
            customer(entry), statement.layout().hashCode(), statement.dateKind(entry).hashCode(),
            entry.bankId() == null ? null : cut(entry.bankId(), NAME_LENGTH_MAX), statement.balanceAfter(entry));
    }

    static long hash(final String text) {
        return ByteBuffer.wrap(DigestUtils.sha256(text)).getLong();
    }

    /** An entry that names two customers belongs to neither. */
    private UUID customer(final Entry entry) {
        final List<PersonalReference> named = candidates(entry).filter(each -> usersByAccount.containsKey(each.accountId()))
            .filter(each -> each.isOf(usersByAccount.get(each.accountId()))).toList();
        final boolean isSum = statement.isCollective(entry) && entry.amount() > 0;
        return named.size() == 1 && !isSum ? usersByAccount.get(named.getFirst().accountId()) : null;
    }

    private static Stream<PersonalReference> candidates(final Entry entry) {
        return PersonalReference.candidates(entry.text()).stream().distinct().limit(CANDIDATES_MAX);
    }

    /** One bank writes "Jörg Müller" and "MUELLER, JOERG". */
    private static long payerHash(final String payer) {
        final String plain = BankWords.plain(payer).replace("ß", "ss").replaceAll("(?<=[aou])e", "");
        return plain.isEmpty() ? 0 : hash(Stream.of(plain.split(" ")).sorted().collect(Collectors.joining(" ")));
    }

    private static String cut(final String text, final int length) {
        return text.substring(0, text.offsetByCodePoints(0, Math.min(length, text.codePointCount(0, text.length()))));
    }
}
