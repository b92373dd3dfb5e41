//! The waiting jobs, those with a reservation and those without, in queue order.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_model::{JobId, SimDuration, SimTime};

use crate::cluster::Rules;
use crate::consumables::LicenseNeed;
use crate::pass::batch::Batch;
use crate::pass::ranking::{Key, Ranking};
use crate::request::Request;
use crate::timetable::{Claim, Slot, needs_only_total_capacity, planned_length};
use crate::{Cluster, Pending};

/// The fields of a pending job that conservative backfill needs.
#[derive(Clone, Debug)]
pub(super) struct Waiter {
    pub(super) key: Key,
    pub(super) request: Request,
    pub(super) limit: SimDuration,
    /// Whether the job can use free resources on any node, so that cluster totals are enough to plan it.
    pub(super) fluid: bool,
    pub(super) rules: Option<Arc<Rules>>,
    /// The identical array tasks that the job belongs to, if that is known.
    pub(super) batch: Option<Batch>,
    /// A search hint: how many steps of the free capacity profile preceded the job's slot when it last tried to move earlier.
    pub(super) steps_before: usize,
}

impl Waiter {
    pub(super) fn new(key: Key, job: &Pending, cluster: &Cluster) -> Waiter {
        Waiter {
            key,
            request: job.request,
            limit: job.spec.limit,
            fluid: needs_only_total_capacity(job, cluster),
            rules: job.rules.clone(),
            batch: None,
            steps_before: 0,
        }
    }

    pub(super) fn licenses(&self) -> &[LicenseNeed] {
        self.rules.as_ref().map_or(&[], |rules| &rules.licenses)
    }

    /// The resources and licenses that the job would hold in `slot`.
    pub(super) fn claim<'a>(&'a self, slot: &'a Slot) -> Claim<'a> {
        Claim { total: &self.request.total, on: &slot.on, licenses: self.licenses() }
    }

    pub(super) fn length(&self) -> SimDuration {
        planned_length(self.limit)
    }

    /// Whether a QOS or association limit applies to the job.
    pub(super) fn is_limited(&self) -> bool {
        self.rules.as_ref().is_some_and(|rules| !rules.caps.is_empty())
    }

    /// The ID of the job's array, if that array limits how many tasks run at once.
    fn array(&self) -> Option<JobId> {
        Some(self.rules.as_ref()?.array?.array)
    }
}

/// A waiting job with its reservation.
#[derive(Clone, Debug)]
pub(super) struct Booking {
    pub(super) who: Waiter,
    pub(super) slot: Slot,
    /// The sequence number of the first record of freed capacity not yet checked for this job. `None` forces a full search.
    pub(super) seen: Option<u64>,
}

impl Booking {
    /// When the reservation ends: its start plus the job's time limit.
    pub(super) fn until(&self) -> SimTime {
        self.slot.at + self.who.length()
    }
}

/// The jobs with a reservation.
#[derive(Clone, Debug, Default)]
pub(super) struct ReservationList {
    /// The reservations, in queue order.
    reserved: Vec<Booking>,
    /// The number of jobs with a reservation that need specific nodes.
    solid: usize,
    /// The number of jobs with a reservation that are subject to a site limit.
    limited: usize,
    /// The reserved tasks of each throttled array.
    tasks: BTreeMap<JobId, BTreeSet<Key>>,
}

impl ReservationList {
    /// Whether any job needs specific nodes.
    pub(super) const fn has_solid(&self) -> bool {
        self.solid > 0
    }

    pub(super) const fn has_limited(&self) -> bool {
        self.limited > 0
    }

    pub(super) const fn len(&self) -> usize {
        self.reserved.len()
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &Booking> {
        self.reserved.iter()
    }

    pub(super) fn iter_mut(&mut self) -> impl Iterator<Item = &mut Booking> {
        self.reserved.iter_mut()
    }

    pub(super) fn first(&self) -> Option<&Booking> {
        self.reserved.first()
    }

    pub(super) fn last(&self) -> Option<&Booking> {
        self.reserved.last()
    }

    pub(super) fn last_key(&self) -> Option<Key> {
        self.reserved.last().map(|booking| booking.who.key)
    }

    /// The tasks of an array that has a throttle, in queue order.
    pub(super) fn tasks(&self, array: JobId) -> impl Iterator<Item = Key> + '_ {
        self.tasks.get(&array).into_iter().flatten().copied()
    }

    /// The reservation of the job with this queue key.
    pub(super) fn get(&self, key: Key) -> Option<&Booking> {
        let place = self.reserved.binary_search_by_key(&key, |booking| booking.who.key).ok()?;
        self.reserved.get(place)
    }

    pub(super) fn insert(&mut self, booking: Booking) {
        self.limited += usize::from(booking.who.is_limited());
        self.solid += usize::from(!booking.who.fluid);
        if let Some(array) = booking.who.array() {
            self.tasks.entry(array).or_default().insert(booking.who.key);
        }
        let place = self.reserved.partition_point(|other| other.who.key < booking.who.key);
        self.reserved.insert(place, booking);
    }

    pub(super) fn remove(&mut self, job: JobId) -> Option<Booking> {
        let place = self.reserved.iter().position(|booking| booking.who.key.job == job)?;
        let booking = self.reserved.remove(place);
        self.no_longer_counts(&booking);
        Some(booking)
    }

    fn no_longer_counts(&mut self, booking: &Booking) {
        self.limited -= usize::from(booking.who.is_limited());
        self.solid -= usize::from(!booking.who.fluid);
        if let Some(array) = booking.who.array()
            && let Some(tasks) = self.tasks.get_mut(&array)
        {
            tasks.remove(&booking.who.key);
            if tasks.is_empty() {
                self.tasks.remove(&array);
            }
        }
    }

    /// Removes and returns the bookings that are due, in queue order.
    pub(super) fn take_due(&mut self, now: SimTime) -> Vec<Booking> {
        self.take_those(|booking| booking.slot.at <= now)
    }

    /// Removes and returns the matching bookings, in queue order.
    pub(super) fn take_those(&mut self, mut is_so: impl FnMut(&Booking) -> bool) -> Vec<Booking> {
        let taken: Vec<Booking> = self.reserved.extract_if(.., |booking| is_so(booking)).collect();
        taken.iter().for_each(|booking| self.no_longer_counts(booking));
        taken
    }

    /// Removes and returns all entries, in queue order.
    pub(super) fn take_all(&mut self) -> Vec<Booking> {
        std::mem::take(self).reserved
    }

    /// The start time of the earliest reservation.
    pub(super) fn next_begin(&self) -> Option<SimTime> {
        self.reserved.iter().map(|booking| booking.slot.at).min()
    }

    /// Updates the keys and sorts again after the queue order changed.
    pub(super) fn reorder(&mut self, keys: &Keys) {
        self.reserved.iter_mut().for_each(|booking| keys.renew(&mut booking.who.key));
        self.reserved.sort_unstable_by_key(|booking| booking.who.key);
        self.tasks.values_mut().for_each(|tasks| {
            *tasks = tasks.iter().map(|key| keys.renewed(*key)).collect();
        });
    }
}

/// Each pending job's current queue key.
pub(super) struct Keys(BTreeMap<JobId, Key>);

impl Keys {
    pub(super) fn of(ranking: &Ranking) -> Keys {
        Keys(ranking.keys().map(|key| (key.job, key)).collect())
    }

    pub(super) fn renew(&self, key: &mut Key) {
        *key = self.renewed(*key);
    }

    fn renewed(&self, key: Key) -> Key {
        self.0.get(&key.job).copied().unwrap_or(key)
    }
}
