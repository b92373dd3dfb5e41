//! Draws the replicas and their logs, with what the selected message would change.

use switchyard_actions::events::decisions::letter;
use switchyard_controls::intent::RaftIntent;
use switchyard_drawing::raft::{self, Diagram, Entry, Grid, Replica, Safety};
use switchyard_drawing::{Canvas, Color, Dash, Label, Rect, point};
use switchyard_exercises::raft_by_hand::{Member, Selection};
use switchyard_raft::{Body, Message, PeerId, Role, Term};

use super::RaftStage;
use crate::scenes::{StripChart, StripPlaces};

const NARROWEST_ENTRY: f64 = 19.0;

/// Something in the diagram that can be selected.
#[derive(Debug)]
pub struct Target {
    pub rect: Rect,
    pub name: String,
    pub is_selected: bool,
    pub intent: RaftIntent,
}

#[derive(Debug, Default)]
pub struct Places {
    pub replicas: Vec<Target>,
    pub messages: Vec<Target>,
    /// The positions of the messages that there was no room for.
    pub hidden: Vec<usize>,
}

/// The term that has each color.
pub(super) struct TermColors([Option<Term>; Color::TERMS as usize]);

impl TermColors {
    /// A term keeps its usual color unless another one has taken that.
    fn index(&self, term: Term) -> usize {
        let usual = (term % Color::TERMS) as usize;
        (usual..self.0.len())
            .chain(0..usual)
            .find(|index| self.0[*index].is_none_or(|owner| owner == term))
            .unwrap_or(usual)
    }

    pub(super) fn of(&self, term: Term) -> Color {
        Color::Term(self.index(term) as u64 + Color::TERMS)
    }
}

impl RaftStage {
    pub(super) fn term_colors(&self) -> TermColors {
        let mut colors = TermColors(Default::default());
        for term in self.group.members.iter().flat_map(Member::terms) {
            colors.0[colors.index(term)].get_or_insert(term);
        }
        colors
    }

    pub(super) fn role(&self, peer: PeerId) -> (raft::Role, &'static str) {
        let member = self.group.member(peer);
        let is_outdated =
            self.group.leader().is_some_and(|leader| self.group.member(leader).term() > member.term());
        match member.role() {
            None => (raft::Role::Down, "Down"),
            Some(Role::Leader) if is_outdated => (raft::Role::StaleLeader, "Old leader"),
            Some(Role::Leader) => (raft::Role::Leader, "Leader"),
            Some(Role::Candidate) => (raft::Role::Candidate, "Candidate"),
            Some(Role::PreCandidate) => (raft::Role::Candidate, "Timed out"),
            Some(Role::Follower) => (raft::Role::Follower, "Follower"),
        }
    }

    fn selected_message(&self) -> Option<&Message> {
        let Selection::Message(position) = self.selection? else { return None };
        self.group.in_flight.get(position)
    }

    /// The index of the receiver's entry that the selected message is compared with, or 0.
    fn compared_index(&self) -> usize {
        match self.selected_message() {
            Some(Message { body: Body::Append { prev_index, .. }, .. }) => *prev_index as usize,
            Some(Message { body: Body::Vote { .. } | Body::PreVote { .. }, to, .. }) => {
                self.group.member(*to).disk.entries.len()
            }
            _ => 0,
        }
    }

    /// Whether every link across the top of this row is cut.
    fn has_wall(&self, row: PeerId) -> bool {
        row > 0
            && (0..row)
                .all(|above| (row..self.group.peers().end).all(|below| self.group.is_cut(above, below)))
    }

    /// A note about a replica: its vote while the election is open, and the cut links that no wall shows.
    fn remark(&self, peer: PeerId, has_walls: bool) -> Option<(String, Color)> {
        let (group, member) = (&self.group, self.group.member(peer));
        let names =
            |peers: &[PeerId]| peers.iter().map(|peer| self.group.name(*peer)).collect::<Vec<_>>().join(", ");
        let is_open = |candidate: &PeerId| {
            (group.member(*candidate).role(), group.member(*candidate).term())
                == (Some(Role::Candidate), member.term())
        };
        let vote = match member.node.as_ref().map(switchyard_raft::RawNode::status) {
            Some(status) if status.granted == [peer] && status.role == Role::Candidate => {
                Some("Voted for itself".to_owned())
            }
            Some(status) if !status.granted.is_empty() => Some(format!(
                "{} from {}",
                if status.role == Role::Candidate { "Votes" } else { "Pre-votes" },
                names(&status.granted)
            )),
            _ => member
                .disk
                .hard_state
                .vote
                .filter(is_open)
                .map(|vote| format!("Voted for {}", self.group.name(vote))),
        };
        let is_walled = |other: PeerId| {
            has_walls && (peer.min(other) + 1..=peer.max(other)).any(|row| self.has_wall(row))
        };
        let cut: Vec<PeerId> =
            group.peers().filter(|other| group.is_cut(peer, *other) && !is_walled(*other)).collect();
        match vote {
            _ if cut.is_empty() => Some((vote?, Color::Baseline)),
            Some(vote) => Some((format!("{vote}. Cut off from {}", names(&cut)), Color::Failed)),
            None => Some((format!("Cut off from {}", names(&cut)), Color::Failed)),
        }
    }

