//! KAI's Queue objects, and the queues that stand for teams.

use switchyard_model::SimDuration;

use super::API_GROUP;
use super::amount::{Amount, ONE_GPU, UNLIMITED};
use super::options::read_period;
use crate::engine::Setup;
use crate::manifest::Field;
use crate::tree::{Declared, QueueId, QueueTree, declare};
use crate::{QueueError, Team};

const DEFAULT_PRIORITY: i32 = 100;

/// The keys of `spec.resources`, and what a 1 there is in an [`Amount`]: a GPU, a millicore and a megabyte.
const RESOURCES: [(&str, f64); 3] = [("gpu", ONE_GPU as f64), ("cpu", 1.0), ("memory", 1e6)];

/// A queue's settings.
#[derive(Debug)]
pub(super) struct QueueSpec {
    pub(super) quota: Amount,
    pub(super) limit: Amount,
    pub(super) weights: [f64; 3],
    pub(super) priority: i32,
    pub(super) preempt_min_runtime: Option<SimDuration>,
    pub(super) reclaim_min_runtime: Option<SimDuration>,
}

impl QueueSpec {
    const UNLIMITED: QueueSpec = QueueSpec {
        quota: Amount([UNLIMITED; 3]),
        limit: Amount([UNLIMITED; 3]),
        weights: [1.0; 3],
        priority: DEFAULT_PRIORITY,
        preempt_min_runtime: None,
        reclaim_min_runtime: None,
    };

    fn of_team(team: &Team) -> QueueSpec {
        let quota = i64::from(team.quota) * ONE_GPU;
        let limit = team.borrow.map_or(UNLIMITED, |borrow| quota + i64::from(borrow) * ONE_GPU);
        let unlimited = QueueSpec::UNLIMITED;
        QueueSpec {
            quota: unlimited.quota.with_gpu(quota),
            limit: unlimited.limit.with_gpu(limit),
            ..unlimited
        }
    }

    fn read(spec: &Field<'_>) -> Result<QueueSpec, QueueError> {
        let mut queue = QueueSpec {
            priority: spec.get("priority").number()?.map_or(DEFAULT_PRIORITY, |priority| priority as i32),
            preempt_min_runtime: read_period(&spec.get("preemptMinRuntime"))?,
            reclaim_min_runtime: read_period(&spec.get("reclaimMinRuntime"))?,
            ..QueueSpec::UNLIMITED
        };
        spec.get("resources").members()?;
        for (index, (key, unit)) in RESOURCES.into_iter().enumerate() {
            let resource = spec.get("resources").get(key);
            resource.members()?;
            queue.quota.0[index] = read_bound(&resource.get("quota"), unit)?;
            queue.limit.0[index] = read_bound(&resource.get("limit"), unit)?;
            let field = resource.get("overQuotaWeight");
            let weight = field.number()?.unwrap_or(0.0);
            if weight < 0.0 {
                return Err(field.error(&format!("expected a weight of 0 or more, found {weight}")));
            }
            queue.weights[index] = weight;
        }
        Ok(queue)
    }
}

/// A quota or limit. KAI reads an omitted one as 0.
fn read_bound(field: &Field<'_>, unit: f64) -> Result<i64, QueueError> {
    match field.number()?.unwrap_or(0.0) {
        -1.0 => Ok(UNLIMITED),
        number @ 0.0.. => Ok((number * unit).round() as i64),
        number => Err(field.error(&format!("expected 0 or more, or -1 for unlimited, found {number}"))),
    }
}

/// The tree, the settings of each queue, and the queue that takes every job if none was declared.
pub(super) fn read_queues(
    setup: &Setup<'_>,
) -> Result<(QueueTree, Vec<QueueSpec>, Option<QueueId>), QueueError> {
    let mut queues = Vec::new();
    let mut add =
        |name: &str, parent: Option<&str>, spec| declare(&mut queues, name, "spec.parentQueue", parent, spec);
    let objects = if setup.teams.is_empty() { setup.objects } else { &[] };
    let objects = Field::objects(objects, API_GROUP, "Queue");
    for object in &objects {
        let name = object.get("metadata.name").required("a queue needs a name")?;
        add(name, object.get("spec.parentQueue").text()?, QueueSpec::read(&object.get("spec"))?);
    }
    for team in setup.teams {
        add(&team.name, None, QueueSpec::of_team(team));
    }
    let default_queue = (objects.is_empty() && setup.teams.is_empty()).then(|| {
        add("default-queue", None, QueueSpec::UNLIMITED);
        0
    });
    let (declared, specs): (Vec<Declared>, _) = queues.into_iter().unzip();
    Ok((QueueTree::new(&declared)?, specs, default_queue))
}
