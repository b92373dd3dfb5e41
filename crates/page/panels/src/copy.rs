//! Copies the tables of a view in Details as tab-separated text, which spreadsheets and documents accept.

use egui::{Rect, Ui};
use switchyard_actions::words::span;
use switchyard_view::jobs::JobsView;
use switchyard_view::raft::LogTable;

use crate::access::Accessible;
use crate::control::{Control, Look};
use crate::icons::Icon;
use crate::page::PageView;
use crate::tab::TabView;

type Table = Vec<Vec<String>>;

macro_rules! row {
    ($($cell:expr),* $(,)?) => { vec![$($cell.to_string()),*] };
}

pub(crate) fn copy_ui(ui: &Ui, rect: Rect, page: &PageView, view: &TabView) {
    let Some(tables) = tables(page, view) else { return };
    let (id, now) = (ui.id().with("copy"), ui.input(|input| input.time));
    let is_copied = ui.data(|data| data.get_temp(id)).is_some_and(|at: f64| now - at < 1.5);
    let button =
        Control::icon_only("Copy table", if is_copied { Icon::Check } else { Icon::Copy }, Look::Quiet);
    if button
        .show(ui, id, rect)
        .explained("Copy this view's tables, to paste into a spreadsheet")
        .will_copy()
        .clicked()
    {
        ui.copy_text(tab_separated(&tables()));
        ui.data_mut(|data| data.insert_temp(id, now));
    }
}

pub(crate) fn has_tables(page: &PageView, view: &TabView) -> bool {
    tables(page, view).is_some()
}

/// `None` for a view without tables. Writing them out can take a while, so that is left to the returned function.
fn tables<'a>(page: &'a PageView, view: &'a TabView) -> Option<Box<dyn Fn() -> Table + 'a>> {
    Some(match view {
        TabView::Jobs(view) => Box::new(|| jobs(view)),
        TabView::Charts(_) if page.ledger.is_some() || page.baseline.is_some() => Box::new(|| metrics(page)),
        TabView::Raft(view) => Box::new(|| logs(view)),
        TabView::Events(view) => {
            Box::new(|| table(row!["Time", "Event"], &view.lines, |line| row![line.at, line.words]))
        }
        TabView::Selected(Some(view)) => {
            Box::new(|| table(row![view.title], &view.facts, |fact| row![fact.label, fact.value]))
        }
        TabView::Queues { view: Some(view), .. } => Box::new(|| {
            table(row!["Queue", "Quota (GPUs)", "Used (GPUs)"], &view.rows, |queue| {
                row![queue.name, queue.quota, queue.used]
            })
        }),
        TabView::Inference(Some(view)) => Box::new(|| {
            table(row!["Use", "GPU-hours", "Cost", "Share"], &view.rows, |row| {
                row![row.label, row.gpu_hours, row.cost, row.share]
            })
        }),
        _ => return None,
    })
}

fn table<T>(
    headings: Vec<String>,
    items: impl IntoIterator<Item = T>,
    row: impl Fn(T) -> Vec<String>,
) -> Table {
    std::iter::once(headings).chain(items.into_iter().map(row)).collect()
}

fn jobs(list: &JobsView) -> Table {
    let view = &list.queue;
    if view.filter.groups() {
        return table(
            row![view.filter.name(), "Jobs", "GPUs", "CPUs", "Longest wait"],
            view.groups(),
            |group| {
                let wait = group.tally.oldest.map(|at| span(view.now.since(at))).unwrap_or_default();
                row![group.name, group.tally.jobs, group.tally.gpus, group.tally.cpus, wait]
            },
        );
    }
    let headings = row![
        "Job",
        "Team",
        view.units_heading(),
        "Time limit",
        "Pending",
        "Priority",
        "Reason",
        view.start_heading(),
        "State"
    ];
    table(headings, (0..list.len()).filter_map(|row| list.row(row)), |job| {
        let state = job.state.name();
        let Some(job) = &job.pending else {
            return row![
                job.name,
                job.spec.account,
                job.units,
                span(job.spec.limit),
                "",
                "",
                job.reason,
                "",
                state
            ];
        };
        let priority = job.priority.map(|priority| priority.to_string()).unwrap_or_default();
        let (name, reason, start) =
            (job.waiter.name(), job.waiter.reason(), view.start_words(&job.waiter.expected()));
        row![
            name,
            job.spec.account,
            job.units,
            job.limit(),
            job.waits(view.now),
            priority,
            reason,
            start,
            state
        ]
    })
}

fn metrics(page: &PageView) -> Table {
    let baseline = page.baseline.iter().map(|view| {
        table(row!["Metric", "This run", view.label], view.page_rows(), |row| {
            row![row.name, row.shown, row.other]
        })
    });
    let ledger = page.ledger.iter().map(|view| {
        table(row![view.title, "Hours", "Share"], &view.parts, |part| {
            row![part.name, format!("{}{}", part.hours, part.cost), part.percent]
        })
    });
    let daemons = page.ledger.iter().flat_map(|ledger| &ledger.daemons).map(|view| {
        let headings = row!["Metric", "This run", view.other.as_deref().unwrap_or_default()];
        table(headings, &view.figures, |row| row![row.name, row.shown, row.other])
    });
    baseline.chain(ledger).chain(daemons).collect::<Vec<_>>().join(&Vec::new())
}

fn logs(view: &LogTable) -> Table {
    let replicas = view.replicas.iter().map(|replica| format!("{} ({})", replica.letter, replica.role));
    table([row!["Index", "Term", "Entry"], replicas.collect()].concat(), &view.entries, |entry| {
        let holdings = entry.holdings.iter().map(|holding| holding.name().to_owned());
        [row![entry.id.index, entry.id.term, entry.label], holdings.collect()].concat()
    })
}

pub(crate) fn tab_separated(table: &Table) -> String {
    let line = |row: &Vec<String>| row.iter().map(|text| cell(text)).collect::<Vec<_>>().join("\t") + "\n";
    table.iter().map(line).collect()
}

/// Names come from people's files, and must neither break the table nor run as a formula.
fn cell(text: &str) -> String {
    let text = text.trim().replace(char::is_control, " ");
    let is_quantity = text.get(1..).is_some_and(|rest| {
        !rest.starts_with(char::is_alphabetic)
            && rest.chars().all(|letter| letter.is_alphanumeric() || " .,%$".contains(letter))
    });
    let is_formula = text.starts_with(['=', '@', '"']) || text.starts_with(['+', '-']) && !is_quantity;
    if is_formula { format!("'{text}") } else { text }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_stay_text_in_a_spreadsheet() {
        let table = vec![row!["a\tb\nc", " =1+1", "-SUM(A1)", "\"=1"], row!["+3.5%", "-2 min", "-", "视觉"]];
        assert_eq!(tab_separated(&table), "a b c\t'=1+1\t'-SUM(A1)\t'\"=1\n+3.5%\t-2 min\t-\t视觉\n");
    }
}
