//! The decaying usage of each account and user, from which fair-share factors are computed.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{SimDuration, SimTime};

/// CPU-seconds, or [billed](crate::Policy::billing_on) seconds, per account and user. All amounts halve every
/// half-life, so older usage counts less.
///
/// The scheduler charges the jobs that it sees running. Only the caller can charge at dispatch, which needs the true runtime.
#[derive(Clone, Debug)]
pub struct Usage {
    half_life: SimDuration,
    as_of: SimTime,
    /// Where in `amounts` each user of each account is.
    by_account: BTreeMap<Arc<str>, BTreeMap<Arc<str>, usize>>,
    amounts: Vec<f64>,
}

impl Usage {
    /// An empty ledger.
    pub(crate) fn new(half_life: SimDuration) -> Self {
        Usage { half_life, as_of: SimTime::ZERO, by_account: BTreeMap::new(), amounts: Vec::new() }
    }

    /// Adds a user of `account` to the ledger, so that both take part in fair share. Returns the user's slot.
    pub(crate) fn know(&mut self, account: &Arc<str>, user: &Arc<str>) -> usize {
        *self.by_account.entry(Arc::clone(account)).or_default().entry(Arc::clone(user)).or_insert_with(
            || {
                self.amounts.push(0.0);
                self.amounts.len() - 1
            },
        )
    }

    /// Adds `cpu_seconds` used at `now`.
    pub(crate) fn charge(&mut self, account: &Arc<str>, user: &Arc<str>, cpu_seconds: f64, now: SimTime) {
        self.fade(now);
        self.add(account, user, cpu_seconds);
    }

    /// Adds `cpu_seconds` that are already decayed to the ledger's current time.
    pub(crate) fn add(&mut self, account: &Arc<str>, user: &Arc<str>, cpu_seconds: f64) {
        let slot = self.know(account, user);
        self.add_at(slot, cpu_seconds);
    }

    /// Adds usage to the user in `slot`.
    pub(crate) fn add_at(&mut self, slot: usize, cpu_seconds: f64) {
        if let Some(used) = self.amounts.get_mut(slot) {
            *used += cpu_seconds;
        }
    }

    /// Decays all amounts up to `now`.
    pub(crate) fn fade(&mut self, now: SimTime) {
        let left = self.left_after(now.since(self.as_of));
        self.as_of = self.as_of.max(now);
        self.amounts.iter_mut().for_each(|used| *used *= left);
    }

    /// Resets all amounts to zero, but keeps the users.
    pub(crate) fn reset(&mut self) {
        self.amounts.fill(0.0);
    }

    /// The fraction of usage that remains after decaying for `passed`.
    pub(crate) fn left_after(&self, passed: SimDuration) -> f64 {
        if passed.is_zero() || self.half_life.is_zero() || self.half_life == SimDuration::MAX {
            return 1.0;
        }
        libm::exp2(-(passed.as_secs_f64() / self.half_life.as_secs_f64()))
    }

    /// Each account's CPU-seconds as of the last charge. Decay affects all accounts equally, so their ratios stay
    /// correct between charges.
    pub fn accounts(&self) -> impl Iterator<Item = (&Arc<str>, f64)> {
        self.by_account
            .iter()
            .map(|(account, users)| (account, users.values().map(|slot| self.at(*slot)).sum()))
    }

    /// The account, user and CPU-seconds of each user in each account, as of the last charge.
    pub fn users(&self) -> impl Iterator<Item = (&Arc<str>, &Arc<str>, f64)> {
        self.by_account.iter().flat_map(move |(account, users)| {
            users.iter().map(move |(user, &slot)| (account, user, self.at(slot)))
        })
    }

    /// The total over all accounts, as of the last charge.
    pub fn total(&self) -> f64 {
        self.accounts().map(|(_, used)| used).sum()
    }

    /// The half-life of recorded usage.
    pub const fn half_life(&self) -> SimDuration {
        self.half_life
    }

    pub(crate) const fn set_half_life(&mut self, half_life: SimDuration) {
        self.half_life = half_life;
    }

    /// The number of users in the ledger.
    pub(crate) const fn known(&self) -> usize {
        self.amounts.len()
    }

    fn at(&self, slot: usize) -> f64 {
        self.amounts.get(slot).copied().unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn used(usage: &Usage, account: &str) -> f64 {
        usage.accounts().find(|(name, _)| &***name == account).map_or(-1.0, |(_, used)| used)
    }

    #[test]
    fn an_amount_halves_in_each_half_life() {
        let mut usage = Usage::new(SimDuration::from_secs(100));
        usage.charge(&"a".into(), &"ada".into(), 80.0, SimTime::from_secs(0));
        usage.charge(&"b".into(), &"bob".into(), 10.0, SimTime::from_secs(200));
        assert!((used(&usage, "a") - 20.0).abs() < 1e-12);
        assert!((usage.total() - 30.0).abs() < 1e-12);
    }

    #[test]
    fn usage_does_not_decay_without_a_half_life_and_starts_at_zero() {
        let mut usage = Usage::new(SimDuration::ZERO);
        usage.know(&"idle".into(), &"ida".into());
        usage.charge(&"a".into(), &"ada".into(), 80.0, SimTime::from_secs(0));
        usage.charge(&"a".into(), &"eve".into(), 1.0, SimTime::from_secs(1_000_000));
        assert!((used(&usage, "a") - 81.0).abs() < 1e-12);
        assert!(used(&usage, "idle").abs() < 1e-12);
        usage.reset();
        assert!(usage.total().abs() < 1e-12);
        assert_eq!((usage.accounts().count(), usage.users().count()), (2, 3));
    }
}
