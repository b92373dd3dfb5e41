//! Explains a job's state as text.

use switchyard_model::{Fleet, JobSpec, NodeId, Outcome, Shape, SimTime};
use switchyard_scheduler::{Pending, PriorityBreakdown, Running, Span, Waiting};
use switchyard_workload::Workload;

use super::{jobs, list};
use crate::commands::explain::Explanation;
use crate::date;

type Rows = Vec<(&'static str, String)>;

pub(crate) fn page(explanation: &Explanation<'_>) -> String {
    let spec = &explanation.job.spec;
    let mut rows: Rows = vec![
        ("job", spec.id.to_string()),
        ("at", explanation.time(explanation.snapshot.at)),
        ("policy", explanation.single.instance.policy.name.to_string()),
        ("asks for", asks_for(spec)),
    ];
    let name = explanation.single.names.job(spec.id);
    if name != spec.id.to_string() {
        rows.insert(1, ("name", name));
    }
    if !spec.terms.gpu_models.is_empty() {
        rows.push(("GPU model", spec.terms.gpu_models.join(" or ")));
    }
    for (name, count) in spec.terms.resources.iter() {
        rows.push(("resource", format!("{name}: {count} per node")));
    }
    rows.push(("submitted", explanation.time(spec.submit)));
    let snapshot = explanation.snapshot;
    let ended = || snapshot.ended.iter().rev().find(|span| span.job == spec.id);
    if let Some(running) = snapshot.cluster.running_job(spec.id) {
        explanation.running(running, &mut rows);
    } else if let Some(pending) = snapshot.cluster.pending_job(spec.id) {
        explanation.pending(pending, &mut rows);
    } else if let Some(span) = ended() {
        explanation.ended(span, &mut rows);
    } else {
        rows.push(("state", "not submitted yet".to_owned()));
    }
    super::table(&rows)
}

/// Formats a time on the trace's own clock. Unix timestamps are shown as dates.
pub(crate) fn clock(workload: &Workload, own: SimTime) -> String {
    let date = workload.unix_start.filter(|start| *start == 0);
    let date = date.and_then(|_| date::shown(own.as_micros() / 1_000_000));
    date.unwrap_or_else(|| format!("{} s", super::seconds(own)))
}

impl Explanation<'_> {
    /// Formats a time both on the trace's clock and relative to the first submission.
    fn time(&self, at: SimTime) -> String {
        let own = at + self.single.instance.workload.origin.since(SimTime::ZERO);
        format!("{} ({at} after the first submission)", clock(&self.single.instance.workload, own))
    }

    pub(crate) fn seconds(&self, at: SimTime) -> String {
        super::seconds(at + self.single.instance.workload.origin.since(SimTime::ZERO))
    }

    pub(crate) fn waiting(&self) -> Option<&Waiting> {
        self.snapshot.plan.waiting.iter().find(|waiting| waiting.job == self.job.spec.id)
    }

    fn running(&self, running: &Running, rows: &mut Rows) {
        rows.push(("state", attempt("running", running.attempt)));
        rows.push(("started", self.time(running.start)));
        rows.push(("waited", running.start.since(self.job.spec.submit).to_string()));
        rows.push(("ends by", format!("{}, its time limit", self.time(running.expected_end))));
        rows.push(("on", names(&self.single.run.fleet, running.placement.nodes())));
    }

    fn ended(&self, span: &Span, rows: &mut Rows) {
        rows.push(("state", attempt(outcome(span.outcome), span.attempt)));
        rows.push(("started", self.time(span.start)));
        rows.push(("waited", span.start.since(span.submit).to_string()));
        rows.push(("ended", self.time(span.end)));
        rows.push(("on", names(&self.single.run.fleet, span.placement.nodes())));
        if span.backfilled {
            rows.push((
                "backfilled",
                "yes, it started ahead of a job that was earlier in the queue".to_owned(),
            ));
        }
    }

    fn pending(&self, pending: &Pending, rows: &mut Rows) {
        let id = self.job.spec.id;
        rows.push(("state", attempt("waiting", pending.attempt)));
        rows.push(("waited so far", self.snapshot.at.since(pending.submitted).to_string()));
        if let Some(pass_at) = self.snapshot.pass_at {
            rows.push(("last pass", self.time(pass_at)));
        }
        if let Some(waiting) = self.waiting() {
            rows.push(("reason", waiting.reason.to_string()));
            rows.push(("evidence", waiting.reason.evidence()));
            rows.extend(self.advice.clone().map(|advice| ("would start it", advice)));
            rows.push(("Slurm's code", waiting.reason.slurm_code().to_owned()));
            match waiting.expected {
                Some(at) => {
                    rows.push(("predicted start", self.time(at)));
                    let said = "every job runs to its time limit and no later job overtakes this one; it may start earlier if jobs finish sooner";
                    rows.push(("  as long as", said.to_owned()));
                }
                None => rows.push((
                    "predicted start",
                    "unknown; it is blocked indefinitely or too far back in the queue to predict".to_owned(),
                )),
            }
        }
        if let Some(kept) = self.snapshot.plan.reservations.iter().find(|kept| kept.job == id) {
            rows.push(("reservation", self.time(kept.at)));
            if !kept.nodes.is_empty() {
                rows.push(("  on", names(&self.single.run.fleet, kept.nodes.iter().copied())));
            }
            if !kept.waits_for.is_empty() {
                rows.push(("  after", jobs(&kept.waits_for)));
            }
        }
        if let Some(ahead) = self.snapshot.ahead_of(id) {
            let said = match ahead.len() {
                0 => "none".to_owned(),
                1 => jobs(&ahead),
                count => format!("{count} jobs: {}", list(ahead.iter())),
            };
            rows.push(("ahead of it", said));
        }
        if let Some(priority) = self.snapshot.priority_of(id) {
            self.priority(&priority, rows);
        }
    }

    fn priority(&self, of: &PriorityBreakdown, rows: &mut Rows) {
        let said = format!("{} in tier {}, as of {} s", number(of.priority), of.tier, self.seconds(of.as_of));
        rows.push(("priority", said));
        for (name, value) in [
            ("  age", of.age),
            ("  fair share", of.fairshare),
            ("  job size", of.job_size),
            ("  partition", of.partition),
            ("  QOS", of.qos),
            ("  resources", of.tres),
            ("  nice", 0.0 - f64::from(of.nice)),
        ] {
            rows.push((name, number(value)));
        }
    }
}

