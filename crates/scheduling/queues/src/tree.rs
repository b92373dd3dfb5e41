//! The tree of queues that all three schedulers use. Each keeps its own settings in a list with the same indexes.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::CollectTree;

use crate::QueueError;

/// Deeper trees are refused, which bounds every walk to the root.
const MAX_DEPTH: usize = 32;

/// The index of a queue in its [`QueueTree`].
pub(crate) type QueueId = usize;

/// A queue as an object declares it.
pub(crate) struct Declared {
    /// The object's kind, such as `Cohort`.
    pub(crate) kind: &'static str,
    pub(crate) name: Arc<str>,
    pub(crate) parent: Option<Arc<str>>,
    /// The field that names the parent, for errors.
    pub(crate) parent_field: &'static str,
    /// Whether it can be a parent, and whether it can take jobs. Kueue's cohorts and queues have separate names.
    pub(crate) can_have_children: bool,
    pub(crate) can_have_jobs: bool,
}

/// Adds one of Volcano's or KAI's queues, with its settings. As with `kubectl apply`, it replaces an earlier one of the
/// same name, but keeps that one's age.
pub(crate) fn declare<Spec>(
    queues: &mut Vec<(Declared, Spec)>,
    name: &str,
    parent_field: &'static str,
    parent: Option<&str>,
    spec: Spec,
) {
    let queue = Declared {
        kind: "Queue",
        name: name.into(),
        parent: parent.map(Arc::from),
        parent_field,
        can_have_children: true,
        can_have_jobs: true,
    };
    match queues.iter_mut().find(|(earlier, _)| earlier.name == queue.name) {
        Some(earlier) => *earlier = (queue, spec),
        None => queues.push((queue, spec)),
    }
}

/// A queue or cohort.
#[derive(Clone, Debug)]
pub(crate) struct Queue {
    pub(crate) name: Arc<str>,
    pub(crate) parent: Option<QueueId>,
    /// The child queues in the order of declaration, which is also the order of age.
    pub(crate) children: Vec<QueueId>,
}

/// A forest of queues, indexed in the order of declaration.
#[derive(Clone, Debug, Default)]
pub(crate) struct QueueTree {
    queues: Vec<Queue>,
    taking_jobs: BTreeMap<Arc<str>, QueueId>,
}

impl QueueTree {
    pub(crate) fn new(declared: &[Declared]) -> Result<QueueTree, QueueError> {
        let index = |include: fn(&Declared) -> bool| -> BTreeMap<Arc<str>, QueueId> {
            let included = declared.iter().enumerate().filter(|(_, queue)| include(queue));
            included.map(|(id, queue)| (Arc::clone(&queue.name), id)).collect_tree()
        };
        let error = |queue: &Declared, problem: &str| {
            QueueError::in_field(queue.kind, &queue.name, queue.parent_field, problem)
        };
        let parents = index(|queue| queue.can_have_children);
        let mut tree = QueueTree { queues: Vec::new(), taking_jobs: index(|queue| queue.can_have_jobs) };
        for queue in declared {
            let find = |name: &Arc<str>| {
                let missing = || error(queue, &format!("there is no queue named \"{name}\""));
                parents.get(name).copied().ok_or_else(missing)
            };
            let parent = queue.parent.as_ref().map(find).transpose()?;
            tree.queues.push(Queue { name: Arc::clone(&queue.name), parent, children: Vec::new() });
        }
        for (id, queue) in declared.iter().enumerate() {
            let path: Vec<QueueId> = tree.path(id).take(MAX_DEPTH + 1).collect();
            if let Some(length) = path.iter().skip(1).position(|&ancestor| ancestor == id) {
                let names: Vec<&str> = path[..length + 2].iter().map(|&id| &*tree[id].name).collect();
                let (first, rest) = (names[0], names[1..].join(", which is under "));
                return Err(error(queue, &format!("the parents form a cycle: {first} is under {rest}")));
            }
            // A queue that only leads into a cycle is passed over, so that the error names the cycle itself.
            if path.len() > MAX_DEPTH && !path[..MAX_DEPTH].contains(&path[MAX_DEPTH]) {
                return Err(error(queue, &format!("the tree is more than {MAX_DEPTH} levels deep")));
            }
            if let Some(parent) = tree[id].parent {
                tree.queues[parent].children.push(id);
            }
        }
        Ok(tree)
    }

    pub(crate) const fn len(&self) -> usize {
        self.queues.len()
    }

    /// The queue that a job with this queue name belongs to.
    pub(crate) fn find(&self, name: &str) -> Option<QueueId> {
        self.taking_jobs.get(name).copied()
    }

    pub(crate) fn roots(&self) -> impl Iterator<Item = QueueId> {
        (0..self.len()).filter(|&id| self[id].parent.is_none())
    }

    /// The queue, then each of its ancestors.
    pub(crate) fn path(&self, id: QueueId) -> impl Iterator<Item = QueueId> + Clone {
        std::iter::successors(Some(id), |&id| self[id].parent)
    }

    /// The ancestors of two queues just below their closest common ancestor, or their roots if they have none.
    pub(crate) fn branches(&self, one: QueueId, other: QueueId) -> (QueueId, QueueId) {
        let branch = |from: QueueId, toward: QueueId| {
            let separate = self.path(from).take_while(|&id| self.path(toward).all(|shared| shared != id));
            separate.last().unwrap_or(from)
        };
        (branch(one, other), branch(other, one))
    }
}

impl std::ops::Index<QueueId> for QueueTree {
    type Output = Queue;
    fn index(&self, id: QueueId) -> &Queue {
        &self.queues[id]
    }
}
