//! An exercise: its numbers, its timelines with their handles, and its goals. `web/exercise.css` lays it out.

use egui::Ui;
use switchyard_lessons::lab::{
    Bar, BarKind, ExerciseView, Fact, Handle, Lane, NodeGroup, Picture, Plot, RoundView, Score, Strip,
};

use super::colored;
use crate::html::{Element, group, text};

/// The job colors of the student's work and of everyone else's.
const YOUR_COLOR: usize = 2;
const OTHER_COLOR: usize = 1;

const NODES_PER_RACK: u32 = 4;

pub(super) fn board(ui: &Ui, view: &ExerciseView) -> Element {
    let goals = view.picture.goals.iter().map(|goal| check(&goal.text, goal.result.as_ref()));
    let side = [
        text("h3", &view.status),
        group("ul.rounds", view.rounds.iter().map(round)),
        score(&view.picture.score),
        group("ul.aims", goals),
    ];
    let last_round = view.last_round.as_ref().map(|last| {
        let title =
            group("p", [text("b", format!("Round {}: ", view.round - 1)), text("span", &last.headline)]);
        group("div.last-round", [title, strip(ui, view, &last.strip)])
    });
    let parts = [
        group("div.problem", [hardware(ui, &view.picture), facts(view)]),
        group("div.strips", last_round)
            .with([answer(view)])
            .with(view.picture.strips.iter().map(|one| strip(ui, view, one))),
        group("div.outcome", side).with(averages(view)),
    ];
    colored(ui, group("div.board.exercise", parts), YOUR_COLOR)
}

/// The racks only illustrate what the timelines say, so screen readers skip them.
fn hardware(ui: &Ui, picture: &Picture) -> Element {
    let racks = |nodes: &NodeGroup| {
        let node = |number| {
            text("i", "").set_some("data-node", (number < nodes.count).then(|| kind_name(nodes.kind)))
        };
        let rack = |first| group("div.rack", (first..first + NODES_PER_RACK).map(node));
        let racks = group("div", (0..nodes.count).step_by(NODES_PER_RACK as usize).map(rack));
        let label = group("p", [text("b", nodes.name), text("span", &nodes.note)]);
        colored(ui, group("div.racks", [racks, label]), color_of(nodes.kind))
    };
    let mut parts: Vec<Element> = picture.nodes.iter().map(racks).collect();
    if picture.has_cut_link {
        let scheduler = group("div.scheduler", [text("i", "A"), text("b", "Scheduler")]);
        parts.insert(
            1,
            group("div.wiring", [text("p.cut", "Link cut"), scheduler, text("p", "Restart job 1")]),
        );
    }
    group("div.hardware", parts).set("aria-hidden", true)
}

fn facts(view: &ExerciseView) -> Element {
    let fact = |fact: &Fact| {
        let before = fact.before.as_ref().map(|before| text("span", format!("was {before}")));
        group("div", [text("dt", fact.label), group("dd", [text("b", &fact.value)]).with(before)])
            .set("data-changed", fact.before.is_some())
    };
    group("dl.givens", view.facts.iter().map(fact))
}

/// The formula, and a field for typing the value of each handle.
fn answer(view: &ExerciseView) -> Element {
    let field = |(index, handle): (usize, &Handle)| {
        let input = handle_input(view, index, "number").set_some("disabled", view.is_locked.then_some(""));
        group("label", [text("span", handle.name), input, text("span", handle.unit)])
    };
    group("div.typed", view.formula.map(|formula| text("p.formula", formula)))
        .with(view.handles.iter().enumerate().map(field))
}

fn handle_input(view: &ExerciseView, index: usize, kind: &str) -> Element {
    let handle = view.handles[index];
    text("input", "")
        .set("type", kind)
        .set("min", handle.min)
        .set("max", handle.max)
        .set("data-controlled", "")
        .set("value", view.positions[index])
        .set("data-handle", index)
}

/// It shares the timeline's axis, so each dot stands above the place where the handle was.
fn plot(plot: &Plot, handle: &Handle, span: u32) -> Element {
    let points: Vec<String> = plot.curve.iter().map(|[x, y]| format!("{x},-{y}")).collect();
    let curve = group("svg", [text("polyline", "").set("points", points.join(" "))])
        .set("viewBox", format!("0 -1000 {span} 1000"))
        .set("preserveAspectRatio", "none")
        .set("aria-hidden", true);
    let dots = plot.tries.iter().map(|([x, y], is_won, score)| {
        let name = format!("{}: {score}", handle.text(*x));
        group(if *is_won { "i.good" } else { "i" }, [text("b", score)])
            .described(&name)
            .set("title", name)
            .set("--x", x)
            .set("--y", y)
    });
    group("div.try-plot", [curve]).with(dots)
}

fn round(round: &RoundView) -> Element {
    let state = match round.result {
        Some((true, _)) => "Won",
        Some((false, _)) => "Missed",
        None if round.is_current => "Now",
        None => "",
    };
    check(&format!("Round {}", round.number), round.result.as_ref())
        .with([text("small", state)])
        .set_some("aria-current", round.is_current.then_some("step"))
}

