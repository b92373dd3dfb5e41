//! A replica's disk and its faults. It holds one log file, of which only fsynced bytes are certain to survive a crash.
//!
//! **The file.** Each write of the Raft core is one record with a length, a checksum and a sequence number. Records are
//! appended to the page cache and made durable by fsync, in order. A snapshot starts a new file, and so does the first
//! write after the file has doubled in size. The new file holds all live data, and replaces the old one only after its
//! fsync succeeds.
//!
//! **The mark.** A small separate device (a "watchdog") stores the number, term, vote and last entry of the newest
//! fsynced record. It is written along with the acknowledgment, and never fails in this model. Recovery uses it to tell
//! unacknowledged records, which may be truncated, from acknowledged ones, which may not. This detects a lost or
//! damaged tail, a hole and a wiped disk. It can't detect a process that acknowledges before the fsync, or a disk that
//! was wiped together with the mark. The latter is a new replica and needs a new ID.
//!
//! **Recovery** reads only the file and the mark. If a record up to the mark is unreadable, the replica reports it and
//! stays down. Otherwise, it could vote twice, or help elect a leader that lacks entries that it had acknowledged.

mod failure_modes;
mod file;
mod record;
mod recovery;
#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests;

use std::collections::{BTreeSet, VecDeque};

use rand::RngExt as _;
use switchyard_model::{CollectTree, ReplicaId, SimDuration, SimTime, Stream, stream};
use switchyard_raft::{Entry, HardState, Index, Message, Persist, PersistMark, Restored, Term};

pub use self::failure_modes::{Damage, DiskFault, DiskRule, WriteError};
use self::file::File;
use self::record::Record;
use self::recovery::Contents;
pub(crate) use self::recovery::last;

/// The minimum file size for a rewrite, in bytes.
const REWRITE_FROM: usize = 16 * 1024;

/// A summary of the log's state after a given record.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Mark {
    pub(crate) number: u64,
    pub(crate) hard_state: HardState,
    /// Term and index of the last entry.
    pub(crate) last: (Term, Index),
}

/// What the core may be told once a write is durable.
#[derive(Clone, Debug)]
pub(crate) struct Acknowledgement {
    pub(crate) mark: PersistMark,
    pub(crate) messages: Vec<Message>,
    pub(crate) promised: Mark,
}

/// A write whose fsync is under way.
#[derive(Clone, Debug)]
struct Pending {
    /// The offset in the file at which the write ends.
    end: usize,
    /// Whether it is the first write of a new file.
    begins: bool,
    mark: Mark,
    /// `None` if the write was acknowledged before its fsync.
    acknowledgement: Option<Acknowledgement>,
}

/// A replica's disk, with both its durable and its unsynced writes.
#[derive(Clone, Debug)]
pub struct Disk {
    log: File,
    /// A new file that isn't durable yet; writes go there while there is one.
    next: Option<File>,
    /// The length of the newest file when it was begun.
    begun_with: usize,
    pending: VecDeque<Pending>,
    written: Mark,
    /// The newest fsynced record's mark, which the separate watchdog device stores.
    durable: Mark,
    /// When the newest write will be durable: writes are synced in order.
    busy_until: SimTime,
    /// The number of writes that would have completed if the disk weren't hung.
    stalled: u32,
    faults: Vec<DiskFault>,
    destroyed: bool,
    chance: Stream,
    /// A reusable buffer for encoding a record.
    frame: Vec<u8>,
    broken: BTreeSet<DiskRule>,
    /// The log of a process that is down, for display.
    left: Vec<Entry>,
}

impl Disk {
    pub(crate) fn new(replica: ReplicaId, seed: u64) -> Self {
        Disk {
            log: File::default(),
            next: None,
            begun_with: 0,
            pending: VecDeque::new(),
            written: Mark::default(),
            durable: Mark::default(),
            busy_until: SimTime::ZERO,
            stalled: 0,
            faults: Vec::new(),
            destroyed: false,
            chance: stream(seed, &format!("disk faults {}", replica.letter())),
            frame: Vec::new(),
            broken: BTreeSet::new(),
            left: Vec::new(),
        }
    }

    fn has(&self, fault: DiskFault) -> bool {
        self.faults.contains(&fault)
    }

    fn enforces(&self, rule: DiskRule) -> bool {
        !self.broken.contains(&rule)
    }

    /// Stops enforcing this rule.
    pub(crate) fn break_rule(&mut self, rule: DiskRule) {
        self.broken.insert(rule);
    }

