//! The replicas in a row, with messages arching above them and optionally their logs below.

use egui::{Align2, Pos2, Rect, Stroke, Vec2, pos2, vec2};
use switchyard_actions::mark::Mark;
use switchyard_raft::Role;
use switchyard_view::diagram::log::ENTRIES;
use switchyard_view::diagram::replicas::{ReplicaView, ReplicasView};

use super::log::entry_ui;
use super::pen::{Pen, Style, at_most, label};
use crate::control::{take_bottom, take_top};

pub(super) fn replicas_ui(pen: &Pen<'_>, rect: Rect, view: &ReplicasView) {
    let tallest = if view.log.is_some() {
        560.0
    } else if pen.is_wide {
        420.0
    } else {
        300.0
    };
    let mut rect = at_most(rect, tallest);
    let is_low = rect.height() < 200.0;
    if !is_low {
        pen.note(take_bottom(&mut rect, pen.line() + 6.0), Align2::CENTER_BOTTOM, &view.jobs);
    }
    let (whole, width) = (rect, rect.width() / view.replicas.len().max(1) as f32);
    let columns = |row: Rect, from: usize, to: usize| {
        Rect::from_x_y_ranges(
            row.left() + from as f32 * width..=row.left() + to as f32 * width,
            row.y_range(),
        )
    };
    let header = take_top(&mut rect, pen.line());
    for group in &view.groups {
        let room = columns(header, group.replicas.start, group.replicas.end);
        pen.text(
            room.shrink2(vec2(6.0, 0.0)),
            Align2::CENTER_CENTER,
            &group.text,
            if group.has_quorum { pen.colors.ok } else { pen.colors.bad },
        );
        if group.replicas.start > 0 {
            pen.wall(room.left(), whole.y_range());
        }
    }
    if let Some(log) = &view.log {
        let height = 0.48 * rect.height();
        let logs = take_bottom(&mut rect, height);
        for (index, row) in log.rows.iter().enumerate() {
            let mut column = columns(logs, index, index + 1).shrink2(vec2((0.1 * width).max(6.0), 0.0));
            for entry in &row.entries {
                let cell = take_top(&mut column, logs.height() / ENTRIES as f32).shrink2(vec2(0.0, 2.0));
                entry.iter().for_each(|entry| entry_ui(pen.ui, cell, entry, pen.is_wide));
            }
        }
    }
    let lines = if view.log.is_some() || is_low { 2.0 } else { 3.6 };
    let height = (lines * pen.line()).min(0.6 * rect.height());
    let words = take_bottom(&mut rect, height);
    let radius = (0.3 * width).min(0.28 * rect.height()).min(48.0);
    let center =
        |index: usize| pos2(columns(rect, index, index + 1).center().x, rect.bottom() - 1.3 * radius);
    for message in &view.messages {
        let [from, to] = [message.from, message.to].map(|index| center(index) - vec2(0.0, 1.2 * radius));
        let lift = (from.y - rect.top()) * (0.3 + 0.7 * (to.x - from.x).abs() / rect.width());
        let at = |along: f32| from.lerp(to, along) - vec2(0.0, 4.0 * lift * along * (1.0 - along));
        let color = if message.is_vote { pen.colors.info } else { pen.colors.muted };
        pen.painter.line(
            (0..=16u8).map(|step| at(f32::from(step) / 16.0)).collect(),
            Stroke::new(1.2, color.gamma_multiply(0.6)),
        );
        pen.arrow(at(0.93), to, color.gamma_multiply(0.6));
        pen.painter.circle_filled(at(message.progress), 5.0, color);
    }
    for (index, replica) in view.replicas.iter().enumerate() {
        replica_ui(
            pen,
            center(index),
            radius,
            columns(words, index, index + 1).shrink2(vec2(2.0, 0.0)),
            replica,
        );
    }
}

fn replica_ui(pen: &Pen<'_>, center: Pos2, radius: f32, mut words: Rect, replica: &ReplicaView) {
    let (color, ink, mark) = match replica.role {
        None => (pen.colors.bad, pen.colors.bad, Some(Mark::Cross)),
        Some(Role::Leader) => (pen.colors.accent, pen.colors.leader_text, Some(Mark::Crown)),
        Some(Role::Follower) => (pen.colors.faint, pen.colors.text, None),
        Some(Role::PreCandidate | Role::Candidate) => (pen.colors.info, pen.colors.info, None),
    };
    pen.painter.circle(
        center,
        radius,
        pen.colors.backdrop.lerp_to_gamma(color, 0.25),
        Stroke::new(1.5, color),
    );
    if let Some(timer) = replica.timer {
        pen.ring(center, 1.16 * radius, timer, Stroke::new((radius / 9.0).max(2.0), pen.colors.text));
    }
    if let Some(mark) = mark {
        pen.fill(
            Rect::from_center_size(center - vec2(0.0, 1.4 * radius), Vec2::splat(0.7 * radius)),
            Style::Mark(mark),
        );
    }
    let inside = Rect::from_center_size(center, Vec2::splat(2.0 * radius));
    label(
        pen.painter,
        inside,
        Align2::CENTER_CENTER,
        &[&replica.letter.to_string()],
        (0.8 * radius).max(12.0),
        pen.colors.text,
    );
    let line = pen.line().min(words.height() / 2.0).max(13.0);
    pen.text(take_top(&mut words, line), Align2::CENTER_CENTER, replica.role_name, ink);
    if replica.role.is_some() && words.height() >= 12.0 {
        pen.note(take_top(&mut words, line), Align2::CENTER_CENTER, &format!("Term {}", replica.term));
    }
    let Some((has, needed, text)) = replica.tally.as_ref().filter(|_| words.height() >= 1.5 * line) else {
        return;
    };
    let boxes = take_top(&mut words, 0.6 * line);
    for vote in 0..*needed {
        let at = boxes.center() + vec2((vote as f32 - (*needed - 1) as f32 / 2.0) * 0.7 * line, 1.0);
        pen.frame(
            Rect::from_center_size(at, Vec2::splat(0.55 * line)),
            ink,
            if vote < *has { 1.0 } else { 0.0 },
        );
    }
    label(pen.painter, words, Align2::CENTER_CENTER, &[text, &format!("{has} of {needed}")], pen.size, ink);
}
