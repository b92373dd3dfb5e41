//! The what-if questions that the form offers for a cluster.

use std::fmt::Display;

use switchyard_controls::scenes::side_by_side::{Kind, Proposal};
use switchyard_fabric::Hardware;
use switchyard_model::Reliability;
use switchyard_runs::cluster::Cluster;
use switchyard_runs::question::Change;

use super::other::OTHER_KEY;
use super::services::SPLIT_QUESTION;
use super::{Choice, ClusterBuilder, QuestionsView, Stage};

const FAILURES: &str = "Failures";

/// The questions that have a text field: their key, their title in the menu, the first value, the field's label, and their group.
const EDITABLE: [(&str, &str, &str, &str, &str); 9] = [
    ("nodes", "More or fewer nodes", "-8", "Nodes, such as +8, -4 or 72", Kind::Capacity.title()),
    ("p95-wait", "Fewest nodes", "1 h", "Target 95th percentile wait", Kind::Capacity.title()),
    ("speedup", "Faster GPUs", "1.5", "Your measured speedup", Kind::Capacity.title()),
    ("load", "More demand", "1.3", "How many times as fast jobs arrive", Kind::Users.title()),
    ("early", "Scale-up lead time", "30 min", "How early the services scale up", Kind::Scheduler.title()),
    (OTHER_KEY, "Any other setting", "order=shortest", "The setting, as KEY=VALUE", Kind::Scheduler.title()),
    ("checkpoint", "Checkpoint interval", "30 min", "Checkpoint interval, or off", FAILURES),
    ("failure-rate", "Failure rate", "13", "Failures per 1,000 node-days", FAILURES),
    ("spares", "Hot spares", "2", "Hot spares", FAILURES),
];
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
    let proposals = cluster.map(|cluster| {
        let policy = &cluster.policy;
        [
            Proposal::of_capacity(cluster.nodes()),
            Proposal::of_settings(policy, false),
            Proposal::of_schedulers(policy),
        ]
        .concat()
    });
    let proposals = proposals.into_iter().flatten();
    let mut all: Vec<_> =
        proposals.map(|one| (one.kind().title(), Choice::new(one.question(), one.title(), ""))).collect();
    let is_listed =
        usual.iter().chain(all.iter().map(|(_, choice)| choice)).any(|choice| choice.value == current);
    // An editable question keeps what the visitor has typed.
    let value = |own: &str, first: &dyn Display| {
        if own == key && !is_listed { current.clone() } else { format!("{own}={first}") }
    };
    for (own, title, first, _, group) in EDITABLE.into_iter().filter(|row| has_services || row.0 != "early") {
        let note = if own == "p95-wait" { "that meet a wait target" } else { "" };
        all.push((group, Choice::new(value(own, &first), title, note)));
    }
    for team in teams.iter().take(MAX_TEAMS) {
        let quota = (team.quota.unwrap_or(0.0).round() as u32).saturating_add(8);
        for (own, title, first) in [("quota", "Quota for", quota), ("borrow", "Borrowing limit for", 0)] {
            let question = value(&format!("{own}:{}", team.name), &first);
            all.push((Kind::Users.title(), Choice::new(question, format!("{title} {}", team.name), "")));
        }
    }
    let presets = Hardware::PRESETS.into_iter().filter_map(Hardware::preset);
    for preset in presets.filter(|preset| plan.hardware().is_some_and(|own| own != preset)) {
        let choice = Choice::new(format!("hardware={}", preset.name), &*preset.title, "same GPU count");
        all.push((Kind::Capacity.title(), choice));
    }
    let group = |title| {
        (title, all.iter().filter(|(own, _)| *own == title).map(|(_, choice)| choice.clone()).collect())
    };
    let groups = Kind::ALL.map(Kind::title).into_iter().chain([FAILURES]).map(group).collect();
    let argument = match key.split_once(':') {
        Some(("quota", _)) => Some("GPUs that the team owns"),
        Some(("borrow", _)) => Some("GPUs the team may borrow (any = no limit)"),
        _ => EDITABLE.iter().find(|row| row.0 == key && !is_fixed).map(|row| row.3),
    };
    let is_argument_long = key == OTHER_KEY;
    QuestionsView { current, usual, groups, argument, is_argument_long }
}

impl QuestionsView {
    /// The title of a question that the menu offers without a text field.
    pub(super) fn title_of(&self, question: &str) -> Option<String> {
        let is_editable = |choice: &Choice| EDITABLE.iter().any(|row| row.1 == choice.title);
        let mut all = self.groups.iter().flat_map(|(_, choices)| choices).chain(&self.usual);
        all.find(|choice| choice.value == question && !is_editable(choice)).map(|choice| choice.title.clone())
    }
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
