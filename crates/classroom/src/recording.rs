//! Turns the stops of a recording into a lab file. Each stop is a link to what the page showed, with the teacher's words.

use std::sync::Arc;

use serde::Deserialize;
use serde_json::{Value, json};
use switchyard_actions::events::sentence;
use switchyard_actions::intent::{Intent, LabIntent};
use switchyard_actions::pace;
use switchyard_actions::words::{span, thing_name};
use switchyard_engine::run_source::RunSource;
use switchyard_lessons::lab::{Lab, Player};
use switchyard_link::{Base, Files, Link};
use switchyard_model::{SimDuration, SimTime};
use switchyard_sim::{Event, Intervention, World};
use switchyard_workload::{WriteFormat, write};

use crate::assignment::check_name;

/// How long the student watches the time between two stops or actions, in seconds.
const WATCH_SECS: f64 = 5.0;

#[derive(Clone, Debug, Default, Deserialize)]
pub struct Stop {
    /// The fragment of the page's link.
    pub link: String,
    pub text: String,
    /// Empty unless the text is a question.
    pub answers: Vec<String>,
    /// The index of the correct answer.
    pub correct: usize,
    /// Follows "Yes." or "No." in the reply.
    pub explanation: String,
}

/// Returns the lab file, after playing it once.
///
/// # Errors
/// With a sentence for the teacher.
pub fn record(title: &str, stops: &[Stop]) -> Result<String, String> {
    check_name("title", title)?;
    let links = stops.iter().map(|stop| read_link(&stop.link)).collect::<Result<Vec<_>, _>>()?;
    let (Some(first), Some(last)) = (links.first(), links.last()) else {
        return Err("Add at least one step.".to_owned());
    };
    let mut source = first.origin.source(Files::default())?;
    let world = source.world().map_err(|error| error.to_string())?;
    let (mut steps, mut done, mut now) = (Vec::new(), actions(first), moment(first));
    // The scenario plans what happened before the first stop.
    source.scenario.interventions.extend(done.iter().cloned());
    for (index, (stop, link)) in stops.iter().zip(&links).enumerate() {
        let (all, at) = (actions(link), moment(link));
        let new = all
            .strip_prefix(done.as_slice())
            .filter(|new| link.origin == first.origin && new.first().map_or(at, |act| act.at) >= now);
        let mut new = new.ok_or(
            "This step doesn't follow from the previous one, because the run was rewound or replaced. Return to the previous step, or delete it.",
        )?;
        while now < at {
            let (due, later) = new.split_at(new.partition_point(|act| act.at <= now));
            let until = later.first().map_or(at, |act| act.at);
            steps.push(watching_step(&format!("watch-{}", steps.len()), &world, due, until.since(now)));
            (new, now) = (later, until);
        }
        let mut step = stop_step(stop, link, new, &world)?;
        step["id"] = format!("step-{}", index + 1).into();
        match index.checked_sub(1) {
            None => step["start_at"] = seconds(now.since(SimTime::ZERO)),
            Some(previous) => step["reply"] = (!stops[previous].answers.is_empty()).into(),
        }
        // A step with answers forgets the last reply, so that needs a step of its own.
        if step["reply"] == true && !stop.answers.is_empty() {
            steps.push(json!({ "id": format!("reply-{index}"), "text": "Here is the answer.", "reply": true, "do": step["do"].take() }));
            (step["do"], step["reply"]) = (json!([]), false.into());
        }
        steps.push(step);
        done = all;
    }
    if stops.last().is_some_and(|stop| !stop.answers.is_empty()) {
        steps.push(json!({ "id": "end", "text": "Here is the answer.", "reply": true }));
    }
    let lines: Vec<String> = steps.iter().map(Value::to_string).collect();
    let file = format!(
        "{{\"lab\": 1, \"title\": {}, \"fixed_seed\": true,\n\"steps\": [\n{}\n],\n\"scenario\": {},\n\"jobs\": {}}}\n",
        Value::from(title.trim()),
        lines.join(",\n"),
        source.scenario.to_json().trim_end(),
        Value::from(job_lines(&source, &world, moment(last))?),
    );
    play(&file).map_err(|problem| {
        // The teacher has never seen the file, so a position in it is of no use.
        let problem = problem
            .split_once(": ")
            .filter(|(place, _)| place.starts_with("line "))
            .map_or(&*problem, |(_, rest)| rest);
        format!("This can't be recorded: {problem}.")
    })?;
    Ok(file)
}

