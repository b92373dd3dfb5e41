//! Draws each message as an arrow from its sender to its receiver, with a label that overlaps no other.

use switchyard_controls::intent::RaftIntent;
use switchyard_drawing::raft::{Grid, draw_route};
use switchyard_drawing::{Canvas, Color, Label, Rect, point};
use switchyard_exercises::raft_by_hand::{Selection, message_name};
use switchyard_model::SharedSort;
use switchyard_raft::{AppendOutcome, Body};

use super::{Places, RaftStage, Target};

/// With more messages than this, those on the same route share an arrow.
const MOST_SINGLE: usize = 6;
const MOST_ARROWS: usize = 8;
/// The distance between the positions that are tried for a label.
const PITCH: f64 = 9.0;

struct Route {
    /// The rows of its sender and its receiver.
    rows: [usize; 2],
    /// The positions of its messages in the network.
    messages: Vec<usize>,
}

/// The y coordinates of an arrow's ends, and the label through which it turns.
#[derive(Clone, Copy)]
struct Arrow {
    ends: [f64; 2],
    label: Rect,
}

impl Arrow {
    fn segments(&self) -> [Rect; 3] {
        let (x, [from, to]) = (self.label.center().x, self.ends);
        [
            Rect::between(x, from.min(to), x, from.max(to)),
            Rect::new(0.0, from, x, 0.0),
            Rect::new(0.0, to, x, 0.0),
        ]
        .map(|line| line.inset(-4.0, -3.0))
    }

    /// How much two arrows get in each other's way.
    fn conflict(&self, other: &Arrow) -> f64 {
        if self.label.inset(-4.0, -4.0).overlaps(&other.label) {
            return f64::INFINITY;
        }
        let (ours, theirs) = (self.segments(), other.segments());
        let hits =
            |lines: &[Rect], rect: &Rect| lines.iter().filter(|line| line.overlaps(rect)).count() as f64;
        100.0 * (hits(&ours, &other.label) + hits(&theirs, &self.label))
            + 300.0 * hits(&ours[..1], &theirs[0])
            + 40.0 * (hits(&ours, &theirs[0]) + hits(&theirs, &ours[0]))
    }
}

impl RaftStage {
    /// A message's name, and its route with its term.
    pub fn message_label(&self, position: usize) -> (&'static str, String) {
        let message = &self.group.in_flight[position];
        (
            message_name(message),
            format!(
                "{} to {}, term {}",
                self.group.names.short(message.from as usize),
                self.group.names.short(message.to as usize),
                message.term
            ),
        )
    }

    /// The routes of the oldest messages, shortest first.
    fn routes(&self) -> Vec<Route> {
        let (mut routes, stacks) = (Vec::<Route>::new(), self.group.in_flight.len() > MOST_SINGLE);
        for (position, message) in self.group.in_flight.iter().enumerate() {
            let rows = [message.from as usize, message.to as usize];
            match routes.iter_mut().find(|route| stacks && route.rows == rows) {
                Some(route) => route.messages.push(position),
                None => routes.push(Route { rows, messages: vec![position] }),
            }
        }
        routes.truncate(MOST_ARROWS);
        routes.shared_sort_by_key(|route| route.rows[0].abs_diff(route.rows[1]));
        routes
    }

