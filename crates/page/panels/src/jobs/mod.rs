//! The Jobs tab: its search and filter, and the table of jobs or of their groups.

mod groups;
mod life;
mod list;

use egui::{Id, Rect, Ui};
use switchyard_actions::queue::{Column, QueueFilter};
use switchyard_controls::intent::{Intent, JobIntent, Tab};
use switchyard_view::jobs::{JobsView, Search};
use switchyard_view::scenes::SceneControl;

use crate::access::Accessible;
use crate::control::{Control, Look, take_right};
use crate::icons::Icon;
use crate::outbox::Outbox;
use crate::page::PageView;
use crate::painted_menu::{menu, menu_choice};
use crate::table::ROOMY;
use crate::tooltip::HasTooltip;
use crate::widgets::{muted, rule, search_field};

/// The orders that don't always have a column to click.
const SORTS: [(Column, &str); 4] = [
    (Column::Place, "Sort by queue position"),
    (Column::Wait, "Sort by time pending"),
    (Column::Start, "Sort by expected start"),
    (Column::Limit, "Sort by time limit"),
];

pub(crate) fn jobs_ui(ui: &mut Ui, page: &PageView, view: &JobsView, out: &mut Outbox) {
    let queue = &view.queue;
    if !queue.groups().is_empty() {
        groups::groups_ui(ui, queue, out);
    } else if !view.is_empty() {
        if matches!(queue.filter, QueueFilter::Account(_) | QueueFilter::Cause(_)) {
            ui.label(muted(ui, &queue.summary));
        }
        list::list_ui(ui, page, view, out);
    } else {
        let text = match queue.filter {
            _ if !view.search.is_empty() => "No jobs match. Try a job's number, team or user.",
            QueueFilter::All => "No jobs are pending or running.",
            _ => &queue.summary,
        };
        ui.add_space(8.0);
        ui.label(muted(ui, text));
    }
}

/// `filter` is `None` while the tab shows the queues.
pub(crate) fn tools_ui(
    ui: &mut Ui,
    mut row: Rect,
    page: &PageView,
    filter: Option<QueueFilter>,
    out: &mut Outbox,
) {
    let mut add = Control::new("Add a job", Look::Raised).icon(Some(Icon::Plus)).size(14.0);
    if row.width() < ROOMY {
        add = add.label("");
    }
    let add_place = page.lab.is_none().then(|| take_spaced(&mut row, add.width(ui)));
    let chooser = |label| Control::new("Filter jobs", Look::Outlined).label(label).size(14.0).with_menu();
    let filter_place = take_spaced(&mut row, chooser(QueueFilter::Pending.name()).width(ui) - 8.0);
    let mut intents = Vec::from_iter(search_ui(ui, row, &page.options.search));

    let label = filter.map_or(Tab::Queues.name(), QueueFilter::name);
    let button = chooser(label).show(ui, ui.id().with("filter"), filter_place);
    menu(ui, &button.with_node(|node| node.set_description(label)), |ui| {
        let mut items = Vec::new();
        let mut choose = |ui: &mut Ui, label: &str, is_chosen| {
            items.push(menu_choice(ui, label, is_chosen));
            items.last().is_some_and(egui::Response::clicked)
        };
        for way in QueueFilter::WAYS {
            if choose(ui, way.name(), filter == Some(way)) {
                intents.push(Intent::FilterQueue(way));
                intents.extend(
                    (way.groups() && !page.options.search.is_empty()).then(|| Intent::FindJobs("".into())),
                );
            }
        }
        if !page.hidden_tabs.contains(&Tab::Queues) && choose(ui, Tab::Queues.name(), filter.is_none()) {
            out.push(Intent::OpenTab(Tab::Queues));
        }
        if filter.is_some_and(|filter| !filter.groups()) {
            rule(ui);
            for (column, label) in SORTS {
                intents.extend(
                    choose(ui, label, page.options.sort.by == column).then_some(Intent::SortQueue(column)),
                );
            }
        }
        items
    });

    if add_place.is_some_and(|place| add.show(ui, ui.id().with("add"), place).tooltip("Add a job").clicked())
    {
        intents.extend(page.selected.map(|_| Intent::Select(None)));
        intents.extend(page.options.part.groups().then_some(Intent::FilterQueue(QueueFilter::All)));
        // A scene with teams adds the job to one of their queues.
        let for_team = page.scene.controls.iter().find_map(|control| match control {
            SceneControl::Button(button)
                if matches!(button.intent, Intent::YourJob(JobIntent::AddFor(_))) =>
            {
                Some(button.intent.clone())
            }
            _ => None,
        });
        intents.push(for_team.unwrap_or(Intent::YourJob(JobIntent::Add)));
    }
    if !intents.is_empty() {
        keep_list_open(page, out);
    }
    out.extend(intents);
}

/// Details may only be open for the selection's sake, and would then close with it.
fn keep_list_open(page: &PageView, out: &mut Outbox) {
    if page.location.details() != Some(Tab::Queue) {
        out.push(Intent::OpenTab(Tab::Queue));
    }
}

fn take_spaced(row: &mut Rect, width: f32) -> Rect {
    let cell = take_right(row, width);
    row.max.x -= 8.0;
    cell
}

fn search_ui(ui: &mut Ui, rect: Rect, search: &Search) -> Option<Intent> {
    // The page's copy of the text is normalized and a frame behind, so the field keeps its own while it is being edited.
    let id = Id::new("job search");
    let draft: Option<String> = ui.data(|data| data.get_temp(id)).flatten();
    let mut text = draft.unwrap_or_else(|| search.text().to_owned());
    let field = search_field(ui, rect, &mut text, "Find a job");
    let (has_focus, is_new) = (field.has_focus(), Search::new(&text) != *search);
    let intent = is_new.then(|| Intent::FindJobs(text.as_str().into()));
    ui.data_mut(|data| data.insert_temp(id, has_focus.then_some(text)));
    intent
}
