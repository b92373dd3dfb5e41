//! What the page calls the policies of a comparison.

use switchyard_actions::policy::{LimitChoice, policy_title};
use switchyard_engine::compare::Plan;
use switchyard_workload::LimitModel;

/// The title of an item of `--policies`, such as "EASY backfill, order shortest".
pub(super) fn title_of(policy: &str) -> String {
    match policy.split_once('+').filter(|_| policy_title(policy) == policy) {
        Some((base, modifiers)) => {
            format!("{}, {}", policy_title(base), modifiers.replace('=', " ").replace('+', ", "))
        }
        None => policy_title(policy),
    }
}

/// A title for each variant.
pub fn titles(plan: &Plan) -> Vec<String> {
    let title = |(policy, limits): (&str, LimitModel)| {
        let said = limits != LimitModel::AsGiven;
        match LimitChoice::ALL.iter().find(|choice| said && choice.model == limits.to_string()) {
            Some(choice) => format!("{} · limits {}", title_of(policy), choice.title.to_lowercase()),
            None => title_of(policy),
        }
    };
    plan.variants().into_iter().map(title).collect()
}
