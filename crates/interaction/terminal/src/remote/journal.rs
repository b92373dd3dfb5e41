//! `journalctl` and `dmesg`: a host's daemon and kernel logs, generated from the run's events and faults.

use std::fmt::Write as _;

use switchyard_actions::words::node_name;
use switchyard_model::{JobId, Node, NodeId, Outcome, SharedSort};
use switchyard_sim::faults::{FaultKind, LogLine};
use switchyard_sim::operations::{Finding, Outage};
use switchyard_sim::{Cause, Command, Event, Order, Record};

use super::Host;
use super::system::{STATE_DIRECTORY, booted};
use crate::context::Context;
use crate::options::Options;
use crate::times::second;
use crate::{Printed, refuse};

pub(super) const OPTIONS: &str = "-0, -1, -b --boot, -e --pager-end, -k --dmesg, --list-boots, -n --lines=LINES, --no-pager, \
    -p --priority=err|warning, -S --since=TIME, -u --unit=UNIT, -x --catalog";
const KERNEL: &str = "kernel";
const REAPER: &str = "gpu-reaper";
/// Only this many of a fault's most recent repeated lines are kept, as in a full journal.
const REPEATS_KEPT: usize = 200;

/// One host's log lines, each with its time, systemd unit and text.
struct Journal<'a> {
    context: &'a Context<'a>,
    lines: Vec<(i64, &'static str, String)>,
}

pub(super) fn journalctl(context: &Context<'_>, host: Host<'_>, options: &Options<'_>) -> Printed {
    if let Some(level) = options.value("-p").filter(|level| !matches!(*level, "err" | "3" | "warning" | "4"))
    {
        return crate::misuse!(
            "journalctl: priority {level} is not supported in this terminal. Use err or warning."
        );
    }
    let (start, rest) = match (options.value("-S"), &*options.operands) {
        // The remote shell splits "10 min ago" into three words.
        (Some(count), [unit, "ago"]) => (Some(format!("{count} {unit} ago")), &[][..]),
        (start, rest) => (start.map(str::to_owned), rest),
    };
    if !matches!(rest, [] | ["0"]) {
        return crate::misuse!(
            "journalctl: {} is not supported in this terminal\nSupported options: {OPTIONS}",
            rest[0]
        );
    }
    let boot = booted(context, host);
    let is_kept =
        !matches!(host, Host::Node(node) if context.lasted(FaultKind::LogsLost, Some(node.id)).is_some());
    let earlier = boot.filter(|_| is_kept);
    if options.has("--list-boots") {
        let line = |index, at| format!("{index:>3} {}\n", context.calendar.moment(at));
        let before = earlier.map(|_| line(-1, 0)).unwrap_or_default();
        return Ok(format!("IDX FIRST ENTRY\n{before}{}", line(0, boot.unwrap_or(0))));
    }
    let within = match (options.has("-1"), earlier) {
        (true, Some(boot)) => 0..boot,
        (true, None) if is_kept => {
            return refuse!("No journal boot entry found from the specified boot offset (-1).");
        }
        (true, None) => {
            return refuse!(
                "Specifying boot ID or boot offset has no effect, no persistent journal was found."
            );
        }
        (false, _) => boot.filter(|_| options.has("-b")).unwrap_or(0)..i64::MAX,
    };
    let unit = options
        .value("-u")
        .map(|unit| unit.trim_end_matches(".service"))
        .or(options.has("-k").then_some(KERNEL));
    let since =
        start.map(|text| moment(context, &text).ok_or_else(|| options.invalid("time", &text))).transpose()?;
    let mut lines = Journal::of(context, host, unit);
    lines.retain(|(at, own, text)| {
        let is_error = text.to_ascii_lowercase().contains("error")
            || ["Xid", "blocked", "not responding", "over limit"].iter().any(|word| text.contains(word));
        unit.is_none_or(|unit| unit == *own)
            && within.contains(at)
            && since.is_none_or(|since| *at >= since)
            && (is_error || !options.has("-p"))
    });
    let last = options.number_of("-n")?.unwrap_or(usize::MAX);
    let mut out = String::new();
    for (at, unit, text) in &lines[lines.len().saturating_sub(last)..] {
        let _ = writeln!(out, "{} {} {unit}: {text}", context.calendar.moment(*at), host.name());
    }
    Ok(if out.is_empty() { "-- No entries --\n".to_owned() } else { out })
}

