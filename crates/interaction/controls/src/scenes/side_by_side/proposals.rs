//! The changes that Add a change offers, in Side by side and in What if.

use switchyard_actions::kubernetes::SCHEDULERS;
use switchyard_actions::words::{capitalised, counted};
use switchyard_runs::question::Change;
use switchyard_scheduler::{Discipline, Policy};
use switchyard_settings::{MOST_NODES, PolicySpec, values};

use super::Side;

/// The least priority weight that counts as outweighing the others.
const HEAVY: u32 = 100_000;
const HEAVIEST: u32 = 1_000_000_000;

/// A group of the menu.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Capacity,
    Users,
    Scheduler,
}

/// Policy modifiers that have a name.
#[derive(Debug, PartialEq, Eq)]
pub struct NamedSetting {
    /// Its name in links, which must not change.
    id: &'static str,
    pub(super) modifiers: &'static str,
    pub(super) name: &'static str,
    /// The name of a side without it.
    pub(super) opposite: &'static str,
}

const fn named(
    id: &'static str,
    modifiers: &'static str,
    name: &'static str,
    opposite: &'static str,
) -> NamedSetting {
    NamedSetting { id, modifiers, name, opposite }
}

#[rustfmt::skip]
pub(super) static SETTINGS: [NamedSetting; 13] = [
    named("backfill-off", "backfill=off", "backfill off", "backfill on"),
    named("backfill-on", "backfill=on", "backfill on", "backfill off"),
    named("small-first", "weight-size=100000+PriorityFavorSmall=yes", "small jobs first", "usual weights"),
    named("large-first", "weight-size=100000", "large jobs first", "usual weights"),
    named("large-instead", "weight-size=100000+PriorityFavorSmall=no", "large jobs first", "usual weights"),
    named("older-first", "weight-age=100000", "older jobs first", "usual weights"),
    named("more-fair-share", "weight-fairshare=100000", "more fair share", "usual weights"),
    named("fair-share-off", "weight-fairshare=0", "fair share off", "fair share on"),
    named("shortest-first", "order=shortest", "shortest jobs first", "usual order"),
    named("multifactor", "order=multifactor", "multifactor priority", "usual order"),
    named("preemption-off", "preempt=never", "preemption off", "preemption on"),
    named("exact-limits", "limits=exact", "exact time limits", "requested limits"),
    named("padded-limits", "limits=padded:3", "time limits of 3 × runtime", "requested limits"),
];

/// One change to a baseline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Proposal {
    MoreNodes(u32),
    /// The number stands in for the setting's [`HEAVY`] weight, if it has one.
    Setting(&'static NamedSetting, u32),
    /// Another scheduler: its title, and its policy.
    Scheduler(&'static str, &'static str),
}

impl Kind {
    pub const ALL: [Kind; 3] = [Kind::Capacity, Kind::Users, Kind::Scheduler];

    pub const fn title(self) -> &'static str {
        match self {
            Kind::Capacity => "Capacity",
            Kind::Users => "Users",
            Kind::Scheduler => "Scheduler",
        }
    }
}

impl NamedSetting {
    fn pairs(&self) -> impl Iterator<Item = (&'static str, &'static str)> + use<> {
        self.modifiers.split('+').filter_map(|modifier| modifier.split_once('='))
    }

    fn with_weight(&'static self, weight: u32) -> Proposal {
        let is_weighted = self.pairs().any(|(_, value)| value.parse() == Ok(HEAVY));
        Proposal::Setting(self, if is_weighted { weight } else { HEAVY })
    }

    fn weighted_pairs(&self, weight: u32) -> impl Iterator<Item = (&'static str, String)> + use<> {
        self.pairs().map(move |(key, value)| (key, value.replace(&HEAVY.to_string(), &weight.to_string())))
    }

    fn applies_to(&self, policy: &Policy) -> bool {
        let plans = !policy.discipline.binds_pods();
        let is_ordinary = plans && !policy.hooks().schedule;
        match self.pairs().next() {
            Some(("backfill", value)) => is_ordinary && (value == "off") == policy.has_backfill(),
            Some(("limits", _)) => plans,
            Some(("order", order)) => {
                is_ordinary && order != policy.order.name() && policy.textbook().is_none()
            }
            Some(("preempt", _)) => matches!(policy.discipline, Discipline::KubeScheduler(_)),
            _ => policy.order.multifactor().is_some_and(|priority| match self.id {
                "large-first" => !priority.favour_small,
                "large-instead" => priority.favour_small,
                "fair-share-off" => priority.weights.fairshare > 0,
                _ => true,
            }),
        }
    }
}

impl Proposal {
    /// A quarter more nodes, and twice as many.
    pub fn of_capacity(nodes: u32) -> Vec<Proposal> {
        let mut counts = vec![nodes.div_ceil(4), nodes];
        counts.dedup();
        counts.into_iter().map(Proposal::MoreNodes).collect()
    }

    /// The settings that would change `policy`. Time limits can't be changed for jobs that `have_started`, as in a snapshot.
    pub fn of_settings(policy: &Policy, have_started: bool) -> Vec<Proposal> {
        let weight = heavy_weight(policy);
        let settings = SETTINGS
            .iter()
            .filter(|setting| setting.applies_to(policy))
            .map(|setting| setting.with_weight(weight));
        settings.filter(|proposal| !have_started || proposal.kind() != Kind::Users).collect()
    }