    fn diagram(&self, shown: &std::ops::Range<usize>) -> Diagram {
        let colors = self.term_colors();
        let replica = |peer| {
            let (member, (role, name)) = (self.group.member(peer), self.role(peer));
            let entry = |position: usize| {
                let coming = || self.preview.as_ref()?.member(peer).disk.entries.get(position);
                let (term, safety) = match member.disk.entries.get(position) {
                    Some(entry) if entry.index <= member.commit() => (entry.term, Safety::Committed),
                    Some(entry) => (entry.term, Safety::Durable),
                    None => (coming()?.term, Safety::Volatile),
                };
                Some(Entry {
                    term: Some(term),
                    ..Entry::new(colors.of(term), member.node.is_some().then_some(safety), Vec::new())
                })
            };
            Replica {
                note: format!("Term {}", member.term()),
                timer: member.timer(),
                remark: self.remark(peer, true),
                log: shown.clone().map(entry).collect(),
                name: Some(self.group.names.short(peer as usize)),
                ..Replica::new(letter(peer), role, name)
            }
        };
        let peers: Vec<PeerId> = self.group.peers().collect();
        let sides = peers.chunk_by(|_, below| !self.has_wall(*below)).map(|side| raft::Group {
            replicas: side[0] as usize..side[0] as usize + side.len(),
            has_quorum: true,
            text: String::new(),
        });
        Diagram {
            replicas: self.group.peers().map(replica).collect(),
            first_index: shown.start as u64 + 1,
            groups: sides.collect(),
            messages: Vec::new(),
        }
    }

    /// Fills the canvas. The messages get this share of its width.
    pub fn draw_diagram(&self, canvas: &mut Canvas, message_share: f64) -> Places {
        let (bounds, rows) = (canvas.bounds.inset(3.0, 2.0), self.group.members.len());
        let stack = Rect { width: (1.0 - message_share) * bounds.width, ..bounds };
        let names = Grid::names_width(canvas, stack.height / rows as f64);
        let longest = self.group.members.iter().map(|member| member.disk.entries.len()).max().unwrap_or(0);
        let fitting = ((stack.width - names) / NARROWEST_ENTRY).max(1.0) as usize;
        let columns = longest.max(if stack.width < 400.0 { 6 } else { 8 }).min(fitting);
        let first =
            longest.saturating_sub(columns).min(self.compared_index().checked_sub(1).unwrap_or(usize::MAX));
        let (grid, shown) = (Grid::new(stack, names, rows, columns), first..first + columns);
        if let Some(Selection::Replica(peer)) = self.selection {
            canvas.rect("selection", grid.face(peer as usize).inset(-1.0, -1.0), 4.0).stroke(
                Color::Ink,
                2.5,
                1.0,
            );
        }
        self.diagram(&shown).draw_rows(canvas, &grid);
        self.draw_preview(canvas, &grid, &shown);
        let mut places = self.draw_routes(canvas, &grid);
        for peer in self.group.peers() {
            let (rect, is_selected) =
                (grid.face(peer as usize), self.selection == Some(Selection::Replica(peer)));
            places.replicas.push(Target {
                rect,
                name: format!("Replica {}", self.group.name(peer)),
                is_selected,
                intent: RaftIntent::SelectReplica(peer),
            });
        }
        places
    }

    fn draw_preview(&self, canvas: &mut Canvas, grid: &Grid, shown: &std::ops::Range<usize>) {
        let Some((message, after)) = self.selected_message().zip(self.preview.as_ref()) else { return };
        let (member, tile) = (self.group.member(message.to), |position| {
            grid.tile(message.to as usize, position - shown.start)
        });
        let erased = member.shared_with(after.member(message.to)).max(shown.start)
            ..member.disk.entries.len().min(shown.end);
        if !erased.is_empty() {
            let (first, last) = (tile(erased.start), tile(erased.end - 1));
            let rect = Rect::between(first.left, first.top, last.right(), last.bottom()).inset(-3.5, -4.5);
            canvas
                .rect("erased", rect, 5.0)
                .fill(Color::Failed, 0.16)
                .stroke(Color::Failed, 2.5, 1.0)
                .dash(Dash::Dashed);
        }
        if let Some(position) =
            self.compared_index().checked_sub(1).filter(|position| shown.contains(position))
        {
            let (x, y) = (tile(position).center().x, tile(position).bottom());
            canvas
                .line("compared", &[point(x, y - 1.0), point(x + 10.0, y + 13.0), point(x - 10.0, y + 13.0)])
                .fill(Color::Baseline, 1.0);
        }
    }
}

impl StripChart for RaftStage {
    fn draw(&self, canvas: &mut Canvas) -> StripPlaces {
        let places = self.draw_diagram(canvas, if self.group.in_flight.is_empty() { 0.0 } else { 0.38 });
        if !places.hidden.is_empty() {
            let label = Label::end(canvas.bounds.right(), canvas.bounds.top + 14.0).size(canvas.font);
            canvas
                .label("more", label.plain(&format!("{} more in flight", places.hidden.len()), Color::Muted));
        }
        StripPlaces::default()
    }

    fn description(&self) -> String {
        let replica = |peer| {
            let member = self.group.member(peer);
            let terms: Vec<String> = member.terms().iter().map(Term::to_string).collect();
            let log = if terms.is_empty() {
                "empty log".to_owned()
            } else {
                format!("log {}, {} committed", terms.join(" "), member.commit())
            };
            let remark = self.remark(peer, false).map(|(text, _)| format!(" {text}.")).unwrap_or_default();
            format!(
                "{}: {}, term {}, {log}.{remark}",
                self.group.name(peer),
                self.role(peer).1,
                member.term()
            )
        };
        self.group.peers().map(replica).collect::<Vec<_>>().join(" ")
    }
}
