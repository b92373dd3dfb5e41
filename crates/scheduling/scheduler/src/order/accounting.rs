//! Usage accounting: the periodic ticks that decay usage, charge running jobs and update fair shares.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{JobId, JobSpec, Placement, SimDuration, SimTime, Site};

use super::calendar::next_period;
use super::fairshare::assess;
use super::shares::{Place, Shares};
use super::{Charge, Multifactor, PriorityOptions, ShareRow, UsageReset};
use crate::{Cluster, Pending, Running, Usage};

/// The most usage recalculations to run one by one when catching up. Further ones are summed as a geometric series.
const SINGLE_TICKS: u32 = 10_000;
/// An upper bound on the time between two usage resets.
const LONGEST_RESET_PERIOD: SimDuration = SimDuration::from_secs(400 * 86_400);

/// Tracks a running job's fair-share usage that hasn't been charged yet.
#[derive(Clone, Debug)]
struct Meter {
    account: Arc<str>,
    user: Arc<str>,
    /// The index of the job's user in `Usage`, cached at the first charge.
    slot: Option<usize>,
    /// The job's billable usage per second.
    rate: f64,
    start: SimTime,
    /// The time up to which the job's usage has been charged.
    since: SimTime,
    /// Whether the last scan of the cluster found the job running.
    seen: bool,
}

impl Meter {
    fn charge(&mut self, usage: &mut Usage, amount: f64) {
        let slot = *self.slot.get_or_insert_with(|| usage.know(&self.account, &self.user));
        usage.add_at(slot, amount);
    }

    fn cpu_seconds(&self, now: SimTime) -> f64 {
        self.rate * now.since(self.since).as_secs_f64()
    }
}

/// The usage and fair-share state of a multifactor order.
#[derive(Clone, Debug)]
pub(super) struct Accounting {
    options: Arc<PriorityOptions>,
    usage: Usage,
    shares: Shares,
    meters: BTreeMap<JobId, Meter>,
    /// Whether a rescan has begun, so that `meters` may contain jobs that are no longer running.
    forgot: bool,
    /// The job IDs and attempt numbers of the starts that the last scheduling pass planned.
    expected: Vec<(JobId, u32)>,
    /// The earliest submit time seen, from which the periodic recalculations are timed.
    origin: Option<SimTime>,
    last_tick: Option<SimTime>,
    next_reset: Option<SimTime>,
}

impl Accounting {
    pub(super) fn new(half_life: SimDuration, options: Arc<PriorityOptions>) -> Accounting {
        Accounting {
            options,
            usage: Usage::new(half_life),
            shares: Shares::new(&BTreeMap::new(), &Site::default()),
            meters: BTreeMap::new(),
            forgot: false,
            expected: Vec::new(),
            origin: None,
            last_tick: None,
            next_reset: None,
        }
    }

    pub(super) const fn usage(&self) -> &Usage {
        &self.usage
    }

    pub(super) const fn last_tick(&self) -> Option<SimTime> {
        self.last_tick
    }

    /// Marks every tracked job as unseen, before the running jobs are rescanned.
    pub(super) fn forget(&mut self) {
        self.meters.values_mut().for_each(|meter| meter.seen = false);
        self.forgot = true;
    }

    /// Switches to new rules, keeping the recorded usage.
    pub(super) fn go_by(&mut self, rules: &Multifactor, options: Arc<PriorityOptions>, site: &Site) {
        self.options = options;
        self.usage.set_half_life(rules.half_life);
        self.next_reset = None;
        self.share_by(rules, site);
    }

    /// Rebuilds the share tree from the site's associations.
    pub(super) fn share_by(&mut self, rules: &Multifactor, site: &Site) {
        self.shares = Shares::new(&rules.shares, site);
        self.assess(rules);
    }

    /// Registers a user.
    pub(super) fn know(&mut self, account: &Arc<str>, user: &Arc<str>) {
        self.usage.know(account, user);
        self.shares.know(account, user);
    }

    /// The account or user whose fair share counts for the jobs of a user.
    pub(super) fn owner(&self, account: &str, user: &str) -> Option<Place> {
        self.shares.owner(account, user)
    }

    /// The fair-share factor of the jobs of `owner`.
    pub(super) fn factor(&self, owner: Option<Place>) -> f64 {
        self.shares.factor(owner)
    }

    /// Adds usage that the caller measured.
    pub(super) fn charge(
        &mut self,
        rules: Option<&Multifactor>,
        account: &Arc<str>,
        user: &Arc<str>,
        cpu_seconds: f64,
        now: SimTime,
    ) {
        // Periodic recalculation hasn't started yet, so apply any usage reset that is due here.
        if let Some(rules) = rules.filter(|_| self.last_tick.is_none()) {
            self.reset_if_due(rules, now);
        }
        self.usage.charge(account, user, cpu_seconds, now);
    }

    pub(super) fn started(&mut self, rules: &Multifactor, cluster: &Cluster, job: &Running) {
        self.run(rules, cluster, &job.spec, &job.placement, job.start);
    }

