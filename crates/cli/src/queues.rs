//! From the command line to the queues of Kueue, Volcano and KAI.

use std::path::PathBuf;

use switchyard_experiment::quotas::{set_borrowing, set_quota, team_names};
use switchyard_queues::Queues;
use switchyard_workload::kubernetes::read_queues;
use switchyard_workload::{plain_json, text_of};

use crate::failure::Failure;
use crate::open;
use crate::options::queues::QueueArgs;

/// The queues that the options describe. `own` are those of the dump that is replayed, which `--queues` adds to or overrides.
pub(crate) fn of(args: &QueueArgs, own: Queues) -> Result<Queues, Failure> {
    let mut queues = if args.queues.is_empty() { own } else { merged(own, read(&args.queues)?) };
    let refused = |option: &str, problem: String| Failure::Question(format!("{option}: {problem}"));
    let has_queues = !team_names(&queues).is_empty();
    for (index, team) in args.teams.iter().enumerate() {
        if args.teams[..index].iter().any(|other| other.name == team.name) {
            return Err(refused("--team", format!("\"{}\" is given twice", team.name)));
        } else if has_queues {
            set_quota(&mut queues, &team.name, team.quota)
                .and_then(|()| set_borrowing(&mut queues, &team.name, team.borrow))
                .map_err(|problem| refused("--team", problem))?;
        } else {
            queues.teams.push(team.clone());
        }
    }
    for (team, quota) in &args.quotas {
        set_quota(&mut queues, team, *quota).map_err(|problem| refused("--vary", problem))?;
    }
    for (team, borrow) in &args.borrowing {
        set_borrowing(&mut queues, team, *borrow).map_err(|problem| refused("--vary", problem))?;
    }
    queues.reclaim = args.reclaim.or(queues.reclaim);
    Ok(queues)
}

fn read(paths: &[PathBuf]) -> Result<Queues, Failure> {
    let mut files = Vec::new();
    for path in paths {
        let name = open::name_of(path);
        let text = text_of(&name, &open::bytes_of(path)?)?;
        files.push((name, text));
    }
    // The `queues` of a scenario, which is also what the page saves.
    if let [(_, text)] = &files[..]
        && let Ok(queues) = serde_json::from_str::<Queues>(&plain_json(text))
    {
        return Ok(queues);
    }
    Ok(read_queues(&files.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect::<Vec<_>>())?)
}

/// `given` applied on top of `own`, as `kubectl apply` would. The queues of another scheduler replace it entirely.
fn merged(mut own: Queues, mut given: Queues) -> Queues {
    if own.scheduler() == given.scheduler() {
        let key = |object: &serde_json::Value| {
            [&object["kind"], &object["metadata"]["namespace"], &object["metadata"]["name"]].map(Clone::clone)
        };
        own.objects.retain(|object| given.objects.iter().all(|other| key(other) != key(object)));
        given.objects.splice(..0, own.objects);
    }
    given
}
