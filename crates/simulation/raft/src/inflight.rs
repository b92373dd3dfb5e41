//! The window of append messages that one follower hasn't answered yet.

use std::collections::VecDeque;

use crate::message::Index;

/// The last indexes of unanswered appends, ascending, with the size of their commands.
#[derive(Debug, Clone, Default)]
pub(crate) struct Inflight {
    lasts: VecDeque<(Index, usize)>,
    /// The total size of the commands in unanswered appends.
    bytes: usize,
}

impl Inflight {
    pub(crate) fn len(&self) -> usize {
        self.lasts.len()
    }

    pub(crate) fn bytes(&self) -> usize {
        self.bytes
    }

    /// Records that an append with entries up to `last` was sent.
    pub(crate) fn add(&mut self, last: Index, bytes: usize) {
        debug_assert!(self.lasts.back().is_none_or(|&(newest, _)| newest < last));
        self.lasts.push_back((last, bytes));
        self.bytes += bytes;
    }

    /// Frees the appends that are acknowledged up to `index`.
    pub(crate) fn free_to(&mut self, index: Index) {
        while let Some((_, bytes)) = self.lasts.pop_front_if(|(last, _)| *last <= index) {
            self.bytes -= bytes;
        }
    }

    pub(crate) fn clear(&mut self) {
        self.lasts.clear();
        self.bytes = 0;
    }
}