    /// Starts metering a job that the plan is about to start.
    pub(super) fn expect(
        &mut self,
        rules: &Multifactor,
        cluster: &Cluster,
        job: &Pending,
        placement: &Placement,
        now: SimTime,
    ) {
        self.run(rules, cluster, &job.spec, placement, now);
        self.expected.push((job.spec.id, job.attempt));
    }

    /// Takes the jobs whose state must be verified: the last pass's planned starts, and metered jobs that a
    /// rescan didn't find.
    pub(super) fn doubtful(&mut self) -> Vec<(JobId, u32)> {
        let mut jobs = std::mem::take(&mut self.expected);
        if std::mem::take(&mut self.forgot) {
            jobs.extend(self.meters.iter().filter(|(_, meter)| !meter.seen).map(|(job, _)| (*job, 0)));
        }
        jobs
    }

    /// Stops tracking the usage of a job whose planned start didn't happen.
    pub(super) fn dismiss(&mut self, job: JobId) {
        self.meters.remove(&job);
    }

    fn run(
        &mut self,
        rules: &Multifactor,
        cluster: &Cluster,
        job: &JobSpec,
        placement: &Placement,
        start: SimTime,
    ) {
        if rules.charge == Charge::AtDispatch {
            return;
        }
        if let Some(known) = self.meters.get_mut(&job.id).filter(|meter| meter.start == start) {
            known.seen = true;
            return;
        }
        self.meter(job, self.options.billing_on(job, cluster.site(), cluster.fleet(), placement), start);
    }

    /// Charges `rate` for each second that the job runs from `start` on.
    pub(super) fn meter(&mut self, job: &JobSpec, rate: f64, start: SimTime) {
        let (account, user) = (Arc::clone(&job.account), Arc::clone(&job.user));
        self.meters
            .insert(job.id, Meter { account, user, slot: None, rate, start, since: start, seen: true });
    }

    pub(super) fn ended(&mut self, rules: &Multifactor, job: JobId, now: SimTime) {
        let Some(meter) = self.meters.remove(&job) else { return };
        match rules.charge {
            Charge::AtDispatch => {}
            Charge::AtEnd => self.usage.charge(&meter.account, &meter.user, meter.cpu_seconds(now), now),
            Charge::Periodic => self.read(&meter, now),
        }
    }

    /// Charges a job's usage since its last charge, decayed over that interval.
    fn read(&mut self, meter: &Meter, now: SimTime) {
        let left = self.usage.left_after(now.since(meter.since));
        self.usage.add(&meter.account, &meter.user, meter.cpu_seconds(now) * left);
    }

    fn assess(&mut self, rules: &Multifactor) {
        self.shares.settle(&self.usage);
        assess(rules.fair_share, &self.options, &mut self.shares);
    }

    /// The rows of the share tree. If fair share has no weight, periodic recalculations skip it, so it is computed here.
    pub(super) fn rows(&self, rules: &Multifactor) -> Vec<ShareRow> {
        if rules.weights.fairshare > 0 {
            return self.shares.rows();
        }
        let mut copy = self.clone();
        copy.assess(rules);
        copy.shares.rows()
    }

    /// Decays usage, charges running jobs and updates the fair-share factors at `now`.
    pub(super) fn tick(&mut self, rules: &Multifactor, now: SimTime) {
        self.recalculate(rules, now, true);
    }

    /// Recalculates usage at `now`. `seen` is whether the fair-share factors may be read before the next recalculation,
    /// and so need updating.
    fn recalculate(&mut self, rules: &Multifactor, now: SimTime, seen: bool) {
        let seen = seen && rules.weights.fairshare > 0;
        self.reset_if_due(rules, now);
        if seen && rules.trails() {
            self.assess(rules);
        }
        self.usage.fade(now);
        if rules.charge == Charge::Periodic {
            let usual = self.usage.left_after(rules.calc_period);
            for meter in self.meters.values_mut() {
                let passed = now.since(meter.since);
                let left = if passed == rules.calc_period { usual } else { self.usage.left_after(passed) };
                meter.charge(&mut self.usage, meter.cpu_seconds(now) * left);
                meter.since = meter.since.max(now);
            }
        }
        if seen && !rules.trails() {
            self.assess(rules);
        }
        self.last_tick = Some(now);
    }

    fn reset_if_due(&mut self, rules: &Multifactor, now: SimTime) {
        let first = self.last_tick.is_none();
        if self.next_reset.is_some_and(|due| due <= now) || first && rules.usage_reset == UsageReset::Now {
            self.usage.reset();
            self.next_reset = None;
        }
        if self.next_reset.is_none() {
            let by_month = next_period(self.options.reset_months, now, rules.calendar_offset);
            self.next_reset = by_month.or(rules.usage_reset.next(now, rules.calendar_offset));
        }
    }
}

