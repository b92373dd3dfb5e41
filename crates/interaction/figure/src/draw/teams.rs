//! A bar for each team's usage, which explains a job's place in the queue under fair share.

use switchyard_drawing::{Canvas, Color, Label, Rect};
use switchyard_sim::World;

use super::Scene;
use crate::outlook::{attempts, placement};

const TITLE: &str = "GPU-hours used by each team";
/// The narrowest column, and the lowest canvas, that leave room for the bars.
const MIN_SIZE: (f64, f64) = (80.0, 200.0);

pub(super) struct Teams<'a> {
    /// Each team's name and its GPU-hours so far.
    used: Vec<(&'a str, f64)>,
    /// A full bar, which is the most that any team has used by the end.
    most: f64,
    yours: Option<&'a str>,
}

impl<'a> Teams<'a> {
    pub(super) const HEIGHT: f64 = 54.0;

    /// Each team's usage, or `None` unless there are several teams and their bars fit.
    pub(super) fn of(scene: &Scene<'a>, canvas: &Canvas) -> Option<Self> {
        let end = &scene.outlook.own.world;
        let (totals, so_far) = (usage(end), usage(scene.world));
        let most = totals.iter().map(|(_, hours)| *hours).fold(0.0, f64::max);
        let hours = |team| so_far.iter().find(|(name, _)| *name == team).map_or(0.0, |(_, hours)| *hours);
        let used: Vec<_> = totals.iter().map(|(team, _)| (*team, hours(*team))).collect();
        let yours =
            scene.names.yours.and_then(|job| end.cluster_state().job(job)).map(|job| &*job.spec.account);
        let fits =
            canvas.bounds.width >= MIN_SIZE.0 * used.len() as f64 && canvas.bounds.height >= MIN_SIZE.1;
        (used.len() > 1 && most > 0.0 && fits).then_some(Teams { used, most, yours })
    }

    /// Draws the usage bars along the bottom of the canvas, and returns a text description of them.
    pub(super) fn draw(&self, canvas: &mut Canvas) -> String {
        let (top, pitch) =
            (canvas.bounds.height - Self::HEIGHT, canvas.bounds.width / self.used.len() as f64);
        canvas.label("teams", Label::start(0.0, top + 14.0).size(canvas.font).bold(TITLE, Color::Muted));
        let mut words = Vec::new();
        for (index, &(team, hours)) in self.used.iter().enumerate() {
            let is_yours = self.yours == Some(team);
            let (name, color) = if is_yours { ("your team", Color::Yours) } else { (team, Color::Running) };
            let (key, value) = (format!("team{index}"), format!("{hours:.0} "));
            let track = Rect::new(pitch * index as f64, top + 42.0, pitch - 10.0, 6.0);
            let bar = Rect { width: track.width * (hours / self.most).min(1.0), ..track };
            canvas.rect(&format!("{key}.track"), track, 3.0).fill(Color::Muted, 0.15);
            canvas.rect(&format!("{key}.bar"), bar, 3.0).fill(color, 1.0).tag(color.name());
            let short = canvas.shortened(
                name,
                canvas.font,
                false,
                track.width - canvas.text_width(&value, canvas.font, true),
            );
            let label = Label::start(track.left, top + 32.0).size(canvas.font).tag(color.name());
            canvas.label(&key, label.bold(&value, color).plain(&short, color));
            words.push(format!("{value}by {name}"));
        }
        format!(" {TITLE}: {}.", words.join(", "))
    }
}

/// Each team's GPU-hours, in the order in which the teams first ran a job.
fn usage(world: &World) -> Vec<(&str, f64)> {
    let mut teams: Vec<(&str, f64)> = Vec::new();
    for attempt in attempts(world) {
        let Some((job, placement)) = world.cluster_state().job(attempt.job).zip(placement(world, attempt))
        else {
            continue;
        };
        let secs = attempt.until.unwrap_or(world.now()).since(attempt.from).as_secs_f64();
        let hours = f64::from(placement.total().gpus) * secs / 3_600.0;
        match teams.iter_mut().find(|(name, _)| **name == *job.spec.account) {
            Some((_, total)) => *total += hours,
            None => teams.push((&job.spec.account, hours)),
        }
    }
    teams
}
