//! Applies and heals network faults: partitions, cut links, failed switches, clogs and link conditions.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_model::{RackId, ReplicaId, SimTime};

use super::links::LinkState;
use super::{LinkParameter, MessageFilter, Network};
use crate::endpoint::Endpoint;
use crate::hosts::Hosts;
use crate::scenario_syntax::{End, Link};

/// All cuts in force.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Cuts {
    partitions: Vec<BTreeSet<Endpoint>>,
    /// Groups whose messages to all other endpoints are dropped.
    muted: Vec<BTreeSet<Endpoint>>,
    links: BTreeSet<(Endpoint, Endpoint)>,
    /// Links that were healed individually, although a partition or a muted set covers them.
    gaps: BTreeSet<(Endpoint, Endpoint)>,
    /// Leaf switches that don't work.
    leaves: BTreeSet<RackId>,
}

fn crosses(side: &BTreeSet<Endpoint>, one: Endpoint, other: Endpoint) -> bool {
    side.contains(&one) != side.contains(&other)
}

fn leaves(side: &BTreeSet<Endpoint>, from: Endpoint, to: Endpoint) -> bool {
    side.contains(&from) && !side.contains(&to)
}

impl Cuts {
    fn separate(&self, one: Endpoint, other: Endpoint) -> bool {
        self.partitions.iter().any(|side| crosses(side, one, other))
    }

    fn has_wall(&self, from: Endpoint, to: Endpoint) -> bool {
        self.separate(from, to) || self.muted.iter().any(|side| leaves(side, from, to))
    }

    /// Forgets individually healed links that no partition or muted set covers anymore.
    fn drop_idle_gaps(&mut self) {
        let mut gaps = std::mem::take(&mut self.gaps);
        gaps.retain(|(from, to)| self.has_wall(*from, *to));
        self.gaps = gaps;
    }

    fn stand(&self, from: Endpoint, to: Endpoint, hosts: &Hosts) -> bool {
        let unplugged = |end| hosts.rack(end).is_some_and(|rack| self.leaves.contains(&rack));
        self.links.contains(&(from, to))
            || (self.has_wall(from, to) && !self.gaps.contains(&(from, to)))
            || (!self.leaves.is_empty() && (unplugged(from) || unplugged(to)))
    }
}

impl Network {
    /// Whether the link from `from` to `to` is cut.
    pub fn is_cut(&self, from: Endpoint, to: Endpoint) -> bool {
        self.cuts.stand(from, to, &self.hosts)
    }

    /// Whether no message gets through in this direction at `now`: the link is cut, clogged, or holds or loses all.
    pub fn is_blocked(&self, from: Endpoint, to: Endpoint, now: SimTime) -> bool {
        self.links.get(from, to).is_some_and(|link| {
            let conditions = self.all_conditions.get(usize::from(link.conditions));
            let loses_all =
                conditions.is_some_and(|conditions| conditions.get(LinkParameter::LossPpm) >= 1_000_000);
            link.cut || link.held == u16::MAX || link.clogged_until > now || loses_all
        })
    }

    /// Whether the link between two endpoints has no active fault.
    pub(crate) fn is_well(&self, from: Endpoint, to: Endpoint, now: SimTime) -> bool {
        let well = |link: &LinkState| {
            !link.cut && link.conditions == 0 && link.held == 0 && link.clogged_until <= now
        };
        self.links.get(from, to).is_some_and(well)
    }

    /// Whether two endpoints are on different sides of a partition.
    pub fn separates(&self, one: Endpoint, other: Endpoint) -> bool {
        self.cuts.separate(one, other)
    }

    /// The active partitions, each as the set of endpoints on one side.
    pub fn partitions(&self) -> &[BTreeSet<Endpoint>] {
        &self.cuts.partitions
    }

    /// The muted sets. Their members receive messages from outside, but can't send any there.
    pub fn muted(&self) -> &[BTreeSet<Endpoint>] {
        &self.cuts.muted
    }

    /// Whether any link is cut.
    pub fn is_cut_anywhere(&self) -> bool {
        self.cuts != Cuts::default()
    }

    /// Single links that are cut, each in one direction.
    pub const fn cut_links(&self) -> &BTreeSet<(Endpoint, Endpoint)> {
        &self.cuts.links
    }

    /// Racks whose leaf switch doesn't work.
    pub const fn dead_leaves(&self) -> &BTreeSet<RackId> {
        &self.cuts.leaves
    }

    pub(crate) fn partition(&mut self, side: BTreeSet<Endpoint>) {
        self.change_cuts(|cuts| {
            cuts.gaps.retain(|(from, to)| !crosses(&side, *from, *to));
            cuts.partitions.push(side);
        });
    }

    pub(crate) fn mute(&mut self, side: BTreeSet<Endpoint>) {
        self.change_cuts(|cuts| {
            cuts.gaps.retain(|(from, to)| !leaves(&side, *from, *to));
            cuts.muted.push(side);
        });
    }

    pub(crate) fn cut(&mut self, link: Link) {
        let pairs: Vec<_> = link.pairs(&self.links.endpoints().collect::<Vec<_>>()).collect();
        self.change_cuts(|cuts| cuts.links.extend(pairs));
    }

