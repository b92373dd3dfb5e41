//! Learn: the course as a page of chapters, with the glossary behind it. It covers everything else.

mod chapters;
mod glossary;
mod pictures;

use egui::{Align, Context, FontId, Frame, Id, Modal, Rect, Sense, Stroke, Ui, UiBuilder, pos2, vec2};
use switchyard_actions::intent::{Intent, LabIntent, TeachIntent};
use switchyard_lessons::lab::{Glossary, LabList};

use crate::access::Accessible;
use crate::control::{Control, Look, put_text, take_bottom, take_left, take_right, take_top, wrapped};
use crate::header::paint_brand;
use crate::marks::Icon;
use crate::outbox::Outbox;
use crate::page::scrolling;
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, strong_font};

const WIDEST: f32 = 1_400.0;
/// From this width on, the title is in the header and the footer is always in sight.
const WIDE: f32 = 1_180.0;

#[derive(Clone, Copy, Debug)]
pub struct LearnView<'a> {
    pub list: &'a LabList,
    pub glossary: &'a Glossary,
    pub is_loading: bool,
    /// Why a lab or the list can't be opened.
    pub problem: Option<&'a str>,
}

pub fn learn_ui(ctx: &Context, view: LearnView<'_>, out: &mut Outbox) {
    let (id, page, pass) = (Id::new("labs"), ctx.content_rect(), ctx.cumulative_pass_nr());
    // Learn always opens on the chapters.
    let kept = ctx.data(|data| data.get_temp::<(u64, bool)>(id));
    let mut shows_glossary =
        kept.is_some_and(|(drawn, shown)| shown && drawn + 1 >= pass) && view.problem.is_none();
    let modal = Modal::new(id).frame(Frame::NONE).show(ctx, |ui| {
        let (rect, _) = ui.allocate_exact_size(page.size(), Sense::hover());
        ui.painter().rect_filled(rect, 0.0, UiColours::of(ui).backdrop);
        page_ui(&mut ui.new_child(UiBuilder::new().max_rect(rect)), view, &mut shows_glossary, out);
    });
    ctx.data_mut(|data| data.insert_temp(id, (pass, shows_glossary)));
    if modal.should_close() {
        out.push(Intent::Lab(LabIntent::CloseList));
    }
}

fn page_ui(ui: &mut Ui, view: LearnView<'_>, shows_glossary: &mut bool, out: &mut Outbox) {
    let (mut rest, colors) = (ui.max_rect(), UiColours::of(ui));
    let is_wide = rest.width() >= WIDE && rest.height() >= 560.0;
    let margin = ((rest.width() - WIDEST) / 2.0).max(if is_wide { 40.0 } else { 16.0 });
    let header = take_top(&mut rest, if is_wide { 60.0 } else { 48.0 });
    let mut row = header.shrink2(vec2(if is_wide { 24.0 } else { 16.0 }, 4.0));
    paint_brand(ui, row, "Switchyard");
    ui.interact(row.with_max_x(row.left() + 120.0), ui.id().with("name"), Sense::hover())
        .reads(|| if *shows_glossary { "Glossary" } else { "Learn" }.to_owned())
        .heading();
    let (leave, place) = (Control::new("Back to the cluster", Look::Quiet), take_right(&mut row, 160.0));
    if !*shows_glossary {
        leave.icon(Some(Icon::Close)).sends(ui, place, Intent::Lab(LabIntent::CloseList), "", out);
    } else if Control::new("Back to the labs", Look::Raised)
        .show(ui, ui.id().with("back"), place.shrink2(vec2(8.0, if is_wide { 6.0 } else { 0.0 })))
        .clicked()
    {
        *shows_glossary = false;
    }
    let footer = is_wide.then(|| take_bottom(&mut rest, 72.0));
    let body =
        rest.with_min_y(if is_wide { header.top() + 12.0 } else { rest.top() }).shrink2(vec2(margin, 0.0));
    let mut body = ui.new_child(UiBuilder::new().id_salt(*shows_glossary).max_rect(body));
    body.spacing_mut().item_spacing.y = 0.0;
    if is_wide {
        title_ui(&mut body, view, *shows_glossary, true);
    }
    scrolling(&mut body, &mut |ui| {
        if !is_wide {
            title_ui(ui, view, *shows_glossary, false);
        }
        if *shows_glossary {
            return glossary::glossary_ui(ui, view, out);
        }
        chapters::course_ui(ui, view.list, out);
        if !is_wide {
            let progress = allocate(ui, 44.0);
            progress_ui(ui, progress, view.list, out);
            links_ui(ui, None, view, shows_glossary, out);
        }
    });
    if let Some(footer) = footer {
        ui.painter().rect_filled(footer, 0.0, colors.panel);
        ui.painter().hline(footer.x_range(), footer.top(), Stroke::new(1.0, colors.line));
        let mut row = footer.shrink2(vec2(margin, 16.0));
        progress_ui(ui, take_left(&mut row, 300.0), view.list, out);
        links_ui(ui, Some(row), view, shows_glossary, out);
    }
}

