//! The New cluster form, which fills the page: fields on the left, and the preview and What if on the right.

mod answer;
mod fields;
mod preview;
mod teams;
mod what_if;

use egui::{Align, Color32, Context, FontId, Frame, Id, Modal, Rect, Stroke, Ui, UiBuilder, pos2, vec2};
use switchyard_actions::intent::{Intent, PlannerIntent};
use switchyard_view::planner::PlannerView;

use crate::access::{Accessible, group};
use crate::control::{
    Control, Look, menu, menu_item, put_text, take_bottom, take_left, take_right, take_top, wrapped,
};
use crate::header::paint_brand;
use crate::marks::Icon;
use crate::outbox::Outbox;
use crate::page::scrolling;
use crate::ui_colours::UiColours;
use crate::widgets::{paint_card, strong_font};

const SUBTITLE: &str = "Choose the hardware and the workload, then test a change before you make it.";
/// A narrower page has one column.
const TWO_COLUMNS: f32 = 760.0;
const SMALL_PREVIEW: f32 = 140.0;
/// The cards don't grow beyond this.
const LARGEST: egui::Vec2 = vec2(1_320.0, 640.0);

pub fn new_cluster_ui(ctx: &Context, view: &PlannerView, out: &mut Outbox) {
    let (page, id) = (ctx.content_rect(), Id::new("new cluster"));
    let area = Modal::default_area(id).fade_in(false);
    let modal =
        Modal::new(id).area(area).frame(Frame::NONE).backdrop_color(UiColours::of_context(ctx).backdrop);
    let modal = modal.show(ctx, |ui| {
        ui.set_min_size(page.size());
        page_ui(&mut ui.new_child(UiBuilder::new().max_rect(page)), view, out);
    });
    if modal.should_close() {
        out.push(Intent::ShowNewCluster(false));
    }
}

fn page_ui(ui: &mut Ui, view: &PlannerView, out: &mut Outbox) {
    let mut rest = ui.max_rect();
    let is_roomy = rest.width() >= 1_000.0 && rest.height() >= 640.0;
    let header = take_top(&mut rest, if is_roomy { 96.0 } else { 48.0 });
    let footer = take_bottom(&mut rest, if is_roomy { 72.0 } else { 56.0 });
    let margin = if is_roomy { 40.0_f32.max((rest.width() - LARGEST.x) / 2.0) } else { 12.0 };
    header_ui(ui, header, is_roomy, out);
    if rest.width() < TWO_COLUMNS {
        ui.painter().rect_filled(rest, 0.0, UiColours::of(ui).panel);
        scrolled(ui, "all", rest.shrink2(vec2(16.0, 1.0)), &mut |ui| {
            ui.add_space(12.0);
            fields::form_ui(ui, view, out);

            preview::preview_ui(ui, view, SMALL_PREVIEW);
            ui.add_space(12.0);
            what_if::what_if_ui(ui, view, out);
            ui.add_space(12.0);
        });
    } else {
        let mut cards = rest.shrink2(vec2(margin, 0.0));
        take_bottom(&mut cards, 8.0);
        cards.set_height(cards.height().min(LARGEST.y));
        let left_width = (cards.width() * 0.44).max(360.0).round();
        let left = take_left(&mut cards, left_width);
        take_left(&mut cards, if is_roomy { 24.0 } else { 12.0 });
        let padding = if is_roomy { vec2(24.0, 20.0) } else { vec2(12.0, 10.0) };
        card_ui(ui, "Settings", left, padding, &mut |ui| fields::form_ui(ui, view, out));
        card_ui(ui, "Preview and what-if analysis", cards, padding, &mut |ui| {
            // On a low page, the answer comes first and the preview is scrolled to.
            let room = cards.height() - 2.0 * padding.y - what_if::height(view);
            if room >= SMALL_PREVIEW {
                preview::preview_ui(ui, view, room);
                ui.add_space(12.0);
            }
            what_if::what_if_ui(ui, view, out);
            if room < SMALL_PREVIEW {
                ui.add_space(12.0);
                preview::preview_ui(ui, view, SMALL_PREVIEW);
            }
        });
    }
    footer_ui(ui, footer, margin, view, out);
}

fn scrolled(ui: &mut Ui, name: &str, rect: Rect, add: &mut dyn FnMut(&mut Ui)) {
    let mut ui = ui.new_child(UiBuilder::new().id_salt(name).max_rect(rect));
    ui.spacing_mut().item_spacing = vec2(8.0, 0.0);
    scrolling(&mut ui, add);
}

