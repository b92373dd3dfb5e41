//! Formats the job fields that `squeue`, `sacct` and `scontrol` share.

use std::sync::Arc;

use switchyard_forecast::Reported;
use switchyard_model::{DependencyKind, JobSpec, NodeId, Outcome, Placement, Resources, Shape};
use switchyard_scheduler::PriorityBreakdown;
use switchyard_sim::{JobRecord, JobState};

use super::context::{Context, user_name};
use super::table::Cell;
use super::times::{elapsed, elapsed_in_full, second, seconds};

/// Slurm's states in its own order, each with its short form.
pub(super) const STATES: &str = "PENDING PD, RUNNING R, SUSPENDED S, COMPLETED CD, CANCELLED CA, FAILED F, TIMEOUT TO, \
    NODE_FAIL NF, PREEMPTED PR, BOOT_FAIL BF, DEADLINE DL, OUT_OF_MEMORY OOM, REQUEUED RQ, CONFIGURING CF, COMPLETING CG";
/// `priority/basic` counts down from here.
const TOP_PRIORITY: i64 = 0xffff_0000 - 1;
/// How many seconds the controller keeps listing a finished job (`MinJobAge`).
pub(super) const MIN_JOB_AGE: i64 = 300;

/// Looks up a state by its long or short name, and returns both.
pub(super) fn state_named(word: &str) -> Option<(&'static str, &'static str)> {
    let mut states = STATES.split(',').filter_map(|entry| entry.trim_start().split_once(' '));
    states.find(|(long, short)| long.eq_ignore_ascii_case(word) || short.eq_ignore_ascii_case(word))
}

pub(super) const fn ended_as(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Completed => "COMPLETED",
        Outcome::TimeLimit => "TIMEOUT",
        Outcome::Failed => "FAILED",
        Outcome::NodeFail => "NODE_FAIL",
        Outcome::Preempted => "PREEMPTED",
        Outcome::Cancelled => "CANCELLED",
    }
}

fn memory(mib: u64) -> Cell {
    let text = match mib.trailing_zeros() {
        _ if mib == 0 => "0".to_owned(),
        20.. => format!("{}T", mib >> 20),
        10.. => format!("{}G", mib >> 10),
        _ => format!("{mib}M"),
    };
    Cell { rank: mib as i64, text }
}

pub(super) fn tres(of: &Resources, nodes: usize) -> String {
    let all = format!("cpu={},mem={},node={nodes},gres/gpu={}", of.cpus, memory(of.memory_mib).text, of.gpus);
    all.split(',').filter(|part| !part.ends_with("=0")).collect::<Vec<_>>().join(",")
}

/// Joins features, omitting the synthetic ones that a snapshot adds for `--nodelist`, `--exclude` and node
/// selectors.
pub(super) fn features<'a>(all: impl Iterator<Item = &'a Arc<str>>, separator: &str) -> Cell {
    let is_real = |name: &&str| !matches!(name.split_once(':'), Some(("only" | "not" | "selector", _)));
    Cell::or_null(&all.map(|name| &**name).filter(is_real).collect::<Vec<_>>().join(separator))
}

/// A job as it is now, or one of its attempts.
#[derive(Clone)]
pub(super) struct JobRow<'a> {
    pub(super) record: &'a JobRecord,
    pub(super) spec: &'a JobSpec,
    pub(super) state: &'static str,
    pub(super) submit: i64,
    pub(super) start: Option<i64>,
    pub(super) end: Option<i64>,
    pub(super) placement: Option<&'a Placement>,
    /// The pending array tasks that this row represents, such as `3-9%2`.
    pub(super) tasks: Option<String>,
}

impl<'a> JobRow<'a> {
    pub(super) fn waiting(record: &'a JobRecord) -> Self {
        let (spec, submit) = (&*record.spec, second(record.spec.submit));
        JobRow {
            record,
            spec,
            state: "PENDING",
            submit,
            start: None,
            end: None,
            placement: None,
            tasks: None,
        }
    }