/// Parses a time in Slurm's format, or a relative one such as `-10min` or `10 min ago`.
fn moment(context: &Context<'_>, text: &str) -> Option<i64> {
    let span = text.strip_suffix("ago").or(text.strip_prefix('-'));
    let text = span.map_or_else(|| text.to_owned(), |span| format!("now-{}", span.replace(' ', "")));
    context.calendar.parse(&text, context.now)
}

pub(super) fn dmesg(context: &Context<'_>, host: Host<'_>, _: &Options<'_>) -> Printed {
    let boot = booted(context, host).unwrap_or(0);
    let lines = Journal::of(context, host, Some(KERNEL))
        .into_iter()
        .filter(|(at, unit, _)| *unit == KERNEL && *at >= boot);
    Ok(lines.map(|(at, _, text)| format!("[{}] {text}\n", context.calendar.moment(at))).collect())
}

impl<'a> Journal<'a> {
    /// If only one `unit` is wanted, the lines of the others may be missing.
    fn of(context: &'a Context<'a>, host: Host<'_>, unit: Option<&str>) -> Vec<(i64, &'static str, String)> {
        let (world, mut journal) = (context.world, Journal { context, lines: Vec::new() });
        let mut first = 0;
        for outage in world.all_faults().iter() {
            match (host, outage.fault.target.node()) {
                (Host::Node(_), _) if outage.fault.kind.is_hardware() => {}
                (Host::Node(node), Some(other)) if node.id != other => {}
                (Host::Node(_), _) if outage.fault.kind == FaultKind::LogsLost => {
                    first = second(outage.since) + 1;
                }
                _ => journal.fault(host, outage),
            }
        }
        if let Host::Node(node) = host {
            for (outage, line, text) in world.fault_logs(node.id) {
                journal.repeat(outage, line, &text);
            }
        }
        for Record { at, event } in world.events() {
            let line = match host {
                // The health checks read the reaper's log hundreds of times, so skip formatting every job's events.
                _ if unit == Some(REAPER) && !matches!(event, Event::Found(_)) => None,
                Host::Controller => journal.of_controller(event, second(*at)),
                Host::Node(node) => journal.of_node(node, event),
                Host::Database => None,
            };
            line.into_iter().for_each(|(unit, text)| journal.add(second(*at), unit, &text));
        }
        if let Some(at) = booted(context, host) {
            journal.add(at, KERNEL, "Linux version 6.8.0");
            journal.add(at, "slurmd", "slurmd started");
        }
        journal.lines.retain(|line| (first..=context.now).contains(&line.0));
        journal.lines.shared_sort_by_key(|line| line.0);
        journal.lines
    }

    fn add(&mut self, at: i64, unit: &'static str, text: &str) {
        self.lines.extend(text.lines().map(|line| (at, unit, line.to_owned())));
    }

    fn fault(&mut self, host: Host<'_>, outage: &Outage) {
        for line in outage.fault.kind.entry().logs.iter().filter(|line| line.host == host.component()) {
            self.repeat(outage, line, &text_of(line, outage.fault.target.number().unwrap_or(0)));
        }
    }

    /// Adds a line each time that the fault logs it.
    fn repeat(&mut self, outage: &Outage, line: &LogLine, text: &str) {
        let (since, until) = (second(outage.since), outage.until.map_or(self.context.now, second));
        for at in line.when.times(since, until).take(REPEATS_KEPT) {
            self.add(at, line.unit, text);
        }
    }

    /// The nodes of the given attempt, or of the job's latest attempt.
    fn nodes_of(&self, job: JobId, attempt: Option<u32>) -> Vec<NodeId> {
        let world = self.context.world;
        let Some(record) = world.cluster_state().job(job) else { return Vec::new() };
        let lost = attempt
            .filter(|attempt| *attempt < record.attempt || record.placement.0.is_empty())
            .and_then(|number| {
                let mut all = (0..world.attempts().len()).filter_map(|place| world.attempts().get(place));
                all.find(|attempt| (attempt.job, attempt.number) == (job, number))?.lost.as_deref()
            });
        lost.unwrap_or(&record.placement).nodes().collect()
    }

