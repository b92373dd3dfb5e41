//! The public names that `switchyard-model` gained between 0.2.0 and commit 082562b9.

use switchyard_model::*;

use switchyard_model::{JobOption as _, format_bytes as _, parse_bytes as _};

types! {
    AttemptTime: fields(restart saved writing unsaved) traits(Copy Debug Default Eq);
    CompactPlacement: items(shares nodes len is_empty total share_of unpack) traits(Clone Debug Default
        Display Eq);
    FailureCause: variants(Gpu, Hbm, Software, Network, Maintenance, Sram, GpuProcessor, Host, Nic,
        SilentCorruption, Thermal, NvLink, Other) items(LLAMA3_COUNTS label) traits(Copy Debug Default
        DeserializeOwned Ord Serialize);
    FailureSource: items(new next_at pop is_lemon) traits(Clone Debug);
    Fleet: items(resources gpus_of_models free_beside shards_per_gpu topology blocks tree);
    FleetError: variants(NamedResources { class, problem }, Topology { name, problem });
    FleetSpec: items(topology set_topology);
    GpuFault: variants(Unavailable);
    GpuFaults: items(with_unavailable);
    JobConstraints: items(flag has_options is_option resources plain_features is_plain_feature);
    JobSpec: items(add_resources);
    NamedResourceError: variants(MoreModelsThanGpus, UnevenShards, MillicpuOnNode, SeveralModels, GpuCount)
        traits(Clone Debug Display Eq Error);
    NamedResources: items(SHARD MILLICPU GPU_PREFIX STORED_PREFIX new is_empty get iter add add_all remove_all
        covers gpu_models parse_feature) traits(Clone Debug Default DeserializeOwned Ord Serialize);
    NodeClass: items(resources add_resources);
    NodeEvent: variants(Repaired { node }, Failed { node, cause, until }) traits(Copy Debug Ord);
    Oracle: items(profile);
    Parallelism: variants(None, Data, Tensor, Expert) items(name title) traits(Copy Debug Eq);
    PerMille: items(of);
    PodRecord: literal(name cpu_milli memory_mib gpus gpu_milli models created scheduled deleted)
        items(cpu_only with_gpus total_gpu_milli shares_a_gpu) traits(Clone Debug DeserializeOwned Eq
        Serialize);
    Profile: items(NONE DATA_PARALLEL TENSOR_PARALLEL MIXTURE_OF_EXPERTS parallelism compute gradients group
        count bytes) traits(Copy Debug DeserializeOwned Display Eq FromStr Serialize);
    ProfileError: variants(Name(_), Parameter { profile, key }, Repeated(_), Value { key, value, expected })
        traits(Clone Debug Display Eq Error);
    Progress: items(new resume with_checkpoints with_restart delay rate set_rate lose work_done ends_at
        reaches checkpoint saved_by resumes_at checkpoints_written time_spent stretches checkpoint_at)
        traits(Copy Debug Eq);
    Quota: fields(holder scope resource in_minutes most) items(JOBS WALL new) traits(Clone Debug Eq);
    QuotaHolder: variants(Qos(_), Account(_), User { account, user, partition }) traits(Clone Debug Ord);
    QuotaScope: variants(Node, Job, User, Account, Group) traits(Copy Debug Ord);
    Quotas: fields(limits partition_qos over_partition) traits(Clone Debug Default Eq);
    Rate: items(ZERO NOMINAL from_millionths as_millionths work_in) traits(Copy Debug Ord);
    RecordedFault: fields(node start end cause) items(new) traits(Copy Debug DeserializeOwned Eq Serialize);
    Reliability: fields(failure_rate fault_trace repair lemon_share lemon_factor spares checkpoint
        checkpoint_write restart) items(LLAMA3_RATE RSC1_RATE is_off has_failures validate progress
        padded_limit planned mean_time_to_failure mean_nodes_down expected_ettr young_interval) traits(Clone
        Debug Default DeserializeOwned Eq Serialize);
    ReliabilityError: fields(field problem) traits(Clone Debug Display Eq Error);
    Repair: variants(Typical, Fixed(_), Median(_)) items(mean) traits(Copy Debug Default DeserializeOwned Eq
        Serialize);
    Site: items(named_qos quotas set_quotas);
    SparePool: items(new standby is_standby fail repair) traits(Clone Debug Default Eq);
    Stretch: fields(kind from to) traits(Copy Debug Eq);
    StretchKind: variants(Restart, Saved, Write, Unsaved) traits(Copy Debug Eq);
    Topology: fields(block_sizes units weights) items(rows LEVELS_MAX is_empty has_blocks are_block_sizes
        path_up) traits(Clone Debug Default DeserializeOwned Eq Serialize);
    TopologyRow: variants(Block { name, index, nodes, size }, Aggregate { blocks, index, nodes, size }, Switch
        { name, level, nodes, switches }) traits(Clone Debug Eq);
    TopologyUnit: fields(name nodes parent) items(new) traits(Clone Debug DeserializeOwned Eq Serialize);
    Truth: items(with_profile);
}
