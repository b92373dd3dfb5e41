//! The switches of a `topology.conf` as a tree: what is above each of them.

use std::collections::BTreeMap;

use super::error::SlurmConfError;
use super::notes::{Notes, some};
use super::topology::Switch;

/// What is above a switch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Top {
    /// The switch right above it.
    pub(super) parent: Option<usize>,
    /// The root of its tree, which is the switch itself if it has no parent.
    pub(super) root: usize,
    /// How many levels there are from here up, this one included.
    pub(super) levels: u32,
}

/// What is above each switch, in the order of the file.
///
/// A switch below several others (two spines of a fat tree) belongs to the first.
pub(super) fn tops(switches: &[Switch], notes: &mut Notes) -> Result<Vec<Top>, SlurmConfError> {
    let mut by_name: BTreeMap<&str, usize> = BTreeMap::new();
    for (place, switch) in switches.iter().enumerate() {
        if let Some(first) = by_name.insert(&switch.name, place).and_then(|first| switches.get(first)) {
            let (at, name) = (switch.at.clone(), switch.name.to_string());
            return Err(SlurmConfError::SwitchTwice { at, switch: name, first: first.at.clone() });
        }
    }
    let mut parents = vec![None; switches.len()];
    for (place, switch) in switches.iter().enumerate() {
        let mut taken: Vec<&str> = Vec::new();
        for name in &switch.switches {
            let child = by_name.get(name.as_str()).and_then(|&child| parents.get_mut(child));
            match child {
                None => {
                    let (at, switch) = (switch.at.clone(), name.clone());
                    return Err(SlurmConfError::NoSuchSwitch { at, switch });
                }
                Some(Some(_)) => taken.push(name),
                Some(parent) => *parent = Some(place),
            }
        }
        if !taken.is_empty() {
            let said =
                format!("{}: already connected to another switch, which takes precedence.", some(&taken));
            notes.add(&switch.at, said);
        }
    }
    climb(switches, &parents)
}

/// Finds each switch's root and depth, and rejects cycles.
fn climb(switches: &[Switch], parents: &[Option<usize>]) -> Result<Vec<Top>, SlurmConfError> {
    let mut tops: Vec<Option<Top>> = vec![None; switches.len()];
    let mut on_the_way = vec![false; switches.len()];
    for start in 0..switches.len() {
        let mut way = Vec::new();
        let mut here = Some(start);
        while let Some(at) = here.filter(|&at| tops[at].is_none()) {
            if std::mem::replace(&mut on_the_way[at], true) {
                let Switch { at, name, .. } = &switches[at];
                return Err(SlurmConfError::SwitchCircle { at: at.clone(), switch: name.to_string() });
            }
            way.push(at);
            here = parents[at];
        }
        for at in way.into_iter().rev() {
            let above = parents[at].and_then(|parent| tops[parent]).unwrap_or(Top {
                parent: None,
                root: at,
                levels: 0,
            });
            tops[at] = Some(Top { parent: parents[at], root: above.root, levels: above.levels + 1 });
        }
    }
    Ok(tops.into_iter().map(Option::unwrap_or_default).collect())
}
