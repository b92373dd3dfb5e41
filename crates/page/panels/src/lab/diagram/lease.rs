//! A rack and the leader side by side, each with its own countdown of the lease.

use switchyard_drawing::{Align, Bar, BarStyle, Canvas, Color, Rect, point};
use switchyard_view::diagram::lease::{LeaseView, Party};

pub(super) fn draw(canvas: &mut Canvas, view: &LeaseView) {
    let (tallest, gap) = if canvas.is_narrow() { (340.0, 24.0) } else { (440.0, 140.0) };
    let mut rect = canvas.bounds.limit_width(900.0).limit_height(tallest);
    let runs_twice = view.sides.iter().all(|side| side.is_running);
    let color = if runs_twice { Color::Failed } else { Color::Ink };
    let footer = rect.take_bottom((0.13 * rect.height).max(16.0)).take_bottom(canvas.line_height());
    canvas.fit_text(footer, Align::Center, &[&view.copies], canvas.text_size() + 3.0, color);
    let width = (rect.width - gap) / 2.0;
    draw_party(canvas, rect.take_left(width), &view.sides[0], Color::Account(view.color));
    draw_party(canvas, rect.take_right(width), &view.sides[1], Color::Account(view.color));
    if view.is_partitioned {
        Bar::new(rect.limit_width(8.0), Color::Failed, BarStyle::Hatched).draw(canvas, "partition");
    } else {
        let (left, right, y) = (rect.left + 2.0, rect.right() - 2.0, rect.center().y);
        canvas.arrow("heartbeat", point(left, y - 8.0), point(right, y - 8.0), Color::Good);
        canvas.arrow("reply", point(right, y + 8.0), point(left, y + 8.0), Color::Good);
        canvas.note(Rect::between(left, y - 38.0, right, y - 18.0), Align::Center, "Heartbeats");
    }
}

fn draw_party(canvas: &mut Canvas, rect: Rect, party: &Party, job: Color) {
    let (size, line, margin) = (canvas.text_size(), canvas.line_height(), (0.03 * rect.height).min(14.0));
    canvas.card("party", rect, Color::Border, 0.12);
    let mut inside = rect.inset(margin, margin);
    canvas.fit_text(inside.take_top(line + 4.0), Align::Center, &[&party.name], size + 5.0, Color::Ink);
    let status = inside.take_bottom((0.26 * inside.height).clamp(18.0, 52.0));
    let (color, style, ink) = if party.is_running {
        (job, BarStyle::Solid, job.contrasting())
    } else {
        (Color::Faint, BarStyle::Planned, Color::Ink)
    };
    Bar::new(status, color, style).draw(canvas, "status");
    canvas.paragraph(status.inset(4.0, 0.0), Align::Center, &party.status, size, ink);
    if inside.height >= 110.0 {
        canvas.paragraph(inside.take_bottom(2.0 * line), Align::Center, &party.rule, size, Color::Muted);
    }
    let (center, radius) = (inside.center(), 0.44 * inside.width.min(inside.height));
    let mut room = inside.limit_height(30.0);
    if let Some(clock) = party.clock.as_ref().filter(|_| radius >= 40.0) {
        canvas.circle("clock", center, radius).stroke(Color::Divider, radius / 8.0, 1.0);
        if clock.left > 0.002 {
            canvas.line("left", &center.arc(radius, clock.left.into())).stroke(Color::Now, radius / 8.0, 1.0);
        }
        room = Rect::around(center, 0.85 * radius);
    }
    let (text, color) =
        party.clock.as_ref().map_or(("No deadline", Color::Muted), |clock| (&clock.text, Color::Ink));
    canvas.fit_text(room, Align::Center, &[text], (0.28 * radius).clamp(13.0, 26.0), color);
}
