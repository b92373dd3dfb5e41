//! The action bar of Raft by hand.

use switchyard_controls::intent::{Intent, RaftIntent};
use switchyard_exercises::raft_by_hand::{EXAMPLES, Group, Move, REPLICAS, RULES, Session};

use crate::scenes::{Button, ButtonIcon, Menu, SceneControl};

pub(super) fn controls(session: &Session) -> Vec<SceneControl> {
    let group = session.group();
    let (name, about) = match group.in_flight.is_empty() {
        _ if session.is_scripted() => ("Next step", "Continue the example, or replay your next step"),
        true => ("Next timer", "Let time pass until a timer fires"),
        false => ("Next message", "Deliver the oldest message"),
    };
    let next = Button {
        name,
        short: name,
        icon: ButtonIcon::Next,
        about,
        intent: Intent::Raft(RaftIntent::Next),
        is_main: true,
    };
    let network = match group.has_cuts() {
        true => Button {
            name: "Heal the network",
            short: "Heal",
            about: "Restore every link",
            intent: Intent::Heal,
            ..Button::PARTITION
        },
        false => Button {
            about: "Cut off the selected replica, or else a minority with the leader",
            intent: Intent::PartitionDuringWrite,
            ..Button::PARTITION
        },
    };
    let rules = RULES.iter().map(|switch| {
        let is_on = group.enforces(switch.rule);
        (format!("{}: {}", switch.name, if is_on { "on" } else { "off" }), Move::Set(switch, !is_on).into())
    });
    let examples =
        EXAMPLES.iter().map(|example| (example.title, RaftIntent::Example(example.name.to_owned())));
    let examples = examples.chain([
        ("Empty logs", empty(group.members.len())),
        ("Type your own logs", RaftIntent::EditLogs(true)),
    ]);
    vec![
        SceneControl::Button(next),
        SceneControl::Button(network),
        SceneControl::Menu(Menu {
            label: "Rules".to_owned(),
            about: "Turn pre-vote on, or turn a safety rule off to see what it prevents",
            items: rules.collect(),
        }),
        SceneControl::Menu(Menu {
            label: "Examples".to_owned(),
            about: "Start from the paper's figures or your own logs",
            items: examples.map(|(label, intent)| (label.to_owned(), Intent::Raft(intent))).collect(),
        }),
    ]
}

pub(super) fn size(group: &Group) -> Menu {
    Menu {
        label: format!("{} replicas", group.members.len()),
        about: "Start over with another number of replicas",
        items: REPLICAS
            .map(|count| (format!("Start over with {count} replicas"), Intent::Raft(empty(count))))
            .collect(),
    }
}

fn empty(replicas: usize) -> RaftIntent {
    RaftIntent::Start("0;".repeat(replicas))
}