fn score(score: &Score) -> Element {
    let (tag, value) = match &score.result {
        Some((is_good, value)) => (if *is_good { "p.good" } else { "p.bad" }, value.as_str()),
        None => ("p", "?"),
    };
    group("div.measured", [text("h3", score.label), group(tag, [text("b", value), text("span", score.unit)])])
}

/// A goal or a round, with its result if it has one.
fn check(name: &str, result: Option<&(bool, String)>) -> Element {
    let Some((is_met, detail)) = result else { return group("li", [text("i", ""), text("b", name)]) };
    let mark = text("i", "").described(if *is_met { "Met" } else { "Not met" });
    group("li", [mark, text("b", name), text("span", detail)]).set("data-met", is_met)
}

/// This table is also the legend of the bars.
fn averages(view: &ExerciseView) -> Option<Element> {
    let (title, averages) = match &view.last_round {
        Some(last) if view.picture.averages.is_empty() => ("Last round", &last.averages),
        _ => ("On average", &view.picture.averages),
    };
    let rows = averages.iter().map(|(kind, [name, own, best])| {
        let name = group("th", [text("i", "").set("data-bar", kind_name(*kind)), text("span", name)]);
        group("tr", [name, text("td", own), text("td.good", best)])
    });
    let headings = group("tr", [title, "You", "Best"].map(|heading| text("th", heading)));
    (!averages.is_empty()).then(|| group("table", [headings]).with(rows))
}

fn strip(ui: &Ui, view: &ExerciseView, strip: &Strip) -> Element {
    let ticks = group("div.ticks", strip.ticks.iter().map(|(at, label)| text("span", label).set("--x", at)));
    let axis = group("div.time-axis", [text("p", strip.axis), ticks]).set("aria-hidden", true);
    let guides = group("div.guides", strip.guides.iter().map(|at| text("i", "").set("--x", at)));
    let deadline = strip.deadline.map(|at| text("i.good", "Goal").set("--x", at));
    group("div.lanes", [guides.with(deadline).set("aria-hidden", true)])
        .with(strip.lanes.iter().map(|one| lane(ui, view, one, strip.span)))
        .with((!strip.ticks.is_empty()).then_some(axis))
        .set("--columns", strip.span)
        .set("--weight", strip.lanes.iter().map(|lane| lane.weight).sum::<u32>())
}

fn lane(ui: &Ui, view: &ExerciseView, lane: &Lane, span: u32) -> Element {
    let bar = |Bar { kind, range, label }: &Bar| {
        let element = group("div", (!label.is_empty()).then(|| text("span", label)))
            .set("data-bar", kind_name(*kind))
            .set("--x", range.start)
            .set("--w", range.end.min(span) - range.start);
        colored(ui, element, color_of(*kind))
    };
    let bars = group("div.periods", lane.bars.iter().filter(|bar| bar.range.start < span).map(bar));
    let failures =
        lane.failures.iter().filter(|at| **at < span).map(|at| text("i.failure", "").set("--x", at));
    let plot = lane.plot.as_ref().map(|tries| plot(tries, &view.handles[0], span));
    let track = group("div.track", [bars]).with(plot).with(failures).with(handle(view, lane));
    group(
        if lane.handle.is_some() { "div.lane.adjustable" } else { "div.lane" },
        [text("p", &lane.name), track],
    )
    .set("--weight", lane.weight)
}

/// A transparent range input over the lane takes the pointer and the keys, and the grip shows its value.
fn handle(view: &ExerciseView, lane: &Lane) -> Option<Element> {
    let (index, origin) = lane.handle?;
    let (handle, value) = (view.handles[index], view.positions[index]);
    let place = |value: u32| if lane.is_reversed { origin - value } else { origin + value };
    let input = handle_input(view, index, "range")
        .set("step", handle.step)
        .set("dir", if lane.is_reversed { "rtl" } else { "ltr" })
        .set("aria-label", handle.name)
        .set("aria-valuetext", handle.text(value))
        .set("--x", place(handle.min).min(place(handle.max)))
        .set("--w", handle.max - handle.min);
    let parts = [text("i", ""), text("b", format!("{} {}", handle.name, handle.text(value)))];
    Some(group("div.grip", (!view.is_locked).then_some(input)).with(parts).set("--x", place(value)))
}

const fn color_of(kind: BarKind) -> usize {
    if matches!(kind, BarKind::Other) { OTHER_COLOR } else { YOUR_COLOR }
}

const fn kind_name(kind: BarKind) -> &'static str {
    match kind {
        BarKind::Yours | BarKind::Other => "work",
        BarKind::Planned => "planned",
        BarKind::Given => "given",
        BarKind::Waiting => "waiting",
        BarKind::Overhead => "overhead",
        BarKind::Checkpoint => "checkpoint",
        BarKind::Bad => "bad",
        BarKind::Hidden => "hidden",
    }
}
