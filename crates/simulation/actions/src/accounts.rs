//! A run's account names, and the color index of each.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;

use switchyard_model::{Job, JobId, JobSpec, ServicePlan};

/// Number of distinct account colors. Further accounts reuse them.
pub const COLORS: usize = 8;
/// Color indexes for a run with few accounts, since adjacent palette colors look too similar.
const FAR_APART: [u8; 5] = [0, 5, 7, 2, 6];
/// The color number of model replicas, which are white (or ink on paper) in every palette.
pub const INFERENCE: u8 = u8::MAX;
/// The color number of the job that the visitor added. It is white too, but its GPUs stay square.
pub const ADDED: u8 = u8::MAX - 1;
/// The color of the first team that shares a cluster with a service, and of training as a whole.
pub const TRAINING: u8 = 3;
/// The color of the reader's job, which is pink as in a figure.
pub const YOURS: u8 = 7;
/// The colors left for accounts when the reader's job has its own color.
const BESIDE_YOURS: [u8; 7] = [0, 5, 2, 6, 3, 1, 4];
/// The color of each row of the job table. Adjacent rows get colors that are far apart in the palette.
pub const BY_ROW: [u8; COLORS] = [0, 3, 5, 6, 7, 1, 2, 4];

/// A workload's accounts. Their order is fixed during a run, so each account keeps its color.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Accounts {
    /// The accounts with training jobs in alphabetical order, followed by those that only have services.
    names: Arc<[Arc<str>]>,
    /// The number of accounts that have training jobs.
    training: usize,
    /// The IDs of all model replicas.
    model_replicas: Range<u64>,
    /// The reader's job.
    yours: Option<JobId>,
    /// The index of the account of the reader's job, if that account has no other jobs.
    your_account: Option<usize>,
    /// Whether each account is a row of a table, which keeps its color as others are added.
    pub are_rows: bool,
}

impl Accounts {
    /// The accounts that occur in these jobs.
    pub fn of(jobs: &[Job]) -> Self {
        // `collect` would first sort all the names, including duplicates.
        let mut names = BTreeSet::new();
        names.extend(jobs.iter().map(|job| &job.spec.account));
        Accounts { training: names.len(), names: names.into_iter().cloned().collect(), ..Accounts::default() }
    }

    /// Gives the reader's job a color that no other job has.
    #[must_use]
    pub fn with_yours(self, yours: Option<JobId>, jobs: &[Job]) -> Self {
        let Some(own) = yours.and_then(|id| jobs.iter().find(|job| job.spec.id == id)) else { return self };
        let is_alone = jobs.iter().filter(|job| job.spec.account == own.spec.account).count() == 1;
        Accounts { yours, your_account: self.place(&own.spec.account).filter(|_| is_alone), ..self }
    }

    /// Adds the accounts of these services.
    #[must_use]
    pub fn with_services(self, plan: &ServicePlan) -> Self {
        let mut names = self.names.to_vec();
        for planned in plan.services() {
            if !names.contains(planned.service.account()) {
                names.push(Arc::clone(planned.service.account()));
            }
        }
        let first = plan.replicas().first().map_or(0, |replica| replica.job.spec.id.0);
        let model_replicas = first..first.saturating_add(plan.replicas().len() as u64);
        Accounts { names: names.into(), model_replicas, ..self }
    }

    /// The account's index in `names`.
    pub fn place(&self, account: &str) -> Option<usize> {
        let (training, services) = self.names.split_at(self.training);
        let of_service = || Some(self.training + services.iter().position(|name| **name == *account)?);
        training.binary_search_by(|name| (**name).cmp(account)).ok().or_else(of_service)
    }

    /// The account's color index, which wraps to 0 after 247. An unknown account gets 0.
    pub fn number(&self, account: &str) -> u8 {
        match self.place(account) {
            None => 0,
            Some(place) if self.are_rows => BY_ROW[place % COLORS],
            Some(place) if place >= self.training => INFERENCE,
            place if place == self.your_account => YOURS,
            Some(place) if self.yours.is_some() => BESIDE_YOURS[place % BESIDE_YOURS.len()],
            Some(place) if self.training > FAR_APART.len() => (place % (256 - COLORS)) as u8,
            Some(0) if !self.model_replicas.is_empty() => TRAINING,
            Some(place) => FAR_APART[place],
        }
    }

    /// Whether a job is a model replica.
    pub fn is_model_replica(&self, job: &JobSpec) -> bool {
        self.model_replicas.contains(&job.id.0)
    }

    /// The number of a job's color: that of its account, unless it is a model replica or the reader's job.
    pub fn color_of(&self, job: &JobSpec) -> u8 {
        if self.yours == Some(job.id) {
            YOURS
        } else if self.is_model_replica(job) {
            INFERENCE
        } else {
            self.number(&job.account)
        }
    }

    /// All account names, in index order.
    pub fn names(&self) -> &[Arc<str>] {
        &self.names
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::job;

    #[test]
    fn account_numbers_depend_on_names_not_on_jobs() {
        let jobs = [job(1, "vision", 0, 60, 1), job(2, "climate", 5, 60, 1), job(3, "vision", 9, 60, 1)];
        let accounts = Accounts::of(&jobs);
        assert_eq!((accounts.number("climate"), accounts.number("vision")), (0, 5));
        assert_eq!(accounts.names().len(), 2);
    }
}
