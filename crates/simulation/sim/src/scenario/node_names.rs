//! Converts between a node's name and its index, wherever people read or write commands.
//!
//! People call a node by its name on the page, or else by a plain number, which is its index. A [`Command`](crate::Command)
//! doesn't know the cluster, so its own JSON has `n` followed by the index, as do the Raft log and the older file formats. Only
//! the functions here translate between the two.

use serde::de::DeserializeOwned;
use switchyard_json::{self as json, JsonError};
use switchyard_model::{Fleet, FleetSpec, NodeId};
use switchyard_workload::Recipe;

use super::host_scan::{HostScan, Refusal, Spelling};
use super::{ListedJob, SCENARIO_VERSION, Scenario, WorkloadSource};
use crate::Endpoint;

/// The last version of scenarios in which `n3` is the node with the index 3.
pub(super) const INDEXED_VERSION: u32 = 2;

const NO_FLEET: &str =
    "the nodes have no names until the trace is read; add a `fleet`, or write the node's index";

/// Whether the word means a host other than a node.
fn is_reserved(word: &str) -> bool {
    word == "*" || matches!(word.parse(), Ok(Endpoint::Replica(_) | Endpoint::Login))
}

/// The node that a word means in a command's own JSON.
fn indexed_node(word: &str) -> Option<NodeId> {
    if let Ok(Endpoint::Node(node)) = word.parse() { Some(node) } else { None }
}

fn look_up(word: &str, fleet: Result<&Fleet, &str>) -> Result<Option<Spelling>, String> {
    if is_reserved(word) {
        return Ok(None);
    }
    let nodes = fleet.map(Fleet::nodes);
    let mut named = nodes.unwrap_or_default().iter().filter(|node| *node.name == *word).map(|node| node.id.0);
    if let Some(index) = named.next().or_else(|| word.parse().ok()) {
        if named.next().is_some() {
            return Err(format!(
                "several nodes are called \"{word}\"; write the index of the one that you mean"
            ));
        }
        return Ok(Some(Spelling::Index(index)));
    }
    let known = match nodes? {
        [first, .., last] => format!("its nodes are {} to {}", first.name, last.name),
        only => format!("its only node is {}", only.first().map_or("", |node| &node.name)),
    };
    Err(format!("the cluster has no node \"{word}\"; {known}"))
}

/// The node's name, or its index if there is no cluster or the name would mean something else.
fn spell(word: &str, fleet: Option<&Fleet>) -> Option<Spelling> {
    let node = indexed_node(word)?;
    let name = fleet.and_then(|fleet| fleet.node(node)).map(|node| &*node.name);
    let means_node = |name: &&str| matches!(look_up(name, fleet.ok_or(NO_FLEET)), Ok(Some(_)));
    let usable = name.filter(means_node).filter(|name| !name.contains([' ', '>']));
    Some(usable.map_or(Spelling::Index(node.0), |name| Spelling::Name(name.to_owned())))
}

/// A placeholder index, used until the cluster is known. It is right for the usual names, which count from `n1`.
fn guess(word: &str, unused: &mut u32) -> Option<Spelling> {
    let usual = word.strip_prefix('n').and_then(|number| number.parse::<u32>().ok()?.checked_sub(1));
    let is_name = !is_reserved(word) && word.parse::<u32>().is_err();
    is_name.then(|| {
        // The two ends of a link have to differ.
        *unused -= 1;
        Spelling::Index(usual.unwrap_or(*unused))
    })
}

/// The JSON of a command with each node's name, or with its index if `fleet` is `None`.
pub fn with_names(command: &str, fleet: Option<&Fleet>) -> String {
    let renamed = HostScan::of_command(command).renamed(SCENARIO_VERSION, &mut |word| Ok(spell(word, fleet)));
    renamed.unwrap_or_default()
}

/// The reverse of [`with_names`]. Without a `fleet`, the result only serves to check the command's syntax.
///
/// # Errors
/// When the cluster has no node with one of the names.
pub fn with_indexes(command: &str, fleet: Option<&Fleet>) -> Result<String, String> {
    let mut unused = u32::MAX;
    let rename = &mut |word: &str| match fleet {
        Some(fleet) => look_up(word, Ok(fleet)),
        None => Ok(guess(word, &mut unused)),
    };
    HostScan::of_command(command).renamed(INDEXED_VERSION, rename).map_err(|refusal| refusal.problem)
}

