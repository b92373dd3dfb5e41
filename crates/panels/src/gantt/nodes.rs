//! Gantt rows by node, grouped by rack.

use egui::{Align2, CornerRadius, Painter, Pos2, Rect, Sense, Stroke, StrokeKind, Ui, pos2, vec2};
use switchyard_actions::intent::Intent;
use switchyard_actions::thing::Thing;
use switchyard_view::gantt::{Bar, Kind, NodeLanes};

use super::{Scale, backfilled_mark, block, span_of, told, words_on};
use crate::access::Accessible;
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::medium_font;

/// Width of the rack name column.
pub(super) const NAMES: f32 = 40.0;
/// Minimum height for showing a name.
const NAME: f32 = 13.0;

struct Places<'a> {
    scale: &'a Scale,
    view: &'a NodeLanes,
}

impl Places<'_> {
    fn y(&self, lane: f32) -> f32 {
        self.scale.lanes.top() + self.scale.lanes.height() * lane / self.view.nodes.max(1.0)
    }

    fn bar(&self, at: Pos2) -> Option<&Bar> {
        let lanes = self.scale.lanes;
        let lane = (at.y - lanes.top()) / lanes.height() * self.view.nodes;
        self.view.at(self.scale.hours(at.x), lane)
    }
}

pub(super) fn lanes_ui(
    ui: &mut Ui,
    view: &NodeLanes,
    scale: &Scale,
    selected: Option<Thing>,
    out: &mut Outbox,
) {
    let (place, colours) = (Places { scale, view }, UiColours::of(ui));
    names(ui.painter(), &place, colours);
    let response = ui.interact(scale.lanes, ui.id().with("lanes"), Sense::CLICK).picture(|| {
        "A chart of the jobs on each node over time. Choose By job for the same information as text."
            .to_owned()
    });
    let painter = ui.painter_at(scale.lanes);
    for bar in &view.bars {
        paint(&painter, &place, bar, selected == Some(Thing::Job(bar.job)), colours);
    }
    let under = response.hover_pos().and_then(|at| place.bar(at));
    if let Some(bar) = under {
        if response.clicked() {
            out.push(Intent::Select(Some(Thing::Job(bar.job))));
        }
        let words = format!(
            "{}\n{} from {}",
            view.names.job_title(bar.job),
            told(bar.kind, bar.backfilled),
            span_of(bar.hours)
        );
        response.on_hover_text_at_pointer(words);
    }
}

fn paint(painter: &Painter, place: &Places<'_>, bar: &Bar, selected: bool, colours: &UiColours) {
    let corner = |hours, lane| pos2(place.scale.x(hours), place.y(lane));
    let whole = Rect::from_min_max(corner(bar.hours.0, bar.lanes.0), corner(bar.hours.1, bar.lanes.1));
    let gap = if whole.height() > 4.0 { 1.0 } else { 0.0 };
    let rect = Rect::from_min_max(whole.min, pos2(whole.max.x.max(whole.min.x + 1.0), whole.max.y - gap));
    let colour = colours.account(bar.account);
    block(painter, rect, bar.kind, colour, colours);
    if selected {
        painter.rect_stroke(rect, CornerRadius::ZERO, Stroke::new(1.5, colours.text), StrokeKind::Inside);
    }
    let seen = rect.intersect(place.scale.lanes);
    let begins = (seen.left() - rect.left()).abs() < 0.5;
    if matches!(bar.kind, Kind::Ran | Kind::Runs) && bar.backfilled && begins {
        backfilled_mark(painter, rect, colours);
    }
    if bar.kind != Kind::UntilLimit && seen.height() >= NAME && seen.width() > 34.0 {
        let text = if bar.kind == Kind::Runs { words_on(colour) } else { colours.text };
        let indent = if bar.backfilled && begins { 14.0 } else { 5.0 };
        let names = &place.view.names;
        let name = names.job(bar.job);
        let has_title = names.has_label(bar.job);
        let phrase = if has_title { names.job_phrase(bar.job) } else { name.clone() };
        let reserved = (bar.kind == Kind::Reserved).then(|| format!("reserved for {phrase}"));
        let labels = reserved.into_iter().chain(has_title.then(|| names.job_title(bar.job))).chain([name]);
        let mut labels = labels.map(|words| painter.layout_no_wrap(words, medium_font(12.0), text));
        if let Some(label) = labels.find(|label| indent + label.size().x + 2.0 <= seen.width()) {
            painter.galley(seen.left_center() + vec2(indent, -label.size().y / 2.0), label, text);
        }
    }
}

fn names(painter: &Painter, place: &Places<'_>, colours: &UiColours) {
    let mut free = f32::NEG_INFINITY;
    for group in &place.view.groups {
        let middle = place.y((group.lanes.0 + group.lanes.1) / 2.0);
        if middle - NAME / 2.0 >= free {
            let at = pos2(place.scale.lanes.left() - 6.0, middle);
            painter.text(at, Align2::RIGHT_CENTER, &group.name, medium_font(12.0), colours.muted);
            free = middle + NAME / 2.0;
        }
    }
}
