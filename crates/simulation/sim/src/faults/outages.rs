//! The injected faults of a run, and the part of them that a view may show.

use imbl::Vector;
use switchyard_fabric::{Health, Part};
use switchyard_model::{NodeId, SimTime};

use super::{Fault, FaultKind, Target};
use crate::world::World;

/// A fault and its time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outage {
    /// The fault and its target.
    pub fault: Fault,
    /// When it began.
    pub since: SimTime,
    /// When it ended; `None` while it lasts.
    pub until: Option<SimTime>,
}

/// The active and past faults that were started with `inject`, including hidden ones.
#[derive(Clone, Debug, Default)]
pub struct Outages {
    active: Vec<Outage>,
    past: Vector<Outage>,
}

impl Outages {
    /// The active faults, oldest first.
    pub fn active(&self) -> &[Outage] {
        &self.active
    }

    /// The faults that have ended, followed by the active ones.
    pub fn iter(&self) -> impl Iterator<Item = &Outage> {
        self.past.iter().chain(&self.active)
    }

    /// When the active fault of this kind began, on this node or on the whole cluster.
    pub fn since(&self, kind: FaultKind, node: Option<NodeId>) -> Option<SimTime> {
        let fits = |target: &Target| target.node().is_none() || target.node() == node;
        let outage =
            self.active.iter().find(|outage| outage.fault.kind == kind && fits(&outage.fault.target));
        outage.map(|outage| outage.since)
    }

    /// Whether this exact fault is active.
    pub fn has(&self, fault: &Fault) -> bool {
        self.active.iter().any(|outage| outage.fault == *fault)
    }

    pub(crate) fn begin(&mut self, fault: Fault, now: SimTime) {
        self.active.push(Outage { fault, since: now, until: None });
    }

    /// Ends the active faults that match `picks`.
    pub(crate) fn end(&mut self, now: SimTime, picks: &dyn Fn(&Fault) -> bool) {
        for outage in self.active.extract_if(.., |outage| picks(&outage.fault)) {
            self.past.push_back(Outage { until: Some(now), ..outage });
        }
    }
}

/// The faults that a view may show. While an incident hides its faults, there are none.
#[derive(Clone, Copy, Debug)]
pub struct VisibleFaults<'a>(Option<&'a World>);

impl World {
    /// The faults that a view may show.
    pub fn visible_faults(&self) -> VisibleFaults<'_> {
        VisibleFaults((!self.has_hidden_faults()).then_some(self))
    }

    /// The injected faults, including hidden ones. Only the terminal may read them, to print the evidence that they leave.
    /// `cargo xtask tidy` checks that.
    pub const fn all_faults(&self) -> &Outages {
        &self.operations().faults
    }
}

impl<'a> VisibleFaults<'a> {
    /// The active injected faults, oldest first.
    pub fn active(self) -> &'a [Outage] {
        self.0.map_or(&[], |world| world.all_faults().active())
    }

    /// Whether any fault has been injected, even if it has ended since.
    pub fn has_any_begun(self) -> bool {
        self.0.is_some_and(|world| world.all_faults().iter().next().is_some())
    }

    /// When the active fault of this kind began on the whole cluster.
    pub fn since(self, kind: FaultKind) -> Option<SimTime> {
        self.0?.all_faults().since(kind, None)
    }

    /// Whether this fault is in effect.
    pub fn has(self, fault: &Fault) -> bool {
        self.0.is_some_and(|world| (fault.kind.entry().is_active)(world, fault))
    }

    /// The worst active fault of a part.
    pub fn of_part(self, part: Part) -> Option<&'a Outage> {
        self.0?.fault_of(part)
    }

    /// The parts that have failed or are slow.
    pub fn parts(self) -> impl Iterator<Item = (Part, Health)> {
        self.0.and_then(World::fabric).into_iter().flat_map(switchyard_fabric::Fabric::faults)
    }
}
