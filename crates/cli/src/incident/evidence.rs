//! Checks a case against its file: the symptom occurs, each hop appears on time and only with the fault, and
//! each distractor appears as described.

use switchyard_incident::{Case, Check};
use switchyard_sim::World;

const LINES_QUOTED: usize = 6;

/// Runs a check's command, and describes the result if it is unexpected.
fn misfit(world: &World, check: &Check) -> Option<String> {
    let answer = switchyard_terminal::answer(world, &check.run);
    let seen = match answer.hangs {
        true => "hangs".to_owned(),
        false => answer
            .text
            .lines()
            .take(LINES_QUOTED)
            .fold("prints".to_owned(), |seen, line| format!("{seen}\n    {line}")),
    };
    // A mistyped command would trivially pass any check for absent text.
    let is_unknown = answer.status == switchyard_terminal::Status::Misuse;
    (is_unknown || !check.holds((!answer.hangs).then_some(&answer.text)))
        .then(|| format!("\"{}\" {seen}", check.run))
}

pub(crate) fn problems(case: &Case) -> Result<Vec<String>, String> {
    let (mut world, mut healthy, mut open) = (case.world()?, case.healthy_world()?, case.open_world()?);
    let (incident, mut problems) = (&case.incident, Vec::new());
    for hop in &incident.chain {
        let name = format!("the {} hop at {}", hop.component.word(), hop.at);
        for world in [&mut world, &mut healthy, &mut open] {
            world.run_until(case.seen_at(hop), u64::MAX);
        }
        // Also check with faults visible, which is how the page replays the chain.
        let seen =
            hop.evidence.iter().filter_map(|check| misfit(&world, check).or_else(|| misfit(&open, check)));
        problems.extend(seen.map(|seen| format!("{name}: {seen}")));
        if hop.evidence.iter().all(|check| misfit(&healthy, check).is_none()) {
            problems.push(format!("{name}: a healthy cluster shows the same evidence"));
        }
    }
    world.run_until(case.reported_at(), u64::MAX);
    problems.extend(
        incident
            .confirmed_by
            .iter()
            .filter_map(|check| Some(format!("the symptom: {}", misfit(&world, check)?))),
    );
    for distractor in &incident.distractors {
        problems.extend(
            misfit(&world, &distractor.check)
                .map(|seen| format!("the red herring {}: {seen}", distractor.component.word())),
        );
    }
    problems.extend(
        open.left_out().iter().map(|(at, refusal)| format!("the injection at {at} was skipped: {refusal}")),
    );
    problems
        .extend(world.violations().iter().map(|broke| format!("an invariant was violated: {}", broke.seen)));
    Ok(problems)
}
