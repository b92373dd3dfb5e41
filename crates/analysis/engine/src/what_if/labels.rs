//! What an answer calls the change and its two sides.

use switchyard_format::{count, counted, unit, units_of};
use switchyard_runs::cluster::Cluster;
use switchyard_runs::question::Change;
use switchyard_workload::{LimitModel, LoadScale};

use super::Study;
use super::words::amount;

/// What a cluster is called next to its bars.
pub(super) fn label(cluster: &Cluster, change: &Change) -> String {
    let reliability = &cluster.conditions.reliability;
    match change {
        Change::Nodes(_) | Change::MoreNodes(_) => count(cluster.nodes(), "node"),
        Change::Hardware(_) => cluster
            .conditions
            .hardware
            .as_ref()
            .map(|hardware| hardware.title.to_string())
            .unwrap_or_default(),
        Change::Policy(policy) if !policy.modifiers.is_empty() => cluster.policy.name.to_string(),
        Change::Setting(_) | Change::File(..) | Change::Several(_) => "Baseline".to_owned(),
        Change::Policy(_) => cluster.policy.name.split('+').next().unwrap_or_default().to_owned(),
        Change::Backfill(_) => {
            if cluster.policy.has_backfill() { "Backfill" } else { "No backfill" }.to_owned()
        }
        Change::Checkpoint(_) => {
            reliability.checkpoint.map_or("No checkpoints".to_owned(), |time| format!("Every {time}"))
        }
        Change::FailureRate(_) if !reliability.fault_trace.is_empty() => "Fault trace".to_owned(),
        Change::FailureRate(_) if reliability.has_failures() => {
            format!("Failure rate {}", reliability.failure_rate)
        }
        Change::FailureRate(_) => "No failures".to_owned(),
        Change::FixedSplit => {
            let is_fixed = cluster.conditions.services.iter().all(|service| service.min == service.max);
            if is_fixed { "Fixed split" } else { "Shared" }.to_owned()
        }
        Change::Early(_) => match cluster.early() {
            Some(early) if early.is_zero() => "On demand".to_owned(),
            Some(early) => format!("{early} early"),
            None => "Baseline".to_owned(),
        },
        Change::Spares(_) => count(reliability.spares, "spare"),
        Change::Reclaim(_) => if cluster.reclaims() { "Reclaim" } else { "No reclaim" }.to_owned(),
        Change::Quota(team, _) | Change::Borrow(team, _) => {
            let queue = cluster.teams().into_iter().find(|queue| *queue.name == **team);
            let (quota, limit) = queue.map_or((None, None), |queue| (queue.quota, queue.limit));
            let total = cluster.build().map_or(0.0, |fleet| fleet.capacity().gpus.into());
            match (change, quota, limit.filter(|limit| *limit < total)) {
                (Change::Quota(..), Some(quota), _) => format!("Quota {}", amount(quota)),
                (Change::Quota(..), None, _) => "Unlimited quota".to_owned(),
                (_, Some(quota), Some(limit)) if limit > quota => {
                    format!("Borrows up to {}", amount(limit - quota))
                }
                (_, Some(_), Some(_)) => "No borrowing".to_owned(),
                _ => "Borrows freely".to_owned(),
            }
        }
    }
}

impl Study {
    /// A change as the user typed it. Its own text may contain a whole file.
    pub(super) fn name_of(&self, change: &Change) -> String {
        let name = |part: &Change| match part {
            Change::Setting(spec) if spec.script.is_some() => {
                self.script_name.as_deref().unwrap_or("your script").to_owned()
            }
            Change::Hardware(hardware) => format!("hardware={}", hardware.name),
            _ => part.to_string().trim_start_matches("param=").to_owned(),
        };
        change.parts().iter().map(name).collect::<Vec<_>>().join(" and ")
    }
}

/// ` (+50% GPUs)`, which reveals a cluster that is smaller or larger than the user thinks.
fn added_capacity(baseline: &Cluster, changed: &Cluster) -> Option<String> {
    let (before, after) = (baseline.build().ok()?, changed.build().ok()?);
    let [old, new] = [&before, &after].map(|fleet| f64::from(units_of(&before, &fleet.capacity())));
    let sign = if new < old { '-' } else { '+' };
    Some(format!(" ({sign}{}% {}s)", amount(100.0 * (new - old).abs() / old.max(1.0)), unit(&before)))
}

/// `With 8 more nodes (+50% GPUs)`.
pub(super) fn opening(study: &Study, change: &Change, changed: &Cluster) -> String {
    let (before, after, name) = (study.cluster.nodes(), changed.nodes(), study.name_of(change));
    match change {
        Change::Nodes(_) | Change::MoreNodes(_) if after == before => {
            "With the same number of nodes".to_owned()
        }
        Change::Nodes(_) | Change::MoreNodes(_) => {
            format!(
                "With {}{}",
                count(after.abs_diff(before), if after > before { "more node" } else { "fewer node" }),
                added_capacity(&study.cluster, changed).unwrap_or_default()
            )
        }
        Change::Hardware(hardware) => format!("On {}", hardware.title),
        Change::Policy(policy) => format!("With {policy}"),
        Change::File(..) | Change::Several(_) if after != before => {
            format!("With {name} ({} instead of {before})", count(after, "node"))
        }
        Change::File(_, path) => format!("With {path}"),
        Change::Several(_) => format!("With {name}"),
        Change::Setting(spec) => match spec.load {
            Some(LoadScale::Times(factor)) => {
                let way = if factor < 1.0 { "less" } else { "more" };
                format!("With {}% {way} demand", amount((factor - 1.0).abs() * 100.0))
            }
            _ if spec.limits == Some(LimitModel::Exact) => "With exact time limits".to_owned(),
            _ => format!("With {name}"),
        },
        Change::Backfill(on) => if *on { "With backfill" } else { "Without backfill" }.to_owned(),
        Change::Checkpoint(None) => "Without checkpoints".to_owned(),
        Change::Checkpoint(Some(interval)) => format!("With a checkpoint every {interval}"),
        Change::FailureRate(rate) if *rate > 0.0 => {
            format!("At {} per 1,000 node-days", counted(rate, "failure"))
        }
        Change::FailureRate(_) => "Without failures".to_owned(),
        Change::FixedSplit => "With a fixed split".to_owned(),
        Change::Early(early) if early.is_zero() => "Without scaling up early".to_owned(),
        Change::Early(early) => format!("When services scale up {early} early"),
        Change::Spares(spares) => format!("With {}", count(*spares, "hot spare")),
        Change::Reclaim(on) => if *on { "With reclaim" } else { "Without reclaim" }.to_owned(),
        Change::Quota(team, gpus) => format!("If {team} has a quota of {}", count(*gpus, "GPU")),
        Change::Borrow(team, Some(0)) => format!("If {team} can't borrow"),
        Change::Borrow(team, Some(gpus)) => format!("If {team} can borrow {}", count(*gpus, "GPU")),
        Change::Borrow(team, None) => format!("If {team} can borrow freely"),
    }
}