/// The next `height` of a column.
fn allocate(ui: &mut Ui, height: f32) -> Rect {
    ui.allocate_space(vec2(ui.available_width(), height)).1
}

fn title_ui(ui: &mut Ui, view: LearnView<'_>, shows_glossary: bool, is_wide: bool) {
    let colors = UiColours::of(ui);
    let (title, about) = match shows_glossary {
        true => ("Glossary", "Each term links to the lab that demonstrates it."),
        false => (
            "Learn how a GPU cluster works, one idea at a time.",
            "Each lab takes about three minutes: make a prediction, try it, and see why.",
        ),
    };
    let (about, color) = match view.problem {
        Some(problem) => (problem, colors.bad),
        None if view.is_loading => ("Loading\u{2026}", colors.muted),
        None => (about, colors.muted),
    };
    let lines = [
        (title, strong_font(if is_wide { 26.0 } else { 22.0 }), colors.text),
        (about, FontId::proportional(15.0), color),
    ];
    for (text, font, color) in lines {
        let text = wrapped(ui, text, font, color, vec2(ui.available_width(), 400.0), Align::Min);
        let row = allocate(ui, text.size().y + 14.0);
        let left = if is_wide { row.center().x - text.size().x / 2.0 } else { row.left() };
        put_text(ui, pos2(left, row.top()), text);
    }
}

fn progress_ui(ui: &mut Ui, mut row: Rect, list: &LabList, out: &mut Outbox) {
    let (course, colors) = (list.course(), UiColours::of(ui));
    let done = course.iter().filter(|entry| entry.is_done).count();
    let text = format!("{done} of {} labs done", course.len());
    line(ui, take_left(&mut row, 122.0), &text, medium_font(15.0), colors.text);
    let bar = Rect::from_center_size(take_left(&mut row, 60.0).center(), vec2(60.0, 4.0));
    ui.painter().rect_filled(bar, 2.0, colors.line);
    ui.painter().rect_filled(
        bar.with_max_x(bar.left() + 60.0 * done as f32 / course.len().max(1) as f32),
        2.0,
        colors.ok,
    );
    if done > 0 {
        let place = take_left(&mut row, 106.0).translate(vec2(4.0, 0.0));
        Control::new("Reset progress", Look::Quiet).size(13.0).sends(
            ui,
            place,
            Intent::Lab(LabIntent::ResetProgress),
            "",
            out,
        );
    }
}

/// Text at the left of `room`, centered vertically.
fn line(ui: &mut Ui, room: Rect, text: &str, font: FontId, color: egui::Color32) -> egui::Response {
    let text = wrapped(ui, text, font, color, room.size(), Align::Min);
    put_text(ui, pos2(room.left(), room.center().y - text.size().y / 2.0), text)
}

/// What there is besides the course: at the right of the `footer`, or else as a grid that continues the page.
fn links_ui(
    ui: &mut Ui,
    footer: Option<Rect>,
    view: LearnView<'_>,
    shows_glossary: &mut bool,
    out: &mut Outbox,
) {
    let look = if footer.is_some() { Look::Quiet } else { Look::Raised };
    let mut links = vec![
        ("Diagnose an incident", Some(Intent::Lab(LabIntent::Incident))),
        ("Sandbox", Some(Intent::Lab(LabIntent::Open("sandbox".to_owned())))),
        ("Guided tour", Some(Intent::ExplainNext)),
        ("Glossary", None),
        ("Present", Some(Intent::ToggleProjector)),
        ("Record a lab", Some(Intent::Teach(TeachIntent::Record))),
        ("Share as assignment", Some(Intent::Teach(TeachIntent::Assign))),
    ];
    if view.list.0.is_empty() && !view.is_loading {
        links.insert(0, ("Try again", Some(Intent::Lab(LabIntent::ShowList))));
    }
    let width = |ui: &Ui, text| Control::new(text, look).width(ui);
    let total: f32 = links.iter().map(|(text, _)| width(ui, text)).sum();
    let mut row = footer.map_or(Rect::NOTHING, |footer| footer.with_min_x(footer.right() - total));
    let columns = (ui.available_width() / 160.0).max(2.0) as usize;
    for (index, (text, intent)) in links.into_iter().enumerate() {
        let place = if footer.is_some() {
            take_left(&mut row, width(ui, text))
        } else {
            if index % columns == 0 {
                row = allocate(ui, 52.0);
            }
            take_left(&mut row, ui.available_width() / columns as f32).shrink(4.0)
        };
        let look =
            if matches!(intent, Some(Intent::Teach(TeachIntent::Assign))) { Look::Raised } else { look };
        if !Control::new(text, look).show(ui, ui.id().with(text), place).clicked() {
            continue;
        }
        match intent {
            None => *shows_glossary = true,
            Some(intent @ Intent::Lab(_)) => out.push(intent),
            Some(intent) => out.extend([Intent::Lab(LabIntent::CloseList), intent]),
        }
    }
}
