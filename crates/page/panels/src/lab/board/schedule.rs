//! The schedule board: a queue of jobs, a grid of nodes and time, and two scores.

use std::ops::Range;

use egui::Ui;
use switchyard_actions::words::counted;
use switchyard_controls::intent::{BoardIntent, Intent, LabIntent};
use switchyard_exercises::job_table::Minutes;
use switchyard_lessons::lab::{Block, BlockKind, Chart, QueuedJob, ScheduleView};

use super::{colored, job_label};
use crate::html::{Element, group, text};

pub(super) fn editor(ui: &Ui, view: &ScheduleView) -> Element {
    let jobs = group("div.jobs", view.queue.iter().map(|job| queued_job(ui, view, job)));
    let (head, last) = (view.head.0 + 1, view.head.0 + 1 + view.queue.len());
    let title =
        if view.reserves { format!("Mean wait of jobs {head} to {last}") } else { "Mean wait".to_owned() };
    let help = match view.held {
        Some(_) => "Click a place or use the arrow keys. Enter places the job, and Esc cancels.",
        None => "FCFS is first come, first served. Drag a job, or select it with a click or Enter.",
    };
    let wait = score(view, &title, view.goal, |chart| chart.mean_wait);
    let delay = view.reserves.then(|| {
        score(view, &format!("Delay to job {head}"), Minutes(0), |chart| Minutes(100 * chart.delay))
    });
    let parts = [
        group("div.queue", [text("p", "Queue"), jobs]),
        gantt(ui, view, &view.charts[0], true),
        group("div.scores", [wait]).with(delay).with([text("p.help", help)]),
    ];
    sized(group("div.board.schedule", parts), view)
        .set_some("data-arrivals", view.queue.iter().any(|job| job.arrival > 0).then_some(""))
        .set_some("data-held", view.held)
}

/// One schedule while it runs, or several to compare.
pub(super) fn results(ui: &Ui, view: &ScheduleView) -> Element {
    let head = view.head.0 + 1;
    let result = |chart: &Chart| {
        let delay = match chart.delay {
            0 => text("p", format!("Job {head} on time")),
            delay => text("p.bad", format!("Job {head} is {delay} min late")),
        };
        let wait = text(
            if chart.mean_wait <= view.goal { "p.good" } else { "p" },
            format!("Mean wait {} min", chart.mean_wait),
        );
        group(
            "div.result",
            [
                group("div.summary", [text("h3", chart.name), wait]).with(view.reserves.then_some(delay)),
                gantt(ui, view, chart, false),
            ],
        )
    };
    sized(group("div.board.results", view.charts.iter().map(result)), view)
}

fn sized(board: Element, view: &ScheduleView) -> Element {
    board.set("--columns", view.columns).set("--rows", view.nodes.len())
}

fn at(element: Element, columns: &Range<u32>, rows: &Range<u32>) -> Element {
    element.set("--x", columns.start).set("--w", columns.len()).set("--y", rows.start).set("--h", rows.len())
}

/// The button stays in the queue after its job is placed, so that it keeps the keyboard's focus.
fn queued_job(ui: &Ui, view: &ScheduleView, job: &QueuedJob) -> Element {
    let (nodes, minutes) = (counted(job.nodes.into(), "node"), job.columns * view.minutes_per_column);
    let arrival = if job.arrival > 0 { format!("\nfrom {}", view.clock(job.arrival)) } else { String::new() };
    let button = group(
        "button.job",
        [job_label(view.names.or_number(job.index), &format!("{minutes} min\n{nodes}{arrival}"))],
    )
    .set(
        "aria-label",
        format!(
            "Job {}: {nodes} for {}{arrival}, {}",
            view.names.or_number(job.index),
            counted(minutes.into(), "minute"),
            job.place.as_deref().unwrap_or("in the queue")
        ),
    )
    .set("aria-pressed", view.held == Some(job.index))
    .set("data-piece", job.index)
    .set_some("data-placed", job.place.as_ref().map(|_| ""));
    let button = colored(ui, at(button, &(0..job.columns), &(0..job.nodes)), job.index);
    button.sends(&Intent::Lab(LabIntent::Board(BoardIntent::Pick(job.index))))
}

