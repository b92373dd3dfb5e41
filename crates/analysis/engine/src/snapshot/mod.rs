//! Reads the snapshot of a real cluster for a forecast.

pub mod json;
mod what_if;

use std::path::PathBuf;

use switchyard_forecast::LiveCluster;
use switchyard_inputs::options::SlurmArgs;
use switchyard_inputs::site_files::{SiteFiles, policy_of};
use switchyard_inputs::{Error, Session, conf};
use switchyard_model::JobId;
use switchyard_site::snapshot::SnapshotOptions;
use switchyard_traces::{Document, FileKind};
pub use what_if::WhatIfArgs;

/// Parses a UTC offset such as `+0100` into seconds.
pub fn offset(text: &str) -> Result<i32, String> {
    let digits = text.replace(':', "");
    match digits.parse::<i32>() {
        Ok(hhmm @ -1200..=1400) if digits.len() == 5 && hhmm.abs() % 100 < 60 => {
            Ok(hhmm / 100 * 3_600 + hhmm % 100 * 60)
        }
        _ => Err("expected a sign, hours and minutes, such as +0100 or -0330".to_owned()),
    }
}

/// Reads and recognizes each file.
pub fn files_at(paths: &[PathBuf], session: &Session) -> Result<Vec<Document>, Error> {
    paths.iter().map(|path| session.document_of(path)).collect()
}

/// Reads a cluster from `files`, which were found at `paths` unless they are built in or piped.
pub fn read_files(
    paths: &[PathBuf],
    mut files: Vec<Document>,
    slurm: &SlurmArgs,
    utc_offset: Option<i32>,
    session: &Session,
) -> Result<LiveCluster, Error> {
    let given = given_conf(slurm, paths, &mut files, session)?;
    let options = SnapshotOptions {
        written: session.written_at(paths.first().map(PathBuf::as_path)),
        utc_offset,
        ..SnapshotOptions::default()
    };
    Ok(LiveCluster::read_with(&files, given, options)?)
}

/// The `slurm.conf` of `--slurm-conf`, or else the one among the files.
pub fn given_conf(
    slurm: &SlurmArgs,
    paths: &[PathBuf],
    files: &mut Vec<Document>,
    session: &Session,
) -> Result<SiteFiles, Error> {
    let mut given = SiteFiles::default();
    if let Some(path) = slurm.slurm_conf.as_ref().or_else(|| take_conf(paths, files, session)) {
        let conf = conf::of_text(path, &session.text_of(path)?, slurm, session)?;
        let (policy, mut notes) = policy_of(&conf)?;
        notes.extend(conf.notes().iter().map(ToString::to_string));
        given = SiteFiles { fleet: conf.fleet(), conf: Some(conf), policy: Some(policy), notes, ..given };
    }
    Ok(given)
}

/// Removes a `slurm.conf` from `files`, so that it can be read with its neighbors on disk. If parts of it
/// were given from other directories, it stays, and the files are read as a set.
fn take_conf<'a>(paths: &'a [PathBuf], files: &mut Vec<Document>, session: &Session) -> Option<&'a PathBuf> {
    let is_conf = |place: &usize| {
        matches!(files[*place].kind, Ok(FileKind::SlurmConf | FileKind::GresConf | FileKind::TopologyConf))
    };
    let confs: Vec<usize> = (0..paths.len()).filter(is_conf).collect();
    let (beside, mains): (Vec<usize>, Vec<usize>) =
        confs.iter().partition(|place| matches!(&*files[**place].name, "gres.conf" | "topology.conf"));
    let [main] = mains[..] else { return None };
    let path = &paths[main];
    if files[main].kind != Ok(FileKind::SlurmConf)
        || !session.is_file(path)
        || beside.iter().any(|place| paths[*place].parent() != path.parent())
    {
        return None;
    }
    for place in confs.into_iter().rev() {
        files.remove(place);
    }
    Some(path)
}

/// The jobs that an ID or a name stands for. There is at least one, unless the job has ended.
pub fn find_job(live: &LiveCluster, id: &str) -> Result<Vec<JobId>, String> {
    let found = live.find(id);
    if found.is_empty() && live.ended_job(id).is_none() {
        if let Some(unread) = live.unread_jobs().first() {
            return Err(format!("job {id} not found in {}. {unread}", live.name));
        }
        return Err(format!(
            "job {id} not found in {}; use the ID that {} shows",
            live.name,
            live.list_command()
        ));
    }
    Ok(found)
}
