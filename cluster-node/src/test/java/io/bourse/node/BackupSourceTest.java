package io.bourse.node;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.RecordingLog;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class BackupSourceTest {
    private static final ClusterMember[] MEMBERS = ClusterMember.parse("0,a:1,a:2,a:3,a:4,a:5");

    @Test
    void shouldFetchNoSnapshotThatIsOlderThanTheCopiedOne() {
        final BackupSource source = new BackupSource(500);
        assertEquals(List.of(), fetched(source, 400));
        assertEquals(List.of(snapshot(900)), fetched(source, 900));

        source.onUpdatedRecordingLog(null, List.of(snapshot(900)));
        assertEquals(List.of(), fetched(source, 600));
    }

    private static List<RecordingLog.Snapshot> fetched(final BackupSource source, final long offeredPosition) {
        final List<RecordingLog.Snapshot> offered = new ArrayList<>(List.of(snapshot(offeredPosition)));
        source.onBackupResponse(MEMBERS, MEMBERS[0], offered);
        return offered;
    }

    private static RecordingLog.Snapshot snapshot(final long logPosition) {
        return new RecordingLog.Snapshot(1, 1, 0, logPosition, 0, 0);
    }
}
