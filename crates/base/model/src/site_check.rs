//! Validates a site file. It detects duplicate or undefined names, nodes that the cluster doesn't have, and times that
//! are out of order.

use std::sync::Arc;

use thiserror::Error;

use crate::{Association, Fleet, NodeId, Partition, SimTime, Site};

/// A problem in a site file, with its location.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{list}, entry {number} (\"{name}\"): {fault}")]
pub struct SiteProblem {
    list: &'static str,
    /// The position of the faulty entry in its list, starting at 1.
    number: usize,
    name: String,
    fault: Fault,
}

#[derive(Clone, Debug, PartialEq, Eq, Error)]
enum Fault {
    #[error("the name is missing; add one")]
    NoName,
    #[error("entry {first} has the same name; names must be unique")]
    Duplicate { first: usize },
    #[error("entry {first} is also the default; only one partition can be the default")]
    TwoDefaults { first: usize },
    #[error("node {node} does not exist; the cluster has nodes 0 to {last}")]
    NoSuchNode { node: NodeId, last: usize },
    #[error("the node list is empty; list some nodes, or omit \"nodes\" to give a partition all nodes")]
    NoNodes,
    #[error("default_time is longer than max_time, so jobs without a time limit could never run")]
    DefaultTime,
    #[error("it ends at {} s but starts at {} s; \"end\" must be after \"start\"", end.as_secs_f64(), start.as_secs_f64())]
    Backwards { start: SimTime, end: SimTime },
    #[error("it preempts \"{name}\", which is not listed under qos; add that QOS or remove the reference")]
    UnknownQos { name: Arc<str> },
    #[error("its parent \"{name}\" is not listed under associations; add that account or remove the parent")]
    UnknownParent { name: Arc<str> },
    #[error("the account is its own ancestor; correct its parent or the parent of an account above it")]
    Circle,
    #[error("only accounts can have a parent; set it on the account instead")]
    ParentOfUser,
}

/// Checks that a site is consistent and fits the cluster.
///
/// # Errors
/// The first problem, in the order of a site file.
pub fn check_site(site: &Site, fleet: &Fleet) -> Result<(), SiteProblem> {
    partitions(&site.partitions, fleet)?;
    let names: Vec<&str> = site.qos.iter().map(|qos| &*qos.name).collect();
    unique("qos", &names)?;
    for (index, qos) in site.qos.iter().enumerate() {
        let unknown = qos.preempt.iter().find(|name| !names.contains(&&***name));
        if let Some(name) = unknown {
            return fail("qos", index, &qos.name, Fault::UnknownQos { name: Arc::clone(name) });
        }
    }
    associations(&site.associations)?;
    let names: Vec<&str> = site.reservations.iter().map(|kept| &*kept.name).collect();
    unique("reservations", &names)?;
    for (index, kept) in site.reservations.iter().enumerate() {
        let fault = if kept.end <= kept.start {
            Some(Fault::Backwards { start: kept.start, end: kept.end })
        } else {
            nodes(&kept.nodes, fleet)
        };
        if let Some(fault) = fault {
            return fail("reservations", index, &kept.name, fault);
        }
    }
    Ok(())
}

fn partitions(partitions: &[Partition], fleet: &Fleet) -> Result<(), SiteProblem> {
    let names: Vec<&str> = partitions.iter().map(|partition| &*partition.name).collect();
    unique("partitions", &names)?;
    let mut default = None;
    for (index, partition) in partitions.iter().enumerate() {
        let longer = |time| partition.max_time.is_some_and(|most| time > most);
        let fault = match default {
            Some(first) if partition.default => Some(Fault::TwoDefaults { first }),
            _ if partition.default_time.is_some_and(longer) => Some(Fault::DefaultTime),
            _ => partition.nodes.as_deref().and_then(|all| nodes(all, fleet)),
        };
        if let Some(fault) = fault {
            return fail("partitions", index, &partition.name, fault);
        }
        default = default.or(partition.default.then_some(index + 1));
    }
    Ok(())
}

fn associations(all: &[Association]) -> Result<(), SiteProblem> {
    let account = |name: &Arc<str>| all.iter().find(|other| other.user.is_none() && other.account == *name);
    for (index, own) in all.iter().enumerate() {
        let name = match &own.user {
            Some(user) => format!("{user} in {}", own.account),
            None => own.account.to_string(),
        };
        let same = |other: &Association| other.account == own.account && other.user == own.user;
        let first = all.iter().position(same).filter(|first| *first < index);
        let fault = match (&own.parent, first) {
            _ if own.account.is_empty() => Some(Fault::NoName),
            (_, Some(first)) => Some(Fault::Duplicate { first: first + 1 }),
            (Some(_), None) if own.user.is_some() => Some(Fault::ParentOfUser),
            (Some(parent), None) if account(parent).is_none() => {
                Some(Fault::UnknownParent { name: Arc::clone(parent) })
            }
            _ => {
                // A chain of parents longer than the number of entries must be a cycle.
                let end = (0..all.len()).try_fold(own, |at, _| account(at.parent.as_ref()?));
                end.map(|_| Fault::Circle)
            }
        };
        if let Some(fault) = fault {
            return fail("associations", index, &name, fault);
        }
    }
    Ok(())
}

fn nodes(nodes: &[NodeId], fleet: &Fleet) -> Option<Fault> {
    let last = fleet.nodes().len().saturating_sub(1);
    let unknown = nodes.iter().find(|node| fleet.node(**node).is_none());
    match unknown {
        Some(&node) => Some(Fault::NoSuchNode { node, last }),
        None => nodes.is_empty().then_some(Fault::NoNodes),
    }
}

fn unique(list: &'static str, names: &[&str]) -> Result<(), SiteProblem> {
    for (index, name) in names.iter().enumerate() {
        if name.is_empty() {
            return fail(list, index, name, Fault::NoName);
        }
        if let Some(first) = names.iter().take(index).position(|other| other == name) {
            return fail(list, index, name, Fault::Duplicate { first: first + 1 });
        }
    }
    Ok(())
}

fn fail(list: &'static str, index: usize, name: &str, fault: Fault) -> Result<(), SiteProblem> {
    Err(SiteProblem { list, number: index + 1, name: name.to_owned(), fault })
}
