//! Converts the user's actions in the scene or terminal into changes to the snapshot.

use switchyard_actions::words::node_name;
use switchyard_model::SimTime;
use switchyard_sim::{Command, Intervention, Order};

use super::{Change, ChangeKind, LiveCluster};

/// Returns the changes, and whether any action couldn't be converted.
pub(super) fn changes(live: &LiveCluster, acts: &[Intervention]) -> (Vec<Change>, bool) {
    let (mut all, mut left_out) = (Vec::<Change>::new(), false);
    for Intervention { command, .. } in acts {
        // The scene requeues the node's running jobs, but the forecast lets them continue.
        left_out |= matches!(command, Command::Drain { down: true, .. });
        match (change(live, command), all.last_mut()) {
            (None, _) => left_out = true,
            (Some(Change(kind, text)), Some(last))
                if last.0 == kind
                    && !matches!(kind, ChangeKind::Limit | ChangeKind::Policy | ChangeKind::Reclaim) =>
            {
                last.1.push(',');
                last.1.push_str(&text);
            }
            (Some(change), _) => all.push(change),
        }
    }
    let count = all.len();
    all.retain(|change| {
        !matches!(change.0, ChangeKind::Policy | ChangeKind::Reclaim) || change.check(live).is_ok()
    });
    left_out |= all.len() < count;
    (all, left_out)
}

fn change(live: &LiveCluster, command: &Command) -> Option<Change> {
    let id = |job| live.reported(job).map(|said| said.id.to_string());
    let waiting = |job| id(job).filter(|_| live.reported(job).is_some_and(|said| said.started.is_none()));
    Some(match *command {
        Command::Order(Order::Drain(node)) | Command::Drain { node, .. } => {
            Change(ChangeKind::Drain, node_name(&live.fleet, node))
        }
        Command::Order(Order::Resume(node)) => Change(ChangeKind::Resume, node_name(&live.fleet, node)),
        Command::Order(Order::Cancel(job)) => Change(ChangeKind::Cancel, id(job)?),
        Command::Order(Order::Hold(job)) => Change(ChangeKind::Hold, waiting(job)?),
        Command::Order(Order::Release(job)) => Change(ChangeKind::Release, waiting(job)?),
        Command::Order(Order::SetLimit { job, limit }) => {
            Change(ChangeKind::Limit, format!("{}={}", id(job)?, SimTime::ZERO + limit))
        }
        Command::SetPolicy(ref name) => Change(ChangeKind::Policy, name.to_string()),
        Command::SetReclaim(on) => Change(ChangeKind::Reclaim, if on { "on" } else { "off" }.to_owned()),
        Command::SetBackfill(on) => {
            Change(ChangeKind::Policy, format!("backfill={}", if on { "on" } else { "off" }))
        }
        _ => return None,
    })
}
