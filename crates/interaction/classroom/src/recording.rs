//! Turns the stops of a recording into a lab file. Each stop is a link to what the page showed, with the teacher's words.

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use switchyard_actions::events::sentence;
use switchyard_actions::pace;
use switchyard_actions::words::{span, thing_id, thing_name};
use switchyard_controls::intent::Intent;
use switchyard_lessons::lab::{Lab, StepError, Text};
use switchyard_link::{Base, Files, Link, Writer};
use switchyard_model::{SimDuration, SimTime};
use switchyard_runs::run_source::RunSource;
use switchyard_sim::sizes::FIRST_MOMENT;
use switchyard_sim::{Event, Intervention, World, node_names};

use crate::assignment::{check_name, lab_link};

/// How long the student watches the time between two stops or actions, in seconds.
const WATCH_SECS: f64 = 5.0;
const TOO_LATE: &str =
    "Too much time has passed since the previous step. Rewind on the timeline, and add the step there.";

#[derive(Clone, Debug, Default, Deserialize)]
pub struct Stop {
    /// The fragment of the page's link.
    pub link: String,
    pub text: String,
    /// Empty unless the text is a question.
    #[serde(default)]
    pub answers: Vec<StopAnswer>,
    /// Shown while students watch the run reach this stop. If it is empty, the previous stop's text stays.
    #[serde(default)]
    pub watching: String,
    /// The label of a button with which students take the first action on the way here. If it is empty, they only watch.
    #[serde(default)]
    pub task: String,
}

#[derive(Clone, Debug, Deserialize)]
pub struct StopAnswer {
    pub text: String,
    pub reply: String,
    pub correct: bool,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Recording {
    pub title: String,
    pub stops: Vec<Stop>,
    /// Whether the lab replaces the page's English phrases.
    pub is_translated: bool,
}

#[derive(Debug, Serialize)]
pub struct Recorded {
    pub file: String,
    /// One for each step of the file.
    pub steps: Vec<Listed>,
}

/// A step as the teacher reviews it.
#[derive(Debug, Serialize)]
pub struct Listed {
    /// The index of the stop that it comes from.
    pub stop: usize,
    /// `stop`, `task` or `watch` on the way to it, or `reply` to its question.
    pub kind: &'static str,
    pub text: String,
    /// A description of the recording.
    pub about: String,
    /// Whether it begins with the first action since the previous stop, which students could take themselves.
    pub has_action: bool,
    /// Whether its text is that of the last stop before it.
    #[serde(skip)]
    repeats: bool,
}

impl Recording {
    /// Makes the lab file, and plays it once. All of its sentences are the teacher's.
    ///
    /// # Errors
    /// With a sentence for the teacher.
    pub fn build(&self) -> Result<Recorded, String> {
        check_name("title", &self.title)?;
        let mut links = self.stops.iter().map(|stop| read_link(&stop.link)).collect::<Result<Vec<_>, _>>()?;
        let mut source = links.first().ok_or("Add at least one step.")?.origin.source(Files::default())?;
        let world = source.world().map_err(|error| error.to_string())?;
        links
            .iter_mut()
            .try_for_each(|link| link.find_nodes(world.shared_fleet()))
            .map_err(|error| error.to_string())?;
        let (first, last) = (&links[0], &links[links.len() - 1]);
        // The scenario plans what happened before the first stop.
        source.scenario.interventions.extend(actions(first));
        let (steps, mut keys): (Vec<_>, Vec<_>) = self.steps(&links, &world)?.into_iter().unzip();
        let jobs = Value::from(job_lines(&source, &world, moment(last))?);
        let file = |keys: &[Value]| {
            let indexed = format!(
                "{{\"lab\": 1, \"title\": {}, \"fixed_seed\": true,\n\"steps\": [\n{}\n],\n\"scenario\": {},\n\"jobs\": {jobs}}}\n",
                Value::from(self.title.trim()),
                keys.iter().map(Value::to_string).collect::<Vec<_>>().join(",\n"),
                source.scenario.to_indexed_json().trim_end(),
            );
            node_names::file_with_names(indexed, &source.scenario)
        };
        for (listed, step) in steps.iter().zip(&mut keys) {
            step["text"] = escaped(&listed.text).into();
        }
        // Repeated text keeps the values that its metrics had, because the teacher wrote it about that moment.
        let (texts, mut frozen) = (rehearse(&file(&keys))?, String::new());
        for ((listed, step), text) in steps.iter().zip(&mut keys).zip(texts) {
            if listed.kind == "stop" {
                frozen = text.replace('{', "{{");
            } else if listed.repeats {
                step["text"] = frozen.as_str().into();
            }
        }
        Ok(Recorded { file: file(&keys), steps })
    }

