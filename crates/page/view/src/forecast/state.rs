//! What the visitor asks of the forecast, and what the worker has answered.

use std::sync::Arc;

use switchyard_controls::intent::ForecastIntent;
use switchyard_format::{capital, quoted};
use switchyard_model::{JobId, Price, SimDuration};
use switchyard_sim::Intervention;

use super::{Answer, Change, ChangeKind, ForecastView, LiveCluster, Question, SEED, Step, acts};
use crate::queues::QueuesView;

/// Maximum number of jobs listed. The rest can be found by searching.
const ROWS: usize = 500;
/// The factor by which "Look further" raises the work budget.
const FURTHER: u32 = 4;
const AXIS_HOURS: [u64; 10] = [1, 2, 4, 8, 12, 24, 48, 96, 168, 336];

#[derive(Default)]
pub struct ForecastState {
    view: ForecastView,
    job: Option<JobId>,
    effort: u32,
    price: Option<Price>,
    /// The changes made in the scene or the terminal.
    acts: Vec<Change>,
    /// The question that the worker is processing. `answered` is the last one that it finished or failed.
    asked: Option<Question>,
    answered: Option<Question>,
}

impl ForecastState {
    pub fn new(live: Option<Arc<LiveCluster>>) -> Self {
        ForecastState {
            view: ForecastView { live, ..ForecastView::default() },
            effort: 1,
            ..ForecastState::default()
        }
    }

    pub const fn live(&self) -> Option<&Arc<LiveCluster>> {
        self.view.live.as_ref()
    }

    /// Applies an intent, and returns an error message if it is rejected.
    pub fn apply(&mut self, intent: &ForecastIntent) -> Option<String> {
        let view = &mut self.view;
        view.problem = None;
        match intent {
            ForecastIntent::Find(text) => (view.find, self.job) = (text.clone(), None),
            ForecastIntent::Try(change) => match change.check(view.live.as_ref()?) {
                Ok(()) => {
                    let is_setting = matches!(change.0, ChangeKind::Policy | ChangeKind::Reclaim);
                    view.changes.retain(|old| old != change && !(is_setting && old.0 == change.0));
                    view.changes.push(change.clone());
                }
                Err(error) => view.problem = Some(capital(&error.0) + "."),
            },
            ForecastIntent::Undo(place) if *place < view.changes.len() => drop(view.changes.remove(*place)),
            ForecastIntent::LookFurther => self.effort = (self.effort * FURTHER).min(1_024),
            _ => {}
        }
        view.problem.clone()
    }

    /// Sets the price, and returns whether it changed.
    pub fn set_price(&mut self, price: Option<Price>) -> bool {
        std::mem::replace(&mut self.price, price) != price
    }

    /// Focuses the forecast on the job selected in the scene.
    pub fn select(&mut self, job: Option<JobId>) {
        self.job = job.filter(|job| self.live().is_some_and(|live| live.reported(*job).is_some()));
        self.list_selected_job();
    }

    /// A pending job's times come with its row, so this searches for a selected job that the list leaves out.
    fn list_selected_job(&mut self) {
        if let (Some(job), Some(live), Some(answer)) = (self.job, &self.view.live, &self.view.answer)
            && live.reported(job).is_some_and(|reported| reported.started.is_none())
            && answer.rows.iter().all(|row| row.job != job)
        {
            self.view.find = live.label(job);
        }
    }

    /// Syncs with the scene's actions. `has_moved` is whether the scene has advanced past the snapshot's time.
    pub fn follow_scene(&mut self, acts: &[Intervention], has_moved: bool) {
        let Some(live) = self.live() else { return };
        let (changes, left_out) = acts::changes(live, acts);
        self.view.scene_note = match (changes.is_empty(), left_out) {
            (false, false) => {
                "Your actions in the scene and terminal are included as a what-if, applied at the time of the snapshot."
            }
            (false, true) => {
                "Your actions in the scene and terminal are applied at the time of the snapshot. Faults, \
                 requeues and added jobs are not included."
            }
            (true, true) => {
                "These times are based on the snapshot. Faults, requeues and jobs added in the scene are not included."
            }
            (true, false) if has_moved => {
                "These times are based on the snapshot. The scene shows one of the sampled runs."
            }
            (true, false) => "",
        };
        self.acts = changes;
    }

