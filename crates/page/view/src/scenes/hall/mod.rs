//! The data hall: what a day of failures costs one large training run, and how often it should write a checkpoint.

mod chart;
mod estimate;
mod record;
mod trade_off;
mod words;

use std::sync::Arc;

use switchyard_actions::words::{grouped, span};
use switchyard_controls::intent::Intent;
use switchyard_drawing::Color;
use switchyard_model::{JobSpec, RecordedFault, SharedSort, SimDuration, SimTime, duration};
use switchyard_scheduler::metrics::Window;
use switchyard_settings::{Setting, table};
use switchyard_sim::{Intervention, Scenario, World};

use self::chart::RunChart;
use self::estimate::{Estimate, USUAL_WAIT};
use self::record::DayRecord;
use self::trade_off::TradeOff;
use super::{Button, Choice, Prediction, Run, SceneControl, SceneModel, SceneView, Strip};
use crate::captions::{Caption, Lifetime};
use crate::day;
use crate::situation::{Fact, Situation, Stage};

/// The slider's steps, in minutes.
const INTERVALS: [u64; 9] = [2, 5, 10, 15, 20, 30, 45, 60, 120];
const SPARES: [u32; 7] = [0, 2, 4, 8, 16, 32, 64];

#[derive(Debug, Default)]
struct Hall {
    /// The run's number, its actions, and the end of the day that the other fields were computed for.
    made_for: (u64, Vec<Intervention>, SimTime),
    /// The scenario of that run.
    scenario: Option<Scenario>,
    faults: Vec<RecordedFault>,
    /// An estimate for each checkpoint interval. The current interval comes first. Empty after an action that a replay can't
    /// repeat.
    estimates: Vec<Estimate>,
    /// The intervals that have no estimate yet, with the next one last.
    to_do: Vec<Option<SimDuration>>,
}

fn intervals() -> [SimDuration; 9] {
    INTERVALS.map(|minutes| SimDuration::from_secs(60 * minutes))
}

fn edit(setting: &Setting, value: &str) -> Intent {
    Intent::EditSetting { key: setting.key.into(), value: value.into() }
}

fn checkpoint_every(interval: SimDuration) -> Intent {
    edit(&table::CHECKPOINT, &duration::print(interval))
}

impl Hall {
    /// The finished estimate for a scenario, if it differs from the known one only in its checkpoint interval.
    fn estimate_for(&self, scenario: &Scenario) -> Option<Estimate> {
        let (known, checkpoint) = (self.scenario.as_ref()?, scenario.reliability.as_ref()?.checkpoint);
        let mut settings = known.reliability.clone()?;
        settings.checkpoint = checkpoint;
        let estimate = self.estimates.iter().find(|estimate| estimate.settings.checkpoint == checkpoint)?;
        (known.clone().with_reliability(settings) == *scenario).then(|| estimate.clone())
    }

    /// Advises the interval that is best for the whole day. If none is clearly better than the current one, it shows the
    /// cost of the longest.
    fn prediction(&self, shown: &DayRecord) -> Option<Prediction> {
        let (current, today) = (self.estimates.first()?, day::around(shown.period.from));
        // The other jobs can push the run onto nodes that it doesn't have in the replay.
        if !self.to_do.is_empty()
            || current.record(shown.period, USUAL_WAIT).failures.len() != shown.failures.len()
        {
            return None;
        }
        let best = self.estimates.iter().min_by_key(|estimate| estimate.loss(today)[1])?;
        let is_better = best.loss(today)[1] < current.loss(today)[0];
        let other =
            if is_better { best } else { self.estimates.iter().max_by_key(|one| one.settings.checkpoint)? };
        let interval = other.settings.checkpoint.filter(|it| Some(*it) != current.settings.checkpoint)?;
        if !is_better && other.loss(today)[0] <= current.loss(today)[1] {
            return None;
        }
        let (effect, drawback) =
            if is_better { ("less", "") } else { ("more", "Your interval is close to the best.") };
        Some(Prediction {
            text: format!("With a checkpoint every {}, the run would lose {effect} today.", span(interval)),
            drawback: drawback.to_owned(),
            intent: checkpoint_every(interval),
        })
    }

    /// The beat of the training run's story, unless the `story` is about another kind of fault.
    fn caption(
        &self,
        world: &World,
        (job, record): (&JobSpec, &DayRecord),
        now: &Situation,
        story: Option<&Caption>,
    ) -> Option<Caption> {
        let is_about_jobs = matches!(now.lead, Some(Fact::Recovering(..) | Fact::RepairedLate));
        let victim = now.damage.victims.iter().find(|victim| victim.job == job.id && is_about_jobs);
        let next_failure = self.faults.iter().map(|fault| fault.start).filter(|at| *at > world.now()).min();
        let (caption, ends) = match victim {
            Some(victim) if victim.stage == Stage::Reloading => {
                (words::recovering(victim.stage, story?), Some(victim.resumes))
            }
            Some(victim) if victim.stage < Stage::Resumed => {
                let failed = record.failures.last().filter(|_| now.nodes.down.contains(&victim.lost_node))?;
                (words::recovering(victim.stage, story?), Some(*failed + world.timing().lease()))
            }
            Some(_) => (words::headline(world, job, record, story), None),
            // The other jobs fail all the time, which is only news if the visitor caused it.
            None if now.is_calm(world) || is_about_jobs && !now.has_recent_action(world) => {
                (words::headline(world, job, record, story), None)
            }
            None => return None,
        };
        let ends = ends.into_iter().chain(next_failure).min();
        Some(Caption { lifetime: ends.map(|ends| Lifetime::For(ends.since(world.now()))), ..caption })
    }

