//! Pods and nodes in the form that the schedulers read.

use std::ops::Deref;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::NamedResources;

use crate::spread::SpreadRule;
use crate::{Node, PodSpec};

/// A [`PodSpec`] whose extended resources and spread policies have been decoded. It is cheap to clone.
///
/// Create it from an `Arc<PodSpec>`. It dereferences to that spec, and is serialized as the spec alone.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(from = "Arc<PodSpec>", into = "Arc<PodSpec>")]
#[non_exhaustive]
pub struct DecodedPod {
    pub(crate) spec: Arc<PodSpec>,
    /// `None` if the pod has neither extended resources nor spread constraints, which is true of most pods.
    pub(crate) extras: Option<Arc<PodExtras>>,
}

#[derive(Debug)]
pub(crate) struct PodExtras {
    pub(crate) extended: NamedResources,
    pub(crate) spread: Vec<SpreadRule>,
}

impl DecodedPod {
    /// Decodes a copy of a borrowed spec.
    pub(crate) fn copy_of(spec: &PodSpec) -> DecodedPod {
        Arc::new(spec.clone()).into()
    }

    /// The spec that it was created from.
    pub const fn as_arc(&self) -> &Arc<PodSpec> {
        &self.spec
    }

    /// Changes the spec, copying it first if it is shared, and decodes it again.
    pub fn update(&mut self, change: impl FnOnce(&mut PodSpec)) {
        change(Arc::make_mut(&mut self.spec));
        *self = Arc::clone(&self.spec).into();
    }

    /// Whether two pods were created from the same `Arc`, which is faster to check than equality.
    pub fn shares_spec_with(&self, other: &DecodedPod) -> bool {
        Arc::ptr_eq(&self.spec, &other.spec)
    }

    /// The extended resources that the pod requests, other than `nvidia.com/gpu`.
    #[inline]
    pub fn extended_resources(&self) -> &NamedResources {
        const NONE: &NamedResources = &NamedResources::new();
        self.extras.as_ref().map_or(NONE, |extras| &extras.extended)
    }

    pub(crate) fn spread_rules(&self) -> &[SpreadRule] {
        self.extras.as_ref().map_or(&[], |extras| &extras.spread)
    }
}

impl Deref for DecodedPod {
    type Target = PodSpec;

    #[inline]
    fn deref(&self) -> &PodSpec {
        &self.spec
    }
}

impl PartialEq for DecodedPod {
    fn eq(&self, other: &DecodedPod) -> bool {
        self.spec == other.spec
    }
}

impl Eq for DecodedPod {}

impl From<DecodedPod> for Arc<PodSpec> {
    fn from(pod: DecodedPod) -> Arc<PodSpec> {
        pod.spec
    }
}

/// A [`Node`] whose extended resources have been decoded. Create it from an `Arc<Node>`. It dereferences to that node.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct DecodedNode {
    pub(crate) node: Arc<Node>,
    pub(crate) extended: NamedResources,
}

impl DecodedNode {
    /// The node that it was created from.
    pub const fn as_arc(&self) -> &Arc<Node> {
        &self.node
    }

    /// The node's allocatable extended resources, other than `nvidia.com/gpu`.
    pub const fn extended_resources(&self) -> &NamedResources {
        &self.extended
    }
}

impl Deref for DecodedNode {
    type Target = Node;

    fn deref(&self) -> &Node {
        &self.node
    }
}
