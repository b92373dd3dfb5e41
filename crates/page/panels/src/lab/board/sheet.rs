//! The answer sheet: a table of jobs with a field for each wait, or the replicas' logs with a switch and a vote count for each.

use egui::Ui;
use switchyard_actions::words::counted;
use switchyard_controls::intent::Intent;
use switchyard_exercises::job_table::{JobTable, Schedule};
use switchyard_exercises::raft_by_hand::Session;
use switchyard_lessons::lab::{Sheet, SheetQuestion, place_piece};
use switchyard_view::scenes::{TableView, raft};

use crate::html::{self, Element, group, text};
use crate::job_table::job_heading;
use crate::raft_by_hand::replicas;

pub(super) fn board(ui: &Ui, sheet: &Sheet, is_open: bool) -> Element {
    let is_solved = sheet.verdict == Some(true);
    let content = match &*sheet.question {
        SheetQuestion::Waits(table, schedule) => {
            waits(ui, sheet, table, is_solved).with(is_solved.then(|| solution(ui, table, schedule)))
        }
        SheetQuestion::Candidates(session) => candidates(ui, sheet, session, is_solved, is_open),
    };
    // Enter in the last field clicks this.
    let submit =
        text("button", "").set("type", "submit").set("hidden", "").sends(&Intent::Lab(sheet.check()));
    content.with(is_open.then_some(submit)).set("data-solved", is_solved)
}

/// The chart of Jobs by hand. The table has the same times as text, for screen readers.
fn solution(ui: &Ui, table: &JobTable, schedule: &Schedule) -> Element {
    let draw = |mut canvas| {
        TableView::draw_solution(table, schedule, &mut canvas);
        vec![html::svg(ui.ctx(), canvas)]
    };
    html::chart(ui.ctx(), "solution", &draw).set("--nodes", table.nodes)
}

fn answer_field(row: usize, label: &str, value: Option<String>) -> Element {
    text("input", "")
        .set("data-answer", row)
        .set("aria-label", label)
        .set("inputmode", "decimal")
        .set("autocomplete", "off")
        .controlled()
        .set("value", value.unwrap_or_default())
}

fn waits(ui: &Ui, sheet: &Sheet, table: &JobTable, is_solved: bool) -> Element {
    let columns = table.columns();
    let mut headings = vec!["Job".to_owned()];
    headings.extend(columns.iter().map(|column| column.title().to_owned()));
    headings.push("Wait".to_owned());
    headings.extend(is_solved.then(|| "Runs from".to_owned()));
    let rows = table.rows.iter().enumerate().map(|(job, row)| {
        let label = format!("Wait of job {}", table.names.get(job));
        let field = answer_field(job, &label, sheet.wait(job).map(|wait| wait.to_string()))
            .set_some("readonly", is_solved.then_some(""));
        group("tr", [job_heading(ui, table, job)])
            .with(columns.iter().map(|column| text("td", row.get(*column))))
            .with([group("td", [field])])
            .with(is_solved.then(|| text("td.turns", sheet.question.reason(job))))
    });
    let policy = format!("{} on {}", table.rule.title(), counted(table.nodes.into(), "node"));
    let parts = [
        text("h3", policy),
        text("p.muted", format!("{} Times are in minutes.", table.explanation())),
        html::table(&headings, rows.collect()),
    ];
    group("div.job-table.answer-sheet", [group("div.rows.scroller", parts)])
        .set("--rows", table.rows.len() + 1)
}

fn candidates(ui: &Ui, sheet: &Sheet, session: &Session, is_solved: bool, is_open: bool) -> Element {
    let cluster = session.group();
    let switches = cluster.peers().filter(|peer| cluster.member(*peer).node.is_some()).map(|peer| {
        let (name, is_selected) = (cluster.name(peer), sheet.is_selected(peer));
        let switch = text("button", &name)
            .set("role", "switch")
            .set("aria-label", format!("{name} could win"))
            .set("aria-checked", is_selected)
            .set_some("disabled", (!is_open).then_some(""))
            .sends(&Intent::Lab(place_piece(peer as usize, (!is_selected).into())));
        // A small diagram has no room to label its cut links, and the answer depends on them.
        let cuts = cluster.those(&|other| cluster.is_cut(peer, other));
        let votes = (is_selected && !is_solved).then(|| {
            answer_field(
                peer as usize,
                &format!("Votes for {name}"),
                sheet.votes(peer).map(|votes| votes.to_string()),
            )
            .set("placeholder", "votes")
        });
        group("div.tile", [group("div.vote", [switch]).with(votes)])
            .with(
                (cuts != 0).then(|| text("p.muted", format!("Cut off from {}", cluster.listed(cuts, "and")))),
            )
            .with(is_solved.then(|| text("p.muted", sheet.question.reason(peer as usize))))
    });
    let longest = cluster.members.iter().map(|member| member.disk.entries.len()).max().unwrap_or(0);
    let (mut stage, _) = raft::stage(session);
    stage.is_still = true;
    let logs = group("div.logs", [replicas(ui, &stage, false)]).set("--entries", longest);
    group(
        "div.candidates",
        [logs, group("div.choices", [text("h3", "Winners and their votes")]).with(switches)],
    )
    .set("--replicas", cluster.members.len())
}