    /// The current question, without remedies. Those take longer and are requested afterward.
    fn question(&self) -> Question {
        let changes = [self.acts.clone(), self.view.changes.clone()].concat();
        Question {
            find: self.view.find.clone(),
            job: self.job,
            what_ifs: if changes.is_empty() { Vec::new() } else { vec![changes] },
            rows: ROWS,
            seed: SEED,
            effort: self.effort,
            price: self.price,
            ..Question::default()
        }
    }

    fn is_stale(&self) -> bool {
        self.answered
            .as_ref()
            .is_none_or(|old| *old != Question { remedies: old.remedies, ..self.question() })
    }

    /// What to send to the worker now. It gets one request at a time, so that a new question never queues behind old ones.
    pub fn request(&mut self) -> Option<&Question> {
        let question = Some(Question { remedies: !self.is_stale(), ..self.question() });
        if self.view.live.is_none() || self.asked.is_some() || self.answered == question {
            return None;
        }
        self.asked = question;
        self.asked.as_ref()
    }

    /// Handles a reply from the worker, and returns an announcement for screen readers.
    pub fn receive(&mut self, reply: Result<Step, String>) -> Option<String> {
        let asked = self.asked.take()?;
        self.view.progress = None;
        match reply {
            Ok(Step::Working(done, runs)) => {
                self.view.progress = Some(done as f32 / runs as f32);
                None
            }
            Ok(Step::Done(answer)) => {
                let what_if = answer.what_ifs.first().map_or("", |line| &line.words);
                let costs =
                    answer.team_costs(0).map(|costs| format!(" {}", costs.summary)).unwrap_or_default();
                let news = (!asked.remedies).then(|| format!("{} {what_if}{costs}", answer.headline));
                self.view.queues = queues(self.live()?, &answer).map(Arc::new);
                self.view.axis = axis(self.live()?, &answer);
                self.view.is_about_queue = asked.job.is_none() && asked.find.is_empty();
                (self.view.answer, self.answered) = (Some(answer.into()), Some(asked));
                self.list_selected_job();
                news
            }
            Err(why) => {
                (self.view.answer, self.answered) = (None, Some(Question { remedies: true, ..asked }));
                self.view.problem = Some(format!("No forecast: {why}."));
                self.view.problem.clone()
            }
        }
    }

    pub fn view(&self) -> ForecastView {
        let progress = self.asked.as_ref().map(|_| self.view.progress.unwrap_or(0.0));
        ForecastView {
            is_stale: self.is_stale(),
            progress,
            command: self.command().unwrap_or_default(),
            ..self.view.clone()
        }
    }

    fn command(&self) -> Option<String> {
        let live = self.live()?;
        let mut words = vec!["switchyard now".to_owned()];
        words.extend(live.files.iter().map(|name| quoted(name)));
        words.extend(self.view.answer.as_ref()?.job.map(|job| format!("--job {}", quoted(&live.label(job)))));
        let mut policy = Vec::new();
        for Change(kind, text) in self.acts.iter().chain(&self.view.changes) {
            match kind {
                ChangeKind::Policy => policy.push(text.as_str()),
                _ => words.push(format!("{} {}", kind.flag(), quoted(text))),
            }
        }
        words.extend((!policy.is_empty()).then(|| format!("--policy {}", quoted(&policy.join("+")))));
        words.extend((self.effort > 1).then(|| format!("--effort {}", self.effort)));
        words.extend(self.price.map(|price| format!("--price {price}")));
        Some(words.join(" "))
    }
}

fn queues(live: &LiveCluster, answer: &Answer) -> Option<(&'static str, QueuesView)> {
    let (caption, chart) = match answer.team_costs(0) {
        Some(costs) => (
            "What if: the queues right after your changes, before any job ends. Only this view includes a what-if.",
            &costs.after,
        ),
        None => ("The queues at the time of the dump.", &answer.queues.as_ref()?.now),
    };
    Some((caption, QueuesView::of_forecast(chart, live)))
}

/// A round axis length that covers the likely start times of most listed jobs.
fn axis(live: &LiveCluster, answer: &Answer) -> SimDuration {
    let starts = || answer.rows.iter().filter_map(|row| row.start.about.at());
    let lengths = AXIS_HOURS.map(|hours| SimDuration::from_secs(hours * 3_600));
    let holds = |length: &SimDuration| {
        starts().filter(|at| *at <= live.initial.at + *length).count() * 10 >= starts().count() * 9
    };
    lengths.into_iter().find(holds).unwrap_or(lengths[AXIS_HOURS.len() - 1])
}
