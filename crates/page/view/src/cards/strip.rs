//! A job's progress along a time axis: saved work, checkpoints, lost work and restarts.

use switchyard_actions::words::{counted, day, minute, unit};
use switchyard_drawing::{Bar, BarStyle, Canvas, Color, Rect};
use switchyard_model::{JobId, SimDuration, SimTime};
use switchyard_sim::{StretchKind, World};

use crate::captions::{has_checkpoints, hours, hours_unit, whole_minutes};

/// The strip reaches at least this far into the future, unless the job ends before.
const LEAST_AHEAD: SimDuration = SimDuration::from_secs(1_800);

#[derive(Clone, Debug, PartialEq)]
pub struct StripCard {
    pub title: String,
    /// The metrics shown after the title.
    pub figures: String,
    pub color: u8,
    pub segments: Vec<Segment>,
    /// Where the present is, from 0 to 1.
    pub now: f32,
    /// The times at the left end, at the present, and at the right end.
    pub times: [String; 3],
}

#[derive(Clone, Debug, PartialEq)]
pub struct Segment {
    pub kind: StretchKind,
    /// The start of the stretch, as a fraction of the strip. `to` is its end.
    pub from: f32,
    pub to: f32,
    pub label: String,
}

/// How a stretch of a job with this color looks, in every chart.
pub const fn stretch_style(kind: StretchKind, job: Color) -> (Color, BarStyle) {
    match kind {
        StretchKind::Saved => (job, BarStyle::Solid),
        StretchKind::Unsaved => (job, BarStyle::Pale),
        StretchKind::Checkpoint => (Color::Ink, BarStyle::Solid),
        StretchKind::Restart => (Color::Muted, BarStyle::Solid),
        StretchKind::Lost => (Color::Failed, BarStyle::Hatched),
        StretchKind::Pending => (Color::Muted, BarStyle::Pale),
        _ => (job, BarStyle::Planned),
    }
}

pub fn draw_stretch(canvas: &mut Canvas, rect: Rect, kind: StretchKind, job: Color) {
    let (color, style) = stretch_style(kind, job);
    if style == BarStyle::Solid {
        canvas.rect("stretch", rect, 0.0).fill(color, 1.0);
    } else {
        Bar::new(rect, color, style).draw(canvas, "stretch");
    }
    if matches!(kind, StretchKind::Lost | StretchKind::Unsaved) {
        canvas.rect("edge", rect.inset(0.0, 0.5), 0.0).stroke(color, 1.0, 1.0);
    }
}

impl StripCard {
    /// There is a strip for a job that has lost work, and for every job where checkpoints are on.
    pub(super) fn of(world: &World, job: JobId, color: u8) -> Option<Self> {
        let name = world.names().job_title(job);
        let (strip, now) = (world.progress_strip(job)?, world.now());
        let has_checkpoints = strip.checkpoints > 0 || has_checkpoints(world);
        let restarts = strip.stretches.iter().filter(|stretch| stretch.kind == StretchKind::Restart);
        let restart_secs: f64 =
            restarts.map(|stretch| stretch.until.min(now).since(stretch.from).as_secs_f64()).sum();
        let lost = strip.lost.as_hours_f64() + f64::from(strip.units) * restart_secs / 3_600.0;
        let start = strip.stretches.iter().find(|stretch| stretch.kind != StretchKind::Pending)?.from;
        if !has_checkpoints && lost <= 0.0 {
            return None;
        }
        // The past matters more, so the expected remainder is cut short.
        let ahead = SimDuration::from_micros(now.since(start).as_micros() / 3).max(LEAST_AHEAD);
        let end = strip.stretches.last()?.until.min(now + ahead);
        let whole = end.since(start).as_secs_f64().max(1.0);
        let place = |at: SimTime| (at.min(end).since(start).as_secs_f64() / whole) as f32;
        let shown = strip.stretches.iter().filter(|stretch| stretch.until > start && stretch.from < end);
        let segments = shown.map(|stretch| {
            let length = whole_minutes(stretch.until.since(stretch.from));
            let label = match stretch.kind {
                StretchKind::Saved => format!("{length} saved"),
                StretchKind::Unsaved => format!("{length} unsaved"),
                StretchKind::Lost => format!("{length} lost"),
                StretchKind::Checkpoint => "Checkpoint".to_owned(),
                StretchKind::Restart => "Restart".to_owned(),
                StretchKind::Pending => "Pending".to_owned(),
                _ => format!("Ends at {}", minute(stretch.until, now)),
            };
            Segment { kind: stretch.kind, from: place(stretch.from), to: place(stretch.until), label }
        });
        let is_stuck = world.interruptions().any(|one| one.job == job && one.ended.is_none());
        let title = if lost > 0.0 {
            format!(
                "{name} lost {} {} in {}",
                hours(lost),
                hours_unit(world, lost),
                counted((strip.interruptions + u32::from(is_stuck)).max(1).into(), "interruption")
            )
        } else {
            format!("{name} has written {}", counted(strip.checkpoints.into(), "checkpoint"))
        };
        let mut figures = counted(strip.units.into(), unit(world.fleet()));
        match strip.ettr {
            Some(ettr) if has_checkpoints => {
                figures += &format!(", productive for {:.0}% of its runtime", 100.0 * ettr);
            }
            _ if !has_checkpoints => figures += ", no checkpoints",
            _ => {}
        }
        // On a strip that reaches beyond the first day, every time names its day.
        let time =
            |at| if day(end) > 1 { format!("day {}, {}", day(at), minute(at, at)) } else { minute(at, at) };
        let times = [time(start), format!("Now {}", time(now)), time(end)];
        Some(StripCard { title, figures, color, segments: segments.collect(), now: place(now), times })
    }
}
