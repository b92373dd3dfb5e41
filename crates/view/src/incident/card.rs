//! What the card shows at each step of an incident.

use switchyard_incident::Component::{self, *};
use switchyard_incident::{Case, best_constant};
use switchyard_sim::World;

use super::{Investigation, Library, Replay, Step, tools};
use crate::intent::Intent;
use crate::lab::{Control, LabIntent, LabView};
use crate::scene_state::Thing;
use crate::words::{capitalised, counted, span};

/// The answers, in rows.
pub(super) const CAUSES: [(&str, &[(&str, Component)]); 6] = [
    ("Storage", &[("shared storage", SharedStorage), ("state directory", StateDirectory)]),
    ("Records", &[("database", Database), ("slurmdbd", Slurmdbd)]),
    ("Control", &[("slurmctld", Slurmctld), ("scheduler", Scheduler), ("config", Configuration)]),
    ("Node", &[("slurmd", Slurmd), ("GPU", GpuDevice), ("driver", GpuDriver)]),
    ("Network", &[("fabric", Fabric), ("control network", Network)]),
    ("Or", &[("I can't know", Unknown)]),
];
/// In percent.
pub(super) const CONFIDENCES: [u8; 4] = [25, 50, 75, 95];

fn control(text: &str, intent: Intent, is_main: bool) -> Control {
    Control { text: text.to_owned(), intent, key: None, is_main, leads_on: true }
}

fn next(text: &str) -> Control {
    control(text, Intent::Lab(LabIntent::Next), true)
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
        SharedStorage => "The network disk on which the database keeps its tables.",
        StateDirectory => "The folder in which slurmctld saves each job that it accepts.",
        Database => "MariaDB, which stores the records of all jobs.",
        Slurmdbd => "The daemon between Slurm and the database. sacct asks it.",
        Slurmctld => "The controller: the daemon that squeue, sinfo and sbatch ask.",
        Scheduler => "The part of the controller that decides which job starts.",
        Configuration => "Slurm's settings, and the limits of accounts.",
        Slurmd => "The daemon on each node that starts jobs and reports to the controller.",
        GpuDevice => "The hardware of one GPU, such as its memory.",
        GpuDriver => "The software through which a node reaches all its GPUs.",
        Fabric => "The fast network over which the nodes of a job exchange data.",
        Network => "The ordinary network, for Slurm's messages, ssh and ping.",
        Unknown => "The evidence that is left names no cause.",
    }
}

/// The names of daemons keep their small letter.
fn heading(component: Component) -> String {
    let name = component.name();
    if name.contains(' ') { capitalised(name) } else { name.to_owned() }
}

const fn said(component: Component) -> &'static str {
    if matches!(component, Unknown) { "I can't know" } else { component.name() }
}

impl Investigation {
    /// Before the answer it is made of the symptom alone.
    pub fn view(&self, world: &World, library: &Library) -> LabView {
        let incident = &self.case.incident;
        let title = format!("What broke? No. {}", self.case.ticket.seed);
        let mut view = LabView { title, needs_terminal: true, ..LabView::default() };
        let report = format!("\"{}\"", incident.symptom);
        let (step, text) = match self.step {
            Step::Look => {
                view.settings = tools::rows(&self.case);
                view.hint = "A colleague reports this. Look with these buttons, type in the terminal, or click any object.";
                view.buttons.push(next("Name the cause"));
                view.note = (world.now() < self.case.reported_at()).then(|| {
                    let back = control("Go to the report", Intent::Lab(LabIntent::Back), false);
                    ("This is before the report, so the tools may show nothing yet.", back)
                });
                ("look".to_owned(), report)
            }
            Step::Choose => {
                self.add_choices(&mut view);
                ("choose".to_owned(), "Name the first thing that failed, not what suffers from it. Some incidents leave no evidence.".to_owned())
            }
            Step::Verdict => ("verdict".to_owned(), self.verdict(library, &mut view)),
            Step::Hop(number) => (format!("hop-{number}"), self.hop(number, world, &mut view)),
            Step::Distractors => {
                for distractor in &incident.distractors {
                    let words = format!("{}? {}", heading(distractor.component), distractor.why);
                    view.answers.push(control(
                        &words,
                        Intent::Enter(distractor.check.run.as_str().into()),
                        false,
                    ));
                }
                view.buttons.push(next("Next"));
                ("distractors".to_owned(), "What only looked guilty. Press one to check it.".to_owned())
            }
            Step::Lesson => {
                let score = library.score;
                view.rows.push(vec![
                    format!("Mean credit, {}", counted(score.tasks.into(), "incident")),
                    format!("{:.2}", score.depth()),
                ]);
                view.buttons = vec![
                    control("Another incident", Intent::Lab(LabIntent::Incident), true),
                    control("Send this one", Intent::Share, false),
                    control("Its lab", Intent::Lab(LabIntent::Open(incident.family.lab().to_owned())), false),
                ];
                ("lesson".to_owned(), incident.lesson.clone())
            }
        };
        LabView { step, text, ..view }
    }

