//! What the page shows at each step of an incident.

use switchyard_actions::words::{clock, counted};
use switchyard_controls::intent::{Intent, InvestigateIntent, LabIntent};
use switchyard_incident::Component::{self, *};
use switchyard_incident::best_constant;
use switchyard_sim::World;

use super::view::{HopView, InvestigationView, Panel};
use super::{Investigation, Library, Replay, Step, clue, tools};
use crate::lab::{Control, LabView};

/// The root causes that the student can choose from, grouped into rows.
pub(super) const CAUSES: [(&str, &[(&str, Component)]); 6] = [
    ("Storage", &[("Shared storage", SharedStorage), ("State directory", StateDirectory)]),
    ("Accounting", &[("Database", Database), ("slurmdbd", Slurmdbd)]),
    ("Controller", &[("slurmctld", Slurmctld), ("Scheduler", Scheduler), ("Configuration", Configuration)]),
    ("Node", &[("slurmd", Slurmd), ("GPU", GpuDevice), ("GPU driver", GpuDriver)]),
    ("Network", &[("Fabric", Fabric), ("Control network", Network)]),
    ("Other", &[("Not enough evidence", Unknown)]),
];
/// The confidence levels that the student can choose from, in percent.
pub(super) const CONFIDENCES: [u8; 4] = [25, 50, 75, 95];
const GUESSED: &str = "You answered without seeing the evidence, so this earns no points.";

fn next(text: &str) -> Control {
    Control { is_main: true, ..Control::new(text, LabIntent::Next) }
}

/// Describes a component for students who don't know Slurm's architecture.
const fn about(component: Component) -> &'static str {
    match component {
        SharedStorage => "The network volume that holds the accounting database.",
        StateDirectory => "The directory where slurmctld saves every job it accepts.",
        Database => "MariaDB, which stores the accounting records of all jobs.",
        Slurmdbd => "The daemon between Slurm and the database. It handles requests from sacct.",
        Slurmctld => "The controller daemon. It handles requests from squeue, sinfo and sbatch.",
        Scheduler => "The part of the controller that decides which job starts next.",
        Configuration => "Slurm's settings, including account limits.",
        Slurmd => "The daemon on each node that starts jobs and reports to the controller.",
        GpuDevice => "The hardware of a single GPU, such as its memory.",
        GpuDriver => "The software that a node uses to talk to all of its GPUs.",
        Fabric => "The high-speed network that a job's nodes use to exchange data.",
        Network => "The ordinary network that carries Slurm's messages, ssh and ping.",
        Unknown => "The available evidence isn't enough to identify a cause.",
    }
}

/// A component's name on a button or in a table.
fn label(component: Component) -> &'static str {
    let mut causes = CAUSES.iter().flat_map(|row| row.1);
    causes.find(|cause| cause.1 == component).map_or(component.name(), |cause| cause.0)
}

impl Investigation {
    /// The view of the current step. Until the answer, this is made only of the symptom and of what the student has asked for.
    pub fn view(&self, world: &World) -> LabView {
        let investigation = InvestigationView {
            checks: if self.step == Step::Look { self.start.checks.clone() } else { Vec::new() },
            panel: self.panel(world),
            notebook: self.notebook.clone(),
            is_answered: self.is_answered(),
            hint: self.hint.clone(),
            reveal: self.reveal,
            // A close-up would hide the rest of the chain.
            subject: self
                .subject
                .filter(|_| self.chain().is_none())
                .map(|thing| (thing, clue::name_of(world, Some(thing)))),
            checks_run: self.notebook.added,
            news: self.news.clone(),
        };
        LabView { investigation: Some(investigation), is_focused: true, ..self.caption_and_buttons(world) }
    }

    /// While Details is open, the whole cluster takes the place of the evidence, and an answer's scores are shown.
    pub fn details_view(&self, world: &World, library: &Library) -> LabView {
        let mut view = self.caption_and_buttons(world);
        view.buttons.retain(|button| button.is_main);
        view.buttons.push(Control::sending("Back to the evidence", Intent::CloseDetails));
        view.can_go_back = false;
        if let Some(answer) = self.answer().filter(|_| self.is_answered()) {
            let (incident, scores) = (&self.case.incident, &library.scores);
            let blind = best_constant(&library.catalog.runnable().collect::<Vec<_>>()).1;
            let row = |label: &str, value: f64| vec![label.to_owned(), format!("{value:.2}")];
            view.rows = vec![
                row("Your score (higher is better)", self.score()),
                row(
                    &format!("Your average score over {}", counted(scores.len() as u64, "incident")),
                    scores.iter().sum::<f64>() / scores.len().max(1) as f64,
                ),
                row("Average score of the best blind guess", blind),
                row("Your Brier score (lower is better)", answer.brier(incident)),
            ];
            view.hint = "The Brier score rates your confidence: 0 means confident and right, and 1 means confident and wrong.";
        }
        view
    }

