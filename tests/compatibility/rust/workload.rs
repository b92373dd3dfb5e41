//! Every public name of `switchyard-workload` in release 0.1.0.

use switchyard_workload::*;

use switchyard_workload::generate::{
    Generator as _, JOBS_MAX as _, K8S_LAB_GAP_SECS as _, K8S_LAB_LIGHT_GAP_SECS as _, Pace as _,
    Recipe as _, RecipeError as _, SEED_LAB_GAP_SECS as _, UnknownGenerator as _, k8s_jobs as _,
    k8s_lab as _, lublin as _, seed_lab as _, seed_lab_v01 as _, yard as _,
};
use switchyard_workload::openb::{read_nodes as _, read_pods as _};
use switchyard_workload::slurm_conf::SlurmConf as _;
use switchyard_workload::{
    DEMAND_MAX as _, fit_terms as _, fleet_for as _, generate as _, inflate as _, kind_of as _,
    limit_by_partition as _, openb as _, read as _, read_fleet_yaml as _, read_from as _, scale_to as _,
    shuffled as _, slurm_conf as _, write as _,
};

types! {
    ChangeKind: variants(OverLimit, ZeroRuntime, NoLimit, NoLimitMinutes, RunsToLimit, Unlimited,
        ProcessorsUnknown, AllocationDiffers, NodesUnknown, UnevenNodes, LeakedMemoryFlag, MemoryOfJob,
        StillRunning, HeldBack, GpuModelGiven, Constraint, ArrayRange, HetComponent, Repaired, ExtraFields,
        IdNotANumber, IdRepeated, OutOfOrder, NotUtf8, Resized, CpusToGpus, RaisedToOne, CutToFleet,
        NoSuchGpuModel, NoSuchFeature, NoSuchReservation) items(sentence) traits(Copy Debug Hash Ord);
    Entry: fields(count first example) traits(Clone Debug Eq);
    FileKind: variants(Jobs(_), Pods, PodNodes, SlurmConf, TopologyConf, GresConf, FleetYaml, FleetJson)
        traits(Copy Debug Eq);
    FleetYamlError: fields(file line column problem) traits(Clone Eq Error);
    Format: variants(Swf, Sacct, Batsim, Csv, Json) items(ALL name) traits(Copy Debug Display Eq FromStr);
    Generator: variants(SeedLab, SeedLabV01, K8sLab, K8sLabLight, Poisson, Lublin, LublinBatch,
        LublinInteractive, LublinTypeless, Yard) items(ALL name usual_procs fleet) traits(Copy Debug Display
        Eq FromStr);
    Groups: fields(count largest) traits(Clone Debug Default PartialEq);
    InflateError: variants(NoGpuPods { pods }, NoGpus, Demand { demand }) traits(Clone Eq Error);
    LimitModel: variants(AsGiven, Exact, Padded { factor }, Synthetic { seed }, F { f, seed }) items(apply)
        traits(Copy Debug Default Display FromStr PartialEq);
    LimitModelError: variants(Unknown { found }, Factor { found }, Synthetic { found }, F { found })
        traits(Clone Eq Error);
    LoadScale: variants(Times(_), Percent(_)) items(apply) traits(Copy Debug Display FromStr PartialEq);
    Lost: variants(Gpus, Nodes, QosFactor, OtherTerms) items(sentence) traits(Copy Debug Hash Ord);
    Pace: variants(Usual, Gap(_), Load(_)) traits(Copy Debug Default Eq);
    PartitionMove: items(apply) traits(Clone Debug Display Eq FromStr);
    Place: variants(Line(_), Entry(_), Job(_)) traits(Copy Debug Display Eq);
    Profile: fields(jobs span_secs gaps cpus serial power_of_two nodes gpus runtimes limits without_limit
        over_limit over_limit_by_a_minute zero_runtime limit_accuracy cpu_hours gpu_hours procs procs_declared
        offered_load recorded_utilisation waits recorded_slowdown statuses users accounts partitions qos)
        items(of) traits(Clone Debug PartialEq);
    Quirk: variants(CancelledBy, NoNodesAssigned, LeakedMemoryFlag, PartitionLimit, UnlimitedTime,
        NoPartition, Gpus, Array, HetComponent) items(sentence) traits(Copy Debug Hash Ord);
    ReadError: variants(Empty { file }, Compressed { file, tool }, Unpack { file, tool, problem },
        UnpacksTooFar { file, ratio, mebibytes }, Unreadable { file, problem }, LongLine { file, line,
        mebibytes }, TooLarge { file, mebibytes }, TooManyJobs { file, line, limit }, Binary { file, offset },
        WebPage { file, line, found }, UnknownFormat { file, line, found }, UnknownTable { file, line, found
        }, NoMeaning { file, line, meaning, found }, RepeatedColumn { file, line, column }, ColumnMeaning {
        file, found, problem }, SemicolonFields { file, line, found }, OtherSeparator { file, separator },
        Field { file, line, number, name, expected, found }, FieldCount { file, line, expected, found }, Json
        { file, line, column, problem }, Member { file, member, expected, found }, NoHeader { file, found },
        MissingColumn { file, missing }, TooManyTasks { file, line, limit }, NoColumn { file, line, missing,
        columns }, NoRows { file, rows, columns }, NoJobs { file, why }) items(damaged_line) traits(Clone Eq
        Error);
    ReadOptions: fields(format columns delimiter keep_running skip_damaged) traits(Clone Debug Default Eq);
    Recipe: fields(generator jobs seed pace) items(new generate) traits(Copy Debug Display Eq FromStr);
    RecipeError: variants(Parts { found }, Generator(_), Jobs { found }, Seed { found }, Pace { found }, NoGap
        { generator }, NoLoad { generator }) traits(Clone Eq Error);
    Recorded: fields(wait status limit_assumed) traits(Copy Debug Default Eq);
    RecordedUse: fields(peak_nodes) traits(Copy Debug Eq);
    Report: fields(format rows jobs skipped changed quirks unmodelled notes promised_rows) items(changes)
        traits(Clone Debug Default Display Eq);
    Shake: fields(by seed) items(apply) traits(Copy Debug Display Eq FromStr);
    SkipReason: variants(CancelledBeforeStart, NotEnded, UnknownState, Revoked, Step, EarlierAttempt,
        RepeatedRow, Burst, NoProcessors, NoRuntime, NegativeRuntime, NoSubmitTime, NegativeSubmitTime,
        Damaged, NeedsPlatform) items(sentence) traits(Copy Debug Hash Ord);
    Slice: variants(Jobs { from, to }, Time { from, to }) items(apply) traits(Copy Debug Display Eq FromStr);
    SlurmConf: fields(name settings) items(read setting wants_topology set_topology remark complete_gres fleet
        site site_on_all notes) traits(Clone Debug);
    Spread: fields(count min p25 median p75 p95 max mean) items(of) traits(Copy Debug Default PartialEq);
    Status: variants(Unknown, Completed, Failed, TimedOut, Cancelled, NodeFailed, Preempted, OutOfMemory)
        items(ALL name named) traits(Copy Debug Default Hash Ord);
    SwfRest: traits(Clone Debug Default PartialEq);
    Tally<SkipReason>: items(count iter total is_empty) traits(Clone Debug Default Eq);
    TransformError: variants(Slice { found }, EmptySlice { workload, slice, jobs, span }, Load { found },
        NoLoad { workload, load }, Partitions { found }, NoPartition { found, known }, Shake { found })
        traits(Clone Eq Error);
    UnknownFormat: fields(name) traits(Clone Eq Error);
    UnknownGenerator: fields(name) traits(Clone Eq Error);
    UnknownWriteFormat: fields(name) traits(Clone Eq Error);
    Unmodelled: fields(field rows) traits(Clone Debug Eq);
    Workload: fields(name jobs origin declared_procs recorded made_for history unix_start swf) items(new
        recorded) traits(Clone Debug);
    WriteFormat: variants(Swf, Csv, Json) items(ALL name) traits(Copy Debug Display Eq FromStr);
    WriteReport: fields(jobs lost machine) traits(Clone Debug Default Display Eq);
    generate::K8sJob: fields(id account submit duration gpus gang priority) items(on_slurm) traits(Clone Debug
        Eq);
    generate::LublinJobs: variants(Both, Batch, Interactive, Typeless) traits(Copy Debug Eq);
    generate::Poisson: fields(procs load largest_share gap_secs) items(PROCS on mean_size mean_runtime_secs
        mean_gap_secs jobs) traits(Copy Debug PartialEq);
    generate::TooManyJobs: fields(jobs) traits(Clone Eq Error);
    openb::Remark: variants(NeverScheduled, PartsOfSeveralGpus, ShareWithoutGpu, ModelWithoutGpu, NoModel,
        NotUtf8) items(sentence) traits(Copy Debug Hash Ord);
    openb::TableReport: fields(of rows remarks unmodelled) traits(Clone Debug Display Eq);
    slurm_conf::GpuLine: fields(at nodes model count) traits(Clone Debug Eq);
    slurm_conf::GresConf: fields(name gpus) items(read notes) traits(Clone Debug);
    slurm_conf::Note: fields(at said) traits(Clone Debug Display Eq);
    slurm_conf::Setting: fields(key value at) traits(Clone Debug Eq);
    slurm_conf::SlurmConfError: variants(ZeroByte { at }, NoPair { at, found }, Value { at, key, expected,
        found }, Machines { at, source }, TooManyHosts { at, found, most }, NodeTwice { at, node },
        PartitionTwice { at, partition }, Include { at, file, problem }, TooDeep { at, file, depth },
        NoGresName { at }, GresCount { at, count, files }, SwitchTwice { at, switch, first }, NoSuchSwitch {
        at, switch }, SwitchCircle { at, switch }, NodesAndSwitches { at, switch }, TopologyYaml { at, column,
        problem }, SwitchesAndBlocks { at, first }) traits(Clone Eq Error);
    slurm_conf::Spot: fields(file line) traits(Clone Debug Display Ord);
    slurm_conf::Switch: fields(at name nodes switches) traits(Clone Debug Eq);
    slurm_conf::TopologyConf: fields(name switches blocks) items(read notes) traits(Clone Debug);
}
