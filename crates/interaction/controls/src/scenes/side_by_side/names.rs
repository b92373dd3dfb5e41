//! Names each side by what sets it apart from the other.

use switchyard_actions::kubernetes::SCHEDULERS;
use switchyard_actions::policy::policy_title;
use switchyard_actions::words::{capitalised, counted};
use switchyard_runs::question::Change;
use switchyard_runs::run_source::RunSource;
use switchyard_settings::OF_CONF;

use super::proposals::SETTINGS;
use super::{Pair, Side};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SideName {
    /// Such as "Slurm, backfill off".
    pub full: String,
    /// Such as "Backfill off".
    pub short: String,
    /// Such as "without backfill" or "under Kueue".
    pub phrase: String,
}

impl Pair {
    pub fn names(&self, source: &RunSource) -> [SideName; 2] {
        let mut sides = self.sides.clone();
        let [left, right] = &mut sides;
        if left != right {
            left.policy.modifiers.retain(|modifier| !self.sides[1].policy.modifiers.contains(modifier));
            right.policy.modifiers.retain(|modifier| !self.sides[0].policy.modifiers.contains(modifier));
        }
        [left.name_beside(right, source), right.name_beside(left, source)]
    }
}

impl Side {
    pub fn name_beside(&self, other: &Side, source: &RunSource) -> SideName {
        let scheduler = self.scheduler(source);
        let has_same_scheduler = scheduler == other.scheduler(source);
        let opposite =
            other.setting().filter(|_| has_same_scheduler).map(|(_, opposite)| opposite.to_owned());
        let setting = self.setting().map(|(name, _)| name).or(opposite);
        let full =
            setting.as_ref().map_or_else(|| scheduler.clone(), |setting| format!("{scheduler}, {setting}"));
        let (short, phrase) = match setting {
            Some(setting) if has_same_scheduler => {
                let phrase = match setting.rsplit_once(' ').filter(|_| !setting.contains(',')) {
                    Some((feature, "off")) => format!("without {feature}"),
                    Some((feature, "on")) => format!("with {feature}"),
                    _ => format!("with {setting}"),
                };
                (capitalised(&setting), phrase)
            }
            Some(setting) => (capitalised(&full), format!("under {scheduler} ({setting})")),
            None => (capitalised(&full), format!("under {scheduler}")),
        };
        SideName { full: capitalised(&full), short, phrase }
    }

    fn scheduler(&self, source: &RunSource) -> String {
        let policy = self.policy_in(source).base;
        match &*policy {
            _ if self.has_script() => "your script".to_owned(),
            Side::SLURM => "Slurm".to_owned(),
            OF_CONF => "your slurm.conf".to_owned(),
            name => SCHEDULERS[1..]
                .iter()
                .find(|scheduler| scheduler.1 == name)
                .map_or_else(|| policy_title(name), |scheduler| scheduler.0.to_owned()),
        }
    }

    /// The name of its settings if it has any, and the name of a side without them.
    fn setting(&self) -> Option<(String, &'static str)> {
        let text = self.policy.to_string();
        let of_policy = text.split_once('+').map(|(_, modifiers)| {
            match SETTINGS
                .iter()
                .find(|setting| without_large_numbers(setting.modifiers).eq(without_large_numbers(modifiers)))
            {
                Some(setting) => (setting.name.to_owned(), setting.opposite),
                None => (modifiers.replace('+', ", "), "no change"),
            }
        });
        let Some(change) = self.change.as_ref().filter(|_| !self.has_script()) else { return of_policy };
        let parts: Vec<String> = of_policy
            .map(|(name, _)| name)
            .into_iter()
            .chain(change.parts().iter().map(change_name))
            .collect();
        Some((parts.join(", "), "no change"))
    }
}

/// A weight that outweighs the others has the same name whatever its exact value.
fn without_large_numbers(modifiers: &str) -> impl Iterator<Item = &str> {
    modifiers
        .trim_end_matches("+PriorityFavorSmall=no")
        .split(['+', '='])
        .filter(|part| !matches!(part.parse::<u64>(), Ok(100_000..)))
}

fn change_name(change: &Change) -> String {
    let switch = |name, is_on: bool| format!("{name} {}", if is_on { "on" } else { "off" });
    match change {
        Change::Nodes(nodes) => counted((*nodes).into(), "node"),
        Change::MoreNodes(more) => {
            counted(more.unsigned_abs().into(), if *more > 0 { "more node" } else { "fewer node" })
        }
        Change::Spares(spares) => counted((*spares).into(), "spare"),
        Change::Hardware(hardware) => hardware.title.to_string(),
        Change::Policy(policy) => policy_title(&policy.to_string()),
        Change::Backfill(is_on) => switch("backfill", *is_on),
        Change::Reclaim(is_on) => switch("reclaim", *is_on),
        _ => change.to_string(),
    }
}