    fn trade_off(&self, today: Window, prediction: Option<&Prediction>) -> Option<TradeOff> {
        let current = self.estimates.first().filter(|_| self.to_do.is_empty())?.settings.checkpoint;
        let mut losses: Vec<_> = self
            .estimates
            .iter()
            .filter_map(|one| Some((one.settings.checkpoint?, one.loss(today))))
            .collect();
        losses.shared_sort_by_key(|(interval, _)| *interval);
        losses.dedup();
        let advised = intervals()
            .into_iter()
            .find(|interval| prediction.is_some_and(|advice| advice.intent == checkpoint_every(*interval)));
        Some(TradeOff { losses, current, advised })
    }
}

pub(super) fn model() -> impl SceneModel {
    Hall::default()
}

impl SceneModel for Hall {
    fn advance(&mut self, run: Run<'_>) -> bool {
        let world = run.world();
        let Some(settings) = world.reliability() else { return false };
        let until = day::around(run.distant_goal().unwrap_or(world.now())).to;
        let made_for = (run.number, run.time.course(), until);
        if self.made_for != made_for {
            let scenario = &run.source.scenario;
            // Moving the slider only changes which estimate is the current one.
            if (&self.made_for.1, self.made_for.2) == (&made_for.1, until)
                && let Some(current) = self.estimate_for(scenario)
            {
                (self.made_for, self.estimates[0]) = (made_for, current);
                return true;
            }
            let mut to_do = Vec::new();
            if made_for.1.iter().all(day::is_kill_or_restart) {
                to_do.extend(intervals().map(Some));
                to_do.push(settings.checkpoint);
            }
            let faults = estimate::faults(world, settings, &made_for.1, until);
            *self = Hall { made_for, scenario: Some(scenario.clone()), faults, estimates: Vec::new(), to_do };
        }
        let Some(interval) = self.to_do.pop() else { return false };
        self.estimates.extend(Estimate::new(run, interval, &self.faults, until));
        true
    }

    fn view(&self, run: Run<'_>, now: &Situation, story: Option<&Caption>) -> SceneView {
        let world = run.world();
        let Some((job, settings)) = world.jobs().first().map(|job| &*job.spec).zip(world.reliability())
        else {
            return SceneView::default();
        };
        let (record, numbered_nodes) = DayRecord::of(world, job.id, settings, &self.faults);
        let estimated = (run.distant_goal().zip(self.estimates.first()))
            .map(|(to, estimate)| estimate.record(Window { to, ..day::around(to) }, USUAL_WAIT));
        let color = Color::Account(run.colors.accounts().color_of(job));
        let chart = RunChart { record: estimated.unwrap_or(record), now: world.now(), color };
        let caption = match self.estimates.first().filter(|_| chart.is_estimate()) {
            Some(estimate) => {
                Some(words::catching_up(chart.record.period.to, estimate.loss(chart.record.period)))
            }
            None => self.caption(world, (job, &chart.record), now, story),
        };
        let mut lead = words::lead(job, &chart);
        lead.prediction = self.prediction(&chart.record);
        if let Some(curve) = self.trade_off(day::around(chart.record.period.from), lead.prediction.as_ref()) {
            lead.chart = Some(Arc::new(curve));
        }

        let about = "Frequent checkpoints take time to write, but a failure loses less work. A change replays the same failures.";
        let slider = Choice::new(
            "Checkpoint every",
            about,
            intervals().into(),
            settings.checkpoint.unwrap_or(SimDuration::MAX),
            &|interval| {
                (
                    if interval == SimDuration::MAX { "Never".to_owned() } else { span(interval) },
                    checkpoint_every(interval),
                )
            },
        );
        let about = "Idle nodes that replace those that fail at random. The training run takes any free node, so spares mostly affect how much capacity other jobs get.";
        let spares = Choice::new("Spare nodes", about, SPARES.into(), settings.spares, &|count| {
            (grouped(count.into()), edit(&table::SPARES, &count.to_string()))
        });
        SceneView {
            name: run.heading(),
            caption,
            about: words::ABOUT.to_owned(),
            controls: vec![
                SceneControl::Slider(slider.main(lead.prediction.as_ref())),
                SceneControl::Stepper(spares),
                SceneControl::Button(Button::KILL_NODE),
            ],
            lead: Some(lead),
            strip: Some(Strip {
                period: Some(day::around(chart.record.period.from)),
                chart: Arc::new(chart),
                height: 146.0,
                steppers: Vec::new(),
            }),
            hides_scheduler: true,
            numbered_nodes,
            ..SceneView::default()
        }
    }
}
