//! The public names that `switchyard-workload` gained between 0.1.0 and 0.2.0.

use switchyard_workload::*;

use switchyard_workload::kubernetes::{
    DEFAULT_SCHEDULER as _, PODS_MAX as _, is_dump as _, node as _, pod_spec as _,
    read_scheduler_configuration as _,
};
use switchyard_workload::slurm_conf::expand_hosts as _;
use switchyard_workload::snapshot::{
    ONE_LINE as _, SCRIPT as _, SCRIPT_NAME as _, is_caution as _, part_of as _,
};
use switchyard_workload::{kubernetes as _, plain_json as _, snapshot as _, text_cell as _, text_of as _};

types! {
    Entry: literal(count first example);
    FleetYamlError: literal(file line column problem);
    Groups: literal(count largest);
    LoadScale: variants(GpuPercent(_)) items(apply_on gpu_load);
    Profile: literal(jobs span_secs gaps cpus serial power_of_two nodes gpus runtimes limits without_limit
        over_limit over_limit_by_a_minute zero_runtime limit_accuracy cpu_hours gpu_hours procs procs_declared
        offered_load recorded_utilisation waits recorded_slowdown statuses users accounts partitions qos);
    ReadError: variants(OtherKind { file, kind, remedy }, Ambiguous { file, line, name, found, problem });
    ReadOptions: literal(format columns delimiter keep_running skip_damaged);
    Recipe: literal(generator jobs seed pace);
    Recorded: literal(wait status limit_assumed);
    RecordedUse: literal(peak_nodes);
    Report: literal(format rows jobs skipped changed quirks unmodelled notes promised_rows);
    Shake: literal(by seed);
    SkipReason: variants(StepWithoutJob);
    SlurmConf: items(billing_weights node_choice gives_default_memory);
    Spread: literal(count min p25 median p75 p95 max mean);
    TransformError: variants(NoGpus { load });
    UnknownFormat: literal(name);
    UnknownGenerator: literal(name);
    UnknownWriteFormat: literal(name);
    Unmodelled: literal(field rows);
    Workload: literal(name jobs origin declared_procs recorded made_for history unix_start swf);
    WriteReport: literal(jobs lost machine);
    generate::K8sJob: literal(id account submit duration gpus gang priority);
    generate::Poisson: literal(procs load largest_share gap_secs);
    generate::PythonRandom: items(new) traits(Clone Debug);
    generate::TooManyJobs: literal(jobs);
    kubernetes::Dump: items(add has_nodes has_pods nodes trace) traits(Debug Default);
    kubernetes::KubernetesError: traits(Clone Eq Error);
    kubernetes::PodJob: literal(job duration pods) traits(Clone Debug);
    kubernetes::PodTrace: literal(name fleet nodes jobs budgets scheduler notes) items(keep_last
        leave_out_unschedulable of_jobs nodes_of fleet_of nodes_of_openb of_openb pods) traits(Clone Debug);
    openb::TableReport: literal(of rows remarks unmodelled);
    slurm_conf::GpuLine: literal(at nodes model count);
    slurm_conf::NodeChoice: variants(ByNumber, BySwitches, LeastLoaded) traits(Copy Debug Eq);
    slurm_conf::Note: literal(at said);
    slurm_conf::Setting: literal(key value at);
    slurm_conf::Spot: literal(file line);
    slurm_conf::Switch: literal(at name nodes switches);
    snapshot::ClusterSnapshot: fields(fleet jobs reported initial unix_start utc_offset site configuration
        history kubernetes assumptions) items(read read_with site_over find) traits(Clone Debug);
    snapshot::Part: variants(Bundle, Queue, Nodes, Partitions, Reservations, Configuration, Limits, Licences,
        Kubernetes) items(describe stands_alone) traits(Copy Debug Eq);
    snapshot::ReportedJob: fields(id name state reason partitions priority position expected_start limit_given
        hidden) traits(Clone Debug Default Eq);
    snapshot::SnapshotError: traits(Clone Eq Error);
    snapshot::SnapshotOptions: fields(at written utc_offset site) traits(Clone Debug Default);
}
