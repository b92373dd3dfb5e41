//! Runs the worker behind the list of changes and the leading number of Side by side.

use bevy::prelude::*;
use serde_json::{Value, json};
use switchyard_controls::findings::{Findings, Question};
use switchyard_controls::intent::{CompareIntent, Intent};
use switchyard_engine::compare::Subject;
use switchyard_view::announce::Topic;
use switchyard_view::compare::needs_files;
use switchyard_view::scenes::side_by_side::Surveys;
use switchyard_worker::Surveyor;

use super::{Outputs, pair_of};
use crate::driver::Simulation;
use crate::features::Routed;
use crate::platform::browser::Command;
use crate::platform::worker::Worker;
use crate::state::extras::StateExtras;
use crate::state::messages::{Announce, IntentMessage, Notice};
use crate::state::redraw::RedrawState;

/// The worker gets this many requests ahead, so that it doesn't wait for a frame after each workload.
const AHEAD: usize = 3;
/// The headline's question and its supporting line take this long to read, in seconds.
const QUESTION_SECS: f64 = 5.5;

#[derive(Resource, Default)]
pub(crate) struct Surveying {
    pub(crate) surveys: Surveys,
    /// Increases whenever there is more to show.
    pub(crate) revision: u32,
    worker: Option<(Question, Worker<Surveyor>)>,
    /// The run and the scene's revision that the worker's question was chosen for.
    followed: Option<(u64, u64)>,
    /// When the headline began to ask its question, in seconds.
    asked_at: f64,
    /// Whether the run has yet to go to the moment at which the queues differ most.
    seeks_peak: bool,
}

pub(super) fn update(
    state: ResMut<Surveying>,
    (simulation, time): (Res<Simulation>, Res<Time<Real>>),
    mut intents: MessageReader<Routed<CompareIntent>>,
    (mut out, mut sent): (Outputs, MessageWriter<IntentMessage>),
    (mut redraw, mut extras): (ResMut<RedrawState>, ResMut<StateExtras>),
) {
    let (Surveying { surveys, revision, worker, followed, asked_at, seeks_peak }, source) =
        (state.into_inner(), &simulation.source);
    let Some(pair) = pair_of(&simulation) else {
        intents.clear();
        (*worker, *followed) = (None, None);
        return extras.set("findings", || Value::Null);
    };
    let now = (simulation.run_id, simulation.scene_revision());
    let mut changed = followed.replace(now) != Some(now);
    if changed {
        surveys.forget_failures();
        if surveys.follow(source) {
            *worker = None;
        }
        surveys.is_question_unread =
            !pair.seeks_peak && !matches!(surveys.playing(pair), Some(Ok((findings, _))) if findings.is_done);
        *seeks_peak = pair.seeks_peak;
    }
    // While the run hurries to a moment, the caption may be about that instead.
    if changed || simulation.playback.goal().is_some() {
        *asked_at = time.elapsed_secs_f64();
    } else if surveys.is_question_unread && time.elapsed_secs_f64() - *asked_at >= QUESTION_SECS {
        (surveys.is_question_unread, changed) = (false, true);
    }
    for Routed(intent) in intents.read() {
        match (intent, surveys.playing(pair)) {
            (CompareIntent::CopyCommand, Some(Ok((findings, _)))) if !findings.command.is_empty() => {
                out.browser.run(Command::Copy(&findings.command));
                let notice = match needs_files(&Subject::of(source)) {
                    true => "Copied. The command's files are in Details, under Metrics > Save results.",
                    false => "Copied a command that gives the same numbers.",
                };
                out.notices.write(Notice(notice.to_owned()));
            }
            (CompareIntent::Retry, _) => {
                surveys.forget_failures();
                changed = true;
            }
            _ => {}
        }
    }
    if let Some((question, running)) = &*worker {
        let replies: Vec<_> = std::iter::from_fn(|| running.receive()).collect();
        for reply in replies {
            let conclusion = reply.as_ref().map_or_else(|problem| Some(problem.clone()), conclusion);
            surveys.receive(question, reply);
            changed = true;
            if let Some(words) = conclusion {
                out.announcements.write(Announce(Topic::Answer, words));
                break;
            }
            running.send(question);
        }
    }
    if let Some(Ok((_, row))) = surveys.playing(pair).filter(|_| *seeks_peak)
        && let Some(waits) = row.workloads.get(pair.workload as usize)
    {
        *seeks_peak = false;
        sent.write_batch(waits.peak.map(|at| IntentMessage(Intent::GoTo { secs: at.as_secs_f64() })));
    }
    if changed {
        let next = surveys.next_question(pair, source);
        if next.as_ref() != worker.as_ref().map(|(question, _)| question) {
            *worker = next.map(|question| {
                let started = Worker::<Surveyor>::start(&out.browser, source);
                (0..AHEAD).for_each(|_| started.send(&question));
                (question, started)
            });
        }
        *revision += 1;
        redraw.wake();
    }
    extras.set("findings", || match surveys.playing(pair) {
        Some(Ok((findings, row))) if worker.is_none() => {
            json!({ "stage": "done", "words": format!("{}.", row.conclusion), "command": findings.command })
        }
        Some(Err(problem)) => json!({ "stage": "stopped", "words": problem }),
        _ => json!({ "stage": "running" }),
    });
}

fn conclusion(findings: &Findings) -> Option<String> {
    findings.is_done.then(|| match &findings.rows[..] {
        [row] => format!("{}.", row.conclusion),
        rows => format!("The list has {} more answers.", rows.len()),
    })
}
