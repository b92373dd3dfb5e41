//! What each side can be switched to.

use switchyard_actions::kubernetes::SCHEDULERS;
use switchyard_controls::intent::{Intent, Tab};
use switchyard_controls::scenes::side_by_side::{LEFT, Pair, Proposal, RIGHT, Side};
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
        let playing = Proposal::between(&pair.sides[LEFT], &pair.sides[RIGHT])
            .filter(|_| index == LEFT && !pair.differs_only_in_backfill());
        let option = |side: &Side, beside: &Side| {
            let is_chosen = chosen.change.is_none() && side.policy_in(source) == chosen.policy_in(source);
            let mut sides = pair.sides.clone();
            sides[index] = side.clone();
            // The change that is playing is one to the baseline, so it follows a new baseline.
            if let Some(moved) =
                playing.and_then(|proposal| proposal.applied_to(side)).filter(|moved| moved != side)
            {
                sides[RIGHT] = moved;
            }
            let intents = Vec::from_iter((!is_chosen).then(|| Pair::play(&sides)));
            SideOption { label: side.name_beside(beside, source).full, is_chosen, intents }
        };
        let own = source.policy(&source.scenario.policy).ok();
        let is_slurm = own.as_ref().is_some_and(|own| !own.discipline.binds_pods() && !own.hooks().schedule);
        let (slurm, policy) = match is_slurm {
            true => (Side::current(), own),
            false => (Side::named(Side::SLURM), Policy::named(Side::SLURM).ok()),
        };

        let proposals = policy.map(|policy| Proposal::of_settings(&policy, source.is_snapshot()));
        let varied: Vec<Side> =
            proposals.into_iter().flatten().filter_map(|one| one.applied_to(&slurm)).collect();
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
