//! A file of one disk: bytes in the page cache, and how far they are durable.
//!
//! Pages are shared between copies of the world and copied only when one of them writes, so that a copy costs a pointer
//! per page. A snapshot is the same on every replica, so it is shared between their files too.

use std::ops::Range;
use std::sync::Arc;

/// The size of the pages that clones of a file share.
const PAGE: usize = 4096;
/// The size of an atomic disk write.
const SECTOR: usize = 512;

/// An append-only file.
#[derive(Clone, Debug, Default)]
pub(super) struct File {
    /// The bytes before the snapshot.
    head: Vec<u8>,
    snapshot: Arc<[u8]>,
    /// The bytes after the snapshot.
    pages: Vec<Arc<Vec<u8>>>,
    len: usize,
    /// Bytes before this survive a loss of power.
    durable: usize,
}

impl File {
    pub(super) const fn len(&self) -> usize {
        self.len
    }

    pub(super) const fn durable(&self) -> usize {
        self.durable
    }

    /// The size of the pages after the last one that `other` shares.
    pub(super) fn bytes_not_in(&self, other: &File) -> usize {
        let last = self.pages.iter().zip(&other.pages).rposition(|(own, other)| Arc::ptr_eq(own, other));
        PAGE * (self.pages.len() - last.map_or(0, |last| last + 1))
    }

    /// Appends `bytes`. If they start the file and contain `snapshot`, that isn't copied.
    pub(super) fn append_with(&mut self, bytes: &[u8], snapshot: &Arc<[u8]>) {
        let last = bytes.len().saturating_sub(snapshot.len());
        match (0..=last).take_while(|_| self.len == 0).find(|&at| bytes[at..].starts_with(snapshot)) {
            Some(at) => {
                (self.head, self.snapshot) = (bytes[..at].to_vec(), Arc::clone(snapshot));
                self.len = at + snapshot.len();
                self.append(&bytes[self.len..]);
            }
            None => self.append(bytes),
        }
    }

    /// The offset within the pages of the byte at `place`. It first moves the snapshot there if that is needed to change the byte.
    fn in_pages(&mut self, place: usize) -> usize {
        if let Some(offset) = place.checked_sub(self.head.len() + self.snapshot.len()) {
            return offset;
        }
        let bytes = self.read();
        *self = File { durable: self.durable, ..File::default() };
        self.append(&bytes);
        place
    }

    pub(super) fn append(&mut self, mut bytes: &[u8]) {
        while !bytes.is_empty() {
            let used = self.in_pages(self.len) % PAGE;
            if used == 0 {
                self.pages.push(Arc::new(Vec::with_capacity(PAGE)));
            }
            let Some(page) = self.pages.last_mut() else { return };
            let (now, later) = bytes.split_at(bytes.len().min(PAGE - used));
            Arc::make_mut(page).extend_from_slice(now);
            self.len += now.len();
            bytes = later;
        }
    }

    /// All bytes, as a process reads them.
    pub(super) fn read(&self) -> Vec<u8> {
        let mut bytes = Vec::with_capacity(self.len);
        bytes.extend_from_slice(&self.head);
        bytes.extend_from_slice(&self.snapshot);
        self.pages.iter().for_each(|page| bytes.extend_from_slice(page));
        bytes
    }

    pub(super) fn truncate(&mut self, len: usize) {
        if len < self.len {
            let end = self.in_pages(len);
            self.len = len;
            self.durable = self.durable.min(len);
            self.pages.truncate(end.div_ceil(PAGE));
            if let Some(last) = self.pages.last_mut().filter(|_| !end.is_multiple_of(PAGE)) {
                Arc::make_mut(last).truncate(end % PAGE);
            }
        }
    }

    /// Makes everything up to `end` durable.
    pub(super) fn sync(&mut self, end: usize) {
        self.durable = self.durable.max(end.min(self.len));
    }

    /// Zeroes bytes that never reached the disk.
    pub(super) fn forget(&mut self, range: Range<usize>) {
        self.change(range, |byte| *byte = 0);
    }

    /// Flips one bit of the byte at `place`.
    pub(super) fn flip(&mut self, place: usize, bit: u32) {
        self.change(place..place + 1, |byte| *byte ^= 1 << (bit % 8));
    }

    fn change(&mut self, range: Range<usize>, mut each: impl FnMut(&mut u8)) {
        for place in range.start..range.end.min(self.len) {
            let place = self.in_pages(place);
            if let Some(page) = self.pages.get_mut(place / PAGE) {
                Arc::make_mut(page).get_mut(place % PAGE).into_iter().for_each(&mut each);
            }
        }
    }

    /// Simulates a power loss. `survives` decides whether each unsynced sector had reached the disk.
    pub(super) fn lose_power(&mut self, mut survives: impl FnMut(Range<usize>) -> bool) {
        let mut end = self.durable;
        for sector in self.durable / SECTOR..self.len.div_ceil(SECTOR) {
            let begin = self.durable.max(sector * SECTOR);
            let unsynced = begin..self.len.min((sector + 1) * SECTOR);
            if survives(unsynced.clone()) {
                end = unsynced.end;
            } else {
                self.forget(unsynced);
            }
        }
        self.truncate(end);
        self.durable = self.len;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn file(len: usize, durable: usize) -> File {
        let mut file = File::default();
        let bytes: Vec<u8> = (0..len).map(|place| (place % 251) as u8 + 1).collect();
        bytes.chunks(700).for_each(|chunk| file.append(chunk));
        file.sync(durable);
        assert_eq!(file.read(), bytes);
        file
    }

    #[test]
    fn what_was_synced_survives_and_lost_sectors_read_as_zeros() {
        let whole = file(10_000, 5_000).read();
        let mut plain = file(10_000, 5_000);
        plain.lose_power(|_| false);
        assert_eq!(plain.read(), whole[..5_000]);
        let mut mixed = file(10_000, 5_000);
        mixed.lose_power(|sector| sector.start == 5_632);
        assert_eq!(mixed.read()[..5_000], whole[..5_000]);
        assert!(mixed.read()[5_000..5_632].iter().all(|byte| *byte == 0));
        assert_eq!(mixed.read()[5_632..], whole[5_632..6_144]);
    }

    #[test]
    fn a_shared_snapshot_reads_and_changes_like_any_other_bytes() {
        let plain = file(10_000, 10_000);
        let snapshot: Arc<[u8]> = plain.read()[20..5_000].into();
        let mut shared = File::default();
        shared.append_with(&plain.read(), &snapshot);
        assert_eq!((Arc::strong_count(&snapshot), shared.pages.len()), (2, 2));
        for place in [0, 20, 4_999, 5_000, 9_096, 9_999] {
            let [own, other] = [&plain, &shared].map(|file| {
                let mut file = file.clone();
                file.flip(place, 3);
                file.truncate(place + 1);
                file.append(&[7; 5_000]);
                file.read()
            });
            assert_eq!(own, other, "{place}");
        }
    }

    #[test]
    fn a_copy_is_unaffected_by_truncating_and_writing_the_original() {
        let mut file = file(9_000, 9_000);
        let (copy, before) = (file.clone(), file.read());
        file.truncate(4_100);
        file.append(&[0; 50]);
        assert_eq!(copy.read(), before);
        assert_eq!((file.len(), file.durable()), (4_150, 4_100));
        assert_eq!(file.read()[..4_100], before[..4_100]);
    }
}
