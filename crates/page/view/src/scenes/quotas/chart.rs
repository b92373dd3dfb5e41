//! The strip of the quotas scene: each team's use against its quota. The Queues view breaks the same rows down by job.

use switchyard_actions::words::capitalised;
use switchyard_drawing::{Bar, BarStyle, Canvas, Color, Dash, Label, Rect, Swatch, legend, point};
use switchyard_queues::JobState;

use crate::queues::QueueRow;
use crate::scenes::{StripChart, StripPlaces};

#[derive(Debug)]
pub(super) struct TeamChart(pub Vec<QueueRow>);

impl StripChart for TeamChart {
    fn draw(&self, canvas: &mut Canvas) -> StripPlaces {
        let (bounds, size) = (canvas.bounds, canvas.font + 1.0);
        let header = if bounds.height >= 110.0 { 28.0 } else { 19.0 };
        let (title, names, pending) = if canvas.is_narrow() { (0.0, 66.0, 0.0) } else { (170.0, 84.0, 90.0) };
        if title > 0.0 {
            canvas.title(point(bounds.left, bounds.top + 9.0), 15.0, "Each team's GPUs");
        }
        let key = [
            (Swatch::Bar(Color::Muted, BarStyle::Solid), "Working"),
            (Swatch::Bar(Color::Muted, BarStyle::Hatched), "Admitted, not running"),
            (Swatch::Line(Color::Ink, Dash::Solid), "Quota"),
        ];
        legend(canvas, Rect::new(bounds.left + title, bounds.top, bounds.width - title, 19.0), &key);
        let plot = Rect::between(
            bounds.left + names,
            bounds.top + header,
            bounds.right() - pending,
            bounds.bottom(),
        );
        // The scale changes in steps, so that the quotas stay in place.
        let most = self.0.iter().map(|team| team.quota.max(team.used)).fold(128.0, f64::max);
        let (unit, pitch) = (plot.width / ((most / 32.0).ceil() * 32.0), plot.height / self.0.len() as f64);
        for (index, team) in self.0.iter().enumerate() {
            let row = Rect::new(plot.left, plot.top + pitch * index as f64, plot.width, pitch)
                .inset(0.0, 0.14 * pitch);
            let y = row.center().y;
            canvas.label(
                "team",
                Label::start(bounds.left, y).size(size).bold(&capitalised(&team.name), Color::Ink),
            );
            if pending > 0.0 {
                // As in the metrics, an admitted job is pending until it runs.
                let admitted = team.holding.iter().filter(|job| job.state == JobState::Admitted).count();
                let text = format!("{} pending", team.pending.len() + admitted);
                canvas.label("pending", Label::end(bounds.right(), y).size(size).plain(&text, Color::Muted));
            }
            draw_team(canvas, team, row, unit);
        }
        StripPlaces { plot, ..StripPlaces::default() }
    }

    fn description(&self) -> String {
        self.0.iter().map(QueueRow::summary).collect::<Vec<_>>().join(" ")
    }
}

/// `unit` is the width of one GPU.
fn draw_team(canvas: &mut Canvas, team: &QueueRow, row: Rect, unit: f64) {
    let (color, size, y) = (Color::Account(team.color), canvas.font + 1.0, row.center().y);
    let part =
        |from: f64, to: f64| Rect::new(row.left + from * unit, row.top, (to - from) * unit, row.height);
    let inside =
        |rect: Rect| Label::middle(rect.center().x, y).size(size).shrinking().within(rect.inset(2.0, -3.0));
    let quota = part(0.0, team.quota);
    canvas.rect("quota", quota, 3.0).fill(Color::Muted, 0.1);
    Bar::new(part(0.0, team.working), color, BarStyle::Solid).draw(canvas, "working");
    Bar::new(part(team.working, team.used), color, BarStyle::Hatched).draw(canvas, "admitted");
    let own = inside(part(0.0, team.working.min(team.quota)));
    let texts = [
        format!("{:.0} working, quota {:.0}", team.working, team.quota),
        format!("{:.0} of {:.0}", team.working, team.quota),
    ];
    canvas.first_label(
        "working",
        texts.iter().map(|text| own.clone().bold(text, color.contrasting())).collect(),
    );

    let lent: f64 = team.lent.iter().map(|(_, gpus)| gpus).sum();
    if lent > 0.0 {
        let (rect, text) = (part(team.quota - lent, team.quota), format!("{lent:.0} lent"));
        Bar::new(rect, color, BarStyle::Planned).draw(canvas, "lent");
        let beside = Label::start(rect.right() + 8.0, y).size(size);
        canvas
            .first_label("lent", vec![inside(rect).bold(&text, Color::Ink), beside.bold(&text, Color::Ink)]);
    }
    if team.borrowed() > 0.0 {
        let (rect, text) = (part(team.quota, team.used), format!("{:.0} borrowed", team.borrowed()));
        canvas.rect("borrowed", rect, 2.0).stroke(Color::Warning, 2.5, 1.0);
        let beside = Label::start(rect.right() + 6.0, y).size(size).shrinking();
        let labels = vec![
            inside(part(team.quota, team.working)).bold(&text, color.contrasting()),
            beside.clone().bold(&text, Color::Warning),
            beside.bold(&format!("+{:.0}", team.borrowed()), Color::Warning),
            inside(rect).bold(&text, Color::Ink).halo(),
        ];
        canvas.first_label("borrowed", labels);
    }
    canvas.rect("limit", quota.inset(0.0, -1.0), 3.0).stroke(Color::Ink, 2.0, 1.0);
}