    /// Each step's JSON, without its text.
    fn steps(&self, links: &[Link], world: &World) -> Result<Vec<(Listed, Value)>, String> {
        let (mut steps, mut done, mut now) = (Vec::new(), actions(&links[0]), moment(&links[0]));
        let listed = |stop, kind, text: &str, about: &str| Listed {
            stop,
            kind,
            text: text.to_owned(),
            about: about.to_owned(),
            has_action: false,
            repeats: kind == "reply",
        };
        let reply = |stop: usize| listed(stop, "reply", &self.stops[stop].text, "Students see your reply.");
        let is_english = !self.is_translated
            && self.stops.iter().all(|stop| stop.text.chars().all(|c| c.is_ascii() || !c.is_alphabetic()));
        for (index, (stop, link)) in self.stops.iter().zip(links).enumerate() {
            let (all, at, previous) = (actions(link), moment(link), &self.stops[index.saturating_sub(1)]);
            let new = all
                .strip_prefix(done.as_slice())
                .filter(|new| link.origin == links[0].origin && new.first().map_or(at, |act| act.at) >= now);
            let mut new = new.ok_or(
                "This step doesn't follow from the previous one, because the run was rewound or replaced. Return to the previous step, or delete it.",
            )?;
            let action_count = new.len();
            let has_task = !stop.task.trim().is_empty();
            loop {
                let (due, later) = new.split_at(new.partition_point(|act| act.at <= now));
                let has_action = !due.is_empty() && new.len() == action_count;
                if has_action && has_task {
                    let about = format!("Students do this: {}", described(world, due));
                    let button = json!({ "text": escaped(&stop.task), "do": intents(due) });
                    steps.push((
                        Listed { has_action, ..listed(index, "task", &stop.task, about.trim_end()) },
                        json!({ "id": format!("task-{index}"), "buttons": [button] }),
                    ));
                } else if now < at {
                    let (until, repeats) =
                        (later.first().map_or(at, |act| act.at), stop.watching.trim().is_empty());
                    let text = if repeats { &previous.text } else { &stop.watching };
                    let about =
                        format!("{}Students watch {} pass.", described(world, due), span(until.since(now)));
                    steps.push((
                        Listed { has_action, repeats, ..listed(index, "watch", text, &about) },
                        watching_step(steps.len(), due, until.since(now)),
                    ));
                    now = until;
                } else {
                    break;
                }
                new = later;
            }
            let mut step = stop_step(link, new, world, is_english);
            let mut about = described(world, new);
            step["id"] = format!("step-{}", index + 1).into();
            match index {
                0 => step["start_at"] = seconds(now.since(SimTime::ZERO)),
                _ => step["reply"] = (!previous.answers.is_empty()).into(),
            }
            if !stop.answers.is_empty() {
                step["answers"] = answers(stop)?;
                about += "This prediction isn't graded.";
                // A step with answers forgets the last reply, so that needs a step of its own.
                if step["reply"] == true {
                    let own =
                        json!({ "id": format!("reply-{index}"), "reply": true, "do": step["do"].take() });
                    steps.push((reply(index - 1), own));
                    (step["do"], step["reply"]) = (json!([]), false.into());
                }
            }
            let has_action = action_count > 0 && new.len() == action_count;
            steps.push((Listed { has_action, ..listed(index, "stop", &stop.text, about.trim_end()) }, step));
            done = all;
        }
        if self.stops.last().is_some_and(|stop| !stop.answers.is_empty()) {
            steps.push((reply(self.stops.len() - 1), json!({ "id": "last-reply", "reply": true })));
        }
        Ok(steps)
    }
}

/// Finds out whether a lab that can be assigned can start at this link, before the teacher has written anything. If only
/// its moment is too late, this returns the link to the beginning of the same run.
///
/// # Errors
/// When the run can't be recorded at any moment.
pub fn check_start(fragment: &str) -> Result<Option<String>, String> {
    let fits_link = |link: &str| {
        let stops = vec![Stop { link: link.to_owned(), text: "Start".to_owned(), ..Stop::default() }];
        let recording = Recording { title: "Start".to_owned(), stops, ..Recording::default() };
        recording.build().map(|recorded| lab_link(&recorded.file).is_ok())
    };
    let here = fits_link(fragment);
    if here == Ok(true) {
        return Ok(None);
    }
    let mut beginning = Link { origin: read_link(fragment)?.origin, paused: Some(true), ..Link::default() };
    beginning.moment.at = Some(FIRST_MOMENT);
    let beginning = Writer::default().write(&beginning).map_err(|error| error.to_string())?;
    Ok((fits_link(&beginning)? || here.is_err()).then_some(beginning))
}

/// Doubles each opening brace that doesn't start a metric, so that it is shown as it was typed.
fn escaped(text: &str) -> String {
    let mut parts = text.trim().split('{');
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |text, part| {
        let is_metric =
            part.split_once('}').is_some_and(|(name, _)| Text::try_from(format!("{{{name}}}")).is_ok());
        text + if is_metric { "{" } else { "{{" } + part
    })
}

