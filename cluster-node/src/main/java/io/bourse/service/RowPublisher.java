package io.bourse.service;

import io.bourse.accounts.AccountsListener;
import io.bourse.schema.RowChangedEncoder;

/** Encodes each changed row of users and custody as one or more events. */
final class RowPublisher implements AccountsListener {
    private final RowChangedEncoder rowChanged = new RowChangedEncoder();
    private final EventFrames frames;

    RowPublisher(final EventFrames frames) {
        this.frames = frames;
    }

    @Override
    public void onRow(final byte[] row, final boolean isRemoved) {
        final int pieceLength = RowChangedEncoder.pieceLength();
        for (int start = 0; start < row.length; start += pieceLength) {
            frames.head(rowChanged.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
            rowChanged
                .isFirst((short) (start == 0 ? 1 : 0))
                .isLast((short) (start + pieceLength >= row.length ? 1 : 0))
                .isRemoved((short) (isRemoved ? 1 : 0))
                .length((short) Math.min(pieceLength, row.length - start))
                .putPiece(row, start, Math.min(pieceLength, row.length - start));
            frames.publish();
        }
    }
}
