//! Notices a disk that has stopped: a leader whose writes never end would lead a group that can rely on it for nothing.

use rand::Rng;

use crate::machine::{Machine, RoleState};
use crate::ready::PersistMark;
use crate::rule::Rule;

/// The oldest write that a leader saw under way, and the tick at which it saw it first.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Watchdog {
    oldest: Option<(PersistMark, u64)>,
}

impl<R: Rng> Machine<R> {
    /// Whether the leader's oldest write has taken too long. Called once a tick.
    pub(crate) fn is_write_stuck(&mut self) -> bool {
        let (oldest, clock) = (self.log.unstable.oldest(), self.clock);
        let limit = u64::from(self.config.max_write_ticks);
        let watches = self.enforces(Rule::WatchDisk);
        let RoleState::Leader(leader_state) = &mut self.role else {
            return false;
        };
        let seen = leader_state.watchdog.oldest.filter(|(mark, _)| Some(*mark) == oldest);
        leader_state.watchdog.oldest = seen.or(oldest.map(|mark| (mark, clock)));
        watches && seen.is_some_and(|(_, since)| clock - since >= limit)
    }
}
