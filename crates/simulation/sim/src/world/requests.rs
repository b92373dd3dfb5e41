//! Checks requests against the state of the cluster before they go to the log, as `sbatch` and `scontrol` do.

use std::sync::Arc;

use switchyard_model::{AdvanceReservation, Job, JobSpec, SharedSort, Site};
use switchyard_scheduler::{Cluster, Policy, Reason, ReservationProblem, Scheduler};

use super::{World, node_name};
use crate::cluster_state::{JobState, Op, Order};
use crate::command::Command;
use crate::command_error::CommandError;
use crate::scenario::ListedJob;

const MOST_RESERVATIONS: usize = 100;
const LONGEST_NAME: usize = 64;

fn refuse<T>(problem: impl Into<String>) -> Result<T, CommandError> {
    Err(CommandError::Request(problem.into()))
}

impl World {
    /// Whether [`Command::SubmitJob`] would accept this job now.
    ///
    /// # Errors
    /// When the request is invalid, or the job could not run even on an empty cluster.
    pub fn check_submit(&self, job: &ListedJob) -> Result<(), CommandError> {
        let Job { spec, .. } = self.queued_job_for(job)?;
        if let Some(qos) = &spec.terms.qos
            && self.site().find_qos(qos).is_none()
        {
            return refuse(format!("QOS \"{qos}\" does not exist"));
        }
        if let Some(after) =
            spec.terms.after.iter().find(|after| !self.context.truths.contains_key(&after.job))
        {
            return refuse(format!("the job depends on job {}, which does not exist", after.job));
        }
        match self.reason_on_empty_cluster(spec) {
            Some(Reason::Reservation { problem: ReservationProblem::Ahead { .. }, .. }) => Ok(()),
            Some(Reason::Topology(problem)) if problem.is_permanent() => {
                refuse(Reason::Topology(problem).to_string().trim_end_matches('.'))
            }
            Some(
                reason @ (Reason::NeverFits { .. }
                | Reason::BadConstraints { .. }
                | Reason::NoSuchDomain { .. }
                | Reason::UnknownPartition { .. }
                | Reason::Reservation { .. }),
            ) => refuse(reason.to_string().trim_end_matches('.')),
            _ => Ok(()),
        }
    }

    fn reason_on_empty_cluster(&self, spec: Arc<JobSpec>) -> Option<Reason> {
        let mut cluster = Cluster::with_site(Arc::clone(&self.context.fleet), self.asked_site());
        cluster.submit(spec, self.now()).ok()?;
        // Kubernetes accepts any pod and leaves it pending, so it has no reason that means "never".
        let policy = Some(self.policy()).filter(|policy| !policy.discipline.binds_pods());
        let policy = policy.or_else(|| Policy::named("fcfs").ok())?.without_foresight();
        Scheduler::new(policy).plan(&cluster, self.now()).waiting.pop().map(|waiting| waiting.reason)
    }

    /// Runs the checks that depend on the current state, and so can't be made when a scenario is loaded.
    pub(super) fn check_request(&self, command: &Command) -> Result<(), CommandError> {
        match command {
            Command::SubmitJob(job) => self.check_submit(job),
            Command::CreateReservation(reservation) => self.check_new_reservation(reservation),
            Command::DeleteReservation(name) => self.check_unused_reservation(name),
            Command::SetReclaim(on) => self.check_reclaim(*on),
            Command::Order(Order::SetNice { .. }) => {
                if self.asked_policy().order.multifactor().is_some() {
                    return Ok(());
                }
                refuse(
                    "this scheduling policy does not use priorities; switch to one with multifactor priority",
                )
            }
            _ => Ok(()),
        }
    }

    /// The site as it will be once all requests so far are committed.
    fn asked_site(&self) -> Arc<Site> {
        let mut site = Arc::clone(self.site());
        self.login.asked().for_each(|op| op.change_reservations(&mut site));
        site
    }

    fn check_new_reservation(&self, new: &AdvanceReservation) -> Result<(), CommandError> {
        if new.end <= self.now() {
            return refuse("the reservation ends in the past");
        }
        let reservations = &self.asked_site().reservations;
        if reservations.len() >= MOST_RESERVATIONS {
            return refuse(format!(
                "there can be at most {MOST_RESERVATIONS} reservations; delete one first"
            ));
        }
        for other in reservations {
            if other.name == new.name {
                return refuse(format!("a reservation named \"{}\" already exists", new.name));
            }
            if other.start < new.end
                && new.start < other.end
                && let Some(node) = new.nodes.iter().find(|node| other.nodes.contains(node))
            {
                let node = node_name(self.fleet(), *node);
                return refuse(format!(
                    "node {node} is already in reservation \"{}\" at that time",
                    other.name
                ));
            }
        }
        Ok(())
    }

    fn check_unused_reservation(&self, name: &Arc<str>) -> Result<(), CommandError> {
        if self.asked_site().reservations.iter().all(|reservation| reservation.name != *name) {
            return refuse(format!("there is no reservation named \"{name}\""));
        }
        let accepted = self.cluster_state().jobs().values();
        let active = accepted.filter(|job| !matches!(job.state, JobState::Finished(_))).map(|job| &job.spec);
        let submitted =
            self.login.asked().filter_map(|op| if let Op::Submit(spec) = op { Some(spec) } else { None });
        match active.chain(submitted).find(|spec| spec.terms.reservation.as_ref() == Some(name)) {
            Some(spec) => {
                refuse(format!("reservation \"{name}\" is in use by job {}; cancel it first", spec.id))
            }
            None => Ok(()),
        }
    }
}

/// Validates the parts of a reservation that don't depend on the current state.
pub(super) fn check_reservation(reservation: &AdvanceReservation) -> Result<(), CommandError> {
    let AdvanceReservation { name, start, end, nodes, .. } = reservation;
    let is_separator = |letter: char| letter.is_whitespace() || letter.is_control();
    let mut distinct = nodes.clone();
    distinct.shared_sort();
    distinct.dedup();
    if !(1..=LONGEST_NAME).contains(&name.chars().count()) || name.contains(is_separator) {
        refuse(format!("a reservation's name must have 1 to {LONGEST_NAME} characters, without spaces"))
    } else if end <= start {
        refuse("a reservation must end after it starts")
    } else if nodes.is_empty() || distinct.len() < nodes.len() {
        refuse("a reservation needs at least one node, and can list each node only once")
    } else {
        Ok(())
    }
}
