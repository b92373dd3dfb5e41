//! The order in which jobs are served, or considered as victims: down the queue tree, choosing again after every job.

use std::cmp::{Ordering, Reverse};

use switchyard_model::JobId;

use super::amount::{Amount, Resource, UNLIMITED};
use super::roster::{Ticket, Waiting};
use super::session::Session;
use crate::tree::{QueueId, QueueTree};

/// The ratio of a queue that is allowed none of a resource is its use times this.
const NO_SHARE_PENALTY: f64 = 1000.0;

/// How a queue compares with its siblings. The first difference decides, and the lowest is served first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Standing {
    is_over_share: bool,
    would_exceed_quota: bool,
    priority: Reverse<i32>,
    would_use_forbidden: bool,
    /// The queue's usage ratio after its next job, as the bits of a positive float, which sort as the number does.
    ratio_after: u64,
    ratio_before: u64,
}

/// One queue's jobs and child queues in a `Line`.
#[derive(Default)]
struct Branch {
    /// A leaf's jobs with the next one last, and whether each is wanted or only takes up its place.
    tickets: Vec<(Ticket, bool)>,
    /// The children that have jobs in line.
    children: Vec<QueueId>,
    last_served: Option<QueueId>,
    /// What a leaf has given up as possible victims so far.
    taken: Amount,
    /// What a dry run adds to the queue's use.
    assumed: Amount,
    standing: Option<Standing>,
}

impl Branch {
    const fn is_empty(&self) -> bool {
        self.tickets.is_empty() && self.children.is_empty()
    }

    /// Adds the other jobs that can hold up the wanted ones, in a leaf that competes on its own. A job that is no larger
    /// than the one before it would follow that one at once, and jobs after the last wanted one hold up nothing.
    fn add_obstacles(&mut self, others: &[Waiting], is_in_line: &dyn Fn(&Waiting) -> bool) {
        let room = Vec::with_capacity(2 * self.tickets.len() + 4);
        let wanted = std::mem::replace(&mut self.tickets, room);
        let mut others = others.iter().peekable();
        for &(next, _) in wanted.iter().rev() {
            let mut previous: Option<Amount> = None;
            while let Some(other) = others.next_if(|other| other.ticket.rank < next.rank) {
                // A wanted job's ticket never has a later rank than its own entry, so it has been added by now.
                let is_wanted =
                    || self.tickets.iter().rev().any(|(ticket, _)| ticket.job() == other.ticket.job());
                let Ticket { cost, .. } = other.ticket;
                if previous.is_none_or(|previous| !cost.is_within(previous))
                    && is_in_line(other)
                    && !is_wanted()
                {
                    self.tickets.push((other.ticket, false));
                    previous = Some(cost);
                }
            }
            others.next_if(|other| other.ticket.job() == next.job());
            self.tickets.push((next, true));
        }
        self.tickets.reverse();
    }
}

/// Jobs waiting for their turn. Between two turns, only the use of the last job's queues may change, unless the caller
/// calls [`refresh`](Self::refresh).
pub(super) struct Line {
    /// One per queue, and a last one whose children are the top queues.
    branches: Vec<Branch>,
    is_reversed: bool,
    wanted: usize,
}

impl Line {
    /// Pending jobs, best first. This is fastest if each queue's jobs come in ascending rank.
    pub(super) fn of_pending(tree: &QueueTree, tickets: &[Ticket]) -> Line {
        let mut line = Line::new(tree, false);
        tickets.iter().rev().for_each(|&ticket| line.push(tree, ticket));
        line
    }

    /// Possible victims, worst first.
    pub(super) fn of_victims(tree: &QueueTree, tickets: &[Ticket]) -> Line {
        let mut line = Line::new(tree, true);
        tickets.iter().for_each(|&ticket| line.push(tree, ticket));
        line
    }