/// Timing of the usage recalculations (ticks), which run every `calc_period` from the first submission.
impl Accounting {
    /// Times the periodic recalculations from the earliest submission. It has no effect once the first one has run.
    pub(super) fn anchor(&mut self, submitted: SimTime) {
        if self.last_tick.is_none() {
            self.origin = Some(self.origin.map_or(submitted, |origin| origin.min(submitted)));
        }
    }

    pub(super) fn next_tick(&self, rules: &Multifactor) -> Option<SimTime> {
        let period = grid(rules)?;
        match self.last_tick {
            None => self.origin,
            Some(last) => Some(last + period).filter(|next| *next > last),
        }
    }

    /// Runs the usage recalculations that are due up to `until`. Returns whether there were any.
    pub(super) fn catch_up(&mut self, rules: &Multifactor, until: SimTime) -> bool {
        let mut idle = 0;
        let mut ticks = 0;
        while let Some(next) = self.next_tick(rules).filter(|next| *next <= until) {
            let seen = grid(rules).is_none_or(|period| next + period > until);
            self.recalculate(rules, next, seen);
            ticks += 1;
            // With no running jobs, ticks after the second only change the time of the last tick.
            idle = if self.meters.is_empty() { idle + 1 } else { 0 };
            if idle == 2 {
                self.skip_to(rules, until);
            } else if ticks >= SINGLE_TICKS {
                self.sum_ticks(rules, until);
            }
        }
        ticks > 0
    }

    /// Applies many usage recalculations at once as a geometric series. It stops one period before `until`, the next
    /// relevant usage reset or the next job start.
    fn sum_ticks(&mut self, rules: &Multifactor, until: SimTime) {
        let (Some(last), Some(period)) = (self.last_tick, grid(rules)) else { return };
        // Any reset before this is superseded by a later one.
        let recent = SimTime::from_micros(until.as_micros().saturating_sub(LONGEST_RESET_PERIOD.as_micros()));
        let starts = self.meters.values().map(|meter| meter.since).filter(|since| *since > last);
        self.skip_to(
            rules,
            starts.chain(self.next_reset.map(|reset| reset.max(recent))).fold(until, SimTime::min),
        );
        let now = self.last_tick.unwrap_or(last);
        let (each, all) = (self.usage.left_after(period), self.usage.left_after(now.since(last)));
        let seconds = match each < 1.0 {
            true => period.as_secs_f64() * each * (1.0 - all) / (1.0 - each),
            false => now.since(last).as_secs_f64(),
        };
        self.usage.fade(now);
        for meter in
            self.meters.values_mut().filter(|meter| rules.charge == Charge::Periodic && meter.since <= last)
        {
            meter.charge(&mut self.usage, meter.rate * seconds);
            meter.since = now;
        }
    }

    /// Moves `last_tick` to the second-to-last tick at or before `until`.
    fn skip_to(&mut self, rules: &Multifactor, until: SimTime) {
        let (Some(last), Some(period)) = (self.last_tick, grid(rules)) else { return };
        let steps = until.since(last).as_micros() / period.as_micros().max(1);
        self.last_tick = Some(last + period.saturating_mul(steps.saturating_sub(1)));
    }
}

/// The interval between usage recalculations, or `None` if they run at every event.
fn grid(rules: &Multifactor) -> Option<SimDuration> {
    let period = rules.calc_period;
    (!period.is_zero()).then(|| period.max(Multifactor::SHORTEST_PERIOD))
}

#[cfg(test)]
mod tests {
    use super::*;

    const DAY: u64 = 86_400;

    /// The usage of a job that starts on day 50, when the accounting catches up on these days.
    fn used(reset_months: u32, half_life: u64, days: impl Iterator<Item = u64>) -> f64 {
        let options = Arc::new(PriorityOptions { reset_months, ..PriorityOptions::default() });
        let mut books = Accounting::new(SimDuration::from_secs(half_life * DAY), options);
        let (start, rules) = (SimTime::from_secs(50 * DAY + 7), Multifactor::slurm());
        let meter = Meter {
            account: "a".into(),
            user: "u".into(),
            slot: None,
            rate: 2.0,
            start,
            since: start,
            seen: true,
        };
        books.meters.insert(JobId(1), meter);
        books.anchor(SimTime::ZERO);
        for day in days {
            books.catch_up(&rules, SimTime::from_secs(day * DAY));
        }
        books.usage.total()
    }

    #[test]
    fn batched_ticks_charge_the_same_as_single_ticks() {
        for (months, half_life) in [(0, 200), (0, 0), (1, 7), (12, 0)] {
            let (at_once, singly) = (used(months, half_life, 500..=500), used(months, half_life, 1..=500));
            assert!((at_once / singly - 1.0).abs() < 1e-9, "{months}, {half_life}: {at_once}, {singly}");
        }
        // After 8,000 years and a day, only the usage since the last monthly reset remains: one day plus one 300 s period.
        let day = 20 * 146_097 + 1;
        assert!((used(1, 0, day..=day) - 2.0 * 86_700.0).abs() < 1e-6);
    }
}
