//! The order in which jobs are served, or considered as victims: down the queue tree, choosing again after every job.

use std::cmp::{Ordering, Reverse};

use switchyard_model::{JobId, SharedSort};

use super::amount::{Amount, Resource, UNLIMITED};
use super::roster::{Rank, Ticket, Waiting};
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

/// What an action does with a pending job.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    /// The job isn't in line.
    Absent,
    /// The job only takes up its place.
    Placeholder,
    /// The action tries it.
    Wanted,
}

impl Role {
    /// Whether the job is wanted, or `None` if it isn't in line.
    fn is_wanted(self) -> Option<bool> {
        (self != Role::Absent).then_some(self == Role::Wanted)
    }
}

pub(super) type RoleOf<'a> = &'a dyn Fn(&Session<'_>, &Waiting) -> Role;

/// One queue's jobs and child queues in a `Line`.
#[derive(Default)]
struct Branch {
    /// A leaf's jobs with the next one last, and whether each is wanted or only takes up its place.
    tickets: Vec<(Ticket, bool)>,
    /// The groups of the backlog whose jobs are passed over until this leaf's next turn.
    parked: Vec<usize>,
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
    fn add_obstacles(&mut self, others: &[(Ticket, usize)]) {
        let room = Vec::with_capacity(2 * self.tickets.len() + 4);
        let wanted = std::mem::replace(&mut self.tickets, room);
        let mut others = others.iter().map(|(ticket, _)| ticket).peekable();
        for &(next, _) in wanted.iter().rev() {
            let mut previous: Option<Amount> = None;
            while let Some(other) = others.next_if(|other| other.rank < next.rank) {
                // A wanted job's ticket never has a later rank than its own entry, so it has been added by now.
                let is_wanted = || self.tickets.iter().rev().any(|(ticket, _)| ticket.job() == other.job());
                let Ticket { cost, .. } = *other;
                if previous.is_none_or(|previous| !cost.is_within(previous)) && !is_wanted() {
                    self.tickets.push((*other, false));
                    previous = Some(cost);
                }
            }
            others.next_if(|other| other.job() == next.job());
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
    /// The pending jobs, or `None` if none is wanted. A group has one job in line at a time, so the line has to be read with
    /// [`pop_backlog`](Self::pop_backlog). `is_final` promises that a job that isn't wanted now won't be later.
    pub(super) fn of_backlog(session: &Session<'_>, role: RoleOf<'_>, is_final: bool) -> Option<Line> {
        let tree = &*session.transaction.tree;
        let with_role = |first: Waiting| Some((first.ticket, role(session, &first).is_wanted()?));
        let mut firsts: Vec<(Ticket, bool)> = session.roster.waiting.firsts().filter_map(with_role).collect();
        firsts.iter().find(|(_, is_wanted)| *is_wanted)?;
        firsts.shared_sort_by_key(|(ticket, _)| Reverse((ticket.queue, ticket.rank)));
        let mut line = Line::new(tree, false);
        for (ticket, is_wanted) in firsts.extract_if(.., |(_, is_wanted)| *is_wanted || !is_final) {
            line.insert(tree, ticket, is_wanted);
        }
        for queue in line.contested(tree) {
            let own = firsts[firsts.partition_point(|(ticket, _)| ticket.queue > queue)..].iter();
            own.take_while(|(ticket, _)| ticket.queue == queue)
                .for_each(|&(ticket, _)| line.insert(tree, ticket, false));
        }
        Some(line)
    }

    /// Possible victims, worst first.
    pub(super) fn of_victims(tree: &QueueTree, tickets: &[Ticket]) -> Line {
        let mut line = Line::new(tree, true);
        tickets.iter().for_each(|&ticket| line.push(tree, ticket));
        line
    }

    /// The `wanted` jobs, in the order that they have in a line with all the pending jobs. Nothing may be pushed later.
    pub(super) fn among_pending(session: &Session<'_>, wanted: &[Ticket]) -> Line {
        let tree = &*session.transaction.tree;
        let mut line = Line::new(tree, false);
        wanted.iter().rev().for_each(|&ticket| line.push(tree, ticket));
        for queue in line.contested(tree) {
            let others = &session.roster.waiting.queues[queue];
            if tree[queue].children.is_empty() && line.competes_alone(tree, queue) {
                line.branches[queue].add_obstacles(others);
                continue;
            }
            let wanted_here: Vec<JobId> =
                line.branches[queue].tickets.iter().map(|(ticket, _)| ticket.job()).collect();
            for &(other, _) in others.iter().rev().filter(|(other, _)| !wanted_here.contains(&other.job())) {
                line.insert(tree, other, false);
            }
        }
        line
    }

    /// The queues in the subtrees that compete for the jobs in line. A queue's standing depends on its next job, so the
    /// other jobs there can change the order.
    fn contested(&self, tree: &QueueTree) -> Vec<QueueId> {
        let mut fork = self.root();
        while let [only] = self.branches[fork].children[..] {
            fork = only;
        }
        let (mut subtrees, mut queues) = (self.branches[fork].children.clone(), Vec::new());
        while let Some(queue) = subtrees.pop() {
            subtrees.extend(&tree[queue].children);
            queues.push(queue);
        }
        queues
    }

    /// Whether none of a queue's ancestors has a rival, so that only its own standing decides when it is served.
    fn competes_alone(&self, tree: &QueueTree, queue: QueueId) -> bool {
        let rivals =
            |above: QueueId| self.branches[tree[above].parent.unwrap_or(self.root())].children.len() - 1;
        tree.path(queue).skip(1).all(|above| !self.branches[above].is_empty() && rivals(above) == 0)
    }

    pub(super) fn push(&mut self, tree: &QueueTree, ticket: Ticket) {
        self.insert(tree, ticket, true);
    }

    pub(super) fn pop(&mut self, session: &Session<'_>) -> Option<Ticket> {
        loop {
            let (ticket, is_wanted) = self.choose(session)?;
            self.remove_first(&session.transaction.tree, ticket.queue);
            if is_wanted {
                return Some(ticket);
            }
        }
    }

    /// The next job that is still wanted.
    ///
    /// Once a job has been passed over, the rest of its group would follow the jobs before them at once, since their queue
    /// has already been served with that standing. So the group is parked until the queue's use may change.
    pub(super) fn pop_backlog(&mut self, session: &Session<'_>, role: RoleOf<'_>) -> Option<Waiting> {
        let (tree, backlog) = (&*session.transaction.tree, &session.roster.waiting);
        loop {
            let (ticket, is_wanted) = self.choose(session)?;
            let (job, group) = backlog.find(&ticket).unzip();
            let job = job.filter(|job| is_wanted && role(session, job) != Role::Placeholder);
            self.branches[ticket.queue].parked.extend(group.filter(|&group| backlog.groups[group].is_shared));
            if job.is_some() || !self.competes_alone(tree, ticket.queue) {
                self.unpark(ticket.queue, ticket.rank, session, role);
            }
            self.remove_first(tree, ticket.queue);
            if job.is_some() {
                return job;
            }
        }
    }

    /// Lines up the next job of each of a leaf's parked groups, behind the job with the rank `first`.
    fn unpark(&mut self, queue: QueueId, first: Rank, session: &Session<'_>, role: RoleOf<'_>) {
        while let Some(group) = self.branches[queue].parked.pop() {
            if let Some(next) = session.roster.waiting.groups[group].first_after(first)
                && let Some(is_wanted) = role(session, &next).is_wanted()
            {
                self.insert(&session.transaction.tree, next.ticket, is_wanted);
            }
        }
    }

    /// The job whose turn it is, unless no wanted job is left.
    fn choose(&mut self, session: &Session<'_>) -> Option<(Ticket, bool)> {
        if self.wanted == 0 {
            return None;
        }
        let mut queue = self.root();
        while let Some(child) = self.best_child(queue, session) {
            self.branches[queue].last_served = Some(child);
            queue = child;
        }
        self.branches[queue].tickets.last().copied()
    }

    fn remove_first(&mut self, tree: &QueueTree, leaf: QueueId) {
        let Some((ticket, is_wanted)) = self.branches[leaf].tickets.pop() else { return };
        self.branches[leaf].taken += ticket.cost;
        self.wanted -= usize::from(is_wanted);
        for queue in tree.path(leaf) {
            self.branches[queue].standing = None;
            if self.branches[queue].is_empty() {
                let parent = tree[queue].parent.unwrap_or(self.root());
                self.branches[parent].children.retain(|&child| child != queue);
            }
        }
    }

    /// Orders the queues as if `leaf` used this much more. The rule for changes between two turns applies here too.
    pub(super) fn assume(&mut self, tree: &QueueTree, leaf: QueueId, change: Amount) {
        tree.path(leaf).for_each(|queue| self.branches[queue].assumed += change);
    }

    /// A queue's use, including what is assumed.
    pub(super) fn used(&self, queue: QueueId, session: &Session<'_>) -> Amount {
        session.used(queue) + self.branches[queue].assumed
    }

    /// Catches up after an eviction, which changes other queues' use and the victims' next pods. Every job is wanted again.
    pub(super) fn refresh(&mut self, session: &Session<'_>, role: RoleOf<'_>) {
        for queue in 0..self.branches.len() {
            let branch = &mut self.branches[queue];
            branch.standing = None;
            for (ticket, is_wanted) in &mut branch.tickets {
                ticket.cost =
                    session.roster.waiting.find(ticket).map_or(ticket.cost, |(now, _)| now.ticket.cost);
                self.wanted += usize::from(!std::mem::replace(is_wanted, true));
            }
            if let Some(&(first, _)) = branch.tickets.last() {
                self.unpark(queue, first.rank, session, role);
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
