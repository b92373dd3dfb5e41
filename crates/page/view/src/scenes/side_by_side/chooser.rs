//! What each side can be switched to.

use switchyard_actions::kubernetes::SCHEDULERS;
use switchyard_controls::intent::{Intent, Tab};
use switchyard_controls::scenes::side_by_side::{Pair, SETTINGS, Side};
use switchyard_scheduler::Policy;

use crate::scenes::Run;

#[derive(Clone, Debug, PartialEq)]
pub struct SideOption {
    pub label: String,
    pub is_chosen: bool,
    pub intents: Vec<Intent>,
}

impl SideOption {
    /// The options for one side, in groups: Slurm's settings, the other schedulers, and the ways to anything else.
    pub fn all(run: Run<'_>, index: usize) -> Vec<Vec<SideOption>> {
        let Some(pair) = run.session::<Pair>() else { return Vec::new() };
        let (source, chosen) = (run.source, &pair.sides[index]);
        let option = |side: &Side, beside: &Side| {
            let is_chosen = chosen.change.is_none() && side.policy_in(source) == chosen.policy_in(source);
            let mut sides = pair.sides.clone();
            sides[index] = side.clone();
            let intents = Vec::from_iter((!is_chosen).then(|| Pair::play(&sides)));
            SideOption { label: side.name_beside(beside, source).full, is_chosen, intents }
        };
        let own = source.policy(&source.scenario.policy).ok();
        let is_slurm = own.as_ref().is_some_and(|own| !own.discipline.binds_pods() && !own.hooks().schedule);
        let (slurm, policy) = match is_slurm {
            true => (Side::current(), own),
            false => (Side::named(Side::SLURM), Policy::named(Side::SLURM).ok()),
        };

        let applies = |modifiers: &str, policy: &Policy| match modifiers.split_once('=') {
            Some(("backfill", value)) => (value == "off") == policy.has_backfill(),
            Some(("limits", _)) => !source.is_snapshot(),
            Some(("order", order)) => order != policy.order.name() && policy.textbook().is_none(),
            Some(("preempt", _)) => false,
            _ => policy.order.multifactor().is_some(),
        };
        let varied: Vec<Side> = SETTINGS
            .iter()
            .filter(|(modifiers, ..)| policy.as_ref().is_some_and(|policy| applies(modifiers, policy)))
            .filter_map(|(modifiers, ..)| format!("{slurm}+{modifiers}").parse().ok())
            .collect();
        let mut settings = vec![option(&slurm, varied.first().unwrap_or(&slurm))];
        settings.extend(varied.iter().map(|side| option(side, &slurm)));

        let mut others: Vec<_> =
            SCHEDULERS[1..].iter().map(|row| option(&Side::named(row.1), &slurm)).collect();
        if !is_slurm && SCHEDULERS.iter().all(|row| *row.1 != *source.scenario.policy) {
            others.push(option(&Side::current(), &slurm));
        }
        let ways = [
            ("Your script…", chosen.has_script(), Intent::OpenTab(Tab::Script)),
            ("Other policies…", false, Intent::ShowPolicies(true)),
            ("Show this side in Details", false, Intent::OpenTab(Tab::Queue)),
        ];
        let ways = ways.map(|(label, is_chosen, intent)| SideOption {
            label: label.to_owned(),
            is_chosen,
            intents: vec![Pair::choose_main_side(index), intent],
        });
        vec![settings, others, ways.into()]
    }
}