    fn add_choices(&self, view: &mut LabView) {
        let option =
            |text: &str, row, place, is_set| control(text, Intent::Lab(LabIntent::Set(row, place)), is_set);
        for (row, (label, causes)) in CAUSES.iter().enumerate() {
            let options = causes
                .iter()
                .enumerate()
                .map(|(place, cause)| option(cause.0, row, place, self.cause == Some(cause.1)));
            view.settings.push(((*label).to_owned(), options.collect()));
        }
        let sure = |(place, percent): (usize, &u8)| {
            option(&format!("{percent} %"), CAUSES.len(), place, *percent == self.confidence)
        };
        view.settings.push(("How sure".to_owned(), CONFIDENCES.iter().enumerate().map(sure).collect()));
        view.reply = self.cause.map(|cause| (said(cause).to_owned(), about(cause).to_owned()));
        view.buttons.extend(self.cause.map(|_| next("Give this answer")));
        view.can_go_back = true;
    }

    fn verdict(&self, library: &Library, view: &mut LabView) -> String {
        let (incident, Some(answer)) = (&self.case.incident, self.answer()) else { return String::new() };
        let (cause, credit) = (incident.cause(), incident.credit(answer.component));
        let why = |component| {
            incident.entry_for(component).map_or("Nothing was wrong there.", |entry| &entry.rationale)
        };
        view.reply = (answer.component != cause)
            .then(|| (said(answer.component).to_owned(), why(answer.component).to_owned()));
        let constant = best_constant(&library.catalogue.runnable().collect::<Vec<_>>());
        view.rows = vec![
            vec!["Your credit (1 is best)".to_owned(), format!("{credit:.2}")],
            vec!["A blind guess earns".to_owned(), format!("{:.2}", constant.1)],
            vec!["Your Brier score".to_owned(), format!("{:.2}", answer.brier(incident))],
        ];
        view.hint = "The Brier score is 0 if you were sure and right, 1 if sure and wrong.";
        view.buttons.push(next("Show what happened"));
        let verdict = match credit {
            1.0.. => "Right",
            0.3.. => "Close",
            _ => "No",
        };
        match cause {
            Unknown => format!("{verdict}: nobody can know. {}", why(cause)),
            _ => format!("{verdict}: it was {}. {}", cause.name(), why(cause)),
        }
    }

    /// Points at this hop and the earlier ones.
    fn hop(&self, number: usize, world: &World, view: &mut LabView) -> String {
        let chain = &self.case.incident.chain;
        view.buttons.push(next("Next"));
        // To name the hop's component would be to blame it.
        if self.case.incident.cause() == Unknown {
            view.hint = "The same cluster again. What the simulator did to it, no tool could show.";
            return format!("All that could be seen: {}", chain[number].state);
        }
        let is_there = self.replay == Replay::There;
        for (place, hop) in chain.iter().enumerate().take(number + usize::from(is_there)) {
            let Some(thing) = thing_of(hop.component, &self.case, world) else { continue };
            let words = format!("{}: {}", place + 1, hop.component.name());
            match view.pointers.iter_mut().find(|pointer| pointer.0 == thing) {
                Some(pointer) => pointer.1 += &format!(", {words}"),
                None => view.pointers.push((thing, words)),
            }
        }
        let when = |hop: &switchyard_incident::Hop| {
            if hop.at.is_zero() { "at once".to_owned() } else { format!("within {}", span(hop.at)) }
        };
        view.rows = chain
            .iter()
            .zip(1..)
            .take(number + 1)
            .map(|(hop, place)| vec![format!("{place}. {}", heading(hop.component)), when(hop)])
            .collect();
        view.hint = "The same cluster again, with nothing hidden. The terminal shows the evidence.";
        format!("{}: {}", heading(chain[number].component), chain[number].state)
    }
}