fn card_ui(ui: &mut Ui, name: &str, rect: Rect, padding: egui::Vec2, add: &mut dyn FnMut(&mut Ui)) {
    paint_card(ui, rect);
    scrolled(ui, name, rect.shrink2(padding), &mut |ui| {
        group(ui, || name.to_owned());
        add(ui);
    });
}

/// One line of text that is vertically centered in `rect`, as a label that screen readers find.
fn line(ui: &mut Ui, rect: Rect, text: &str, font: FontId, color: Color32, align: Align) -> egui::Response {
    let text = wrapped(ui, text, font, color, vec2(rect.width(), 1.0), Align::Min);
    let left = rect.left() + (rect.width() - text.size().x) * align.to_factor();
    let at = pos2(left, rect.center().y - text.size().y / 2.0);
    // A child, so that the label doesn't move the cursor of a scrolling list.
    put_text(&mut ui.new_child(UiBuilder::new().max_rect(rect)), at, text)
}

fn header_ui(ui: &mut Ui, mut header: Rect, is_roomy: bool, out: &mut Outbox) {
    let colors = UiColours::of(ui);
    let mut row = take_top(&mut header, if is_roomy { 62.0 } else { 48.0 }).shrink2(vec2(16.0, 0.0));
    let is_wide = row.width() >= 600.0;
    let (size, align) =
        (if is_roomy { 26.0 } else { 20.0 }, if is_wide { Align::Center } else { Align::Min });
    line(ui, row, "New cluster", strong_font(size), colors.text, align).heading();
    if is_roomy {
        line(
            ui,
            header.translate(vec2(0.0, -10.0)),
            SUBTITLE,
            FontId::proportional(15.0),
            colors.muted,
            Align::Center,
        );
    }
    let back = Control::new("Back to the cluster", Look::Quiet).icon(Some(Icon::Close));
    let back = if is_wide { back } else { back.label("") };
    let width = back.width(ui).max(44.0);
    let place = Rect::from_center_size(take_right(&mut row, width).center(), vec2(width, 44.0));
    back.sends(ui, place.translate(vec2(8.0, 0.0)), Intent::ShowNewCluster(false), "", out);
    if is_wide {
        paint_brand(ui, take_left(&mut row, 150.0).translate(vec2(8.0, 0.0)), "Switchyard");
    }
}

fn footer_ui(ui: &mut Ui, footer: Rect, margin: f32, view: &PlannerView, out: &mut Outbox) {
    let colors = UiColours::of(ui);
    ui.painter().rect_filled(footer, 0.0, colors.panel);
    ui.painter().hline(footer.x_range(), footer.top() + 0.5, Stroke::new(1.0, colors.line));
    let is_narrow = footer.width() < 600.0;
    let height = if is_narrow { 44.0 } else { 40.0 };
    let mut row = Rect::from_center_size(footer.center(), vec2(footer.width() - 2.0 * margin, height));
    row.min.x -= 8.0;

    let import = Control::new("Import your cluster or jobs…", Look::Quiet);
    let import = if is_narrow { import.label("Import…") } else { import };
    let about = "Import a slurm.conf, kubectl dump, job trace or hardware file to fill in the matching fields. Your files never leave the browser.";
    let place = take_left(&mut row, import.width(ui));
    import.sends(ui, place, Intent::OpenFilePicker, about, out);

    let start = Control::new("Start cluster", if view.can_start { Look::Gold } else { Look::Raised });
    let start_place = take_right(&mut row, start.width(ui) + 4.0);
    take_right(&mut row, 8.0);
    let share = Control::new("Share", Look::Plain).with_menu();
    let share_place = take_right(&mut row, share.width(ui));
    if row.width() >= 220.0 {
        line(
            ui,
            row.shrink2(vec2(12.0, 0.0)),
            &view.totals,
            FontId::proportional(15.0),
            colors.muted,
            Align::Max,
        );
    }
    let mut ui = ui.new_child(UiBuilder::new().id_salt("footer").max_rect(footer));
    if !view.can_start {
        ui.disable();
    }
    menu(&share.show(&ui, ui.id().with("share"), share_place), |ui| {
        let items = [
            ("Get a link", PlannerIntent::CopyLink, "Opens this form with your settings and your question"),
            ("Save the scenario", PlannerIntent::Save, "Use it with switchyard run, or drop it on this page"),
            ("Copy the command", PlannerIntent::CopyCommand, "Gives the same answer on the command line"),
        ];
        items
            .map(|(label, intent, about)| menu_item(ui, label, Intent::Planner(intent), out).explained(about))
            .to_vec()
    });
    start.sends(&ui, start_place, Intent::Planner(PlannerIntent::Start), "", out);
}