    fn caption_and_buttons(&self, world: &World) -> LabView {
        let incident = &self.case.incident;
        let mut view = LabView { title: format!("Incident {}", self.case.ticket.seed), ..LabView::default() };
        let button = |text, intent| Control::new(text, LabIntent::Investigate(intent));
        let (step, text) = match self.step {
            Step::Look => {
                view.buttons = vec![next("Name the cause"), button("Show a hint", InvestigateIntent::Hint)];
                view.note = (world.now() < self.case.reported_at()).then(|| {
                    let back = Control::new("Jump to the report", LabIntent::Back);
                    (
                        "The problem hasn't been reported yet, so checks may not show anything.".to_owned(),
                        back,
                    )
                });
                let verb = if incident.symptom.ends_with('?') { " asks" } else { "" };
                ("look", format!("{} A colleague{verb}:  “{}”", self.start.question, incident.symptom))
            }
            Step::Choose => {
                view.buttons.extend(self.cause.map(|_| next("Submit answer")));
                view.can_go_back = true;
                ("choose", "What was the root cause? Pick the component that failed first, not one that was only affected. Some incidents don't leave enough evidence to tell.".to_owned())
            }
            Step::Verdict => {
                view.buttons = vec![next("Next"), button("Replay the failure", InvestigateIntent::Replay)];
                ("verdict", self.verdict())
            }
            Step::Distractors(chosen) => {
                (view.buttons, view.can_go_back) = (vec![next("Next")], true);
                let text = match chosen.and_then(|number| incident.distractors.get(number)) {
                    Some(distractor) => format!("Why not {}? {}", distractor.component.name(), distractor.why),
                    None => "This incident had red herrings. Pick one to see why it looked suspicious and how to check it.".to_owned(),
                };
                ("distractors", text)
            }
            Step::Repair(None) => ("repair", self.repair_step(None, world, &mut view)),
            Step::Repair(chosen) => ("result", self.repair_step(chosen, world, &mut view)),
            Step::Lesson => {
                view.buttons = vec![
                    Control { is_main: true, ..Control::new("Another incident", LabIntent::Incident) },
                    Control::sending("Share this incident", Intent::Share),
                    Control::new("Related lab", LabIntent::Open(incident.family.lab().to_owned())),
                ];
                ("lesson", incident.lesson.clone())
            }
        };
        LabView { step: step.to_owned(), text, chain: self.chain(), ..view }
    }

    fn panel(&self, world: &World) -> Panel {
        let incident = &self.case.incident;
        match self.step {
            Step::Look if self.shows_all_checks => Panel::MoreChecks(tools::groups(
                world,
                &[self.subject.as_slice(), &self.start.subjects].concat(),
            )),
            Step::Look => Panel::None,
            Step::Choose => self.causes(),
            Step::Verdict => {
                let wrong = self.cause.filter(|cause| *cause != incident.cause());
                Panel::Verdict(
                    wrong.map(|cause| (label(cause).to_owned(), self.why(cause).to_owned())),
                    self.hops(),
                    self.score(),
                )
            }
            Step::Distractors(chosen) => {
                let controls = incident.distractors.iter().enumerate().map(|(number, distractor)| Control {
                    is_main: chosen == Some(number),
                    ..Control::new(label(distractor.component), LabIntent::Answer(number))
                });
                Panel::Choices("Red herrings", controls.collect(), self.result.clone())
            }
            Step::Repair(chosen) => self.repair_panel(chosen),
            Step::Lesson => Panel::Verdict(None, self.hops(), self.score()),
        }
    }

    fn causes(&self) -> Panel {
        let option = |text: &str, row, place, is_main| Control {
            is_main,
            ..Control::new(text, LabIntent::Set(row, place))
        };
        let mut rows = Vec::new();
        for (row, (label, causes)) in CAUSES.iter().enumerate() {
            let options = causes
                .iter()
                .enumerate()
                .map(|(place, cause)| option(cause.0, row, place, self.cause == Some(cause.1)));
            rows.push(((*label).to_owned(), options.collect()));
        }
        let sure = |(place, percent): (usize, &u8)| {
            option(&format!("{percent}%"), CAUSES.len(), place, *percent == self.confidence)
        };
        rows.push(("Confidence".to_owned(), CONFIDENCES.iter().enumerate().map(sure).collect()));
        Panel::Causes(rows, self.cause.map_or("Pick a component to see what it does.", about))
    }

    /// Why an answer is right or wrong.
    fn why(&self, answer: Component) -> &str {
        match self.case.incident.entry_for(answer) {
            Some(entry) => &entry.rationale,
            None if answer == Unknown => "There was enough evidence to find the cause.",
            None => "Nothing shows that this component failed first.",
        }
    }

    fn verdict(&self) -> String {
        let incident = &self.case.incident;
        let credit = self.cause.map_or(0.0, |answer| incident.credit(answer));
        let why = if credit >= 0.3 && self.is_guess() { GUESSED } else { self.why(incident.cause()) };
        let verdict = match credit {
            1.0.. => "Yes,",
            0.3.. => "No, but you were close:",
            _ => "No,",
        };
        match incident.cause() {
            Unknown => format!("{verdict} there isn't enough evidence to tell. {why}"),
            cause => format!("{verdict} it was {}. {why}", cause.name()),
        }
    }

    fn hops(&self) -> Vec<HopView> {
        let incident = &self.case.incident;
        let hops =
            incident.chain.iter().zip(&self.findings).enumerate().map(|(number, (hop, finding))| HopView {
                time: clock(self.case.fault_at() + hop.at),
                title: match number {
                    // Naming the hop's component would blame it.
                    _ if incident.cause() == Unknown => "This is all that was visible".to_owned(),
                    0 => format!("It started with {}", hop.component.name()),
                    _ => format!("It spread to {}", hop.component.name()),
                },
                text: hop.state.clone(),
                finding: *finding,
                is_current: self.replay == Replay::Playing(number),
            });
        hops.collect()
    }
}
