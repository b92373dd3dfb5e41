//! Replanning: at every event all reservations are forgotten and made again in queue order.

use switchyard_model::{SharedSort, SimTime};

use super::{Conservative, Waiter, is_eligible};
use crate::pass::Pass;
use crate::timetable::Claim;
use crate::{PlacementRule, shortcuts};

impl Conservative {
    /// Replans, or extends the last plan if it would come out the same.
    ///
    /// If no capacity was freed early, every job would get the same slot again. So only jobs without a slot
    /// are planned, unless one of them is ahead of a job that has one.
    pub(super) fn replan(&mut self, pass: &mut Pass<'_>, freed: bool) {
        let needs_nodes = !self.table.is_by_node() && self.has_solid_without_slot();
        let due = self.reserved.iter().any(|booking| booking.slot.at <= pass.now);
        let settles = due && self.places_by_rule(pass);
        let may_differ = freed || settles || needs_nodes || pass.changes.reordered || !shortcuts::are_on();
        if may_differ || self.is_overtaken(pass) {
            let planned = self.reserved.take_all().into_iter().map(|booking| booking.who);
            self.aside.extend(planned);
            self.aside.shared_sort_by_key(|who| who.key);
            let by_node = self.by_node || self.has_solid_without_slot();
            self.survey(by_node, pass);
        }
        self.plan_on(pass);
    }

    /// Whether a job without a slot needs specific nodes.
    fn has_solid_without_slot(&self) -> bool {
        self.blocked.first().is_some_and(|(fluid, _)| !fluid) || self.aside.iter().any(|who| !who.fluid)
    }

    /// Whether an eligible job without a slot is ahead of a job that has one.
    fn is_overtaken(&self, pass: &mut Pass<'_>) -> bool {
        let last = self.reserved.last_key();
        let mut ahead = self.aside.iter().take_while(|who| Some(who.key) < last);
        ahead.any(|who| {
            let Some(job) = pass.job(who.key) else { return false };
            // The job takes precedence over tasks of its array that are later in the queue.
            let before = |array| self.reserved.tasks(array).take_while(|task| *task < who.key).count();
            let array = job.rules.as_ref().and_then(|rules| rules.array).map(|task| task.array);
            let left = self.left_of_its_array(job, pass);
            is_eligible(job, pass) && left.is_none_or(|left| array.map_or(0, before) < left)
        })
    }

    /// Plans the jobs without a slot, in queue order. A replay stops once no remaining job could start now.
    fn plan_on(&mut self, pass: &mut Pass<'_>) {
        let mut waiters = std::mem::take(&mut self.aside);
        waiters.reverse();
        // No job behind this position can start now.
        let mut end = 0;
        let mut lasting = self.reserved.iter().any(|booking| booking.slot.at > pass.now);
        // Rules other than first fit depend on all reservations, including those of later jobs.
        let first_fit = pass.policy.placement == PlacementRule::FirstFit;
        // A job keeps its slot while limits or advance reservations make others ineligible.
        let plain = pass.cluster.kept().is_empty()
            && self.blocked.is_empty()
            && waiters.iter().all(|who| who.rules.is_none());
        let may_stop =
            shortcuts::are_on() && !pass.explains && plain && (first_fit || !self.table.is_by_node());
        while !waiters.is_empty() {
            if may_stop && lasting {
                while waiters.get(end).is_some_and(|who| !self.could_start_now(who, pass)) {
                    end += 1;
                }
                if end == waiters.len() {
                    break;
                }
            }
            let Some(who) = waiters.pop() else { break };
            end = end.min(waiters.len());
            self.booking(who, pass);
            lasting = lasting || self.reserved.last().is_some_and(|booking| booking.slot.at > pass.now);
        }
        waiters.reverse();
        self.aside.extend(waiters);
    }

    /// Whether the job fits now beside the existing reservations.
    fn could_start_now(&self, who: &Waiter, pass: &Pass<'_>) -> bool {
        let just_now = SimTime::from_micros(pass.now.as_micros().saturating_add(1));
        let claim = Claim { total: &who.request.total, on: &[], licenses: who.licenses() };
        let in_sum =
            self.table.earliest_in_sum(&claim, who.length(), pass.now, just_now, SimTime::MAX).is_some();
        let on_nodes = || {
            let job = pass.job(who.key);
            job.is_some_and(|job| job.wants_one_domain() || self.table.slot_at(job, pass.now).is_some())
        };
        in_sum && (!self.table.is_by_node() || on_nodes())
    }
}