/// Upgrades the JSON of a scenario, or of a lab that contains it, to the version with names.
pub fn file_with_names(file: String, scenario: &Scenario) -> String {
    let scan = HostScan::of_file(&file);
    if scan.version() != Some(INDEXED_VERSION) {
        return file;
    }
    let fleet = std::cell::LazyCell::new(|| named_fleet(scenario).ok());
    scan.renamed(SCENARIO_VERSION, &mut |word| Ok(spell(word, fleet.as_ref()))).unwrap_or_default()
}

/// Parses the plain JSON of a scenario of any version, or of a lab that contains one.
///
/// # Errors
/// When it isn't a `T`, or names a node that the cluster doesn't have.
pub fn parse_file<T: DeserializeOwned>(file: &str, scenario_of: fn(&T) -> &Scenario) -> Result<T, JsonError> {
    let scan = HostScan::of_file(file);
    let located = |Refusal { offset, problem }| {
        let (before, is_syntax) = (&file[..offset], false);
        let column = before.rsplit('\n').next().unwrap_or_default().len() + 1;
        JsonError { line: before.matches('\n').count() + 1, column, problem, is_syntax }
    };
    if scan.version() != Some(SCENARIO_VERSION) {
        if scan.version() == Some(INDEXED_VERSION) {
            scan.renamed(INDEXED_VERSION, &mut refuse_padding).map_err(located)?;
        }
        return json::parse(file);
    }
    // The names depend on the cluster, which is only known once the rest has been read.
    let mut unused = u32::MAX;
    let draft = scan.renamed(INDEXED_VERSION, &mut |word| Ok(guess(word, &mut unused))).map_err(located)?;
    let parsed: T = json::parse(&draft)?;
    let fleet = std::cell::LazyCell::new(|| named_fleet(scenario_of(&parsed)));
    let exact =
        scan.renamed(INDEXED_VERSION, &mut |word| look_up(word, fleet.as_ref().map_err(String::as_str)));
    let exact = exact.map_err(located)?;
    if exact == draft { Ok(parsed) } else { json::parse(&exact) }
}

/// A warning about a version 1 scenario, which accepts names that a later version refuses.
pub fn padding_warning(file: &str) -> Option<String> {
    let scan = Some(HostScan::of_file(file)).filter(|scan| scan.version() == Some(1))?;
    scan.renamed(1, &mut refuse_padding).err().map(|refusal| refusal.problem)
}

/// In an older file, a name such as `n03` was probably copied from the page, where it means another node.
fn refuse_padding(word: &str) -> Result<Option<Spelling>, String> {
    match indexed_node(word).filter(|node| word.starts_with("n0") && Endpoint::Node(*node).word() != word) {
        Some(_) => Err(format!(
            "to call a node by its name, such as \"{word}\", set `version` to {SCENARIO_VERSION} and rename the other nodes too, since \"n0\" is the first one here"
        )),
        None => Ok(None),
    }
}

/// The cluster whose names a scenario uses.
fn named_fleet(scenario: &Scenario) -> Result<Fleet, String> {
    let spec = match (&scenario.fleet, &scenario.workload) {
        (Some(fleet), _) => fleet.clone(),
        (None, WorkloadSource::Jobs(jobs)) => ListedJob::smallest_fleet(jobs),
        (None, WorkloadSource::Generate { name, seed, .. }) => generated_fleet(scenario, name, *seed)?,
        (None, WorkloadSource::Trace { .. }) => return Err(NO_FLEET.to_owned()),
    };
    spec.build().map_err(|error| error.to_string())
}

/// A generator's cluster doesn't depend on its jobs, so one is enough.
fn generated_fleet(scenario: &Scenario, generator: &str, seed: u64) -> Result<FleetSpec, String> {
    let generator = generator.parse().map_err(|error| format!("{error}"))?;
    let workload = Recipe::new(generator, 1, seed).generate(None).map_err(|error| error.to_string())?;
    Ok(scenario.fleet_for(&workload))
}
