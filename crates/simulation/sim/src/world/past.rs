//! Builds the log entries that lead to a replay's current state.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_model::{CollectTree, InitialState, Job, JobId, NodeId, PreemptMode, SimDuration, SimTime};
use switchyard_scheduler::{Policy, Span, StepwiseReplay};

use crate::cluster_state::{Cause, Entry, Evidence, NodeState, Op, Order, Preempted, Request};
use crate::event_queue::EventQueue;
use crate::policies::preemption_rules;

/// The session for reconstructed requests, which differs from the login host's.
const PAST_SESSION: u64 = 0;

/// The entries in time order. Requests get their sequence numbers as they are committed.
pub(super) fn entries_of(
    replay: &StepwiseReplay<'_>,
    jobs: &[Job],
    policy: &Policy,
    initial: Option<&InitialState>,
) -> EventQueue<Entry> {
    let mut entries = EventQueue::new();
    for node in replay.cluster().fleet().nodes() {
        entries.push(SimTime::ZERO, node_entry(node.id, NodeState::Up, SimTime::ZERO));
    }
    // A snapshot may show a start before the submission.
    let running = initial.iter().flat_map(|initial| &initial.running);
    let starts: BTreeMap<JobId, SimTime> = running.map(|started| (started.job, started.start)).collect_tree();
    for Job { spec, .. } in jobs {
        let at = starts.get(&spec.id).map_or(spec.submit, |start| spec.submit.min(*start));
        entries.push(at, request(Op::Submit(Arc::clone(spec))));
    }
    add_spans(&mut entries, replay, policy);
    if let Some(initial) = initial {
        add_orders(&mut entries, initial);
    }
    entries
}

/// Spans are in the order of their starts, so an end comes before the start that needs its nodes.
fn add_spans(entries: &mut EventQueue<Entry>, replay: &StepwiseReplay<'_>, policy: &Policy) {
    let rules = &preemption_rules(policy);
    let saved: BTreeMap<usize, SimDuration> = replay.saved_by_victims().iter().copied().collect_tree();
    let repeated = replay.spans().iter().filter(|span| span.attempt > 1);
    let requeued: BTreeSet<(JobId, u32)> = repeated.map(|span| (span.job, span.attempt - 1)).collect_tree();
    for (index, span) in replay.spans().iter().enumerate() {
        let &Span { job, attempt, start, end, ref placement, backfilled, outcome, preempted_at, .. } = span;
        let preempt = |terms: Preempted| {
            let is_suspension = saved.get(&index) == Some(&end.since(start));
            let terms =
                if policy.hooks().schedule { terms.by_custom_scheduler(job, is_suspension) } else { terms };
            Entry::Preempt { job, attempt, terms }
        };
        entries
            .push(start, Entry::Start { job, attempt, placement: placement.unpack(), at: start, backfilled });
        if let Some(running) = replay.cluster().running_job(job).filter(|running| running.attempt == attempt)
        {
            if let Some(at) = preempted_at {
                let mode = replay.preempt_mode(job).unwrap_or(PreemptMode::Cancel);
                let terms = Preempted::new(&running.spec, mode, rules, at, running.expected_end);
                entries.push(at, preempt(terms));
            }
            continue;
        }
        let returns = requeued.contains(&(job, attempt)) || replay.cluster().pending_job(job).is_some();
        if let Some(at) = preempted_at {
            let requeue_delay = returns.then_some(rules.requeue_delay);
            let terms = Preempted { by: None, at, until: end, requeue_delay, checkpoint: rules.checkpoint };
            entries.push(at, preempt(terms));
        }
        let left = match returns {
            true => Entry::Requeue { job, attempt, cause: Cause::Preempted, at: end },
            false => Entry::Finish { job, attempt, outcome, at: end },
        };
        entries.push(end, left);
    }
}

fn add_orders(entries: &mut EventQueue<Entry>, initial: &InitialState) {
    let at = initial.at;
    let busy: BTreeSet<NodeId> =
        initial.running.iter().flat_map(|started| started.placement.nodes()).collect_tree();
    let mut seen = BTreeSet::new();
    for out in initial.unavailable.iter().filter(|out| seen.insert(out.node)) {
        // Jobs that were seen on a node that is down run on, as they do in a replay.
        let entry = match out.down && !busy.contains(&out.node) {
            true => node_entry(out.node, NodeState::Down, at),
            false => request(Op::Order { order: Order::Drain(out.node), at }),
        };
        entries.push(at, entry);
    }
    for job in initial.held.iter().copied().collect_tree::<BTreeSet<JobId>>() {
        entries.push(at, request(Op::Order { order: Order::Hold(job), at }));
    }
}

/// An entry that sets a node's state in its first incarnation.
const fn node_entry(node: NodeId, state: NodeState, at: SimTime) -> Entry {
    Entry::Node { node, incarnation: 1, state, evidence: Evidence::Report, at }
}

const fn request(op: Op) -> Entry {
    Entry::Request(Request { session: PAST_SESSION, seq: 0, op })
}
