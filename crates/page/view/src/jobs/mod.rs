//! The Jobs tab: stuck, pending and running jobs in one list, with the selected job opened.
//!
//! A row is only put into words when it is drawn, so a long list costs little more than a short one.

mod life;
mod search;
mod stuck;
#[cfg(test)]
mod tests;

use std::sync::Arc;

use switchyard_actions::accounts::{ADDED, Accounts};
use switchyard_actions::queue::{Column, Line, QueueFilter, Why};
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{capitalised, counted, minute, span};
use switchyard_controls::intent::Tab;
use switchyard_model::{JobId, JobSpec, Outcome, SharedSort};
use switchyard_sim::{JobRecord, JobState, World};

pub(crate) use self::life::waits_for_leases;
pub use self::life::{Step, StepKind};
pub use self::search::Search;
pub(crate) use self::stuck::Stuck;
use crate::inference::running_jobs;
use crate::inspector::InspectorView;
use crate::options::ViewOptions;
use crate::queue_table::{QueueRow, QueueView, Sort, compare_requests};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    Stuck,
    Pending,
    Running,
    Ended(Outcome),
}

impl State {
    pub const fn name(self) -> &'static str {
        match self {
            State::Stuck => "Stuck",
            State::Pending => "Pending",
            State::Running => "Running",
            State::Ended(outcome) => life::outcome_name(outcome),
        }
    }
}

#[derive(Clone, Debug)]
pub struct JobRow {
    pub spec: Arc<JobSpec>,
    pub name: String,
    pub color: u8,
    /// GPUs, or CPUs on a cluster without GPUs.
    pub units: u32,
    pub state: State,
    pub reason: String,
    pub pending: Option<QueueRow>,
}

/// The job whose row is open.
#[derive(Clone, Debug)]
pub struct OpenJob {
    pub row: usize,
    pub life: Vec<Step>,
    pub inspector: InspectorView,
}

#[derive(Clone, Debug)]
pub struct JobsView {
    pub queue: QueueView,
    pub search: Search,
    pub open: Option<OpenJob>,
    yours: Option<JobId>,
    /// Jobs that the visitor asked for, but that the list wouldn't have. They come first.
    pinned: Vec<JobId>,
    stuck: Vec<JobId>,
    /// The rows of `queue` that match the search, and the queue that was searched.
    found: Option<(Line, Arc<[usize]>)>,
    running: Vec<JobId>,
    /// Why each stuck job is stuck, in the order of their IDs.
    reasons: Vec<(JobId, String)>,
}

impl JobsView {
    /// `selection` describes the job to open. Pass the previous view as `before`, to reuse its sorting and searching.
    pub fn of(
        world: &World,
        accounts: &Accounts,
        tab: Tab,
        options: &ViewOptions,
        selection: Option<&InspectorView>,
        before: Option<&JobsView>,
    ) -> Self {
        // A group has no row for the job that the visitor asked about.
        let needs_jobs = tab == Tab::Selected || !options.search.is_empty();
        let filter = if needs_jobs && options.part.groups() { QueueFilter::All } else { options.part };
        let queue = QueueView::of(world, accounts, options.sort, filter, before.map(|view| &view.queue));
        let reasons = Vec::from_iter(
            world
                .stalls()
                .filter_map(|stall| Some((stall.job, capitalised(&Stuck::of(world, stall)?.reason(world))))),
        );
        let started = if filter == QueueFilter::All { started(world, options) } else { Vec::new() };
        let (stuck, running) =
            started.into_iter().partition(|job| reasons.binary_search_by_key(job, |(job, _)| *job).is_ok());
        let found = (!options.search.is_empty()).then(|| find(&queue, &options.search, before));
        let mut view = JobsView {
            queue,
            search: options.search,
            open: None,
            yours: world.your_job(),
            pinned: Vec::new(),
            stuck,
            found,
            running,
            reasons,
        };
        if let Some(record) =
            options.search.exact(world.names()).and_then(|job| world.cluster_state().job(job))
        {
            view.include(record.spec.id);
        }
        if let Some(inspector) = selection.filter(|_| !filter.groups())
            && let Thing::Job(job) = inspector.thing
            && let Some(record) = world.cluster_state().job(job)
        {
            let row = view.include(job);
            view.open = Some(OpenJob { row, life: life::steps(world, record), inspector: inspector.clone() });
        }
        view
    }

