//! A replica as a circle with its letter, a ring for its election timer, and a crown or a cross.

use super::Entry;
use crate::canvas::SMALL_TEXT;
use crate::shape::Geometry;
use crate::{Canvas, Color, Dash, Label, Point, point};

/// What a replica is doing, which decides how it looks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "these are Raft's terms")]
pub enum Role {
    Leader,
    /// A leader that has lost its quorum.
    StaleLeader,
    Candidate,
    Follower,
    Down,
}

impl Role {
    pub(super) const fn color(self) -> Color {
        match self {
            Role::Leader | Role::StaleLeader => Color::Leader,
            Role::Candidate => Color::Baseline,
            Role::Follower => Color::Ink,
            Role::Down => Color::Failed,
        }
    }

    pub(super) const fn tag(self) -> &'static str {
        match self {
            Role::Candidate | Role::Follower => "follower",
            _ => self.color().name(),
        }
    }
}

/// One replica and the visible part of its log.
#[derive(Clone, Debug, PartialEq)]
#[allow(missing_docs, reason = "the names say it")]
pub struct Replica {
    pub letter: char,
    /// Up to three characters that rows show in place of its letter.
    pub name: Option<String>,
    pub role: Role,
    pub role_name: &'static str,
    /// A few words that follow its role, such as its term. It may be empty.
    pub note: String,
    /// What is left of its election timeout, from 0 to 1.
    pub timer: Option<f64>,
    /// What is special about it right now, such as its votes. Only rows show it.
    pub remark: Option<(String, Color)>,
    /// The visible log entries, with `None` where the replica has no entry.
    pub log: Vec<Option<Entry>>,
}

impl Replica {
    /// A replica with nothing but its role.
    pub const fn new(letter: char, role: Role, role_name: &'static str) -> Replica {
        Replica {
            letter,
            name: None,
            role,
            role_name,
            note: String::new(),
            timer: None,
            remark: None,
            log: Vec::new(),
        }
    }

    pub(super) fn key(&self, part: &str) -> String {
        format!("replica{}.{part}", self.letter)
    }

    /// Draws the replica as a circle with its timer ring. `radius` includes the ring.
    pub(super) fn draw_circle(&self, canvas: &mut Canvas, at: Point, radius: f64) {
        let (tag, width) = (self.role.tag(), (radius / 10.0).max(1.75));
        let (ring, ring_opacity, dash) = match self.role {
            Role::Leader => (Color::Now, 1.0, Dash::Solid),
            Role::StaleLeader => (Color::Now, 1.0, Dash::Dashed),
            Role::Down => (Color::Failed, 1.0, Dash::Dashed),
            Role::Candidate | Role::Follower => (Color::Muted, 0.18, Dash::Solid),
        };
        let (fill, opacity, ink) = match self.role {
            Role::Leader => (Color::Ink, 1.0, Color::Surface),
            Role::StaleLeader => (Color::Muted, 1.0, Color::Surface),
            Role::Follower => (Color::Muted, 0.1, Color::Ink),
            Role::Candidate | Role::Down => (self.role.color(), 0.15, self.role.color()),
        };
        canvas
            .circle(&self.key("ring"), at, radius)
            .fill(Color::Surface, 1.0)
            .stroke(ring, width, ring_opacity)
            .dash(dash)
            .tag(tag);
        canvas.circle(&self.key("circle"), at, 0.8 * radius).fill(fill, opacity).tag(tag);
        let letter = Label::middle(at.x, at.y).size(libm::round(0.6 * radius).max(SMALL_TEXT));
        canvas.label(&self.key("letter"), letter.bold(&self.letter.to_string(), ink).tag(tag));
        if let Some(left) = self.timer.filter(|left| *left > 0.002) {
            canvas
                .line(&self.key("timer"), &at.arc(radius, left))
                .stroke(Color::Ink, width, 1.0)
                .tag("follower timer");
        }
    }

    /// Draws its letter on the front of its server.
    pub(super) fn draw_badge(&self, canvas: &mut Canvas, at: Point, radius: f64) {
        let (color, width) = (self.role.color(), (radius / 6.5).max(1.75));
        let ring = canvas.circle(&self.key("ring"), at, radius);
        match self.role {
            Role::Leader => ring.fill(Color::Now, 1.0),
            Role::StaleLeader => ring.stroke(Color::Now, width, 1.0),
            Role::Down => ring.stroke(color, 1.75, 1.0),
            Role::Candidate | Role::Follower => ring.stroke(Color::Muted, width, 0.25),
        };
        if let Some(left) = self.timer.filter(|left| *left > 0.002) {
            canvas.line(&self.key("timer"), &at.arc(radius, left)).stroke(color, width, 1.0);
        }
        let name = self.name.clone().unwrap_or_else(|| self.letter.to_string());
        let scale = if name.chars().count() > 1 { 0.9 } else { 1.05 };
        let letter = Label::middle(at.x, at.y).size(libm::round(scale * radius).max(SMALL_TEXT));
        let ink = if self.role == Role::Leader { Color::OnTerm } else { color };
        canvas.label(&self.key("letter"), letter.bold(&name, ink));
    }

    /// Draws a leader's crown or a dead replica's cross, centered on `at`.
    pub(super) fn draw_mark(&self, canvas: &mut Canvas, at: Point, height: f64) {
        let fill = match self.role {
            Role::Leader => Color::Now,
            Role::StaleLeader => Color::Surface,
            Role::Down => {
                canvas.cross(&self.key("cross"), at, height / 3.0);
                return;
            }
            Role::Candidate | Role::Follower => return,
        };
        let place = |x: f64, y: f64| point(at.x + x * height, at.y + y * height);
        let tips = [(-0.7, -0.3), (-0.3, 0.0), (0.0, -0.5), (0.3, 0.0), (0.7, -0.3)];
        let crown = Geometry::Band(tips.map(|(x, y)| [place(x, y), place(0.8 * x, 0.5)]).into());
        canvas.add(&self.key("crown"), crown).fill(fill, 1.0).stroke(Color::Now, 1.5, 1.0).tag("leader");
    }
}