    fn of_controller(&self, event: &Event, at: i64) -> Option<(&'static str, String)> {
        let world = self.context.world;
        let name = |node: &NodeId| node_name(world.fleet(), *node);
        let text = match event {
            Event::JobAccepted(job) => format!("_slurm_rpc_submit_batch_job: JobId={job}"),
            Event::JobPlaced { job, attempt, .. } => {
                format!(
                    "sched: Allocate JobId={job} NodeList={}",
                    self.context.hostlist(&self.nodes_of(*job, Some(*attempt)))
                )
            }
            Event::JobFinished { job, outcome: Outcome::TimeLimit } => {
                format!("Time limit exhausted for JobId={job}")
            }
            Event::JobFinished { job, outcome: Outcome::Cancelled } => {
                format!("_slurm_rpc_kill_job: REQUEST_KILL_JOB JobId={job} uid 0")
            }
            Event::JobFinished { job, outcome } => {
                format!("_job_complete: JobId={job} WEXITSTATUS {}", u8::from(*outcome != Outcome::Completed))
            }
            Event::JobRequeued { job, cause: Cause::Lost { node, .. }, .. } => {
                format!("requeue job JobId={job} due to failure of node {}", name(node))
            }
            Event::NodeSuspect(node) => format!("error: Nodes {} not responding", name(node)),
            Event::NodeDown(node) => format!("error: Nodes {} not responding, setting DOWN", name(node)),
            // Skip the first reports, which every node sends when the run starts.
            Event::NodeUp(node) if at > second(world.began()) + 20 => {
                format!("Node {} now responding", name(node))
            }
            Event::Ordered(Order::Drain(node)) => {
                format!("update_node: node {} state set to DRAIN", name(node))
            }
            Event::Ordered(Order::Resume(node)) => {
                format!("update_node: node {} state set to IDLE", name(node))
            }
            Event::AccountingSilent => {
                "error: Getting response to message type: DBD_SEND_MULT_MSG".to_owned()
            }
            Event::SubmissionRefused(job) => format!(
                "error: mkdir({STATE_DIRECTORY}/hash.{}/job.{job}) error Permission denied\n_slurm_rpc_submit_batch_job: I/O error writing script/environment to file",
                job.0 % 10
            ),
            Event::Found(Finding::Waste { job, signature, verdict, enforced }) => {
                return Some((
                    REAPER,
                    format!(
                        "job_id={job} verdict={} signature={} enforced={enforced}",
                        verdict.word(),
                        signature.word()
                    ),
                ));
            }
            _ => return None,
        };
        Some(("slurmctld", text))
    }

    fn of_node(&self, node: &Node, event: &Event) -> Option<(&'static str, String)> {
        let is_here = |job, attempt| self.nodes_of(job, attempt).contains(&node.id);
        Some(match event {
            Event::JobPlaced { job, attempt, .. } if is_here(*job, Some(*attempt)) => {
                ("slurmd", format!("Launching batch job {job}"))
            }
            Event::JobFinished { job, .. } if is_here(*job, None) => {
                ("slurmd", format!("[{job}.batch] done with job"))
            }
            Event::GpusChanged { node: other, broke, .. } if *other == node.id => {
                let lines = broke.iter().flat_map(|(gpu, fault)| {
                    let logs = Command::BreakGpu { node: node.id, gpu, fault }
                        .fault()
                        .map(|(fault, _)| fault.kind.entry().logs);
                    logs.into_iter().flatten().map(move |line| text_of(line, gpu) + "\n")
                });
                (KERNEL, lines.collect())
            }
            Event::Found(Finding::UnfitGpu { node: other, job, reason, enforced }) if *other == node.id => {
                match enforced {
                    true => (
                        "slurmd",
                        format!(
                            "error: [job {job}] epilog failed status=1:0\ngpu-validator: drained {reason}"
                        ),
                    ),
                    false => ("slurmd", format!("gpu-validator: would-drain {reason}")),
                }
            }
            _ => return None,
        })
    }
}

fn text_of(line: &LogLine, gpu: u32) -> String {
    line.text.replace("{xid}", &format!("NVRM: Xid (PCI:0000:{:02x}:00):", gpu + 1))
}
