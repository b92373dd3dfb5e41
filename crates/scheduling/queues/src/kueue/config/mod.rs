//! Everything that is configured: the scheduler's settings, flavors, cohorts and ClusterQueues.
//!
//! # Versions of the configuration
//!
//! A `Configuration` or a Topology also applies to teams and to the single queue. In a v1beta1 `Configuration`,
//! `fairSharing` and `waitForPodsReady` are ignored without `enable: true`, and `blockAdmission` defaults to true.
//! Such a file most likely belongs to a release before 0.19, so it has no `waitForPodsReady` timeout unless it
//! enables one.

mod charge;
mod flavor;
mod queue;
mod settings;

use std::collections::{BTreeMap, BTreeSet};

pub(super) use charge::{Names, Part};
pub(super) use flavor::{Flavor, Mismatch};
pub(super) use queue::{Policy, QueueRules};
pub(super) use settings::{Settings, Strategy};

use switchyard_model::CollectTree;

use super::API_GROUP;
use super::claim::{Amount, Assignment, FlavorId, Resource};
use crate::engine::Setup;
use crate::manifest::Field;
use crate::tree::{Declared, QueueId, QueueTree};
use crate::{QueueError, Usage};

/// The ledger has a cell for each resource of each flavor in each queue.
const MAX_CELLS: usize = 1_000_000;

/// The cohort that teams share.
const TEAM_COHORT: &str = "all-teams";

/// The configuration, checked and indexed.
#[derive(Debug)]
pub(super) struct Rules {
    pub(super) settings: Settings,
    pub(super) flavors: Vec<Flavor>,
    pub(super) names: Names,
    /// Whether the queues are ClusterQueue objects, whose fields an explanation can name.
    pub(super) has_objects: bool,
    pub(super) tree: QueueTree,
    pub(super) queues: Vec<QueueRules>,
    /// The root of each queue's tree.
    pub(super) roots: Vec<QueueId>,
    /// For a root, the ClusterQueues in its tree.
    pub(super) leaves: Vec<Vec<QueueId>>,
    pub(super) default_queue: Option<QueueId>,
}

type Declarations = Vec<(Declared, QueueRules)>;

impl Rules {
    pub(super) fn read(setup: &Setup<'_>, unmodeled: &mut Vec<String>) -> Result<Rules, QueueError> {
        let mut settings = Settings::read(setup.objects, unmodeled)?;
        let cluster_queues = latest(setup, "ClusterQueue")?;
        let has_objects = setup.teams.is_empty() && !cluster_queues.is_empty();
        let has_default = setup.teams.is_empty() && cluster_queues.is_empty();
        let mut flavors = flavor::read_all(setup, unmodeled)?;
        let mut names = Names::default();
        let declarations = if has_objects {
            read_queues(setup, &cluster_queues, (&flavors, &mut names), unmodeled)?
        } else {
            settings.ignores_undeclared = true;
            flavors = vec![flavor::whole_cluster(setup, &flavors, unmodeled)?];
            if has_default { whole_cluster(setup.capacity) } else { teams(setup)? }
        };
        let (declared, mut queues): (Vec<Declared>, Vec<QueueRules>) = declarations.into_iter().unzip();
        if queues.len().saturating_mul(flavors.len()).saturating_mul(names.len()) > MAX_CELLS {
            return Err(QueueError::new(format!(
                "There are {} queues, {} flavors and {} resources, but at most {MAX_CELLS} combinations of them are supported.",
                queues.len(),
                flavors.len(),
                names.len()
            )));
        }
        if let Some(reclaim) = setup.reclaim {
            queues.iter_mut().for_each(|queue| queue.set_reclaim(reclaim));
        }
        let tree = QueueTree::new(&declared)?;
        let roots: Vec<QueueId> = (0..tree.len()).map(|id| tree.path(id).last().unwrap_or(id)).collect();
        let mut leaves = vec![Vec::new(); tree.len()];
        for id in (0..tree.len()).filter(|&id| !queues[id].is_cohort) {
            leaves[roots[id]].push(id);
        }
        let default_queue = has_default.then_some(0);
        Ok(Rules { settings, flavors, names, has_objects, tree, queues, roots, leaves, default_queue })
    }

    /// The flavor of a pod set that assigns its pods to nodes, if it has one.
    pub(super) fn topology_flavor(&self, flavors: &Assignment, set: usize) -> Option<FlavorId> {
        flavors.of_set(set).find(|&flavor| self.flavors[flavor].has_topology())
    }

    /// The closest cohort that contains both queues.
    pub(super) fn common_cohort(&self, one: QueueId, other: QueueId) -> QueueId {
        let branch = self.tree.branches(one, other).0;
        self.tree[branch].parent.unwrap_or(branch)
    }

    pub(super) fn name(&self, queue: QueueId) -> &str {
        &self.tree[queue].name
    }
}