    /// Pins a job unless it has a row already, and returns its row.
    fn include(&mut self, job: JobId) -> usize {
        self.row_of(job).unwrap_or_else(|| {
            self.pinned.push(job);
            self.pinned.len() - 1
        })
    }

    fn row_of(&self, job: JobId) -> Option<usize> {
        let above = self.pinned.len() + self.stuck.len();
        let in_queue = || match (self.queue.row_of(job)?, &self.found) {
            (row, Some((_, found))) => found.binary_search(&row).ok(),
            (row, None) => Some(row),
        };
        (self.pinned.iter().chain(&self.stuck).position(|other| *other == job))
            .or_else(|| Some(above + self.pending() + self.running.iter().position(|other| *other == job)?))
            .or_else(|| Some(above + in_queue()?))
    }

    fn pending(&self) -> usize {
        self.found.as_ref().map_or(self.queue.len(), |(_, found)| found.len())
    }

    pub fn len(&self) -> usize {
        self.pinned.len() + self.stuck.len() + self.pending() + self.running.len()
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    pub fn row(&self, row: usize) -> Option<JobRow> {
        let Some(row) = row.checked_sub(self.pinned.len() + self.stuck.len()) else {
            let job = *self.pinned.iter().chain(&self.stuck).nth(row)?;
            return self.describe(job, self.queue.row_for(job));
        };
        if let Some(row) = row.checked_sub(self.pending()) {
            return self.describe(*self.running.get(row)?, None);
        }
        let pending = self.queue.row(self.found.as_ref().map_or(row, |(_, found)| found[row]))?;
        self.describe(pending.spec.id, Some(pending))
    }

    fn describe(&self, job: JobId, pending: Option<QueueRow>) -> Option<JobRow> {
        let (record, now) = (self.queue.waiters.record(job)?, self.queue.now);
        let pending = pending.filter(|row| row.waiter.why != Why::Gone);
        let (state, reason) = match record.state {
            JobState::Pending => {
                (State::Pending, pending.as_ref().map(QueueRow::short_reason).unwrap_or_default())
            }
            JobState::Running => match self.reasons.binary_search_by_key(&job, |(job, _)| *job) {
                Ok(index) => (State::Stuck, self.reasons[index].1.clone()),
                Err(_) => {
                    let nodes = counted(record.placement.0.len() as u64, "node");
                    (State::Running, format!("On {nodes} since {}", minute(record.started_at, now)))
                }
            },
            JobState::Finished(outcome) if record.attempt == 0 => {
                (State::Ended(outcome), "Never started".to_owned())
            }
            JobState::Finished(outcome) => {
                (State::Ended(outcome), format!("Ran for {}", span(record.ended_at.since(record.started_at))))
            }
        };
        Some(JobRow {
            spec: Arc::clone(&record.spec),
            name: self.queue.waiters.names().job(job),
            color: if self.yours == Some(job) { ADDED } else { self.queue.accounts.color_of(&record.spec) },
            units: self.queue.units_of(&record.spec),
            state,
            reason,
            pending,
        })
    }
}

/// The running and stuck jobs that match the search. They are in the order of their starts, unless the list is sorted.
fn started(world: &World, options: &ViewOptions) -> Vec<JobId> {
    let mut matches = options.search.matcher(world.names());
    let mut records = Vec::from_iter(running_jobs(world).filter(|record| matches(&record.spec)));
    let compare = |one: &JobRecord, other: &JobRecord| match options.sort.by {
        Column::Place | Column::Wait | Column::Start => one.started_at.cmp(&other.started_at),
        by => compare_requests(by, &one.spec, &other.spec),
    };
    if options.sort != Sort::default() {
        records.shared_sort_by(
            |one, other| if options.sort.falls { compare(other, one) } else { compare(one, other) },
        );
    }
    records.into_iter().map(|record| record.spec.id).collect()
}

fn find(queue: &QueueView, search: &Search, before: Option<&JobsView>) -> (Line, Arc<[usize]>) {
    let line = queue.waiters.line();
    let is_same = |view: &&JobsView| {
        (&view.search, view.queue.sort, view.queue.filter) == (search, queue.sort, queue.filter)
    };
    if let Some(found) =
        before.filter(is_same).and_then(|view| view.found.as_ref()).filter(|found| found.0 == line)
    {
        return found.clone();
    }
    let mut matches = search.matcher(queue.waiters.names());
    let record = |row| queue.waiters.record(queue.waiters.job(queue.place_at(row)?)?);
    (line, (0..queue.len()).filter(|row| record(*row).is_some_and(|record| matches(&record.spec))).collect())
}
