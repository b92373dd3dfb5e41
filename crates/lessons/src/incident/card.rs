//! What the card shows at each step of an incident.

use switchyard_actions::intent::{Intent, LabIntent};
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{counted, span};
use switchyard_incident::Component::{self, *};
use switchyard_incident::{Case, best_constant};
use switchyard_sim::World;

use super::{Investigation, Library, Replay, Step, tools};
use crate::lab::{Control, LabView};

/// The answers, in rows.
pub(super) const CAUSES: [(&str, &[(&str, Component)]); 6] = [
    ("Storage", &[("Shared storage", SharedStorage), ("State directory", StateDirectory)]),
    ("Accounting", &[("Database", Database), ("slurmdbd", Slurmdbd)]),
    ("Controller", &[("slurmctld", Slurmctld), ("Scheduler", Scheduler), ("Configuration", Configuration)]),
    ("Node", &[("slurmd", Slurmd), ("GPU", GpuDevice), ("GPU driver", GpuDriver)]),
    ("Network", &[("Fabric", Fabric), ("Control network", Network)]),
    ("Other", &[("Not enough evidence", Unknown)]),
];
/// In percent.
pub(super) const CONFIDENCES: [u8; 4] = [25, 50, 75, 95];

fn next(text: &str) -> Control {
    Control { is_main: true, ..Control::new(text, LabIntent::Next) }
}

/// What stands for a component in the scene.
fn thing_of(component: Component, case: &Case, world: &World) -> Option<Thing> {
    Some(match component {
        SharedStorage | StateDirectory => Thing::Storage,
        Database | Slurmdbd => Thing::Accounting,
        Slurmctld | Network => Thing::Replica(world.leader()?.0.id()),
        Scheduler | Configuration => Thing::Signal,
        Slurmd | GpuDevice | GpuDriver | Fabric => Thing::Node(case.target.node),
        Unknown => return None,
    })
}

