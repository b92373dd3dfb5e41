//! Reads the snapshot of a real cluster for a forecast.

pub mod json;
mod what_if;

use std::path::PathBuf;

use switchyard_forecast::LiveCluster;
use switchyard_inputs::options::SlurmArgs;
use switchyard_inputs::site_files::{SiteFiles, is_site_file, policy_of};
use switchyard_inputs::{Error, Session, conf, open};
use switchyard_model::JobId;
use switchyard_site::snapshot::{SnapshotOptions, part_of};
use switchyard_text::text_of;
use switchyard_workload::{FileKind, kind_of};
pub use what_if::WhatIfArgs;

/// The number of leading bytes used to detect a file's kind.
const HEAD_BYTES: usize = open::HEAD_BYTES as usize;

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

/// The name and content of each file.
pub fn files_at(paths: &[PathBuf], session: &Session) -> Result<Vec<(String, Vec<u8>)>, Error> {
    paths.iter().map(|path| Ok((open::name_of(path), session.bytes_of(path)?))).collect()
}

/// Whether a file is a snapshot, a dump, or part of one.
pub fn is_snapshot(name: &str, bytes: &[u8]) -> bool {
    let head = text_of(name, bytes.get(..HEAD_BYTES).unwrap_or(bytes)).or_else(|_| text_of(name, bytes));
    head.is_ok_and(|head| part_of(&head).is_some())
}

/// Reads a cluster from `files`, which were found at `paths` unless they are built in or piped.
pub fn read_files(
    paths: &[PathBuf],
    mut files: Vec<(String, Vec<u8>)>,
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
    let files: Vec<(&str, &[u8])> = files.iter().map(|(name, bytes)| (name.as_str(), &bytes[..])).collect();
    Ok(LiveCluster::read_with(&files, given, options)?)
}

/// The `slurm.conf` of `--slurm-conf`, or else the one among the files.
pub fn given_conf(
    slurm: &SlurmArgs,
    paths: &[PathBuf],
    files: &mut Vec<(String, Vec<u8>)>,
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
fn take_conf<'a>(
    paths: &'a [PathBuf],
    files: &mut Vec<(String, Vec<u8>)>,
    session: &Session,
) -> Option<&'a PathBuf> {
    let is_conf = |place: &usize| {
        let (name, bytes) = &files[*place];
        text_of(name, bytes.get(..HEAD_BYTES).unwrap_or(bytes)).is_ok_and(|head| {
            part_of(&head).is_none() && !head.trim_start().starts_with('{') && is_site_file(name, &head)
        })
    };
    let confs: Vec<usize> = (0..paths.len()).filter(is_conf).collect();
    let (beside, mains): (Vec<usize>, Vec<usize>) =
        confs.iter().partition(|place| matches!(&*files[**place].0, "gres.conf" | "topology.conf"));
    let [main] = mains[..] else { return None };
    let (path, (name, bytes)) = (&paths[main], &files[main]);
    let is_main = name == "slurm.conf" || matches!(kind_of(name, bytes), Ok(FileKind::SlurmConf));
    if !is_main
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
