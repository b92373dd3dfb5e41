//! The public names that `switchyard-workload` gained between 0.2.0 and commit 082562b9.

use switchyard_workload::*;

use switchyard_workload::{
    SiteProblem as _, check_site as _, json_message as _, json_problem as _, kubernetes::Caveat as _,
    kubernetes::ClusterState as _, kubernetes::NodeState as _, kubernetes::PodState as _,
    kubernetes::QueueState as _, kubernetes::QueuedJob as _, kubernetes::dump_command as _,
    kubernetes::has_queues as _, kubernetes::read_queues as _,
};

types! {
    ChangeKind: variants(NoSuchResource, OtherGres);
    Lost: variants(Profile);
    kubernetes::Dump: items(with_queues cautions summary);
    kubernetes::DumpSummary: fields(nodes nodes_out_of_service running pending ended services gangs namespaces
        allocatable requested waiting schedulers) traits(Clone Debug Default Eq Serialize);
    kubernetes::PodTrace: items(cautions_among);
}
