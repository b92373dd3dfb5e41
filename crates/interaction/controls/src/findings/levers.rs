//! The settings of Slurm that the levers figure tries, and their ranking.

use serde::{Deserialize, Serialize};
use switchyard_model::SharedSort;
use switchyard_scheduler::Policy;

use super::{Row, Verdict};
use crate::scenes::side_by_side::{Side, heavy_weight};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Group {
    Backfill,
    Weights,
    Limits,
}

impl Group {
    pub const fn title(self) -> &'static str {
        match self {
            Group::Backfill => "Backfill",
            Group::Weights => "Priority weights",
            Group::Limits => "Users' time limits",
        }
    }
}

/// A change's group and name, and the sides without and with it.
pub(super) type Lever = (Group, &'static str, [Side; 2]);

/// The levers of `base`, which runs `policy`: a Slurm with backfill and multifactor priority.
pub(super) fn of(base: &Side, policy: &Policy) -> [Lever; 6] {
    let heavy = heavy_weight(policy).to_string();
    let by_size = base.with("weight-size", &heavy);
    let to = |group, name, side| (group, name, [base.clone(), side]);
    let from = |group, name, side| (group, name, [side, base.clone()]);
    [
        from(Group::Backfill, "Turn backfill on", base.with("backfill", "off")),
        from(Group::Weights, "Turn fair share on", base.with("weight-fairshare", "0")),
        to(Group::Weights, "Favor small jobs", by_size.with("PriorityFavorSmall", "yes")),
        to(Group::Weights, "Favor older jobs", base.with("weight-age", &heavy)),
        to(Group::Weights, "Favor large jobs", by_size),
        to(Group::Limits, "Make limits exact", base.with("limits", "exact")),
    ]
}

/// Sorts the groups by their largest effect, and returns the headline. Effects are compared as ratios, so that halving
/// the wait counts as much as doubling it.
pub(super) fn rank(rows: &mut [Row]) -> String {
    let log_ratio = |row: &Row| {
        let total = row.total.as_ref().filter(|total| total.is_comparable);
        let secs = total.map_or([1.0; 2], |total| total.secs.map(|secs| secs.max(1.0)));
        (1e6 * libm::log(secs[1] / secs[0])) as i64
    };
    let strengths: Vec<_> = rows.iter().map(|row| (row.group, log_ratio(row).abs())).collect();
    rows.shared_sort_by_key(|row| {
        let of_group =
            strengths.iter().filter(|(group, _)| *group == row.group).map(|(_, strength)| *strength);
        (std::cmp::Reverse(of_group.max()), row.group.map(|group| group as u8), log_ratio(row))
    });
    let largest = rows.iter().min_by_key(|row| -log_ratio(row).abs());
    let Some((group, verdict)) = largest.and_then(|row| Some((row.group?, row.verdict?))) else {
        return String::new();
    };
    let name = group.title().to_lowercase();
    match verdict {
        Verdict::Better | Verdict::Worse => format!("Of these changes, {name} had the largest effect."),
        Verdict::TooFewRuns => "One workload isn't enough to rank these settings.".to_owned(),
        _ if verdict == Verdict::Uneven || rows.iter().any(Row::is_clear) => {
            format!("Of these changes, {name} may have the largest effect.")
        }
        _ if rows.iter().any(|row| matches!(row.verdict, Some(Verdict::NotComparable(_)))) => {
            "Not all of these settings can be compared.".to_owned()
        }
        _ => "None of these settings makes a clear difference.".to_owned(),
    }
}
