//! Reads the queues of Kueue, Volcano and KAI.

use std::path::Path;

use switchyard_queues::Queues;
use switchyard_settings::RunSpec;
use switchyard_site::kubernetes::read_queues;

use crate::{Error, Session, open};

/// The queues in the files of `--queues`, on top of `own`, which are those of a dump or a scenario.
pub fn of(spec: &RunSpec, own: Queues, session: &Session) -> Result<Queues, Error> {
    Ok(match &spec.queues {
        Some(paths) => merged(own, read(paths, session)?),
        None => own,
    })
}

fn read(paths: &[String], session: &Session) -> Result<Queues, Error> {
    session.check_readers()?;
    let mut files = Vec::new();
    for path in paths.iter().map(Path::new) {
        let name = open::name_of(path);
        let text = session.data_of(path)?;
        files.push((name, text));
    }
    // The `queues` of a scenario, which is also what the page saves.
    if let [(_, text)] = &files[..]
        && let Ok(queues) = switchyard_json::read::<Queues>(text)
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
