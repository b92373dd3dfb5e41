//! The table of jobs and the comparison of policies, as HTML. `web/job-table.css` lays them out, and
//! `web/shell/job-table.mjs` reports what is typed or pasted.

use egui::Ui;
use switchyard_actions::words::capitalised;
use switchyard_controls::intent::Intent;
use switchyard_exercises::job_table::{JobTable, Minutes, Rule, TableIntent, color};
use switchyard_view::scenes::TableView;

use crate::html::{self, Element, group, text};
use crate::ui_colors::{UiColors, ink_on};

const PROBLEM_ID: &str = "job-table-problem";

struct Fields<'a> {
    is_interactive: bool,
    /// The field whose text is invalid, and why.
    problem: Option<(&'a str, String)>,
}

impl Fields<'_> {
    fn input(&self, field: &str, label: &str, value: String) -> Element {
        if !self.is_interactive {
            return text("span", value);
        }
        let is_invalid = self.problem.as_ref().is_some_and(|(invalid, _)| *invalid == field);
        text("input", "")
            .set("data-field", field)
            .set("aria-label", label)
            .set("inputmode", "decimal")
            .set("autocomplete", "off")
            .set("aria-invalid", is_invalid)
            .set_some("aria-describedby", is_invalid.then_some(PROBLEM_ID))
            .controlled()
            .set("value", value)
    }
}

pub(super) fn sheet(ui: &Ui, view: &TableView, is_interactive: bool, has_policies: bool) -> Element {
    let (table, typed) =
        (&view.solved.table, html::value(ui.ctx(), html::ControlId::JobTableField).unwrap_or_default());
    let problem = typed
        .split_once('=')
        .and_then(|(field, value)| Some((field, table.clone().with(field, value).err()?)));
    let (fields, columns) = (Fields { is_interactive, problem }, table.columns());
    let heading = |tag, title| text(tag, title).set("scope", "col");
    let head = group("tr", [heading("th", "Job")])
        .with(columns.iter().map(|column| heading("th", column.title())))
        .with([
            heading("th.wait", "Wait").set("title", "Turnaround minus runtime"),
            heading("th.turnaround", "Turnaround").set("title", "End minus arrival"),
            heading("th.response", "Response").set("title", "First start minus arrival"),
            text("td.remove", ""),
        ]);
    let answers = |job| {
        let [wait, turnaround, response] = view.answers(job);
        [text("td.wait", wait), text("td.turnaround", turnaround), text("td.response", response)]
    };
    let rows = table.rows.iter().enumerate().map(|(job, row)| {
        let name = table.names.get(job);
        let cells = columns.iter().map(|column| {
            group(
                "td",
                [fields.input(
                    &column.field(job),
                    &format!("{} of job {name}", column.title()),
                    row.get(*column),
                )],
            )
        });
        let remove = (is_interactive && table.rows.len() > 1).then(|| {
            text("button.quiet", "×")
                .set("aria-label", format!("Remove job {name}"))
                .sends(&Intent::JobTable(TableIntent::Remove(job)))
        });
        group("tr", [job_heading(ui, table, job)])
            .with(cells)
            .with(answers(Some(job)))
            .with([group("td.remove", remove)])
    });
    let label =
        group("div", [group("div.options", options(table, &fields)), text("span.muted.mean", "Mean (min)")]);
    let foot = group("tr", [group("td", [label]).set("colspan", columns.len() + 1)])
        .with(answers(None))
        .with([text("td", "")]);
    let grid = group("table", [group("thead", [head]), group("tbody", rows), group("tfoot", [foot])])
        .set("aria-label", "Jobs");
    let problem = fields.problem.map(|(_, why)| format!("{}.", capitalised(&why))).unwrap_or_default();
    let scroller =
        group("div.rows.scroller", [grid]).with((has_policies && is_interactive).then(|| policies(view)));
    group("div.job-table", [scroller, text("p.problem", problem).set("id", PROBLEM_ID).set("role", "alert")])
        .with(is_interactive.then(|| tools(table)))
        .set("--rows", table.rows.len())
}

/// The first cell of a job's row, with its name in its color.
pub(crate) fn job_heading(ui: &Ui, table: &JobTable, job: usize) -> Element {
    let fill = UiColors::of(ui).account(color(job));
    let chip =
        text("b", table.names.short(job)).set("--job", fill.to_hex()).set("--on-job", ink_on(fill).to_hex());
    group("th", [chip]).set("scope", "row").set("title", table.names.get(job))
}

/// The settings of the policy.
fn options(table: &JobTable, fields: &Fields<'_>) -> Vec<Element> {
    match table.rule {
        Rule::RoundRobin => vec![
            text("span", "Quantum"),
            fields.input("quantum", "Quantum", table.quantum.to_string()),
            text("span.muted", "min"),
        ],
        Rule::Priority if fields.is_interactive => vec![
            switch("Preemptive", table.preemptive, "preemptive", ["0", "1"])
                .set("title", "Suspend a running job when one with a better priority arrives"),
            switch("Lowest first", !table.highest_first, "first", ["highest", "lowest"])
                .set("title", "Run the lowest priority number first, instead of the highest"),
        ],
        Rule::Backfill if fields.is_interactive => vec![
            switch("Conservative", table.conservative, "conservative", ["0", "1"])
                .set("title", "Reserve a start time for every pending job, instead of only the first"),
        ],
        _ => Vec::new(),
    }
}

/// `values` are those of the link's `key` with the switch off and on.
fn switch(label: &str, is_on: bool, key: &str, values: [&str; 2]) -> Element {
    text("button", label)
        .set("role", "switch")
        .set("aria-checked", is_on)
        .sends(&Intent::edit_setting(key, values[usize::from(!is_on)]))
}

fn tools(table: &JobTable) -> Element {
    let button = |label, intent| text("button.link", label).set("data-key", label).sends(&intent);
    let add = button("+ Add a job", Intent::JobTable(TableIntent::Add))
        .set("aria-label", "Add a job")
        .set("data-adds", "")
        .repeats();
    let has_room = table.rows.len() < JobTable::MOST_JOBS;
    group("div.table-actions", has_room.then_some(add)).with([
        text("span.muted", if has_room { "or paste rows" } else { "The table is full." })
            .set("data-key", "paste"),
        button("Undo", Intent::Undo).repeats(),
    ])
}

pub(crate) fn policies(view: &TableView) -> Element {
    let (table, means) = (&view.solved.table, &view.solved.means);
    let longest = means.iter().map(|(_, mean)| mean.0).fold(1, u32::max);
    let row = |&(rule, mean): &(Rule, Minutes)| {
        let note = match rule {
            Rule::RoundRobin => format!(", {} min turns", table.under(rule).quantum),
            Rule::ShortestFirst | Rule::ShortestRemaining => format!(" ({})", rule.abbreviation()),
            _ => String::new(),
        };
        let (value, percent) = if view.reveals_means() {
            (mean.to_string(), 100 * mean.0 / longest)
        } else {
            ("?".to_owned(), 0)
        };
        group("button.quiet", [text("span", rule.title()), text("small", note), text("b", value)])
            .set("--share", format!("{percent}%"))
            .set("aria-pressed", rule == table.rule)
            .sends(&Intent::edit_setting("policy", rule.name()))
    };
    group("div.policy-means", [text("p.muted", "The mean wait under each policy")])
        .with(means.iter().map(row))
}
