//! A rack and the leader side by side, each with its own countdown of the lease.

use egui::{Align2, Rect, Stroke, Vec2, pos2, vec2};
use switchyard_view::diagram::lease::{LeaseView, Party};

use super::pen::{Pen, Style, at_most, label};
use crate::control::{take_bottom, take_top};
use crate::ui_colours::ink_on;

pub(super) fn lease_ui(pen: &Pen<'_>, rect: Rect, view: &LeaseView) {
    let mut rect = Rect::from_center_size(
        rect.center(),
        rect.size().min(vec2(900.0, if pen.is_wide { 440.0 } else { 340.0 })),
    );
    let runs_twice = view.sides.iter().all(|side| side.is_running);
    let color = if runs_twice { pen.colors.bad } else { pen.colors.text };
    let footer_height = (0.13 * rect.height()).max(16.0);
    let footer = take_bottom(&mut rect, footer_height);
    label(pen.painter, footer, Align2::CENTER_BOTTOM, &[&view.copies], pen.size + 3.0, color);
    let (middle, gap) = (rect.center(), if pen.is_wide { 70.0 } else { 12.0 });
    let (upper, lower) = (middle - vec2(0.0, 8.0), middle + vec2(0.0, 8.0));
    if view.is_partitioned {
        pen.wall(middle.x, rect.y_range());
    } else {
        pen.arrow(upper - vec2(gap - 2.0, 0.0), upper + vec2(gap - 2.0, 0.0), pen.colors.ok);
        pen.arrow(lower + vec2(gap - 2.0, 0.0), lower - vec2(gap - 2.0, 0.0), pen.colors.ok);
        let room = Rect::from_center_size(pos2(middle.x, upper.y - 20.0), vec2(2.0 * gap - 4.0, 20.0));
        pen.note(room, Align2::CENTER_CENTER, "Heartbeats");
    }
    let fill = pen.colors.account(view.color);
    party_ui(pen, rect.with_max_x(middle.x - gap), &view.sides[0], fill);
    party_ui(pen, rect.with_min_x(middle.x + gap), &view.sides[1], fill);
}

fn party_ui(pen: &Pen<'_>, rect: Rect, party: &Party, fill: egui::Color32) {
    pen.frame(rect, pen.colors.line_strong, 0.12);
    let mut inside = rect.shrink((0.03 * rect.height()).min(14.0));
    label(
        pen.painter,
        take_top(&mut inside, pen.line() + 4.0),
        Align2::CENTER_CENTER,
        &[&party.name],
        pen.size + 5.0,
        pen.colors.text,
    );
    let status_height = (0.26 * inside.height()).clamp(18.0, 52.0);
    let status = take_bottom(&mut inside, status_height);

    pen.fill(status, if party.is_running { Style::Solid(fill) } else { Style::Dashed(pen.colors.faint) });
    pen.paragraph(
        status.shrink2(vec2(4.0, 0.0)),
        Align2::CENTER_CENTER,
        &party.status,
        if party.is_running { ink_on(fill) } else { pen.colors.text },
    );
    if inside.height() >= 110.0 {
        pen.paragraph(
            take_bottom(&mut inside, 2.0 * pen.line()),
            Align2::CENTER_CENTER,
            &party.rule,
            pen.colors.muted,
        );
    }
    let radius = 0.44 * inside.size().min_elem();
    let (left, text) = party.clock.as_ref().map_or((0.0, "No deadline"), |clock| (clock.left, &clock.text));
    let mut room = at_most(inside, 30.0);
    if radius >= 40.0 && party.clock.is_some() {
        pen.ring(inside.center(), radius, left, Stroke::new(radius / 8.0, pen.colors.accent));
        room = Rect::from_center_size(inside.center(), Vec2::splat(1.7 * radius));
    }
    let color = if party.clock.is_some() { pen.colors.text } else { pen.colors.muted };
    label(pen.painter, room, Align2::CENTER_CENTER, &[text], (0.28 * radius).clamp(13.0, 26.0), color);
}
