//! `switchyard now`: a snapshot of a real cluster, played forward.

use std::io::IsTerminal;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::SystemTime;

use switchyard_experiment::now::{Forecaster, LiveCluster, Question, Step};
use switchyard_experiment::site_files::{SiteFiles, is_site_file, policy_of};
use switchyard_workload::snapshot::{SCRIPT, SnapshotOptions, part_of};
use switchyard_workload::{FileKind, kind_of, text_of};

use crate::args_now::NowArgs;
use crate::exit::Exit;
use crate::failure::Failure;
use crate::show::{self, now_json, now_page, progress::Bar};
use crate::{builtin, conf, open};

/// So many jobs are listed without `--all`.
const LISTED: usize = 20;

pub(crate) fn run(args: &NowArgs) -> Result<Exit, Failure> {
    if args.script {
        show::result(SCRIPT.trim_end())?;
        return Ok(Exit::Ok);
    }
    let live = Arc::new(read(args)?);
    let question = question(args, &live).map_err(Failure::Question)?;
    let mut forecaster = Forecaster::new(Arc::clone(&live))?;
    let mut bar = (0, Bar::new("runs", 0));
    let answer = loop {
        match forecaster.step(&question)? {
            Step::Working(done, runs) => {
                if bar.0 != runs {
                    std::mem::replace(&mut bar, (runs, Bar::new("runs", runs as u64))).1.clear();
                }
                bar.1.at(done as u64);
            }
            Step::Done(answer) => break answer,
        }
    };
    bar.1.clear();
    show::result(&if args.json {
        now_json::page(&live, &question, &answer)
    } else {
        now_page::page(&live, &answer)
    })?;
    Ok(Exit::Ok)
}

fn read(args: &NowArgs) -> Result<LiveCluster, Failure> {
    if args.files.is_empty() && !args.example && std::io::stdin().is_terminal() {
        let remedy = "no snapshot given; use --example to try the built-in one, or --script to print a script that takes one";
        return Err(Failure::Question(remedy.to_owned()));
    }
    let piped = [PathBuf::from("-")];
    let mut files = Vec::new();
    if args.example {
        files.push((builtin::SNAPSHOT.name.to_owned(), builtin::SNAPSHOT.text.into()));
    } else {
        for path in if args.files.is_empty() { &piped[..] } else { &args.files } {
            files.push((open::name_of(path), open::bytes_of(path)?));
        }
    }
    let mut given = SiteFiles::default();
    if let Some(path) = args.slurm.slurm_conf.as_ref().or_else(|| take_conf(&args.files, &mut files)) {
        let conf = conf::of_text(path, &open::text_of(path)?, &args.slurm)?;
        let (policy, mut notes) = policy_of(&conf)?;
        notes.extend(conf.notes().iter().map(ToString::to_string));
        given = SiteFiles { fleet: conf.fleet(), conf: Some(conf), policy: Some(policy), notes, ..given };
    }
    let mut options = SnapshotOptions::default();
    let written = args
        .files
        .first()
        .and_then(|path| path.metadata().ok()?.modified().ok())
        .unwrap_or_else(SystemTime::now);
    options.written = written.duration_since(SystemTime::UNIX_EPOCH).ok().map(|since| since.as_secs());
    options.utc_offset = args.utc_offset;
    let files: Vec<(&str, &[u8])> = files.iter().map(|(name, bytes)| (name.as_str(), &bytes[..])).collect();
    Ok(LiveCluster::read_with(&files, given, options)?)
}

/// Takes a `slurm.conf` out of the files, to be read with what lies around it on the disk. With parts of it that are given
/// from elsewhere it stays, and they are read as a set.
fn take_conf<'a>(paths: &'a [PathBuf], files: &mut Vec<(String, Vec<u8>)>) -> Option<&'a PathBuf> {
    let is_conf = |place: &usize| {
        let (name, bytes) = &files[*place];
        text_of(name, bytes.get(..1 << 18).unwrap_or(bytes)).is_ok_and(|head| {
            part_of(&head).is_none() && !head.trim_start().starts_with('{') && is_site_file(name, &head)
        })
    };
    let confs: Vec<usize> = (0..paths.len()).filter(is_conf).collect();
    let (beside, mains): (Vec<usize>, Vec<usize>) =
        confs.iter().partition(|place| matches!(&*files[**place].0, "gres.conf" | "topology.conf"));
    let [main] = mains[..] else { return None };
    let (path, (name, bytes)) = (&paths[main], &files[main]);
    let is_main = name == "slurm.conf" || matches!(kind_of(name, bytes), Ok(FileKind::SlurmConf));
    if !is_main || !path.is_file() || beside.iter().any(|place| paths[*place].parent() != path.parent()) {
        return None;
    }
    for place in confs.into_iter().rev() {
        files.remove(place);
    }
    Some(path)
}

fn question(args: &NowArgs, live: &LiveCluster) -> Result<Question, String> {
    if let Some(id) = args.job.as_ref().filter(|id| live.find(id).is_empty()) {
        return Err(format!("job {id} not found in {}; use the ID that squeue shows", live.name));
    }
    if let Some(user) =
        args.user.as_ref().filter(|user| live.jobs.iter().all(|job| *job.spec.user != ***user))
    {
        return Err(format!(
            "no jobs found for user {user} in {}; use --all to list every pending job",
            live.name
        ));
    }
    let what_ifs = args.what_if.cases();
    for change in what_ifs.iter().flatten() {
        change.check(live).map_err(|error| format!("{}: {error}", change.0.flag()))?;
    }
    let asked = args.job.as_ref().map(|id| live.find(id)).unwrap_or_default();
    Ok(Question {
        find: args.job.clone().or_else(|| args.user.clone()).unwrap_or_default(),
        job: None,
        only: asked.first().copied().filter(|_| asked.len() == 1 && what_ifs.is_empty() && !args.json),
        what_ifs,
        remedies: !args.no_remedies,
        rows: if args.all || args.json { usize::MAX } else { LISTED },
        seed: args.seed,
        draws: args.draws.map(usize::from),
        effort: args.effort,
    })
}