    /// The schedulers other than `policy`.
    pub fn of_schedulers(policy: &Policy) -> Vec<Proposal> {
        let is_other = |proposal: &Proposal| match *proposal {
            Proposal::Scheduler(_, Side::SLURM) => policy.discipline.slurm_params().is_none(),
            Proposal::Scheduler(_, name) => {
                Policy::named(name).is_ok_and(|other| other.discipline != policy.discipline)
            }
            _ => false,
        };
        Self::schedulers().filter(is_other).collect()
    }

    fn schedulers() -> impl Iterator<Item = Proposal> {
        let others = SCHEDULERS[1..].iter().map(|&(title, name, _)| Proposal::Scheduler(title, name));
        [Proposal::Scheduler("Slurm", Side::SLURM)].into_iter().chain(others)
    }

    /// All that keep the nodes.
    fn of_policies(weight: u32) -> impl Iterator<Item = Proposal> {
        SETTINGS.iter().map(move |setting| setting.with_weight(weight)).chain(Self::schedulers())
    }

    /// The proposal that turns `baseline` into `side`, if there is one.
    pub fn between(baseline: &Side, side: &Side) -> Option<Proposal> {
        let nodes = match side.change {
            Some(Change::MoreNodes(more @ 1..)) => Some(Proposal::MoreNodes(more.unsigned_abs())),
            _ => None,
        };
        let added =
            side.policy.modifiers.iter().filter(|modifier| !baseline.policy.modifiers.contains(modifier));
        let weight = added.filter_map(|(_, value)| value.parse().ok()).fold(HEAVY, u32::max);
        let mut all = nodes.into_iter().chain(Self::of_policies(weight)).filter(|_| baseline != side);
        all.find(|proposal| proposal.applied_to(baseline).as_ref() == Some(side))
    }

    pub fn kind(self) -> Kind {
        match self {
            Proposal::MoreNodes(_) => Kind::Capacity,
            Proposal::Setting(setting, _) if setting.pairs().any(|(key, _)| key == "limits") => Kind::Users,
            Proposal::Setting(..) | Proposal::Scheduler(..) => Kind::Scheduler,
        }
    }

    pub fn title(self) -> String {
        match self {
            Proposal::MoreNodes(count) => counted(count.into(), "more node"),
            Proposal::Setting(setting, _) => capitalised(setting.name),
            Proposal::Scheduler(title, _) => title.to_owned(),
        }
    }

    /// The change as a what-if question.
    pub fn question(self) -> String {
        match self {
            Proposal::MoreNodes(count) => format!("nodes=+{count}"),
            Proposal::Setting(setting, weight) => {
                let parts: Vec<_> =
                    setting.weighted_pairs(weight).map(|(key, value)| format!("{key}={value}")).collect();
                parts.join(" and ")
            }
            Proposal::Scheduler(_, name) => format!("policy={name}"),
        }
    }

    /// `None` if the baseline has a change to its cluster already, because a side has room for only one.
    pub fn applied_to(self, baseline: &Side) -> Option<Side> {
        Some(match self {
            Proposal::MoreNodes(_) if baseline.change.is_some() => return None,
            Proposal::MoreNodes(count) => {
                Side { change: Some(Change::MoreNodes(count.try_into().ok()?)), ..baseline.clone() }
            }
            Proposal::Scheduler(_, name) => Side { policy: PolicySpec::named(name), ..baseline.clone() },
            Proposal::Setting(setting, weight) => {
                setting.weighted_pairs(weight).fold(baseline.clone(), |side, (key, value)| {
                    // Undoing the baseline's own switch gives the plain policy, which is what the examples play.
                    let undoes = key == "backfill"
                        && side.policy.modifiers.iter().any(|(own, other)| own == key && *other != value);
                    if undoes { side.without(key) } else { side.with(key, &value) }
                })
            }
        })
    }

    /// Its name in links.
    pub(super) fn id(self) -> String {
        match self {
            Proposal::MoreNodes(count) => format!("more-nodes:{count}"),
            Proposal::Setting(setting, HEAVY) => setting.id.to_owned(),
            Proposal::Setting(setting, weight) => format!("{}:{weight}", setting.id),
            Proposal::Scheduler(title, _) => title.to_lowercase(),
        }
    }

    pub(super) fn from_id(id: &str) -> Result<Proposal, String> {
        let weight = match id.split_once(':') {
            Some(("more-nodes", count)) => {
                return values::whole(count, 1, MOST_NODES).map(Proposal::MoreNodes);
            }
            Some((_, weight)) => values::whole(weight, HEAVY, HEAVIEST)?,
            None => HEAVY,
        };
        Self::of_policies(weight)
            .find(|proposal| proposal.id() == id)
            .ok_or_else(|| format!("there is no change called {id}"))
    }
}

/// A factor only decides the order if its weight is well above the others.
pub(crate) fn heavy_weight(policy: &Policy) -> u32 {
    let weights = policy.order.multifactor().map(|priority| &priority.weights);
    let heaviest = weights.map_or(0, |weights| weights.age.max(weights.fairshare).max(weights.job_size));
    heaviest.saturating_mul(10).clamp(HEAVY, HEAVIEST)
}