    /// Sets which rules are deliberately broken.
    pub(crate) fn set_broken_rules(&mut self, broken: impl Iterator<Item = DiskRule>) {
        self.broken = broken.collect_tree();
    }

    /// Starts a write and returns when it will be durable, or `None` if the disk hangs.
    pub(crate) fn write(
        &mut self,
        persist: Persist,
        now: SimTime,
        latency: SimDuration,
    ) -> Result<Option<SimTime>, WriteError> {
        if self.has(DiskFault::ReadOnly) {
            return Err(WriteError::ReadOnly);
        }
        let Persist { hard_state, snapshot, entries, mark, messages } = persist;
        let number = self.written.number + 1;
        let covered = snapshot.as_ref().map_or(self.written.last, |snapshot| (snapshot.term, snapshot.index));
        let last = entries.last().map_or(covered, |entry| (entry.term, entry.index));
        let promised = Mark { number, hard_state, last };
        let whole = snapshot.is_some() || number == 1;
        let mut record = Record { number, whole, hard_state, snapshot, entries };
        // A snapshot supersedes everything before it, so it starts a new file.
        let mut begins = whole && self.next.is_none();
        if !whole && let Some(mut contents) = self.contents_to_rewrite() {
            contents.take(record);
            record = contents.into_record();
            begins = true;
        }
        let encoded = record.encode(&mut self.frame);
        if encoded.is_none() || self.has(DiskFault::Full) {
            return Err(WriteError::Full);
        }
        if begins {
            self.begin_file();
        }
        let file = self.next.as_mut().unwrap_or(&mut self.log);
        match &record.snapshot {
            // Keeping a buffer of this size would double the memory that the snapshot takes.
            Some(snapshot) => file.append_with(&std::mem::take(&mut self.frame), &snapshot.data),
            None => file.append(&self.frame),
        }
        if begins {
            self.begun_with = file.len();
        }
        self.written = promised;
        let acknowledgement = Some(Acknowledgement { mark, messages, promised });
        self.pending.push_back(Pending { end: file.len(), begins, mark: promised, acknowledgement });
        self.busy_until = self.busy_until.max(now) + latency;
        for fault in &self.faults {
            if let DiskFault::Slow(more) = fault {
                self.busy_until += *more;
            }
        }
        if self.has(DiskFault::Hung) {
            self.stalled += 1;
            return Ok(None);
        }
        Ok(Some(self.busy_until))
    }

    /// The live contents that a new file must start with, if a rewrite is due.
    fn contents_to_rewrite(&self) -> Option<Contents> {
        let due = self.next.is_none() && self.log.len() > REWRITE_FROM.max(2 * self.begun_with);
        let contents = due.then(|| Contents::read(&self.log.read(), true))?;
        (contents.end == self.log.len()).then_some(contents)
    }

    fn begin_file(&mut self) {
        if self.enforces(DiskRule::NewFileDurableFirst) {
            self.next = Some(File::default());
        } else {
            self.log = File::default();
            self.pending.iter_mut().for_each(|write| write.end = 0);
        }
    }

    /// The premature acknowledgment that a replica sends before the fsync if it breaks that rule.
    pub(crate) fn too_early(&mut self) -> Option<Acknowledgement> {
        if self.enforces(DiskRule::AcknowledgeAfterFsync) {
            return None;
        }
        self.pending.back_mut()?.acknowledgement.take()
    }

    /// Completes the oldest write's fsync, and returns its acknowledgment.
    pub(crate) fn synced(&mut self) -> Result<Option<Acknowledgement>, WriteError> {
        if self.has(DiskFault::Hung) {
            self.stalled += 1;
            return Ok(None);
        }
        if self.has(DiskFault::ReadOnly) {
            return Err(WriteError::ReadOnly);
        }
        let Some(write) = self.pending.pop_front() else { return Ok(None) };
        let fails = self.has(DiskFault::FsyncFails);
        let (stops, lies) = (self.enforces(DiskRule::StopAfterFailedFsync), self.has(DiskFault::Lies));
        let mut next = self.next.take_if(|_| write.begins);
        let file = next.as_mut().unwrap_or(&mut self.log);
        if fails {
            // The cache now marks these pages clean, so a second fsync skips them and reports success.
            file.forget(file.durable()..write.end);
            self.faults.retain(|fault| *fault != DiskFault::FsyncFails);
            if stops {
                return Err(WriteError::FsyncFailed);
            }
        }
        if !lies {
            file.sync(write.end);
        }
        if let Some(next) = next {
            self.log = next;
        }
        self.durable = write.mark;
        Ok(write.acknowledgement)
    }