/// The objects of a kind. Of several with one name the last counts, as with `kubectl apply`.
fn latest<'a>(setup: &Setup<'a>, kind: &str) -> Result<Vec<Field<'a>>, QueueError> {
    let (mut objects, mut positions) = (Vec::new(), BTreeMap::new());
    for object in Field::objects(setup.objects, API_GROUP, kind) {
        let position = *positions.entry(required(&object.get("metadata.name"))?).or_insert(objects.len());
        match objects.get_mut(position) {
            Some(earlier) => *earlier = object,
            None => objects.push(object),
        }
    }
    Ok(objects)
}

fn required<'a>(field: &Field<'a>) -> Result<&'a str, QueueError> {
    field.required("it is missing")
}

/// Names a setting for the list of those that aren't modeled.
fn setting(object: &Field<'_>, what: &str) -> String {
    format!("{what} of {} \"{}\"", object.value["kind"].as_str().unwrap_or_default(), object.name())
}

fn declare(name: &str, parent: Option<&str>, is_cohort: bool) -> Declared {
    Declared {
        kind: if is_cohort { "Cohort" } else { "ClusterQueue" },
        name: name.into(),
        parent: parent.map(Into::into),
        parent_field: if is_cohort { "spec.parentName" } else { "spec.cohortName" },
        can_have_children: is_cohort,
        can_have_jobs: !is_cohort,
    }
}

fn read_queues(
    setup: &Setup<'_>,
    cluster_queues: &[Field<'_>],
    (flavors, names): (&[Flavor], &mut Names),
    unmodeled: &mut Vec<String>,
) -> Result<Declarations, QueueError> {
    let mut declarations = Declarations::new();
    let cohorts = latest(setup, "Cohort")?;
    for object in cohorts.iter().chain(cluster_queues) {
        let is_cohort = object.value["kind"] == "Cohort";
        let [current, older] = if is_cohort { ["parentName", "parent"] } else { ["cohortName", "cohort"] };
        let spec = object.key("spec");
        let parent = spec.key(current).text()?.or(spec.key(older).text()?);
        let rules = QueueRules::read(object, is_cohort, (flavors, &mut *names), unmodeled)?;
        declarations.push((declare(object.name(), parent, is_cohort), rules));
    }
    // A cohort exists as soon as something names it.
    let mut known: BTreeSet<&str> = cohorts.iter().map(Field::name).collect_tree();
    let parents: Vec<_> = declarations.iter().filter_map(|(declared, _)| declared.parent.clone()).collect();
    for parent in &parents {
        if known.insert(parent) {
            declarations.push((declare(parent, None, true), QueueRules::empty(true)));
        }
    }
    let known: BTreeSet<&str> = cluster_queues.iter().map(Field::name).collect_tree();
    for local in Field::objects(setup.objects, API_GROUP, "LocalQueue") {
        let field = local.get("spec.clusterQueue");
        // A leftover LocalQueue in a live cluster only affects its own jobs, so it isn't an error.
        let name =
            if local.get("metadata.creationTimestamp").is_set() { None } else { Some(required(&field)?) };
        if let Some(name) = name.filter(|name| !known.contains(name)) {
            return Err(field.error(&format!("there is no ClusterQueue named \"{name}\"")));
        }
        queue::note_stop_policy(&local, unmodeled)?;
    }
    Ok(declarations)
}

fn whole_cluster(capacity: Usage) -> Declarations {
    let mut rules = QueueRules::empty(false);
    for resource in [Resource::Gpu, Resource::Cpu, Resource::Memory] {
        rules.grant(resource, resource.of(capacity), None);
    }
    vec![(declare("default", None, false), rules)]
}

/// One ClusterQueue per team, in a cohort that owns the GPUs that no team does.
fn teams(setup: &Setup<'_>) -> Result<Declarations, QueueError> {
    let amount = |gpus: u32| Amount::from(gpus) * 1000;
    let mut declarations = Declarations::new();
    let mut unowned = Resource::Gpu.of(setup.capacity);
    for team in setup.teams {
        if declarations.iter().any(|(declared, _)| *declared.name == team.name) {
            return Err(QueueError::in_field("Team", &team.name, "name", "another team has the same name"));
        }
        let mut rules = QueueRules::empty(false);
        rules.grant(Resource::Gpu, amount(team.quota), team.borrow.map(amount));
        declarations.push((declare(&team.name, Some(TEAM_COHORT), false), rules));
        unowned -= amount(team.quota);
    }
    let mut cohort = QueueRules::empty(true);
    if unowned > 0 {
        cohort.grant(Resource::Gpu, unowned, None);
        cohort.is_cohort_object = true;
    }
    declarations.push((declare(TEAM_COHORT, None, true), cohort));
    Ok(declarations)
}
