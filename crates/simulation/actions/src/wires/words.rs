//! The names of wires, of the hosts on them, and of the ways to cut them.

use switchyard_sim::{Command, Endpoint, Link, World};

use super::{Network, Tap, Taps, Wire};
use crate::words::{capitalised, counted, listed, rack_name};

/// A name for use in a sentence, such as `replica A and racks R1 to R3`.
pub fn taps_name(world: &World, taps: Taps) -> String {
    let letters: Vec<String> = taps.replicas().map(|id| id.letter().to_string()).collect();
    let racks: Vec<_> = taps.iter().flat_map(|tap| tap.racks(world)).map(|rack| rack.id).collect();
    let mut names = Vec::new();
    match letters.len() {
        0 => {}
        1 => names.push(format!("replica {}", letters[0])),
        count if count < taps.count() as usize => names.push(counted(count as u64, "replica")),
        _ => names.push(format!("replicas {}", listed(&letters))),
    }
    match racks[..] {
        [] => {}
        [rack] => names.push(format!("rack {}", rack_name(rack))),
        [first, .., last] if (last.0 - first.0) as usize == racks.len() - 1 => {
            let word = if racks.len() == 2 { "and" } else { "to" };
            names.push(format!("racks {} {word} {}", rack_name(first), rack_name(last)));
        }
        _ => names.push(counted(racks.len() as u64, "rack")),
    }
    names.extend(taps.contains(Tap::Login).then(|| "the login host".to_owned()));
    listed(&names)
}

pub fn wire_name(world: &World, wire: Wire) -> String {
    match wire {
        Wire::Drop(tap) => format!("Wire to {}", taps_name(world, tap.into())),
        Wire::Main(_) => "Main line".to_owned(),
        Wire::Link(one, other) => format!("Link between {} and {}", one.letter(), other.letter()),
    }
}

/// The label for cutting a wire in both directions, and the ways to block one of them.
pub fn cut_choices(world: &World, wire: Wire) -> (String, Vec<(String, Command)>) {
    let network = Network::of(world);
    let apart = network.cut_off_by(wire);
    let cut_off = format!("Cut off {}", taps_name(world, apart));
    match wire {
        Wire::Drop(tap) => {
            let name = match (tap, tap.racks(world)) {
                (Tap::Replica(id), _) => id.letter().to_string(),
                (_, [rack]) => rack_name(rack.id),
                _ => capitalised(&taps_name(world, apart)),
            };
            (cut_off, vec![(format!("One way: {name} can't send"), Command::Mute(apart.hosts(world)))])
        }
        Wire::Main(_) => {
            let side = apart.iter().next().and_then(|tap| network.sides.get(network.side_of(tap)));
            match [apart, side.map(|side| side.taps).unwrap_or_default() - apart]
                .map(|taps| taps.replicas().count())
            {
                [0, _] | [_, 0] => (cut_off, Vec::new()),
                [fewer, more] => (format!("Split the replicas {fewer} against {more}"), Vec::new()),
            }
        }
        Wire::Link(one, other) => {
            let one_way = [(one, other), (other, one)].map(|(from, to)| {
                let link = Link::one_way(Endpoint::Replica(from), Endpoint::Replica(to));
                (format!("One way: {} can't send to {}", from.letter(), to.letter()), Command::CutLink(link))
            });
            ("Cut this link".to_owned(), one_way.into())
        }
    }
}
