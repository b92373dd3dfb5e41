//! Warns when a textbook policy probably doesn't do what was meant for these jobs.

use switchyard_model::{Oracle, SharedSort, SimDuration, duration};
use switchyard_scheduler::{Policy, Textbook};
use switchyard_workload::Workload;

pub(super) fn notes(policy: &Policy, workload: &Workload) -> Vec<String> {
    let jobs = &workload.jobs;
    match policy.textbook() {
        Some(Textbook::RoundRobin { quantum, .. }) => {
            let mut runtimes: Vec<SimDuration> =
                jobs.iter().map(|job| Oracle::new().runtime(&job.truth)).collect();
            runtimes.shared_sort();
            missing_unit(policy, &runtimes).into_iter().chain(single_turn(quantum, &runtimes)).collect()
        }
        Some(policy @ Textbook::Priority { .. }) if policy.column(workload.input_table.names()).is_none() => {
            let note = if jobs.windows(2).all(|pair| pair[0].spec.qos == pair[1].spec.qos) {
                "The jobs have no priority column, so they run in order of arrival."
            } else {
                "These jobs are ranked by QOS factor, where higher is more important. The lowest runs first unless you set --param first=highest."
            };
            vec![note.to_owned()]
        }
        _ => Vec::new(),
    }
}

/// A bare number means seconds, which is easy to miss if the runtimes are in another unit.
fn missing_unit(policy: &Policy, runtimes: &[SimDuration]) -> Option<String> {
    let number: f64 = policy.name.rsplit('+').find_map(|part| part.strip_prefix("quantum="))?.parse().ok()?;
    let are_multiples =
        |secs: u64| runtimes.iter().all(|time| time.as_micros().is_multiple_of(secs * 1_000_000));
    let (name, unit) = if number >= runtimes.last()?.as_secs_f64().max(1.0) && !are_multiples(1) {
        ("milliseconds", "ms")
    } else if number < 30.0 && are_multiples(3_600) {
        ("hours", "h")
    } else if number < 30.0 && are_multiples(30) {
        ("minutes", "min")
    } else {
        return None;
    };
    Some(format!("A quantum without a unit is in seconds. For {name}, use --param quantum={number}{unit}."))
}

/// Suggests a quantum that splits the median job, if this one splits none. `runtimes` are sorted.
fn single_turn(quantum: SimDuration, runtimes: &[SimDuration]) -> Option<String> {
    let longest = runtimes.last().filter(|longest| **longest <= quantum)?;
    let median = runtimes[runtimes.len() / 2];
    let shorter = Textbook::allowed_quanta(runtimes)
        .take_while(|shorter| shorter < longest)
        .reduce(|best, next| if next + next <= median { next } else { best });
    let advice = shorter.map(|shorter| {
        let text = match shorter.as_micros() / 1_000 {
            millis @ ..1_000 => format!("{millis}ms"),
            _ => duration::print(shorter),
        };
        format!(" Set a shorter quantum, as in --param quantum={text}.")
    });
    Some(format!(
        "Every job ends within one turn of {quantum}, so round robin is the same as fcfs.{}",
        advice.unwrap_or_default()
    ))
}