    /// The `wanted` jobs, in the order that they have in a line with all the pending jobs that `is_in_line` accepts.
    ///
    /// The other jobs are never returned, but a queue's standing depends on its next job, so they can change the order.
    /// That is only possible in the subtrees that compete for a wanted job, so the rest are left out.
    /// `is_complete` promises that nothing will be pushed later, which lets it leave out more.
    pub(super) fn among_pending(
        session: &Session<'_>,
        wanted: &[Ticket],
        is_in_line: &dyn Fn(&Waiting) -> bool,
        is_complete: bool,
    ) -> Line {
        let tree = &*session.transaction.tree;
        let mut line = Line::of_pending(tree, wanted);
        let mut fork = line.root();
        while let [only] = line.branches[fork].children[..] {
            fork = only;
        }
        let mut subtrees = line.branches[fork].children.clone();
        while let Some(queue) = subtrees.pop() {
            subtrees.extend(&tree[queue].children);
            let others = &session.roster.waiting[queue];
            if is_complete
                && tree[queue].parent.unwrap_or(line.root()) == fork
                && tree[queue].children.is_empty()
            {
                line.branches[queue].add_obstacles(others, is_in_line);
                continue;
            }
            let wanted_here: Vec<JobId> =
                line.branches[queue].tickets.iter().map(|(ticket, _)| ticket.job()).collect();
            for waiting in others.iter().rev() {
                if is_in_line(waiting) && !wanted_here.contains(&waiting.ticket.job()) {
                    line.insert(tree, waiting.ticket, false);
                }
            }
        }
        line
    }

    pub(super) fn push(&mut self, tree: &QueueTree, ticket: Ticket) {
        self.insert(tree, ticket, true);
    }

    pub(super) fn pop(&mut self, session: &Session<'_>) -> Option<Ticket> {
        while self.wanted > 0 {
            let mut queue = self.root();
            while let Some(child) = self.best_child(queue, session) {
                self.branches[queue].last_served = Some(child);
                queue = child;
            }
            let (ticket, is_wanted) = self.branches[queue].tickets.pop()?;
            self.branches[queue].taken += ticket.cost;
            let tree = &session.transaction.tree;
            for queue in tree.path(queue) {
                self.branches[queue].standing = None;
                if self.branches[queue].is_empty() {
                    let parent = tree[queue].parent.unwrap_or(self.root());
                    self.branches[parent].children.retain(|&child| child != queue);
                }
            }
            if is_wanted {
                self.wanted -= 1;
                return Some(ticket);
            }
        }
        None
    }

    /// Orders the queues as if `leaf` used this much more. The rule for changes between two turns applies here too.
    pub(super) fn assume(&mut self, tree: &QueueTree, leaf: QueueId, change: Amount) {
        tree.path(leaf).for_each(|queue| self.branches[queue].assumed += change);
    }

    /// A queue's use, including what is assumed.
    pub(super) fn used(&self, queue: QueueId, session: &Session<'_>) -> Amount {
        session.used(queue) + self.branches[queue].assumed
    }

    /// Catches up after an eviction, which changes other queues' use and the victims' next pods.
    pub(super) fn refresh(&mut self, session: &Session<'_>) {
        for branch in &mut self.branches {
            branch.standing = None;
            for (ticket, _) in &mut branch.tickets {
                ticket.cost = session.roster.find_waiting(ticket).map_or(ticket.cost, |now| now.ticket.cost);
            }
        }
    }

    fn new(tree: &QueueTree, is_reversed: bool) -> Line {
        let branches = std::iter::repeat_with(Branch::default).take(tree.len() + 1).collect();
        Line { branches, is_reversed, wanted: 0 }
    }

    const fn root(&self) -> usize {
        self.branches.len() - 1
    }

