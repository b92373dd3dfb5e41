//! The jobs with pending pods. Those that are alike form a group, so a cycle needs only one look at a group that can't start.

use super::roster::{Rank, Ticket, Waiting};
use crate::tree::QueueId;

/// Pending jobs that differ only in their age.
#[derive(Clone, Debug)]
pub(super) struct Group {
    /// One job that is or was in the group.
    pub(super) sample: Waiting,
    /// In ascending order.
    pub(super) ranks: Vec<Rank>,
    /// Whether other jobs may join it.
    pub(super) is_shared: bool,
}

impl Group {
    pub(super) const fn member(&self, rank: Rank) -> Waiting {
        Waiting { ticket: Ticket { rank, ..self.sample.ticket }, ..self.sample }
    }

    pub(super) fn first(&self) -> Option<Waiting> {
        Some(self.member(*self.ranks.first()?))
    }

    pub(super) fn first_after(&self, rank: Rank) -> Option<Waiting> {
        Some(self.member(*self.ranks.get(self.ranks.partition_point(|&other| other <= rank))?))
    }
}

/// The pending jobs, by queue and by group.
#[derive(Clone, Debug, Default)]
pub(super) struct Backlog {
    /// Each queue's jobs in ascending rank, with the indexes of their groups.
    pub(super) queues: Vec<Vec<(Ticket, usize)>>,
    /// A group keeps its index for the whole cycle, so some are empty.
    pub(super) groups: Vec<Group>,
}

impl Backlog {
    /// Adds a job. `may_share` has to be false during a cycle, and for a job that could become a victim, so that no job
    /// changes its group while a [`Line`](super::job_order::Line) refers to it.
    pub(super) fn insert(&mut self, waiting: Waiting, may_share: bool) {
        let Ticket { rank, queue, .. } = waiting.ticket;
        let is_alike = |group: &Group| may_share && group.is_shared && group.member(rank) == waiting;
        let index = self.groups.iter().position(is_alike).unwrap_or_else(|| {
            // A line may still refer to a shared group that has become empty.
            let is_free = |group: &Group| group.ranks.is_empty() && (may_share || !group.is_shared);
            let group = Group { sample: waiting, ranks: Vec::new(), is_shared: may_share };
            if let Some(free) = self.groups.iter().position(is_free) {
                self.groups[free] = group;
                return free;
            }
            self.groups.push(group);
            self.groups.len() - 1
        });
        let (ranks, list) = (&mut self.groups[index].ranks, &mut self.queues[queue]);
        ranks.insert(ranks.partition_point(|&other| other < rank), rank);
        list.insert(list.partition_point(|(other, _)| other.rank < rank), (waiting.ticket, index));
    }

    pub(super) fn remove(&mut self, queue: QueueId, rank: Rank) {
        let list = &mut self.queues[queue];
        if let Ok(place) = list.binary_search_by_key(&rank, |(ticket, _)| ticket.rank) {
            let ranks = &mut self.groups[list.remove(place).1].ranks;
            ranks.remove(ranks.partition_point(|&other| other < rank));
        }
    }

    /// The job of a ticket and the index of its group, if it still has pending pods.
    pub(super) fn find(&self, ticket: &Ticket) -> Option<(Waiting, usize)> {
        let list = &self.queues[ticket.queue];
        let &(found, group) = match list.binary_search_by_key(&ticket.rank, |(ticket, _)| ticket.rank) {
            Ok(place) => &list[place],
            Err(_) => list.iter().find(|(other, _)| other.job() == ticket.job())?,
        };
        Some((self.groups[group].member(found.rank), group))
    }

    /// The first job of each group.
    pub(super) fn firsts(&self) -> impl Iterator<Item = Waiting> {
        self.groups.iter().filter_map(Group::first)
    }

    pub(super) fn all(&self) -> impl Iterator<Item = Waiting> {
        self.groups.iter().flat_map(|group| group.ranks.iter().map(|&rank| group.member(rank)))
    }
}