/// What an answer means, for those who don't know Slurm's parts.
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
    /// Before the answer it is made of the symptom alone.
    pub fn view(&self, world: &World, library: &Library) -> LabView {
        let incident = &self.case.incident;
        let title = format!("Incident {}", self.case.ticket.seed);
        let mut view = LabView { title, needs_terminal: true, ..LabView::default() };
        let report = format!("A colleague needs your help. \"{}\"", incident.symptom);
        let (step, text) = match self.step {
            Step::Look => {
                view.settings = tools::rows(&self.case, &self.entered);
                view.hint = "To investigate, run one of these checks, type in the terminal, or click anything in the cluster.";
                view.buttons.push(next("Name the cause"));
                view.note = (world.now() < self.case.reported_at()).then(|| {
                    let back = Control::new("Jump to the report", LabIntent::Back);
                    ("The problem hasn't been reported yet, so the tools may not show anything.", back)
                });
                ("look".to_owned(), report)
            }
            Step::Choose => {
                self.add_choices(&mut view);
                ("choose".to_owned(), "What was the root cause? Pick the component that failed first, not one that was only affected. Some incidents don't leave enough evidence to tell.".to_owned())
            }
            Step::Verdict => ("verdict".to_owned(), self.verdict(library, &mut view)),
            Step::Hop(number) => (format!("hop-{number}"), self.hop(number, world, &mut view)),
            Step::Distractors(chosen) => ("distractors".to_owned(), self.distractors(chosen, &mut view)),
            Step::Repair(None) => ("repair".to_owned(), self.repair_card(None, world, &mut view)),
            Step::Repair(chosen) => ("result".to_owned(), self.repair_card(chosen, world, &mut view)),
            Step::Lesson => {
                let score = library.score;
                view.rows.push(vec![
                    format!("Your average score over {}", counted(score.tasks.into(), "incident")),
                    format!("{:.2}", score.depth()),
                ]);
                view.buttons = vec![
                    Control { is_main: true, ..Control::new("Another incident", LabIntent::Incident) },
                    Control::sending("Share this incident", Intent::Share),
                    Control::new("Related lab", LabIntent::Open(incident.family.lab().to_owned())),
                ];
                ("lesson".to_owned(), incident.lesson.clone())
            }
        };
        LabView { step, text, ..view }
    }

    fn add_choices(&self, view: &mut LabView) {
        let option = |text: &str, row, place, is_main| Control {
            is_main,
            ..Control::new(text, LabIntent::Set(row, place))
        };
        for (row, (label, causes)) in CAUSES.iter().enumerate() {
            let options = causes
                .iter()
                .enumerate()
                .map(|(place, cause)| option(cause.0, row, place, self.cause == Some(cause.1)));
            view.settings.push(((*label).to_owned(), options.collect()));
        }
        let sure = |(place, percent): (usize, &u8)| {
            option(&format!("{percent}%"), CAUSES.len(), place, *percent == self.confidence)
        };
        view.settings.push(("Confidence".to_owned(), CONFIDENCES.iter().enumerate().map(sure).collect()));
        view.reply = self.cause.map(|cause| (label(cause).to_owned(), about(cause).to_owned()));
        view.buttons.extend(self.cause.map(|_| next("Submit answer")));
        view.can_go_back = true;
    }

    fn verdict(&self, library: &Library, view: &mut LabView) -> String {
        let (incident, Some(answer)) = (&self.case.incident, self.answer()) else { return String::new() };
        let (cause, credit) = (incident.cause(), incident.credit(answer.component));
        let why = |component| {
            incident
                .entry_for(component)
                .map_or("That component was working normally.", |entry| &entry.rationale)
        };
        view.reply = (answer.component != cause)
            .then(|| (label(answer.component).to_owned(), why(answer.component).to_owned()));
        let constant = best_constant(&library.catalogue.runnable().collect::<Vec<_>>());
        view.rows = vec![
            vec!["Your score (higher is better)".to_owned(), format!("{credit:.2}")],
            vec!["Average score of the best blind guess".to_owned(), format!("{:.2}", constant.1)],
            vec!["Your Brier score (lower is better)".to_owned(), format!("{:.2}", answer.brier(incident))],
        ];
        view.hint = "The Brier score rates your confidence: 0 means confident and right, and 1 means confident and wrong.";
        view.buttons.push(next("Show what happened"));
        let verdict = match credit {
            1.0.. => "Yes,",
            0.3.. => "No, but you were close:",
            _ => "No,",
        };
        match cause {
            Unknown => format!("{verdict} there isn't enough evidence to tell. {}", why(cause)),
            _ => format!("{verdict} it was {}. {}", cause.name(), why(cause)),
        }
    }

    /// Offers a button for each red herring, and explains the one that was chosen.
    fn distractors(&self, chosen: Option<usize>, view: &mut LabView) -> String {
        let all = &self.case.incident.distractors;
        view.answers.extend(all.iter().enumerate().map(|(number, distractor)| {
            Control::new(label(distractor.component), LabIntent::Answer(number))
        }));
        view.buttons.push(next("Next"));
        match chosen.and_then(|number| all.get(number)) {
            Some(distractor) => format!("Why not {}? {}", distractor.component.name(), distractor.why),
            None => "This incident had red herrings. Pick one to see why it looked suspicious and how to check it."
                .to_owned(),
        }
    }

    /// Points at this hop and the earlier ones.
    fn hop(&self, number: usize, world: &World, view: &mut LabView) -> String {
        let chain = &self.case.incident.chain;
        view.buttons.push(next("Next"));
        // To name the hop's component would be to blame it.
        if self.case.incident.cause() == Unknown {
            view.hint = "This is a replay. None of the tools could have revealed the fault that the simulator injected.";
            return format!("This is all that was visible. {}", chain[number].state);
        }
        let is_there = self.replay == Replay::There;
        for (place, hop) in chain.iter().enumerate().take(number + usize::from(is_there)) {
            let Some(thing) = thing_of(hop.component, &self.case, world) else { continue };
            let words = format!("{}. {}", place + 1, label(hop.component));
            match view.pointers.iter_mut().find(|pointer| pointer.0 == thing) {
                Some(pointer) => pointer.1 += &format!(", {words}"),
                None => view.pointers.push((thing, words)),
            }
        }
        let when = |hop: &switchyard_incident::Hop| {
            if hop.at.is_zero() { "immediately".to_owned() } else { format!("within {}", span(hop.at)) }
        };
        view.rows = chain
            .iter()
            .zip(1..)
            .take(number + 1)
            .map(|(hop, place)| vec![format!("{place}. {}", label(hop.component)), when(hop)])
            .collect();
        view.hint = "This is a replay with nothing hidden. The terminal shows the evidence.";
        let opening = if number == 0 { "It started with" } else { "It spread to" };
        format!("{opening} {}. {}", chain[number].component.name(), chain[number].state)
    }
}
