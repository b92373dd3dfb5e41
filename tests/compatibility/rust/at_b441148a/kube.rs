//! The public names of `switchyard-kube` at commit b441148a that the earlier lists don't have.

use switchyard_kube::*;

types! {
    AffinityTerm: traits(DeserializeOwned Serialize);
    Amounts: traits(DeserializeOwned Serialize);
    DecodedNode: items(as_arc extended_resources) traits(Clone Debug);
    DecodedPod: items(as_arc shares_spec_with extended_resources) traits(Clone Debug Default DeserializeOwned
        Eq Serialize);
    DisruptionBudget: traits(DeserializeOwned Serialize);
    Effect: traits(DeserializeOwned Serialize);
    Labels: traits(DeserializeOwned Serialize);
    Node: traits(DeserializeOwned Serialize);
    Operator: traits(DeserializeOwned Serialize);
    PodSpec: traits(DeserializeOwned Serialize);
    Requirement: traits(DeserializeOwned Serialize);
    Selector: traits(DeserializeOwned Serialize);
    SpreadConstraint: traits(DeserializeOwned Serialize);
    Taint: traits(DeserializeOwned Serialize);
    Toleration: traits(DeserializeOwned Serialize);
}