fn answers(stop: &Stop) -> Result<Value, String> {
    if stop.answers.len() < 2 {
        return Err("A question needs at least two answers.".to_owned());
    }
    let answer = |StopAnswer { text, reply, correct }: &StopAnswer| json!({ "text": escaped(text), "reply": escaped(reply), "correct": correct });
    Ok(stop.answers.iter().map(answer).collect())
}

fn read_link(fragment: &str) -> Result<Link, String> {
    let link = Link::read(fragment).ok().filter(|link| {
        let base = &link.origin.base;
        let is_simple = matches!(base, Base::Yard(_) | Base::Scene | Base::Plan(_) | Base::Scenario(_))
            && !base.needs_files();
        is_simple && link.origin.from.is_none() && !link.baseline && !fragment.is_empty()
    });
    let mut link = link.ok_or_else(|| "You can record a generated cluster or a scenario file, but not a lab, an incident, a trace or a baseline.".to_owned())?;
    // Only the cluster is recorded, even if a scene covers it.
    link.origin.scene.take_if(|scene| scene.covers_cluster);
    Ok(link)
}

fn moment(link: &Link) -> SimTime {
    link.moment.at.unwrap_or_default()
}

/// A link also has the actions after its moment, if the page was showing the past.
fn actions(link: &Link) -> Vec<Intervention> {
    link.acts.iter().flat_map(|acts| acts.iter()).filter(|act| act.at <= moment(link)).cloned().collect()
}

fn seconds(duration: SimDuration) -> Value {
    format!("{}.{:06} s", duration.as_micros() / 1_000_000, duration.as_micros() % 1_000_000).into()
}

fn intents(actions: &[Intervention]) -> Vec<Intent> {
    actions.iter().map(|act| Intent::Do(act.command.clone())).collect()
}

/// For the teacher, with a space after each sentence.
fn described(world: &World, actions: &[Intervention]) -> String {
    actions.iter().take(3).map(|act| sentence(world, &Event::Intervened(act.command.clone())) + " ").collect()
}

fn watching_step(number: usize, actions: &[Intervention], lasts: SimDuration) -> Value {
    // Above speed 1, labs show an election in slow motion.
    let speed = pace::clamp((lasts.as_secs_f64() / WATCH_SECS).ceil().max(2.0));
    json!({ "id": format!("watch-{number}"), "do": intents(actions), "run": { "speed": speed, "for": seconds(lasts) } })
}

/// The step shows what the teacher had selected and opened.
fn stop_step(link: &Link, actions: &[Intervention], world: &World, is_english: bool) -> Value {
    let display = &link.display;
    let mut intents = intents(actions);
    intents.push(display.open.map_or(Intent::Home, |node| Intent::OpenNode(Some(node))));
    intents.extend(display.tab.flatten().map(Intent::OpenTab));
    intents.extend(display.lanes.map(Intent::GanttBy));
    intents.extend(display.colors.map(Intent::ColourBy));
    let point = display.selection.iter().flatten().map(|thing| {
        let label = if is_english { Some(thing_name(world, *thing)) } else { thing_id(world, *thing) };
        json!([thing, escaped(label.as_deref().unwrap_or("•"))])
    });
    json!({ "do": intents, "point": point.collect::<Value>() })
}

/// The jobs that the scenario doesn't contain, as far as the recording goes.
fn job_lines(source: &RunSource, world: &World, end: SimTime) -> Result<Vec<String>, String> {
    let Some(mut workload) = source.trace().map_err(|error| error.to_string())? else {
        return Ok(Vec::new());
    };
    // Jobs that the teacher submitted have the IDs after the highest, so that one stays too.
    let highest = world.jobs().iter().map(|job| job.spec.id).max();
    workload.jobs = world
        .jobs()
        .iter()
        .filter(|job| job.spec.submit <= end || Some(job.spec.id) == highest)
        .cloned()
        .collect();
    let text = switchyard_traces::jobs_json(&workload, true).map_err(|error| error.to_string())?;
    Ok(text.lines().map(str::to_owned).collect())
}

/// Plays the lab to its end, and returns the text of each step.
fn rehearse(file: &str) -> Result<Vec<String>, String> {
    let invalid = |problem| format!("This can't be recorded: {problem}.");
    let lab = Lab::read_generated(file).map_err(invalid)?;
    lab.rehearse().map_err(|error| match error {
        StepError::Invalid(problem) => invalid(problem),
        StepError::TooLong(_) => TOO_LATE.to_owned(),
    })
}