    /// Simulates a power loss, which drops some or all unsynced data.
    pub(crate) fn crash(&mut self) {
        self.pending.clear();
        self.next = None;
        self.busy_until = SimTime::ZERO;
        self.stalled = 0;
        if self.has(DiskFault::Tears) {
            let kept = self.chance.random_range(self.log.durable()..=self.log.len());
            self.log.truncate(kept);
            self.log.lose_power(|_| true);
        } else if self.has(DiskFault::Reorders) {
            self.log.lose_power(|_| self.chance.random_bool(0.5));
        } else {
            self.log.lose_power(|_| false);
        }
        self.left = self.contents().log.entries;
    }

    fn contents(&self) -> Contents {
        Contents::read(&self.log.read(), self.enforces(DiskRule::VerifyChecksums))
    }

    /// Recovers the state for a starting process, and returns it with the number of bytes truncated.
    pub(crate) fn recover(&mut self) -> Result<(Restored, usize), Damage> {
        let contents = self.contents();
        let found = contents.mark();
        if found.number < self.durable.number && self.enforces(DiskRule::KeepAcknowledged) {
            return Err(Damage {
                readable: found.last.1,
                cut_off: contents.end == self.log.len(),
                acknowledged: self.durable.last.1,
                term: self.durable.hard_state.term,
            });
        }
        let rest = self.log.len() - contents.end;
        self.log.truncate(contents.end);
        self.written = found;
        self.durable = found;
        self.left = Vec::new();
        Ok((contents.log, rest))
    }

    /// Erases everything, including the durable mark. Faults of the device remain.
    pub(crate) fn format(&mut self) {
        self.crash();
        self.log = File::default();
        self.begun_with = 0;
        self.written = Mark::default();
        self.durable = Mark::default();
        self.destroyed = self.faults.iter().any(|fault| fault.destroys());
        self.left = Vec::new();
    }

    /// Injects a fault.
    pub(crate) fn suffer(&mut self, fault: DiskFault) {
        self.destroyed |= fault.destroys();
        match fault {
            DiskFault::Wiped => self.log = File::default(),
            DiskFault::Rots(entry) => self.rot(entry),
            lasting if self.has(lasting) => {}
            lasting => self.faults.push(lasting),
        }
        if !self.left.is_empty() {
            self.left = self.contents().log.entries;
        }
    }

    fn rot(&mut self, entry: Index) {
        let bytes = self.log.read();
        let durable = bytes.get(..self.log.durable()).unwrap_or_default();
        let mut at = 0..0;
        while let Some((record, len)) = Record::decode(&durable[at.end..], true) {
            at = at.end..at.end + len;
            if record.entries.last().is_some_and(|last| last.index >= entry) {
                break;
            }
        }
        if !at.is_empty() {
            let (place, bit) = (self.chance.random_range(at), self.chance.random_range(0..8));
            self.log.flip(place, bit);
        }
    }

    /// Clears all ongoing faults, and returns the number of stalled writes that will now complete.
    pub(crate) fn mend(&mut self) -> u32 {
        self.faults.clear();
        std::mem::take(&mut self.stalled)
    }

    /// When the last pending write will complete, barring faults.
    pub(crate) const fn busy_until(&self) -> SimTime {
        self.busy_until
    }

    /// The bytes of its log that another copy of this disk doesn't share.
    pub(crate) fn bytes_not_in(&self, other: &Disk) -> usize {
        self.log.bytes_not_in(&other.log)
    }

    /// The disk's active faults.
    pub fn faults(&self) -> &[DiskFault] {
        &self.faults
    }

    /// Whether a fault may have destroyed acknowledged data.
    pub const fn was_destroyed(&self) -> bool {
        self.destroyed
    }

    /// The number of writes and fsyncs so far.
    pub const fn operations(&self) -> u64 {
        self.written.number + self.durable.number
    }

    /// The last term that was acknowledged.
    pub const fn term(&self) -> Term {
        self.durable.hard_state.term
    }

    /// The log that can be read, while the process is down.
    pub fn entries(&self) -> &[Entry] {
        &self.left
    }

    /// The last index that was acknowledged.
    pub const fn durable_index(&self) -> Index {
        self.durable.last.1
    }
}
