//! The jobs in the queue: their states, their numbers, and one entry for each task of an array.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_model::{
    ArrayTask, JobConstraints, JobId, JobSpec, LicenceAsk, SharedSort, SimDuration, SimTime,
};

use super::assumptions::Assumptions;
use super::cautions;
use super::gaps::Affects;
use super::record::Record;
use super::request::Request;
use super::values::{self, UNLIMITED, narrow};
use super::{Result, SnapshotError};

pub(super) const JOBS_MAX: u64 = 500_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum State {
    Waiting,
    Running,
    Suspended,
    Ended,
}

/// Slurm's states, each with its code.
const STATES: [(State, &str); 4] = [
    (State::Running, "RUNNING R CONFIGURING CF RESIZING RS SIGNALING SI STOPPED ST POWER_UP_NODE PU"),
    (
        State::Waiting,
        "PENDING PD REQUEUED RQ REQUEUE_FED RF REQUEUE_HOLD RH RESV_DEL_HOLD RD SPECIAL_EXIT SE EXPEDITING EX",
    ),
    (State::Suspended, "SUSPENDED S"),
    (
        State::Ended,
        "COMPLETING CG COMPLETED CD CANCELLED CA FAILED F TIMEOUT TO NODE_FAIL NF PREEMPTED PR BOOT_FAIL BF DEADLINE DL \
         OUT_OF_MEMORY OOM REVOKED RV STAGE_OUT SO LAUNCH_FAILED LF",
    ),
];

/// Looks up a state by its code or a prefix of its name, and returns it with its full name.
pub(super) fn state(word: &str) -> Option<(State, &'static str)> {
    for (state, words) in STATES {
        let mut words = words.split(' ');
        while let (Some(name), Some(code)) = (words.next(), words.next()) {
            if word == code || word.len() > 2 && name.starts_with(word) {
                return Some((state, name));
            }
        }
    }
    None
}

/// A job, or the tasks of an array that wait together.
#[derive(Clone, Debug)]
pub(super) struct Row<'a> {
    pub(super) record: &'a Record,
    pub(super) label: String,
    pub(super) state: State,
    pub(super) state_name: &'static str,
    pub(super) request: Request,
    pub(super) elapsed: Option<u64>,
    pub(super) limit: Option<u64>,
    pub(super) priority: Option<u64>,
    number: Option<u64>,
    array: Option<u64>,
    tasks: Vec<(u64, u64, u64)>,
    throttle: u64,
}

/// One job.
#[derive(Clone, Debug)]
pub(super) struct Entry {
    pub(super) row: usize,
    pub(super) id: JobId,
    pub(super) label: Arc<str>,
    pub(super) array: Option<ArrayTask>,
    /// Whether an edit cancels it.
    pub(super) is_canceled: bool,
}

#[derive(Clone, Debug)]
pub(super) struct Queue<'a> {
    pub(super) rows: Vec<Row<'a>>,
    /// The jobs. Those from one row are adjacent.
    pub(super) entries: Vec<Entry>,
    /// The row and label of each job that has no entry because it has ended.
    pub(super) ended: Vec<(usize, Arc<str>)>,
    /// The highest job ID in use.
    pub(super) last: u64,
}

