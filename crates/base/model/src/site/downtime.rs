//! Marks the reservations that stand for a site's recorded history, by the start of their names.

use crate::{AdvanceReservation, NodeId, SimTime};

const OUTAGE: &str = "outage:";
const RECORDED: &str = "recorded:";

impl AdvanceReservation {
    /// An unplanned outage, such as a row of `sacctmgr show event`. `number` makes its name unique.
    ///
    /// The scheduler doesn't see it coming. While it lasts, no job starts on its nodes, and running jobs continue.
    pub fn outage(number: usize, start: SimTime, end: SimTime, nodes: Vec<NodeId>) -> Self {
        let name = format!("{OUTAGE}{number}").into();
        AdvanceReservation { name, start, end, nodes, users: Vec::new(), accounts: Vec::new() }
    }

    /// Whether this is an [`outage`](Self::outage).
    pub fn is_outage(&self) -> bool {
        self.name.starts_with(OUTAGE)
    }

    /// A past reservation, such as a row of `sacctmgr show reservation`. `number` makes its name unique.
    ///
    /// Its jobs really ran, so one that is late in a replay can still use its nodes after it ends.
    pub fn recorded(name: &str, number: usize, start: SimTime, end: SimTime, nodes: Vec<NodeId>) -> Self {
        let name = format!("{RECORDED}{name}#{number}").into();
        AdvanceReservation { name, start, end, nodes, users: Vec::new(), accounts: Vec::new() }
    }

    /// The name that a [`recorded`](Self::recorded) reservation had at its site. `None` for any other.
    pub fn recorded_name(&self) -> Option<&str> {
        Some(self.name.strip_prefix(RECORDED)?.rsplit_once('#')?.0)
    }

    /// The time by which its jobs must end.
    pub fn deadline(&self) -> SimTime {
        if self.recorded_name().is_some() { SimTime::MAX } else { self.end }
    }
}