    pub(super) fn draw_routes(&self, canvas: &mut Canvas, grid: &Grid) -> Places {
        let (routes, colors, face) = (self.routes(), self.term_colors(), grid.face(0));
        let x = face.right() + 5.0;
        let room =
            Rect::between(x + 18.0, face.top, canvas.bounds.right() - 2.0, canvas.bounds.bottom() - 2.0);
        let size = (room.height / 24.0).min(room.width / 20.0).clamp(14.0, 22.0).floor();
        let small = (0.9 * size).floor().max(14.0);
        let ways = routes
            .iter()
            .map(|route| canvas.text_width(&self.message_label(route.messages[0]).1, small, false));
        let width = ways.fold(canvas.text_width("AppendEntries ×2", size, true), f64::max);
        let label = Rect::new(0.0, 0.0, width + 6.0, 2.9 * size);
        let mut drawn: Vec<(&Route, Arrow)> = Vec::new();
        for (index, route) in routes.iter().enumerate() {
            let ends = route.rows.map(|row| port(&routes, index, row, grid.face(row)));
            drawn.extend(place(ends, label, room, &drawn).map(|arrow| (route, arrow)));
        }
        let selected = |route: &Route| {
            route.messages.iter().position(|position| self.selection == Some(Selection::Message(*position)))
        };
        let color = |route: &Route| match &self.group.in_flight[route.messages[0]] {
            _ if selected(route).is_some() => Color::Ink,
            message => match message.body {
                Body::Append { .. } => colors.of(message.term),
                Body::Vote { .. } | Body::PreVote { .. } => Color::Baseline,
                Body::VoteReply { granted: true, .. }
                | Body::PreVoteReply { granted: true, .. }
                | Body::AppendReply { outcome: AppendOutcome::Accepted { .. }, .. } => Color::Good,
                _ => Color::Failed,
            },
        };
        for (route, Arrow { ends: [from, to], label }) in &drawn {
            draw_route(
                canvas,
                (point(x, *from), point(x, *to)),
                label.center().x,
                color(route),
                if selected(route).is_some() { 3.5 } else { 2.25 },
            );
        }
        let mut places = Places { hidden: (0..self.group.in_flight.len()).collect(), ..Places::default() };
        for &(route, Arrow { label: rect, .. }) in &drawn {
            let (selected, color, count) = (selected(route), color(route), route.messages.len());
            let (name, way) = self.message_label(route.messages[selected.unwrap_or(0)]);
            let name = if count > 1 { format!("{name} +{}", count - 1) } else { name.to_owned() };
            let (fill, ink, faint) = if selected.is_some() {
                (Color::Ink, Color::Surface, Color::Surface)
            } else {
                (Color::Surface, color.readable(), Color::Muted)
            };
            canvas.rect("message", rect, 7.0).fill(fill, 1.0).stroke(color, 2.0, 1.0);
            let line = |offset: f64| Label::middle(rect.center().x, rect.center().y + offset * size);
            canvas.label("name", line(-0.55).size(size).bold(&name, ink));
            canvas.label("way", line(0.6).size(small).plain(&way, faint));
            // Each click on a stack selects its next message.
            let intent =
                RaftIntent::SelectMessage(route.messages[selected.map_or(0, |index| (index + 1) % count)]);
            places.messages.push(Target {
                rect,
                name: format!("{name}, {way}"),
                is_selected: selected.is_some(),
                intent,
            });
            places.hidden.retain(|position| !route.messages.contains(position));
        }
        places
    }
}

/// Where a route meets a server. Short routes get the ends nearest to their other server, so that the arrows nest.
fn port(routes: &[Route], index: usize, row: usize, face: Rect) -> f64 {
    let order = |index: usize| {
        if routes[index].rows.iter().all(|other| *other <= row) { index } else { usize::MAX - index }
    };
    let here = (0..routes.len()).filter(|other| routes[*other].rows.contains(&row));
    let above = here.clone().filter(|other| order(*other) < order(index)).count();
    face.top + face.height * (above as f64 + 0.5) / here.count() as f64
}

/// The arrow that is least in the way of the others, and otherwise closest to the servers.
fn place(ends: [f64; 2], label: Rect, room: Rect, others: &[(&Route, Arrow)]) -> Option<Arrow> {
    let (middle, reach) = (ends[0].midpoint(ends[1]), ((ends[0] - ends[1]).abs() / 2.0 / PITCH) as i32);
    let (mut best, mut least) = (None, f64::INFINITY);
    for column in 0..(room.width / PITCH) as i32 {
        for row in -reach..=reach {
            let label = Rect {
                left: room.left + PITCH * f64::from(column),
                top: middle + PITCH * f64::from(row) - label.height / 2.0,
                ..label
            };
            let arrow = Arrow { ends, label };
            let cost = f64::from(3 * column + row.abs())
                + others.iter().map(|(_, other)| arrow.conflict(other)).sum::<f64>();
            if cost < least && room.contains(&label) {
                (best, least) = (Some(arrow), cost);
            }
        }
    }
    best
}
