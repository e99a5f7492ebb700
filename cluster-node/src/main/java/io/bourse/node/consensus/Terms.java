package io.bourse.node.consensus;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;

/** The list of the terms in a member's log, each with the position at which it begins. Aeron calls it the recording log. */
final class Terms {
    private final ConsensusModule.Context module;

    Terms(final ConsensusModule.Context module) {
        this.module = module;
    }

    /** {@link Aeron#NULL_VALUE} while the member has no log. */
    long lastId() {
        final RecordingLog.Entry last = module.recordingLog().findLastTerm();
        return last == null ? Aeron.NULL_VALUE : last.leadershipTermId;
    }

    /** Durably ends the last term at this position, and begins there every later one up to the given one. */
    void begin(final long termId, final long position) {
        final RecordingLog log = module.recordingLog();
        final RecordingLog.Entry last = log.findLastTerm();
        if (last == null || last.leadershipTermId >= termId) {
            return;
        }
        for (long id = last.leadershipTermId + 1; id <= termId; id++) {
            log.appendTerm(last.recordingId, id, position, module.clusterClock().time());
        }
        log.force(module.fileSyncLevel());
    }

    /** Forgets the terms that begin after the end of the log, and corrects an end of the last term that is not the log's. */
    void endAt(final long logEnd) {
        final RecordingLog log = module.recordingLog();
        RecordingLog.Entry last = log.findLastTerm();
        while (last != null && last.termBaseLogPosition > logEnd) {
            ModuleInternals.remove(log, last);
            log.force(module.fileSyncLevel());
            last = log.findLastTerm();
        }
        if (last != null && last.logPosition != Aeron.NULL_VALUE) {
            log.commitLogPosition(last.leadershipTermId, logEnd);
        }
    }
}