fn gantt(ui: &Ui, view: &ScheduleView, chart: &Chart, is_open: bool) -> Element {
    let (due, start) = (view.head.1, view.head.1 + chart.delay / view.minutes_per_column);
    let gap = chart.gap.as_ref().filter(|_| is_open).map(|(row, columns)| {
        let words = text("span", format!("{}-minute gap", columns.len() as u32 * view.minutes_per_column));
        at(group("div.cell.gap", [words]), columns, &(*row..row + 1))
    });
    let delay = (is_open && start > due).then(|| {
        let words = [
            text("b", format!("{} min later", chart.delay)),
            text("i", ""),
            text("span", format!("Was due at {}", view.clock(due))),
        ];
        at(group("div.cell.delay", words), &(due..start), &(0..view.nodes.len() as u32))
    });
    let blocks = group("div", chart.blocks.iter().map(|block| job_block(ui, view, block, is_open)));
    let grid = group("div.grid", [group("div", gap).with(delay), blocks])
        .with(view.now.map(|now| text("div.now", "").set("--x", format!("{now:.2}"))))
        .set("role", "img")
        .set("aria-label", format!("{}: {}", chart.name, chart.description));
    let tick = |column: u32| {
        let every = 3 * view.columns.div_ceil(30);
        let is_clear =
            column.is_multiple_of(every) && column.abs_diff(due) >= every && column.abs_diff(start) >= every;
        let tag = match column {
            _ if column == start && start > due => "span.bad",
            _ if column == due && !(1..=2).contains(&(start - due)) => "span.due",
            _ => is_clear.then_some("span")?,
        };
        Some(text(tag, view.clock(column)).set("--x", column))
    };
    let names = group("div.names", view.nodes.iter().rev().map(|name| text("span", name)));
    let ticks = group("div.ticks", (0..view.columns).filter_map(tick));
    group("div.gantt", [names.set("aria-hidden", true), grid, ticks.set("aria-hidden", true)])
}

fn job_block(ui: &Ui, view: &ScheduleView, block: &Block, is_open: bool) -> Element {
    let kind = match block.kind {
        BlockKind::Running => "running",
        BlockKind::Reserved => "reserved",
        BlockKind::Placed => "placed",
        BlockKind::Queued => "queued",
        BlockKind::Blocked => "blocked",
    };
    let excess = (block.excess > 0).then(|| {
        group("span.excess", [text("b", format!("{} min too long", block.excess * view.minutes_per_column))])
            .set("--excess", block.excess)
    });
    let element = group("div.cell.job", [job_label(view.names.or_number(block.job), &block.note)])
        .with(excess)
        .set("data-kind", kind)
        .set_some("data-piece", (is_open && (block.job > view.head.0 || !view.reserves)).then_some(block.job))
        .set_some(
            "data-lifted",
            (view.held == Some(block.job) && block.kind != BlockKind::Queued).then_some(""),
        );
    colored(ui, at(element, &block.columns, &block.rows), block.job)
}

/// A card with the student's result in minutes, and a bar for each schedule.
fn score(view: &ScheduleView, title: &str, goal: Minutes, of: fn(&Chart) -> Minutes) -> Element {
    let longest =
        view.charts.iter().map(|chart| chart.mean_wait.max(of(chart)).0).fold(goal.0.max(1), u32::max);
    let share = |minutes: Minutes| format!("{}%", 100 * minutes.0 / longest);
    let row = |chart: &Chart| {
        group(
            "div.row",
            [
                text("span", chart.name),
                text("i", "").set("--share", share(of(chart))),
                text("span", format!("{} min", of(chart))),
            ],
        )
    };
    let own = of(&view.charts[0]);
    let goal_text = if goal.0 == 0 { "Goal: no delay".to_owned() } else { format!("Goal: {goal} min") };
    group(
        "div.score",
        [text("h3", title), group("p", [text("b", format!("{own} min")), text("span.good", goal_text)])],
    )
    .with(view.charts.iter().map(row))
    .set("--goal", share(goal))
    .set("data-met", own <= goal)
}