    pub(super) fn of(record: &'a JobRecord) -> Self {
        let (state, end) = match record.state {
            JobState::Pending => return JobRow::waiting(record),
            JobState::Running => (if record.stop.is_some() { "COMPLETING" } else { "RUNNING" }, None),
            JobState::Finished(outcome) => (ended_as(outcome), Some(second(record.ended_at))),
        };
        let placement = Some(&record.placement).filter(|placement| !placement.0.is_empty());
        JobRow {
            state,
            start: placement.map(|_| second(record.started_at)),
            end,
            placement,
            ..JobRow::waiting(record)
        }
    }

    pub(super) const fn waits(&self) -> bool {
        self.start.is_none() && self.end.is_none()
    }

    pub(super) fn eligible(&self) -> i64 {
        self.submit.max(second(self.spec.terms.begin))
    }

    pub(super) fn reported<'c>(&self, context: &Context<'c>) -> Option<&'c Reported> {
        context.live?.reported(self.spec.id)
    }

    pub(super) fn priority(&self, context: &Context<'_>) -> Option<PriorityBreakdown> {
        context.world.leader()?.0.controller()?.priority_of(self.spec.id, context.world.now())
    }

    /// The actual start time, or the expected one for a pending job.
    fn start_or_forecast(&self, context: &Context<'_>) -> Option<i64> {
        if self.waits() { context.expected_start(self.spec.id) } else { self.start }
    }

    /// The minimum number of nodes that the job needs.
    fn nodes_asked(&self, context: &Context<'_>) -> usize {
        match self.spec.shape {
            Shape::Nodes { nodes, .. } => nodes as usize,
            Shape::Tasks { tasks, per_task } => {
                let largest = context.largest_node(&self.text(context, "Partition"));
                tasks.div_ceil(largest.times(&per_task).max(1)) as usize
            }
        }
    }

    fn priority_number(&self, context: &Context<'_>) -> Option<i64> {
        if !self.waits() {
            return Some(self.reported(context)?.priority?.into());
        }
        match self.priority(context) {
            _ if self.record.held => Some(0),
            Some(parts) => Some(parts.priority as i64),
            None => Some(TOP_PRIORITY - context.place_in_queue(self.spec.id)? as i64),
        }
    }

    fn reason(&self, context: &Context<'_>) -> String {
        let reported = self.reported(context).map(|job| &*job.reason);
        let reason = match (self.state, reported) {
            // Use the snapshot's reason, because the scheduler doesn't distinguish between kinds of holds.
            ("PENDING", Some(reason))
                if self.record.held && !reason.is_empty() && context.began_held(self.spec.id) =>
            {
                reason
            }
            ("PENDING", _) => context.waiter(self.spec.id).map_or("None", |waiter| waiter.code),
            ("TIMEOUT", _) => "TimeLimit",
            ("FAILED", _) => "NonZeroExitCode",
            ("NODE_FAIL", _) => "NodeDown",
            _ => "None",
        };
        reason.to_owned()
    }

    /// The job's unmet dependencies. As in Slurm, satisfied ones are omitted.
    fn dependencies(&self, context: &Context<'_>) -> String {
        let open = self.spec.terms.after.iter().filter_map(|after| {
            let other = JobRow::of(context.world.cluster_state().job(after.job)?);
            let (ended, well) = (other.end.is_some(), other.state == "COMPLETED");
            let (kind, met) = match after.kind {
                DependencyKind::After => ("after", !other.waits()),
                DependencyKind::AfterAny => ("afterany", ended),
                DependencyKind::AfterOk => ("afterok", well),
                DependencyKind::AfterNotOk => ("afternotok", ended && !well),
            };
            let state = if ended { "failed" } else { "unfulfilled" };
            (!met).then(|| format!("{kind}:{}({state})", other.text(context, "JobArrayID")))
        });
        open.collect::<Vec<_>>().join(",")
    }

    /// The sort key for job IDs: by array, then by task index, which has 22 bits in Slurm.
    pub(super) fn rank(&self) -> i64 {
        let (job, index) = self.spec.terms.array.map_or((self.spec.id, 0), |task| (task.array, task.index));
        (job.0 as i64).saturating_mul(1 << 22).saturating_add(index.into())
    }

    fn label(&self, context: &Context<'_>) -> String {
        match (self.spec.terms.array, &self.tasks, self.reported(context)) {
            (Some(task), Some(tasks), _) => format!("{}_[{tasks}]", task.array),
            (Some(task), ..) => format!("{}_{}", task.array, task.index),
            (.., Some(reported)) => reported.id.to_string(),
            _ => self.spec.id.to_string(),
        }
    }

    pub(super) fn text(&self, context: &Context<'_>, field: &str) -> String {
        self.value(context, field).map_or_else(|| "N/A".to_owned(), |cell| cell.text)
    }

    /// A field by its name in `squeue -O` or `sacct -o`.
    pub(super) fn value(&self, context: &Context<'_>, field: &str) -> Option<Cell> {
        let (spec, terms) = (self.spec, &self.spec.terms);
        let limit = seconds(spec.limit);
        let ran = self.start.map_or(0, |start| self.end.unwrap_or(context.now) - start);
        let waited_until = self.start.or(self.end).unwrap_or(context.now);
        let (parts, part) = spec.shape.parts();
        let held = || self.placement.map_or_else(|| spec.shape.total(), Placement::total);
        let nodes = || self.placement.map_or_else(|| self.nodes_asked(context), |on| on.0.len());
        let short = |rank| Cell { rank, text: elapsed(rank) };
        let long = |rank| Cell { rank, text: elapsed_in_full(rank) };
        let array = terms.array.map_or(spec.id, |task| task.array).0 as i64;
        Some(match field {
            "JobArrayID" => Cell { rank: self.rank(), text: self.label(context) },
            "JobID" | "JobIDRaw" if self.tasks.is_none() => Cell::number(spec.id.0 as i64),
            "JobID" | "JobIDRaw" | "ArrayJobID" => Cell::number(array),
            "ArrayTaskID" => match (&self.tasks, terms.array) {
                (None, Some(task)) => Cell::number(task.index.into()),
                (tasks, _) => Cell::text(tasks.as_deref().unwrap_or("N/A")),
            },
            // The default is the name that `sbatch --wrap` gives a job.
            "Name" | "JobName" => Cell::text(
                self.reported(context)
                    .map(|job| &*job.name)
                    .filter(|name| !name.is_empty())
                    .unwrap_or("wrap"),
            ),
            "UserName" | "User" => Cell::text(user_name(&spec.user)),
            "Account" => Cell::or_null(&spec.account),
            "Cluster" => Cell::text(context.world.fleet().name()),
            "Partition" => {
                let named =
                    terms.partition.as_deref().filter(|_| !context.world.site().partitions.is_empty());
                Cell::text(named.unwrap_or_else(|| context.default_partition()))
            }
            "QOS" => Cell::text(terms.qos.as_deref().unwrap_or("normal")),
            "Reservation" => Cell::or_null(terms.reservation.as_deref().unwrap_or_default()),
            "Feature" | "Constraints" => features(terms.features.iter(), "&"),
            "ReqNodeList" | "ExcNodeList" => {
                let prefix = if field == "ReqNodeList" { "only:" } else { "not:" };
                Cell::text(
                    terms.features.iter().find_map(|name| name.strip_prefix(prefix)).unwrap_or_default(),
                )
            }
            "Licenses" => {
                let asks = terms.licences.iter().map(|ask| format!("{}:{}", ask.name, ask.count));
                Cell::or_null(&asks.collect::<Vec<_>>().join(","))
            }
            "Dependency" => Cell::or_null(&self.dependencies(context)),
            "OverSubscribe" => Cell::text(if terms.exclusive { "NO" } else { "OK" }),
            "Nice" => Cell::number(self.reported(context).map_or(terms.nice, |job| job.nice).into()),
            "Requeue" => Cell::number((!terms.no_requeue).into()),
            "RestartCnt" => {
                Cell::number(self.record.attempt.saturating_sub(self.start.is_some().into()).into())
            }
            "State" => Cell::text(self.state),
            "StateCompact" => Cell::text(state_named(self.state)?.1),
            "ExitCode" => {
                Cell::text(if matches!(self.state, "FAILED" | "NODE_FAIL") { "1:0" } else { "0:0" })
            }
            "Priority" | "PriorityLong" => match self.priority_number(context) {
                Some(rank) if field == "Priority" => {
                    Cell { rank, text: format!("{:.14}", rank as f64 / f64::from(u32::MAX)) }
                }
                Some(number) => Cell::number(number),
                None => Cell::text("N/A"),
            },
            "Reason" => Cell::text(&self.reason(context)),
            "ReasonList" if matches!(self.state, "PENDING" | "TIMEOUT" | "FAILED") => {
                Cell::text(&format!("({})", self.reason(context)))
            }
            "ReasonList" | "NodeList" => {
                let on: Vec<NodeId> = self.placement.map(|on| on.nodes().collect()).unwrap_or_default();
                Cell::text(&context.hostlist(&on))
            }
            "BatchHost" => match self.placement.and_then(|on| on.0.first()) {
                Some(first) => Cell::text(&context.hostlist(&[first.node])),
                None => Cell::text("n/a"),
            },
            "SchedNodes" => {
                Cell::or_null(&context.hostlist(context.planned_nodes(spec.id).unwrap_or_default()))
            }
            "NumNodes" | "NNodes" | "AllocNodes" => Cell::number(nodes() as i64),
            "ReqNodes" => Cell::number(self.nodes_asked(context) as i64),
            "NumCPUs" | "NCPUS" | "AllocCPUS" => Cell::number(held().cpus.into()),
            "ReqCPUS" => Cell::number(spec.shape.total().cpus.into()),
            "NumTasks" => Cell::number(parts.into()),
            "MinCpus" | "cpus-per-task" => Cell::number(part.cpus.into()),
            "MinMemory" => match spec.shape {
                Shape::Nodes { .. } => memory(part.memory_mib),
                Shape::Tasks { .. } => memory(part.memory_mib / u64::from(part.cpus.max(1))),
            },
            "ReqMem" => memory(spec.shape.total().memory_mib),
            "tres" | "tres-alloc" | "AllocTRES" => Cell::text(&tres(&held(), nodes())),
            "ReqTRES" => Cell::text(&tres(&spec.shape.total(), self.nodes_asked(context))),
            "gres" | "tres-per-node" | "tres-per-task" => {
                let per_task = matches!(spec.shape, Shape::Tasks { tasks: 2.., .. });
                match &*terms.gpu_models {
                    _ if part.gpus == 0 || per_task != (field == "tres-per-task") => Cell::text("N/A"),
                    [model] => Cell::text(&format!("gres:gpu:{model}:{}", part.gpus)),
                    _ => Cell::text(&format!("gres:gpu:{}", part.gpus)),
                }
            }
            "SubmitTime" | "Submit" => context.moment(Some(self.submit), ""),
            "EligibleTime" | "Eligible" => context.moment(Some(self.eligible()), ""),
            "StartTime" => context.moment(self.start_or_forecast(context), "N/A"),
            "EndTime" => {
                context.moment(self.end.or_else(|| Some(self.start_or_forecast(context)? + limit)), "N/A")
            }
            "Start" => context.moment(self.start, if self.waits() { "Unknown" } else { "None" }),
            "End" => context.moment(self.end, "Unknown"),
            "TimeUsed" => short(ran),
            "TimeLimit" => short(limit),
            "TimeLeft" => short((limit - ran).max(0)),
            "PendingTime" => Cell::number(waited_until - self.submit),
            "Reserved" | "Planned" => long((waited_until - self.eligible()).max(0)),
            "Elapsed" => long(ran),
            "ElapsedRaw" => Cell::number(ran),
            "Timelimit" => long(limit),
            "TimelimitRaw" => Cell::number((limit + 59) / 60),
            "CPUTime" => long(ran.saturating_mul(held().cpus.into())),
            "CPUTimeRAW" => Cell::number(ran.saturating_mul(held().cpus.into())),
            _ => return None,
        })
    }
}
