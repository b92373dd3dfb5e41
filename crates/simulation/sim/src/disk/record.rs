//! The records of a log file. Each has a length, a checksum, and one write of the Raft core.
//!
//! One record per write makes writes atomic.

use std::sync::Arc;

use serde::{Deserialize, Serialize, Serializer};
use switchyard_raft::{Entry, HardState, Index, Membership, Payload, Snapshot, Term};

/// Length and checksum, four bytes each.
const FRAME: usize = 8;

/// The contents of one write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Record {
    /// Records are numbered from 1, across files.
    pub(super) number: u64,
    /// Whether it holds the full state and supersedes earlier records. The first record of a file always
    /// does.
    pub(super) whole: bool,
    pub(super) hard_state: HardState,
    pub(super) snapshot: Option<Snapshot>,
    pub(super) entries: Vec<Entry>,
}

/// A record's header.
#[derive(Serialize, Deserialize)]
struct Head {
    number: u64,
    whole: bool,
    hard_state: HardState,
    entries: u64,
}

/// An entry whose data is copied as a block, not byte by byte.
#[derive(Serialize, Deserialize)]
struct Line<'a> {
    term: Term,
    index: Index,
    #[serde(borrow)]
    says: Says<'a>,
}

#[derive(Serialize, Deserialize)]
enum Says<'a> {
    Nothing,
    Command(#[serde(borrow, serialize_with = "as_block")] &'a [u8]),
    Membership(Arc<Membership>),
}

fn as_block<S: Serializer>(data: &&[u8], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_bytes(data)
}

impl Record {
    /// Serializes the record into `frame`, replacing its contents. Returns `None` if it is too large.
    pub(super) fn encode(&self, frame: &mut Vec<u8>) -> Option<()> {
        let Record { number, whole, hard_state, ref snapshot, ref entries } = *self;
        frame.clear();
        frame.resize(FRAME, 0);
        let head = Head { number, whole, hard_state, entries: entries.len() as u64 };
        postcard::to_extend(&(head, snapshot), frame).ok()?;
        for Entry { term, index, payload } in entries {
            let says = match payload {
                Payload::Nothing => Says::Nothing,
                Payload::Command(data) => Says::Command(data),
                Payload::Membership(membership) => Says::Membership(Arc::clone(membership)),
            };
            postcard::to_extend(&Line { term: *term, index: *index, says }, frame).ok()?;
        }
        if let Some((header, payload)) = frame.split_first_chunk_mut::<FRAME>() {
            let len = u32::try_from(payload.len()).ok()?;
            let [a, b, c, d] = len.to_le_bytes();
            let [e, f, g, h] = crc32fast::hash(payload).to_le_bytes();
            *header = [a, b, c, d, e, f, g, h];
        }
        Some(())
    }

    /// Decodes the first record in `bytes` and its length. Returns `None` if it is incomplete or corrupt.
    pub(super) fn decode(bytes: &[u8], verify: bool) -> Option<(Self, usize)> {
        let ([a, b, c, d, e, f, g, h], rest) = bytes.split_first_chunk::<FRAME>()?;
        let len = usize::try_from(u32::from_le_bytes([*a, *b, *c, *d])).ok()?;
        let payload = rest.get(..len)?;
        if verify && crc32fast::hash(payload) != u32::from_le_bytes([*e, *f, *g, *h]) {
            return None;
        }
        let (head, rest) = postcard::take_from_bytes::<Head>(payload).ok()?;
        let (snapshot, mut rest) = postcard::take_from_bytes(rest).ok()?;
        let mut entries = Vec::new();
        for _ in 0..head.entries {
            let (Line { term, index, says }, after) = postcard::take_from_bytes(rest).ok()?;
            let payload = match says {
                Says::Nothing => Payload::Nothing,
                Says::Command(data) => Payload::Command(data.into()),
                Says::Membership(membership) => Payload::Membership(membership),
            };
            entries.push(Entry { term, index, payload });
            rest = after;
        }
        let Head { number, whole, hard_state, .. } = head;
        Some((Record { number, whole, hard_state, snapshot, entries }, FRAME + len))
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::prelude::*;

    use super::*;

    fn record() -> (Record, Vec<u8>) {
        let entry = |index| Entry { term: 3, index, payload: Payload::Command(vec![index as u8; 40].into()) };
        let nothing = Entry { term: 3, index: 7, payload: Payload::Nothing };
        let hard_state = HardState { term: 3, vote: Some(1), commit: 7 };
        let entries = std::iter::once(nothing).chain((8..11).map(entry)).collect();
        let record = Record { number: 5, whole: false, hard_state, snapshot: None, entries };
        let mut frame = Vec::new();
        record.encode(&mut frame).unwrap();
        (record, frame)
    }

    #[test]
    fn a_record_round_trips() {
        let (record, mut frame) = record();
        let len = frame.len();
        frame.extend([1, 2, 3]);
        assert_eq!(Record::decode(&frame, true), Some((record, len)));
    }

    proptest! {
        #[test]
        fn bit_flips_and_truncation_are_detected(place in 0usize..1_000, bit in 0u32..8) {
            let (_, mut frame) = record();
            let place = place % frame.len();
            prop_assert!(Record::decode(&frame[..place], true).is_none());
            frame[place] ^= 1 << bit;
            prop_assert!(Record::decode(&frame, true).is_none());
        }

        #[test]
        fn garbage_is_not_decoded_as_a_record(bytes in proptest::collection::vec(any::<u8>(), 0..200)) {
            prop_assert!(Record::decode(&bytes, true).is_none());
            drop(Record::decode(&bytes, false));
        }
    }
}