fn read_link(fragment: &str) -> Result<Link, String> {
    let link = Link::read(fragment).ok().filter(|link| {
        let base = &link.origin.base;
        let is_simple =
            matches!(base, Base::Yard(_) | Base::Plan(_) | Base::Scenario(_)) && !base.needs_files();
        is_simple && link.origin.from.is_none() && !link.baseline && !fragment.is_empty()
    });
    link.ok_or_else(|| "You can record a generated cluster or a scenario file, but not a lab, an incident, a trace or a baseline.".to_owned())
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

fn watching_step(id: &str, world: &World, actions: &[Intervention], lasts: SimDuration) -> Value {
    let text = match actions.last() {
        Some(act) => {
            let done = sentence(world, &Event::Intervened(act.command.clone()));
            format!(
                "Watch what happens. {}",
                done.replace(['{', '}'], "").chars().take(200).collect::<String>()
            )
        }
        None => format!("Watch what happens in the next {}.", span(lasts)),
    };
    // Above speed 1, labs show an election in slow motion.
    let speed = pace::clamp((lasts.as_secs_f64() / WATCH_SECS).ceil().max(2.0));
    json!({ "id": id, "text": text, "do": intents(actions), "run": { "speed": speed, "for": seconds(lasts) } })
}

/// The step shows what the teacher had selected and opened.
fn stop_step(stop: &Stop, link: &Link, actions: &[Intervention], world: &World) -> Result<Value, String> {
    if stop.answers.len() == 1 || !stop.answers.is_empty() && stop.correct >= stop.answers.len() {
        return Err("A question needs at least two answers, with one marked as correct.".to_owned());
    }
    let display = &link.display;
    let mut intents = intents(actions);
    intents.push(display.open.map_or(Intent::Home, |node| Intent::OpenNode(Some(node))));
    intents.extend(display.tab.flatten().map(Intent::OpenTab));
    intents.extend(display.lanes.map(Intent::GanttBy));
    intents.extend(display.colours.map(Intent::ColourBy));
    let point: Vec<Value> =
        display.selection.iter().flatten().map(|thing| json!([thing, thing_name(world, *thing)])).collect();
    let answers = stop.answers.iter().enumerate().map(|(index, text)| {
        let verdict = if index == stop.correct {
            "Yes.".to_owned()
        } else {
            format!("No. The answer is \"{}\".", stop.answers[stop.correct].trim_end_matches('.'))
        };
        json!({ "text": text, "reply": format!("{verdict} {}", stop.explanation).trim_end() })
    });
    Ok(
        json!({ "text": stop.text.trim(), "do": intents, "point": point, "answers": answers.collect::<Vec<_>>() }),
    )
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
    let mut bytes = Vec::new();
    write(&workload, WriteFormat::Json, &mut bytes).map_err(|error| error.to_string())?;
    // Otherwise the reader would move the first job to time 0.
    let text = String::from_utf8_lossy(&bytes).replacen(',', ",\"from_zero\":true,", 1);
    Ok(text.lines().map(str::to_owned).collect())
}

fn play(file: &str) -> Result<(), String> {
    let mut player = Player::new(Arc::new(Lab::read(file.as_bytes())?), None)?;
    loop {
        while !player.prepare()? {}
        if player.view().is_last {
            return Ok(());
        }
        player.press(&LabIntent::Next)?;
    }
}
