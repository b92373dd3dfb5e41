//! The what-if questions that the form offers for a cluster.

use switchyard_actions::policy::policy_title;
use switchyard_engine::what_if::{Change, Cluster};
use switchyard_fabric::Hardware;
use switchyard_model::Reliability;
use switchyard_scheduler::Family;

use super::other::OTHER_KEY;
use super::services::SPLIT_QUESTION;
use super::{Choice, ClusterBuilder, QuestionsView, Stage};

/// The questions that have a text field: their key, their title in the menu, the first value, and the field's label.
const EDITABLE: [(&str, &str, &str, &str); 9] = [
    ("nodes", "More or fewer nodes", "-8", "Nodes, such as +8, -4 or 72"),
    ("p95-wait", "Fewest nodes", "1 h", "Target 95th percentile wait"),
    ("checkpoint", "Checkpoint interval", "30 min", "Checkpoint interval, or off"),
    ("failure-rate", "Failure rate", "13", "Failures per 1,000 node-days"),
    ("spares", "Hot spares", "2", "Hot spares"),
    ("early", "Scale-up lead time", "30 min", "How early the services scale up"),
    ("load", "More demand", "1.3", "How many times as fast jobs arrive"),
    ("speedup", "Faster GPUs", "1.5", "Your measured speedup"),
    (OTHER_KEY, "Any other setting", "order=shortest", "The setting, as KEY=VALUE"),
];
const POLICIES: [&str; 6] =
    ["easy-machine", "conservative-machine", "slurm", "seed-lab", "kubernetes", "kubernetes-pack"];
/// The menu offers questions about this many teams.
const MAX_TEAMS: usize = 8;

pub(super) fn view(builder: &ClusterBuilder, cluster: Option<&Cluster>) -> QuestionsView {
    let plan = &builder.plan;
    let teams = cluster.map(Cluster::teams).unwrap_or_default();
    let mut usual = vec![
        Choice::new("nodes=+8", "+8 nodes", "How much would eight more nodes help?"),
        match plan.reliability().has_failures() {
            true => Choice::new("failure-rate=0", "No failures", "What do failures cost?"),
            false => Choice::new(
                format!("failure-rate={}", Reliability::RSC1_RATE),
                "With failures",
                "What would failures cost at Meta's RSC-1 failure rate?",
            ),
        },
        Choice::new("checkpoint=best", "Checkpointing", "How often should jobs checkpoint?"),
    ];
    if teams.len() > 1 {
        usual.push(match teams.iter().any(|team| team.reclaims) {
            true => Choice::new("reclaim=off", "No reclaim", "What if teams couldn't take their GPUs back?"),
            false => Choice::new(
                "reclaim=on",
                "With reclaim",
                "What if teams evicted borrowers to get their GPUs back?",
            ),
        });
    }
    let has_services = plan.spec.services.is_some();
    if has_services {
        usual.extend([
            Choice::new(SPLIT_QUESTION, "Fixed split", "What if the services kept their GPUs all day?"),
            Choice::new(
                "early=best",
                "Scale up early",
                "How early must the services scale up to serve 99.9% of demand?",
            ),
        ]);
    }
    let current = builder.question.clone();
    let key = current.split('=').next().unwrap_or_default();
    let is_fixed = usual[1..].iter().any(|choice| choice.value == current);
    let mut others: Vec<Choice> = EDITABLE
        .iter()
        .filter(|row| has_services || row.0 != "early")
        .map(|(own, title, first, _)| {
            let value = if *own == key && usual.iter().all(|choice| choice.value != current) {
                current.clone()
            } else {
                format!("{own}={first}")
            };
            Choice::new(value, *title, if *own == "p95-wait" { "that meet a wait target" } else { "" })
        })
        .collect();
    for team in teams.iter().take(MAX_TEAMS).rev() {
        let quota = (team.quota.unwrap_or(0.0).round() as u32).saturating_add(8);
        for (own, title, first) in [("borrow", "Borrowing limit for", 0), ("quota", "Quota for", quota)] {
            let own = format!("{own}:{}", team.name);
            let value = if own == key { current.clone() } else { format!("{own}={first}") };
            others.insert(0, Choice::new(value, format!("{title} {}", team.name), ""));
        }
    }
    if let Some(policy) = cluster.map(|cluster| &cluster.policy) {
        if !policy.discipline.binds_pods() {
            let (value, title) = if policy.has_backfill() {
                ("backfill=off", "No backfill")
            } else {
                ("backfill=on", "With backfill")
            };
            others.push(Choice::new(value, title, ""));
        }
        let policies =
            POLICIES.into_iter().chain(Family::Queues.names()).filter(|name| **name != *policy.name);
        others.extend(
            policies.map(|name| Choice::new(format!("policy={name}"), policy_title(name), "scheduler")),
        );
    }
    let presets = Hardware::PRESETS.into_iter().filter_map(Hardware::preset);
    let presets = presets.filter(|preset| plan.hardware().is_some_and(|own| own != preset));
    others
        .extend(presets.map(|preset| {
            Choice::new(format!("hardware={}", preset.name), &*preset.title, "same GPU count")
        }));
    let argument = match key.split_once(':') {
        Some(("quota", _)) => Some("GPUs that the team owns"),
        Some(("borrow", _)) => Some("GPUs the team may borrow (any = no limit)"),
        _ => EDITABLE.iter().find(|row| row.0 == key && !is_fixed).map(|row| row.3),
    };
    let is_argument_long = key == OTHER_KEY;
    QuestionsView { current, usual, others, argument, is_argument_long }
}

pub(super) fn adopt_label(change: &Change, stage: &Stage) -> Option<String> {
    let Stage::Done(answer) = stage else { return None };
    Some(match change {
        Change::Nodes(_) | Change::MoreNodes(_) | Change::Hardware(_) | Change::Spares(_) => {
            format!("Use {}", answer.labels[1])
        }
        Change::Checkpoint(Some(interval)) => format!("Use {interval}"),
        Change::Early(early) if !early.is_zero() => format!("Use {early}"),
        _ => "Use this setting".to_owned(),
    })
}
