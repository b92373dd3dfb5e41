//! Recovers the state from the bytes of a log file.

use switchyard_raft::Restored;

use super::Mark;
use super::record::Record;

/// The state after replaying a file's records, up to the first unreadable one.
#[derive(Clone, Debug, Default)]
pub(super) struct Contents {
    /// The number of the last record.
    number: u64,
    pub(super) log: Restored,
    /// Where the last record ends.
    pub(super) end: usize,
}

impl Contents {
    pub(super) fn read(bytes: &[u8], verify: bool) -> Self {
        let mut contents = Contents::default();
        while let Some((record, len)) = Record::decode(&bytes[contents.end..], verify) {
            // Stop at a gap. Valid records may follow a hole, or may have been written after a wipe.
            let follows = if contents.end == 0 { record.whole } else { record.number == contents.number + 1 };
            if !follows {
                break;
            }
            contents.take(record);
            contents.end += len;
        }
        contents
    }

    /// Applies one record.
    pub(super) fn take(&mut self, record: Record) {
        self.number = record.number;
        self.log.hard_state = record.hard_state;
        if record.whole {
            self.log.snapshot = record.snapshot;
            self.log.entries = record.entries;
        } else if let Some(first) = record.entries.first() {
            let kept = self.log.entries.partition_point(|entry| entry.index < first.index);
            self.log.entries.truncate(kept);
            self.log.entries.extend(record.entries);
        }
    }

    /// Converts the whole state into a single record.
    pub(super) fn into_record(self) -> Record {
        let Restored { hard_state, snapshot, entries } = self.log;
        Record { number: self.number, whole: true, hard_state, snapshot, entries }
    }

    pub(super) fn mark(&self) -> Mark {
        Mark { number: self.number, hard_state: self.log.hard_state, last: last(&self.log) }
    }
}

/// Term and index of the last entry, be it in the log or in the snapshot.
pub(crate) fn last(log: &Restored) -> (u64, u64) {
    let covered = log.snapshot.as_ref().map_or((0, 0), |snapshot| (snapshot.term, snapshot.index));
    log.entries.last().map_or(covered, |entry| (entry.term, entry.index))
}