    pub(crate) fn cut_between(&mut self, pairs: Vec<(ReplicaId, ReplicaId)>) {
        let pairs = pairs.into_iter().map(|(from, to)| (Endpoint::Replica(from), Endpoint::Replica(to)));
        self.change_cuts(|cuts| cuts.links.extend(pairs));
    }

    /// Fails or restores a rack's leaf switch. Returns whether anything changed.
    pub(crate) fn set_leaf(&mut self, rack: RackId, works: bool) -> bool {
        self.change_cuts(|cuts| if works { cuts.leaves.remove(&rack) } else { cuts.leaves.insert(rack) })
    }

    /// Heals the partition that has exactly these endpoints on one side. Returns whether there was one.
    pub(crate) fn heal_side(&mut self, side: &BTreeSet<Endpoint>) -> bool {
        self.change_cuts(|cuts| {
            let before = cuts.partitions.len() + cuts.muted.len();
            cuts.partitions.retain(|cut| cut != side);
            cuts.muted.retain(|cut| cut != side);
            cuts.drop_idle_gaps();
            cuts.partitions.len() + cuts.muted.len() < before
        })
    }

    /// Restores links that were cut one by one, or else lets them through partitions. Returns whether anything changed.
    pub(crate) fn heal_link(&mut self, link: Link) -> bool {
        let hosts: Vec<Endpoint> = self.links.endpoints().collect();
        self.change_cuts(|cuts| {
            let (links, gaps) = (cuts.links.len(), cuts.gaps.len());
            cuts.links.retain(|(from, to)| !link.covers(*from, *to));
            if cuts.links.len() < links {
                return true;
            }
            let walled: Vec<_> = link.pairs(&hosts).filter(|(from, to)| cuts.has_wall(*from, *to)).collect();
            cuts.gaps.extend(walled);
            let is_changed = cuts.gaps.len() > gaps;

            // Remove a partition that no longer blocks anything, so that the scene stops drawing it.
            let open = &cuts.gaps;
            let blocks = |side: &BTreeSet<Endpoint>, is_two_way: bool| {
                let is_closed = |from: &Endpoint, to: &Endpoint| {
                    !open.contains(&(*from, *to)) || is_two_way && !open.contains(&(*to, *from))
                };
                hosts
                    .iter()
                    .filter(|to| !side.contains(to))
                    .any(|to| side.iter().any(|from| is_closed(from, to)))
            };
            cuts.partitions.retain(|side| blocks(side, true));
            cuts.muted.retain(|side| blocks(side, false));
            cuts.drop_idle_gaps();
            is_changed
        })
    }

    /// Applies a change and updates each link's cached `cut` flag, which keeps sending cheap.
    fn change_cuts<T>(&mut self, change: impl FnOnce(&mut Cuts) -> T) -> T {
        let result = change(&mut self.cuts);
        let (cuts, hosts) = (&self.cuts, &self.hosts);
        self.links.each_mut(|from, to, link| link.cut = cuts.stand(from, to, hosts));
        result
    }

    /// Sets some parameters of these links; the others stay where they are.
    pub(crate) fn set_conditions(
        &mut self,
        on: Link,
        set: &BTreeMap<LinkParameter, u64>,
    ) -> Result<(), &'static str> {
        let mut changed = self.all_conditions.clone();
        let mut places = BTreeMap::new();
        for (place, conditions) in self.all_conditions.iter().enumerate() {
            let conditions = conditions.with(set);
            conditions.problem().map_or(Ok(()), Err)?;
            let known = changed.iter().position(|known| *known == conditions);
            places.insert(place as u16, known.unwrap_or(changed.len()) as u16);
            if known.is_none() {
                changed.push(conditions);
            }
        }
        if changed.len() > usize::from(u16::MAX) {
            return Err("too many different link conditions are in effect; heal the network first");
        }
        self.all_conditions = changed;
        self.links.each_mut(|from, to, link| {
            if on.covers(from, to) {
                link.conditions = places.get(&link.conditions).copied().unwrap_or_default();
            }
        });
        Ok(())
    }

    /// Blocks delivery on these links until `until`.
    pub(crate) fn clog(&mut self, on: Link, until: SimTime) {
        self.clogs_end = self.clogs_end.max(until);
        self.links.each_mut(|from, to, link| {
            if on.covers(from, to) {
                link.clogged_until = link.clogged_until.max(until);
            }
        });
    }

    /// Clears all link faults and returns the released messages, or `None` if there was nothing to heal.
    pub(crate) fn heal(&mut self, now: SimTime) -> Option<Vec<(u32, SimTime)>> {
        let mut done = self.cuts != Cuts::default() || !self.held.is_empty();
        self.change_cuts(|cuts| *cuts = Cuts::default());
        self.links.each_mut(|_, _, link| {
            done |= link.conditions != 0 || link.held != 0 || link.clogged_until > now;
            link.conditions = 0;
            link.held = 0;
            link.clogged_until = SimTime::ZERO;
        });
        self.all_conditions.truncate(1);
        let all = Link { from: End::Everyone, to: End::Everyone, both: false };
        let freed = self.release(MessageFilter { on: all, only: None }, false, now);
        done.then_some(freed)
    }
}
