//! The comparison behind some sides, as a plan for the engine and as a command line.

use switchyard_engine::compare::{Plan, Subject};
use switchyard_format::quoted;
use switchyard_runs::question::{Change, Question};
use switchyard_settings::table;

use crate::scenes::side_by_side::Side;

/// Whether two items of `--policies` are spellings of one policy, which a comparison can't list twice.
pub(super) fn is_same_policy(subject: &Subject, names: [&str; 2]) -> bool {
    match names.map(|name| subject.variant(name)) {
        [Ok(one), Ok(other)] => one.policy.name == other.policy.name && one.job_changes == other.job_changes,
        _ => names[0] == names[1],
    }
}

/// Compares the policies of these sides, without their other changes.
pub fn plan(subject: &Subject, sides: &[Side], workloads: u32, calibrate: bool) -> Plan {
    let mut policies: Vec<String> = Vec::new();
    for name in sides.iter().map(|side| side.policy_in(subject.source()).to_string()) {
        if !policies.iter().any(|other| is_same_policy(subject, [other, &name])) {
            policies.push(name);
        }
    }
    let reseeds_mix = subject.seed().is_some() && subject.recipe().is_none();
    Plan { policies, workloads, calibrate, reseeds_mix, ..Plan::single("") }
}

/// One command compares all policies, and each change to the cluster needs a what-if question of its own.
pub(super) fn line(subject: &Subject, pairs: &[[Side; 2]], workloads: u32, calibrate: bool) -> String {
    let request = |sides: &[Side]| subject.request(&plan(subject, sides, workloads, calibrate));
    let what_if = |baseline: &Side, question: Question| {
        request(std::slice::from_ref(baseline)).command("compare", Some(&question))
    };
    let (mut plain, mut commands) = (Vec::new(), Vec::new());
    for pair @ [left, right] in pairs {
        if left.change.is_none() && right.change.is_none() {
            plain.extend_from_slice(pair);
        }
        for (side, other) in [(left, right), (right, left)] {
            let Some(mut change) = side.change.clone() else { continue };
            // The command reads a script from a file.
            let mut pipe = String::new();
            if let Some(script) = change.spec().get(&table::SCRIPT).filter(|_| side.has_script()) {
                pipe = format!("printf %s {} | ", quoted(&script));
                change = Change::File(table::SCRIPT.key, "/dev/stdin".to_owned());
            }
            let policy = Change::Policy(side.policy_in(subject.source()));
            let changes = [policy].into_iter().chain(change.parts().iter().cloned());
            let command = match Question::combine(changes.map(Question::Change).collect()) {
                Ok(both) if other.change.is_none() && other.policy != side.policy => what_if(other, both),
                _ => what_if(side, Question::Change(change)),
            };
            commands.push(pipe + &command);
        }
    }
    match plan(subject, &plain, 1, calibrate) {
        none if none.policies.is_empty() => {}
        only if only.policies.len() == 1 => {
            commands.insert(0, subject.request(&only).command("replay", None));
        }
        _ => commands.insert(0, request(&plain).command("compare", None)),
    }
    commands.join(" && ")
}
