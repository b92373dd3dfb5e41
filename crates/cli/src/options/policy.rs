//! The descriptions of the policies and their parts, for `switchyard policies` and the manual.

use switchyard_scheduler::{Discipline, NamedPolicy, Order, PlacementRule, Policy};

use crate::show;

/// Each policy: its name, its parts, what it does, and its aliases.
pub(crate) fn policy_entries(width: usize) -> String {
    let lines = |entry: &NamedPolicy| {
        let policy = entry.policy();
        let parts = [policy.order.name(), policy.discipline.name(), policy.placement.name()].join(" / ");
        let parts = (!policy.discipline.binds_pods()).then_some(parts);
        let aliases =
            (!entry.aliases.is_empty()).then(|| format!("Also called {}.", entry.aliases.join(" or ")));
        parts.into_iter().chain([entry.sentence.to_owned()]).chain(aliases).collect::<Vec<_>>()
    };
    let rows: Vec<_> = NamedPolicy::all().map(|entry| (entry.name, lines(entry))).collect();
    let rows: Vec<_> =
        rows.iter().map(|(name, lines)| (*name, lines.iter().map(String::as_str).collect())).collect();
    show::entries(&rows, width)
}

/// The name and description of each queue order.
pub(crate) fn order_rows() -> impl Iterator<Item = (&'static str, &'static str)> {
    let plain = Order::NAMES.into_iter().filter_map(Order::named);
    let lab = Policy::named("seed-lab-easy").ok().map(|policy| policy.order);
    plain.chain(lab).map(|order| (order.name(), order.sentence()))
}

/// The name and description of each scheduling discipline.
pub(crate) fn discipline_rows() -> impl Iterator<Item = (&'static str, &'static str)> {
    let named = Discipline::NAMES.into_iter().filter_map(Discipline::named);
    named.map(|discipline| (discipline.name(), discipline.sentence()))
}

/// The name and description of each placement rule.
pub(crate) fn placement_rows() -> impl Iterator<Item = (&'static str, &'static str)> {
    PlacementRule::all().map(|rule| (rule.name(), rule.sentence()))
}
