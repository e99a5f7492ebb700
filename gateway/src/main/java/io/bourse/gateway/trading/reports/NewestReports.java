package io.bourse.gateway.trading.reports;

import org.agrona.collections.Long2ObjectHashMap;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * For each account the number of its newest report and the position of that in the {@link ReportLog}. One thread writes and any
 * read, without locks, and without allocation except to grow. It grows by one page at a time, because orders wait meanwhile.
 */
final class NewestReports {
    private static final int PAGE_SHIFT = 11;
    private static final int PAGE_ACCOUNTS = 1 << PAGE_SHIFT;
    private static final int POSITION = 0;
    private static final int NUMBER = 1;
    private static final int WORDS = 2;

    /** Ids are consecutive, except that they jump after a restore. A published map is never changed. */
    private volatile Long2ObjectHashMap<AtomicLongArray> pages = new Long2ObjectHashMap<>();

    /** 0 if it is not known. */
    long number(final long accountId) {
        return get(accountId, NUMBER);
    }

    /** 0 if the report is not kept. */
    long position(final long accountId) {
        return get(accountId, POSITION);
    }

    void set(final long accountId, final long position, final long number) {
        final AtomicLongArray known = pages.get(accountId >> PAGE_SHIFT);
        final AtomicLongArray page = known == null ? addPage(accountId) : known;
        page.setRelease(indexOf(accountId) + POSITION, position);
        page.set(indexOf(accountId) + NUMBER, number);
    }

    private long get(final long accountId, final int word) {
        final AtomicLongArray page = pages.get(accountId >> PAGE_SHIFT);
        return page == null ? 0 : page.get(indexOf(accountId) + word);
    }

    private AtomicLongArray addPage(final long accountId) {
        final AtomicLongArray page = new AtomicLongArray(WORDS * PAGE_ACCOUNTS);
        final Long2ObjectHashMap<AtomicLongArray> more = new Long2ObjectHashMap<>(pages);
        more.put(accountId >> PAGE_SHIFT, page);
        pages = more;
        return page;
    }

    private static int indexOf(final long accountId) {
        return WORDS * (int) (accountId & PAGE_ACCOUNTS - 1);
    }
}