fn attempt(state: &str, attempt: u32) -> String {
    if attempt > 1 { format!("{state} (attempt {attempt})") } else { state.to_owned() }
}

fn outcome(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Completed => "completed",
        Outcome::TimeLimit => "timed out",
        Outcome::Failed => "failed",
        Outcome::NodeFail => "node failure",
        Outcome::Preempted => "preempted",
        Outcome::Cancelled => "canceled",
    }
}

fn asks_for(spec: &JobSpec) -> String {
    let (parts, each) = spec.shape.parts();
    let word = match (spec.shape, parts) {
        (Shape::Nodes { .. }, 1) => "node",
        (Shape::Nodes { .. }, _) => "nodes",
        (Shape::Tasks { .. }, 1) => "task",
        (Shape::Tasks { .. }, _) => "tasks",
    };
    let counted = |count: u32, what: &str| format!("{count} {what}{}", if count == 1 { "" } else { "s" });
    let mut amounts = vec![counted(each.cpus, "CPU")];
    if each.gpus > 0 {
        amounts.push(counted(each.gpus, "GPU"));
    }
    if each.memory_mib > 0 {
        amounts.push(format!("{} MiB", each.memory_mib));
    }
    let limit = super::seconds(SimTime::ZERO + spec.limit);
    format!("{parts} {word} of {}, for {limit} s ({})", amounts.join(", "), spec.limit)
}

/// Formats a number with two decimals, omitting `.00`.
fn number(value: f64) -> String {
    let rounded = format!("{value:.2}");
    rounded.strip_suffix(".00").map_or(rounded.clone(), str::to_owned)
}

fn names(fleet: &Fleet, nodes: impl Iterator<Item = NodeId>) -> String {
    let names: Vec<String> =
        nodes.filter_map(|node| fleet.node(node)).map(|node| node.name.to_string()).collect();
    list(names.iter())
}
