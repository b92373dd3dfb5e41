//! Incidents on the command line: selection, guarded cluster access and answerers.

pub(crate) mod answers;
pub(crate) mod console;
pub(crate) mod evidence;
pub(crate) mod guard;
#[cfg(test)]
mod guard_tests;
pub(crate) mod journal;
pub(crate) mod program;
pub(crate) mod tools;
pub(crate) mod walk;

use std::path::{Path, PathBuf};

use switchyard_incident::{BUILT_IN, Case, Catalog, Incident};
use switchyard_model::SimTime;
use switchyard_sim::World;

use crate::commands::incident::{FolderArgs, SetArgs};
use crate::failure::{Failure, refuse};
use crate::open;

/// What an agent is told about the hosts of every incident.
pub(crate) const HOSTS: &str = "ctl (slurmctld), dbd (slurmdbd and its database), and the nodes n01 to n32. slurmctld has five \
    replicas, which scontrol ping calls A to E, and ctl is the one that is primary";

/// An incident with a seed.
pub(crate) type Task<'a> = (&'a Incident, u64);

pub(crate) fn catalog(args: &FolderArgs) -> Result<Catalog, Failure> {
    let mut catalog = Catalog::default();
    let Some(path) = &args.from else {
        BUILT_IN.iter().try_for_each(|(name, text)| catalog.add(name, text)).map_err(Failure::Incident)?;
        return Ok(catalog);
    };
    for file in files_in(path)? {
        catalog.add(&open::name_of(&file), &open::text_of(&file)?).map_err(Failure::Incident)?;
    }
    if catalog.all().is_empty() {
        return Err(Failure::Incident(format!("{} contains no incident files (*.json)", path.display())));
    }
    Ok(catalog)
}

fn files_in(path: &Path) -> Result<Vec<PathBuf>, Failure> {
    if !path.is_dir() {
        return Ok(vec![path.to_owned()]);
    }
    let mut files = open::entries_of(path)?;
    files.retain(|file| {
        let name = open::name_of(file).to_lowercase();
        name.ends_with(".json") && name != "index.json" && !name.starts_with('.')
    });
    Ok(files)
}

fn by_id<'a>(catalog: &'a Catalog, id: &str) -> Result<&'a Incident, Failure> {
    catalog.all().iter().find(|incident| incident.id.eq_ignore_ascii_case(id)).ok_or_else(|| {
        let ids: Vec<&str> = catalog.all().iter().map(|incident| &*incident.id).collect();
        Failure::Question(format!("unknown incident \"{id}\"; the IDs are {}", ids.join(", ")))
    })
}

/// The runnable incidents that the arguments select.
pub(crate) fn chosen<'a>(catalog: &'a Catalog, args: &SetArgs) -> Result<Vec<&'a Incident>, Failure> {
    let mut ranges = Vec::new();
    for word in &args.only {
        let (first, last) = word.split_once("..").unwrap_or((word, word));
        ranges.push(&by_id(catalog, first)?.id..=&by_id(catalog, last)?.id);
    }
    let is_chosen =
        |incident: &&Incident| ranges.is_empty() || ranges.iter().any(|range| range.contains(&&incident.id));
    let chosen: Vec<_> = catalog.runnable().filter(is_chosen).collect();
    if chosen.is_empty() {
        return refuse!("none of the selected incidents can be run; see `switchyard incident list`");
    }
    Ok(chosen)
}

/// All tasks, sorted by seed and public name so that the order reveals nothing.
pub(crate) fn tasks<'a>(incidents: &[&'a Incident], seeds: u64) -> Vec<Task<'a>> {
    let mut tasks: Vec<_> =
        incidents.iter().flat_map(|incident| (0..seeds).map(|seed| (*incident, seed))).collect();
    tasks.sort_by_cached_key(|(incident, seed)| (*seed, incident.task()));
    tasks
}

pub(crate) fn case_of((incident, seed): Task<'_>) -> Result<Case, Failure> {
    Case::new(incident, seed)
        .map_err(|problem| Failure::Incident(format!("{}, seed {seed}: {problem}", incident.id)))
}

/// Looks up a case by incident number or ID.
pub(crate) fn named(catalog: &Catalog, name: &str, seed: Option<u64>) -> Result<Case, Failure> {
    match (name.parse(), seed) {
        (Ok(ticket), None) => catalog.case(ticket).map_err(Failure::Question),
        (Ok(_), Some(_)) => {
            refuse!("--seed can't be used with an incident number, which already determines the seed")
        }
        (Err(()), _) => case_of((by_id(catalog, name)?, seed.unwrap_or(0))),
    }
}

pub(crate) fn run_to(world: Result<World, String>, at: SimTime) -> Result<World, Failure> {
    let mut world = world.map_err(Failure::Incident)?;
    world.run_until(at, u64::MAX);
    Ok(world)
}