impl<'a> Row<'a> {
    pub(super) fn read(record: &'a Record, assumptions: &mut Assumptions) -> Result<Row<'a>> {
        if record.has("Damage") {
            return Err(record.error(record.get("Damage")));
        }
        let placed = if record.has("NodeList") { "RUNNING" } else { "PENDING" };
        let mut words = if record.has("JobState") { record.get("JobState") } else { placed }.split(',');
        let (state, state_name) =
            words.find_map(state).ok_or_else(|| record.wrong("JobState", "a state like RUNNING"))?;
        let completing = state == State::Running && record.says("JobState", "COMPLETING");
        let state = if completing { State::Ended } else { state };
        let positive = |key| record.count(key).map(|count| count.filter(|&count| count > 0));
        let (tasks, throttle) =
            record.get("ArrayTaskId").split_once('%').unwrap_or((record.get("ArrayTaskId"), ""));
        let array = positive("ArrayJobId")?.filter(|_| !tasks.is_empty());
        let het = positive("HetJobId")?.zip(record.count("HetJobOffset")?);
        let number = record.count("JobId")?.or(het.map(|(leader, offset)| leader + offset));
        let label = match (array, het, number) {
            (Some(array), ..) if tasks.contains([',', '-', '.']) => format!("{array}_[{tasks}]"),
            (Some(array), ..) => format!("{array}_{tasks}"),
            (_, Some((leader, offset)), _) => format!("{leader}+{offset}"),
            (.., Some(number)) => number.to_string(),
            _ if record.has("Label") => record.get("Label").to_owned(),
            _ => return Err(record.wrong("JobId", "a job ID")),
        };
        let tasks = match tasks.split_once("...") {
            _ if array.is_none() => Some(vec![(0, 0, 1)]),
            None => values::ranges(tasks),
            Some((legible, _)) => {
                assumptions.about_job(cautions::TRUNCATED_ARRAYS, &label);
                values::ranges(legible)
                    .or_else(|| values::ranges(legible.rsplit_once([',', '-', ':'])?.0))
                    .or(Some(vec![(0, 0, 1)]))
            }
        };
        let finite = |key| record.seconds(key).map(|secs| secs.filter(|&secs| secs != UNLIMITED));
        let (limit, left) = (record.seconds("TimeLimit")?, record.seconds("TimeLeft")?);
        let elapsed = finite("RunTime")?
            .or(finite("TimeLimit")?.zip(left).map(|(limit, left)| limit.saturating_sub(left)));
        let limit = limit.or(left.map(|left| left.saturating_add(elapsed.unwrap_or(0)).max(1)));
        Ok(Row {
            record,
            state,
            state_name,
            request: Request::read(record, state != State::Waiting)?,
            elapsed,
            limit: limit.map(|limit| if limit == 0 { UNLIMITED } else { limit }),
            priority: record.count(record.first(&["Priority", "RoundedPriority"]))?,
            number,
            array,
            tasks: tasks.ok_or_else(|| record.wrong("ArrayTaskId", "tasks like 1-9:2,12%4"))?,
            throttle: positive("ArrayTaskThrottle")?
                .or(values::count(throttle.trim_end_matches('.')))
                .unwrap_or(0),
            label,
        })
    }

    /// Whether the job has ended without success. A job that is still completing doesn't show its outcome.
    pub(super) fn has_failed(&self) -> bool {
        matches!(
            self.state_name,
            "CANCELLED" | "FAILED" | "TIMEOUT" | "NODE_FAIL" | "BOOT_FAIL" | "DEADLINE" | "OUT_OF_MEMORY"
        )
    }

    pub(super) fn check_tasks(&self) -> Result<()> {
        match values::size_of_ranges(&self.tasks) {
            count if count > JOBS_MAX => Err(too_many(self.record)),
            2.. if self.state == State::Running => {
                Err(self.record.wrong("ArrayTaskId", "a single task for a running job"))
            }
            _ => Ok(()),
        }
    }

    /// The job as its row describes it, without times or adjustments for the cluster.
    pub(super) fn spec(&self, assumptions: &mut Assumptions) -> JobSpec {
        let record = self.record;
        let name = |key| record.has(key).then(|| Arc::<str>::from(record.get(key)));
        let licence = |item: &str| {
            let (name, count) = item.split_once([':', '*', '=']).unwrap_or((item, "1"));
            LicenceAsk { name: name.into(), count: narrow(values::count(count).unwrap_or(1)) }
        };
        let licences = record.get("Licenses").split_once('|').map_or(record.get("Licenses"), |(first, _)| {
            assumptions
                .about_job("When a job accepts any of several licenses, the first one is used", &self.label);
            assumptions
                .unmodeled(Affects::Job(&self.label), "alternative licenses, so the first one is used");
            first
        });
        let terms = JobConstraints {
            partition: record.names("Partition").into_iter().next(),
            qos: record.names("QOS").into_iter().next(),
            nice: record.get("Nice").parse().unwrap_or(0),
            licences: values::items(licences).into_iter().map(licence).collect(),
            exclusive: self.request.exclusive,
            features: self.features(assumptions),
            gpu_models: self.request.models.clone(),
            reservation: record.names("Reservation").into_iter().next(),
            no_requeue: record.get("Requeue") == "0",
            ..JobConstraints::default()
        };
        let user = record.get("UserId").split('(').next().filter(|user| !user.is_empty());
        JobSpec {
            user: user.unwrap_or("unknown").into(),
            account: name("Account").unwrap_or_else(|| "unknown".into()),
            terms,
            ..JobSpec::new(JobId(0), SimTime::ZERO, SimDuration::ZERO, self.request.shape(&[], 1))
        }
    }

    fn features(&self, assumptions: &mut Assumptions) -> Vec<Arc<str>> {
        let text = self.record.get("Features");
        if text.is_empty() {
            return Vec::new();
        }
        if let Some(features) = crate::parse::constraints::features(text) {
            return features.into_iter().map(Arc::from).collect();
        }
        assumptions.about_job(
            "A constraint with counts or brackets is satisfied by any of its features",
            &self.label,
        );
        assumptions.unmodeled(Affects::Job(&self.label), "counts or brackets in --constraint");
        let names = text.split(['[', ']', '(', ')', '&', '|', ',']).filter_map(|name| name.split('*').next());
        vec![names.filter(|name| !name.is_empty()).collect::<Vec<_>>().join("|").into()]
    }
}

fn too_many(record: &Record) -> SnapshotError {
    record.error(&format!(
        "more than {JOBS_MAX} jobs and array tasks; export one partition at a time (squeue -p)"
    ))
}

impl<'a> Queue<'a> {
    /// Builds the queue. If a job appears in several files, the record with the most fields wins.
    pub(super) fn of(
        rows: Vec<Row<'a>>,
        keep_ended: bool,
        assumptions: &mut Assumptions,
    ) -> Result<Queue<'a>> {
        let (mut count, mut last, mut throttles) = (0, 0, BTreeMap::new());
        for row in &rows {
            count += values::size_of_ranges(&row.tasks);
            row.check_tasks()?;
            if count > JOBS_MAX {
                return Err(too_many(row.record));
            }
            last = last.max(row.number.max(row.array).unwrap_or(0));
            // In squeue's text output, only pending tasks show the throttle.
            if row.throttle > 0 {
                throttles.entry(row.record.get("ArrayJobId")).or_insert(narrow(row.throttle));
            }
        }
        let (mut labels, mut numbers, mut entries) = (BTreeSet::new(), BTreeSet::new(), Vec::new());
        let mut ended = Vec::new();
        let mut order: Vec<_> = rows.iter().enumerate().collect();
        order.shared_sort_by_key(|(_, row)| (row.state == State::Waiting, Reverse(row.record.len())));
        for (place, row) in order {
            let throttle = throttles.get(row.record.get("ArrayJobId")).copied().unwrap_or(0);
            let mut number = row.number.filter(|number| numbers.insert(*number));
            let number_taken = row.array.is_none() && number != row.number;
            for index in
                row.tasks.iter().flat_map(|&(first, last, step)| (first..=last).step_by(step as usize))
            {
                let label = row.array.map_or_else(|| row.label.clone(), |array| format!("{array}_{index}"));
                if !labels.insert(label.clone()) || number_taken {
                    assumptions.about_job("Jobs that are listed more than once are counted once", &label);
                } else if row.state == State::Ended && !keep_ended {
                    assumptions.about_job("Jobs that have ended or are completing are skipped", &label);
                    ended.push((place, label.into()));
                } else {
                    let array = row.array.map(|array| ArrayTask {
                        array: JobId(array),
                        index: narrow(index),
                        throttle,
                    });
                    let id = JobId(number.take().unwrap_or(UNLIMITED));
                    entries.push(Entry { row: place, id, label: label.into(), array, is_canceled: false });
                }
            }
        }
        entries.shared_sort_by_key(|entry| entry.row);
        for entry in entries.iter_mut().filter(|entry| entry.id.0 == UNLIMITED) {
            last += 1;
            entry.id = JobId(last);
        }
        Ok(Queue { rows, entries, ended, last })
    }
}