    fn insert(&mut self, tree: &QueueTree, ticket: Ticket, is_wanted: bool) {
        if !tree[ticket.queue].children.is_empty() {
            return;
        }
        let mut was_empty = self.branches[ticket.queue].is_empty();
        for queue in tree.path(ticket.queue) {
            self.branches[queue].standing = None;
            if was_empty {
                let parent = tree[queue].parent.unwrap_or(self.root());
                was_empty = self.branches[parent].is_empty();
                self.branches[parent].children.push(queue);
            }
        }
        let is_later = |(other, _): &(Ticket, bool)| (other.rank > ticket.rank) != self.is_reversed;
        let tickets = &mut self.branches[ticket.queue].tickets;
        let place = if tickets.last().is_none_or(is_later) {
            tickets.len()
        } else {
            tickets.partition_point(is_later)
        };
        tickets.insert(place, (ticket, is_wanted));
        self.wanted += usize::from(is_wanted);
    }

    fn best_child(&mut self, parent: usize, session: &Session<'_>) -> Option<QueueId> {
        let count = self.branches[parent].children.len();
        let mut best = *self.branches[parent].children.first()?;
        if count > 1 {
            let mut best_standing = self.standing(best, session);
            for place in 1..count {
                let child = self.branches[parent].children[place];
                let standing = self.standing(child, session);
                let order = standing.cmp(&best_standing).then_with(|| break_tie(child, best, session));
                if order.is_lt() != self.is_reversed {
                    (best, best_standing) = (child, standing);
                }
            }
        }
        Some(best)
    }

    #[inline]
    fn standing(&mut self, queue: QueueId, session: &Session<'_>) -> Standing {
        self.branches[queue].standing.unwrap_or_else(|| self.find_standing(queue, session))
    }

    fn find_standing(&mut self, queue: QueueId, session: &Session<'_>) -> Standing {
        let leaf = self.next_leaf(queue, session);
        let leaf = &self.branches[leaf];
        let next = leaf.tickets.last().map(|(ticket, _)| ticket.cost).unwrap_or_default();
        let (spec, share, used) =
            (&session.rules.queues[queue], session.shares[queue], self.used(queue, session));
        let (with_next, after) =
            if self.is_reversed { (used, used - leaf.taken - next) } else { (used + next, used + next) };
        let ratio = |amount| ratio(amount, share.allowed, session.nodes.total).to_bits();
        let standing = Standing {
            is_over_share: Resource::ALL.iter().all(|&resource| used[resource] > share.fair[resource]),
            would_exceed_quota: !with_next.is_within(spec.quota),
            priority: Reverse(spec.priority),
            would_use_forbidden: Resource::ALL
                .iter()
                .any(|&resource| share.allowed[resource] == 0 && with_next[resource] > 0),
            ratio_after: ratio(after),
            ratio_before: ratio(used),
        };
        self.branches[queue].standing = Some(standing);
        standing
    }

    /// The leaf with a queue's next job. A parent stays with the child that it served last for as long as that has jobs.
    fn next_leaf(&mut self, mut queue: QueueId, session: &Session<'_>) -> QueueId {
        loop {
            let last = self.branches[queue].last_served.filter(|&child| !self.branches[child].is_empty());
            match last.or_else(|| self.best_child(queue, session)) {
                Some(child) => queue = child,
                None => return queue,
            }
        }
    }
}

/// The smaller allowed amount goes first, and then the older queue.
fn break_tie(one: QueueId, other: QueueId, session: &Session<'_>) -> Ordering {
    let (mine, theirs) = (session.shares[one].allowed, session.shares[other].allowed);
    theirs.is_within(mine).cmp(&mine.is_within(theirs)).then(one.cmp(&other))
}

/// The largest `used / allowed` of the three resources.
fn ratio(used: Amount, allowed: Amount, total: Amount) -> f64 {
    let of = |resource: Resource| {
        let used = used[resource] as f64;
        match if allowed[resource] == UNLIMITED { total } else { allowed }[resource] {
            0 => used / resource.unit() * NO_SHARE_PENALTY,
            bound => used / bound as f64,
        }
    };
    Resource::ALL.into_iter().filter(|&resource| used[resource] > 0).map(of).fold(0.0, f64::max)
}
