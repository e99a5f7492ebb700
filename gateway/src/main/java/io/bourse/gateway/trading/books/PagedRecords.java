package io.bourse.gateway.trading.books;

import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Numbered records of a few longs each. They are kept in pages, so growth copies at most one page. All but the first pages are
 * outside the heap, where no collection moves them. Record 0 always exists and is never allocated. One thread writes.
 */
final class PagedRecords {
    private static final int PAGE_LENGTH_LOG2 = 14;
    private static final int PAGE_LENGTH = 1 << PAGE_LENGTH_LOG2;
    private static final int HEAP_PAGES_MAX = 4;

    private final int recordLength;
    private UnsafeBuffer[] pages;
    /** Whether a frozen copy may still read a page. */
    private boolean[] isShared = new boolean[1];
    private int createdCount = 1;
    private int firstFree;

    /** The number of fields must be a power of two. */
    PagedRecords(final int fieldCount) {
        recordLength = fieldCount * Long.BYTES;
        pages = new UnsafeBuffer[] {newPage(0, recordLength)};
    }

    private PagedRecords(final PagedRecords original) {
        recordLength = original.recordLength;
        pages = original.pages.clone();
    }

    /** A copy that any thread may read. It shares each page until the page is next written. */
    PagedRecords frozen() {
        Arrays.fill(isShared, true);
        return new PagedRecords(this);
    }

    long get(final int record, final int field) {
        final long address = address(record, field);
        return pages[pageIndex(address)].getLong(offset(address));
    }

    void set(final int record, final int field, final long value) {
        final long address = address(record, field);
        final int index = pageIndex(address);
        if (isShared[index]) {
            replace(index, pages[index].capacity());
        }
        pages[index].putLong(offset(address), value);
    }

    /** Returns a record whose fields the caller must set. */
    int allocate() {
        if (firstFree == 0) {
            reserve(address(createdCount, 0));
            createdCount++;
            return createdCount - 1;
        }
        final int record = firstFree;
        firstFree = (int) get(record, 0);
        return record;
    }

    void free(final int record) {
        set(record, 0, firstFree);
        firstFree = record;
    }

    /** The first page begins small, because most books are. */
    private void reserve(final long address) {
        final int index = pageIndex(address);
        if (index == pages.length) {
            pages = Arrays.copyOf(pages, 2 * index);
            isShared = Arrays.copyOf(isShared, 2 * index);
        }
        if (pages[index] == null) {
            pages[index] = newPage(index, PAGE_LENGTH);
            isShared[index] = false;
        } else if (offset(address) == pages[index].capacity()) {
            replace(index, 2 * offset(address));
        }
    }

    private void replace(final int index, final int length) {
        final UnsafeBuffer page = newPage(index, length);
        page.putBytes(0, pages[index], 0, pages[index].capacity());
        pages[index] = page;
        isShared[index] = false;
    }

    private static UnsafeBuffer newPage(final int index, final int length) {
        return index < HEAP_PAGES_MAX ? new UnsafeBuffer(new byte[length]) : new UnsafeBuffer(ByteBuffer.allocateDirect(length));
    }

    private long address(final int record, final int field) {
        return (long) record * recordLength + (long) field * Long.BYTES;
    }

    private static int pageIndex(final long address) {
        return (int) (address >>> PAGE_LENGTH_LOG2);
    }

    private static int offset(final long address) {
        return (int) address & PAGE_LENGTH - 1;
    }
}
