//! The public names that `switchyard-kube` gained between 0.1.0 and 0.2.0.

use switchyard_kube::*;

use switchyard_kube::{
    HOSTNAME as _, NAMESPACE as _, NODE_NAME as _, ResourceWeights as _, SHAPE_POINTS_MAX as _, ZONE as _,
    pod_sizes as _,
};

types! {
    AffinityTerm: literal(selector topology_key anti weight) traits(Clone Debug Eq);
    Amounts: literal(cpu_milli memory_bytes gpus) items(of plus minus max covers) traits(Copy Debug Default
        Eq);
    Attempt: literal(at pod decision) traits(Clone Debug Eq);
    Decision: variants(Bound { node }, Unschedulable, Preempts { node, victims }) traits(Clone Debug Eq);
    DisruptionBudget: literal(selector allowed) traits(Clone Debug Eq);
    Effect: variants(NoSchedule, PreferNoSchedule, NoExecute) traits(Copy Debug Eq);
    GangEvent: variants(Bound { job, pod, node, is_complete }, Restarted { job }) traits(Copy Debug Eq);
    Gangs: items(new scheduler update_node is_suspended add remove next_before next_at) traits(Clone Debug);
    KubeScheduler: items(new node add_node update_node add_budget add_pod add_gated_pod ungate add_bound_pod
        set_tolerations remove_pod attempt_before next_binding nominated_node scores why_not) traits(Clone
        Debug);
    Labels: literal(0) items(get) traits(Clone Debug Default Eq);
    Node: literal(name allocatable max_pods labels taints unschedulable) items(new) traits(Clone Debug Eq);
    Operator: variants(In, NotIn, Exists, DoesNotExist, Gt, Lt) traits(Copy Debug Eq);
    Plugin: variants(TaintToleration, NodeAffinity, NodeResourcesFit, PodTopologySpread, InterPodAffinity,
        NodeResourcesBalancedAllocation, ImageLocality) items(ALL name) traits(Copy Debug Eq);
    PodId: items(index) traits(Copy Debug Ord);
    PodSpec: literal(requests scored_requests priority preempts labels node_selector required_nodes only_nodes
        preferred_nodes tolerations affinity spread spread_is_default) items(new assumed selected_by_service
        accepts) traits(Clone Debug Default Eq);
    Profile: literal(weights strategy resources balanced hard_affinity_weight percentage_of_nodes
        initial_backoff_secs max_backoff_secs max_unschedulable_secs pops_from_backoff preemption
        attempt_micros speed seed) items(bin_packing scaled) traits(Copy Debug Default DeserializeOwned Eq
        Serialize);
    Requirement: literal(key operator values) items(equal) traits(Clone Debug Eq);
    Resource: variants(Cpu, Memory, Gpu) items(ALL) traits(Copy Debug Eq);
    Scores: literal(nodes by_plugin) items(totals best) traits(Clone Debug Default Eq);
    Selector: literal(0) items(matches) traits(Clone Debug Default Eq);
    SpreadConstraint: literal(selector topology_key max_skew required) traits(Clone Debug Eq);
    Strategy: variants(LeastAllocated, MostAllocated, RequestedToCapacityRatio(_)) traits(Copy Debug
        DeserializeOwned Eq Serialize);
    Taint: literal(key value effect) traits(Clone Debug Eq);
    Toleration: literal(key value effect) traits(Clone Debug Default Eq);
}
