//! The keys of `slurm.conf(5)`, and which of them concern a schedule.

/// How the reader treats a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Concern {
    /// It is read.
    Used,
    /// It would change the schedule, or may do so.
    NotModelled,
    /// It doesn't affect scheduling.
    Elsewhere,
    /// Slurm doesn't have it.
    Unknown,
}

/// Settings of the scheduler, as Slurm spells them.
const SCHEDULER: [&str; 22] = [
    "FairShareDampeningFactor",
    "KillWait",
    "MessageTimeout",
    "PreemptExemptTime",
    "PreemptMode",
    "PreemptParameters",
    "PreemptType",
    "PriorityCalcPeriod",
    "PriorityDecayHalfLife",
    "PriorityFavorSmall",
    "PriorityFlags",
    "PriorityMaxAge",
    "PriorityType",
    "PriorityUsageResetPeriod",
    "PriorityWeightAge",
    "PriorityWeightFairshare",
    "PriorityWeightJobSize",
    "PriorityWeightPartition",
    "PriorityWeightQOS",
    "PriorityWeightTRES",
    "SchedulerParameters",
    "SchedulerType",
];

const NOT_MODELLED: &str = "AccountingStorageEnforce AllowSpecResourcesUsage BurstBufferParameters BurstBufferType \
    CliFilterPlugins CompleteWait DefCPUPerGPU DefMemPerCPU DefMemPerGPU DefMemPerNode DependencyParameters \
    EnforcePartLimits Epilog EpilogSlurmctld FastSchedule FederationParameters HealthCheckProgram InactiveLimit \
    JobDefaults JobRequeue JobSubmitPlugins LicenseParameters MaxArraySize MaxBatchRequeue MaxJobCount MaxMemPerCPU \
    MaxMemPerNode MaxTasksPerNode MCSParameters MCSPlugin NodeFeaturesPlugins OverTimeLimit PowerParameters PowerPlugin \
    PriorityParameters PrioritySiteFactorParameters PrioritySiteFactorPlugin PriorityWeightAssoc Prolog PrologSlurmctld \
    RequeueExit RequeueExitHold ResumeRate ResumeTimeout ResvOverRun SchedulerTimeSlice SuspendExcNodes SuspendExcParts \
    SuspendExcStates SuspendRate SuspendTime SuspendTimeout TopologyParam UnkillableStepTimeout";

const ELSEWHERE: &str = "AccountingStorageBackupHost AccountingStorageExternalHost AccountingStorageHost \
    AccountingStorageLoc AccountingStorageParameters AccountingStoragePass AccountingStoragePort AccountingStorageTRES \
    AccountingStorageType AccountingStorageUser AccountingStoreFlags AccountingStoreJobComment AcctGatherEnergyType \
    AcctGatherFilesystemType AcctGatherInfinibandType AcctGatherInterconnectType AcctGatherNodeFreq AcctGatherProfileType \
    AuthAltParameters AuthAltTypes AuthInfo AuthType BackupAddr BackupController BatchStartTimeout BcastExclude \
    BcastParameters CacheGroups CertgenParameters CertgenType CertmgrParameters CertmgrType CheckpointType ChosLoc \
    CliFilterParameters CommunicationParameters ControlAddr ControlMachine CoreSpecPlugin CpuFreqDef CpuFreqGovernors \
    CredType CryptoType DataParserParameters DebugFlags DefaultStorageHost DefaultStorageLoc DefaultStoragePass \
    DefaultStoragePort DefaultStorageType DefaultStorageUser DisableRootJobs EioTimeout EpilogMsgTime EpilogTimeout \
    ExtSensorsFreq ExtSensorsType FirstJobId GetEnvTimeout GpuFreqDef GresTypes GroupUpdateForce GroupUpdateTime \
    HashPlugin HealthCheckInterval HealthCheckNodeState HealthCheckTimeout HttpParserType InteractiveStepOptions \
    JobAcctGatherFrequency JobAcctGatherParams JobAcctGatherType JobCheckpointDir JobCompHost JobCompLoc JobCompParams \
    JobCompPass JobCompPassScript JobCompPort JobCompType JobCompUser JobContainerType JobCredentialPrivateKey \
    JobCredentialPublicCertificate JobFileAppend KeepAliveTime KillOnBadExit LaunchParameters LaunchType Layouts \
    LicensesUsed LogTimeFormat MailDomain MailProg MaxDBDMsgs MaxJobId MaxNodeCount MaxStepCount MemLimitEnforce \
    MetricsAuthUsers MetricsParameters MetricsType MinJobAge MpiDefault MpiParams MsgAggregationParams NamespaceType \
    PluginDir PlugStackConfig PrEpParameters PrEpPlugins PrivateData ProctrackType PrologEpilogTimeout PrologFlags \
    PrologTimeout PropagatePrioProcess PropagateResourceLimits PropagateResourceLimitsExcept RebootProgram ReconfigFlags \
    ResumeFailProgram ResumeProgram ResvEpilog ResvProlog ReturnToService RoutePlugin SallocDefaultCommand \
    SbcastParameters SchedulerAuth SchedulerPort SchedulerRootFilter ScronParameters SlurmctldAddr SlurmctldDebug \
    SlurmctldHost SlurmctldHttpAuthParameters SlurmctldLogFile SlurmctldParameters SlurmctldPidFile SlurmctldPlugstack \
    SlurmctldPort SlurmctldPrimaryOffProg SlurmctldPrimaryOnProg SlurmctldSyslogDebug SlurmctldTimeout SlurmdDebug \
    SlurmdHttpAuthParameters SlurmdLogFile SlurmdParameters SlurmdPidFile SlurmdPlugstack SlurmdPort SlurmdSpoolDir \
    SlurmdSyslogDebug SlurmdTimeout SlurmdUser SlurmSchedLogFile SlurmSchedLogLevel SlurmUser SrunEpilog SrunPortRange \
    SrunProlog StateSaveLocation SuspendProgram SwitchParameters SwitchType TaskEpilog TaskPlugin TaskPluginParam \
    TaskProlog TCPTimeout TLSParameters TLSType TmpFS TrackWCKey TreeWidth UnkillableStepProgram UrlParserType UsePAM \
    VSizeFactor WaitTime X11Parameters";

const OF_NODES: &str = "Boards CoreSpecCount CoresPerSocket CPUs CPUSpecList Feature Features Gres MemSpecLimit Procs \
    RealMemory Sockets SocketsPerBoard State ThreadsPerCore Topology Weight";
const OF_NODES_NOT_MODELLED: &str = "GresConf RestrictedCoresPerGPU SuspendTime TmpDisk TRESWeights";
const OF_NODES_ELSEWHERE: &str = "AutoResume BcastAddr CpuBind NodeAddr NodeHostname Parameters Port Reason";

const OF_PARTITIONS: &str = "Default DefaultTime GraceTime MaxNodes MaxTime Nodes OverSubscribe PreemptMode Priority \
    PriorityJobFactor PriorityTier Shared State Topology TRESBillingWeights";
const OF_PARTITIONS_NOT_MODELLED: &str = "AllocNodes AllowAccounts AllowAllocNodes AllowGroups AllowQos Alternate \
    DefCPUPerGPU DefMemPerCPU DefMemPerGPU DefMemPerNode DenyAccounts DenyQos Exclusive ExclusiveTopo ExclusiveUser \
    JobDefaults LLN MaxCPUsPerNode MaxCPUsPerSocket MaxMemPerCPU MaxMemPerNode MinNodes OverTimeLimit PowerDownOnIdle QOS \
    ReqResv ResumeTimeout RootOnly SelectTypeParameters SuspendTime SuspendTimeout";
const OF_PARTITIONS_ELSEWHERE: &str = "CpuBind DisableRootJobs Hidden";

/// Keys that the readers match by name.
const OTHERS: &str = "BlockName ClusterName Cores Count DownNodes File Flags Licenses Links LinkSpeed Name NodeName NodeSet \
    PartitionName SelectType Switches SwitchName TopologyPlugin Type";

/// Whether any line of Slurm's files may have this key.
pub(super) fn is_known(key: &str) -> bool {
    let concerns = [concern(key), node_concern(key), partition_concern(key), classify(key, OTHERS, "", "")];
    of_scheduler(key).is_some() || concerns != [Concern::Unknown; 4]
}

/// Whether this value of an unmodeled key matches what the simulation does anyway.
pub(crate) fn is_neutral(key: &str, value: &str) -> bool {
    let value = value.to_ascii_lowercase();
    let neutral: &[&str] = match key.to_ascii_lowercase().as_str() {
        "allowaccounts" | "allowgroups" | "allowqos" | "allocnodes" | "allowallocnodes" => &["all"],
        "jobrequeue" | "fastschedule" => &["1"],
        "minnodes" => &["0", "1"],
        "suspendtime" => &["-1", "infinite", "none"],
        "overtimelimit" | "resvoverrun" => &["0", "none"],
        "maxarraysize" => &[],
        _ => &["", "0", "no", "none", "n/a", "(null)", "unlimited", "infinite"],
    };
    neutral.contains(&value.as_str()) || value.ends_with("/none")
}

/// The scheduler's setting with this name in any case, as Slurm spells it.
pub(crate) fn of_scheduler(key: &str) -> Option<&'static str> {
    SCHEDULER.into_iter().find(|known| known.eq_ignore_ascii_case(key))
}

/// Whether this is a top-level key that can change a schedule.
pub(crate) fn affects_scheduling(key: &str) -> bool {
    let used = "ClusterName Licenses SelectType SelectTypeParameters TopologyPlugin";
    of_scheduler(key).is_some() || classify(key, used, NOT_MODELLED, "") != Concern::Unknown
}

/// Classifies a top-level key.
pub(super) fn concern(key: &str) -> Concern {
    classify(key, "", NOT_MODELLED, ELSEWHERE)
}

/// Classifies a key of a `NodeName` line.
pub(super) fn node_concern(key: &str) -> Concern {
    classify(key, OF_NODES, OF_NODES_NOT_MODELLED, OF_NODES_ELSEWHERE)
}

/// Classifies a key of a `PartitionName` line.
pub(super) fn partition_concern(key: &str) -> Concern {
    classify(key, OF_PARTITIONS, OF_PARTITIONS_NOT_MODELLED, OF_PARTITIONS_ELSEWHERE)
}

fn classify(key: &str, used: &str, not_modelled: &str, elsewhere: &str) -> Concern {
    let among = |list: &str| list.split_whitespace().any(|known| known.eq_ignore_ascii_case(key));
    match () {
        () if among(used) => Concern::Used,
        () if among(not_modelled) => Concern::NotModelled,
        () if among(elsewhere) => Concern::Elsewhere,
        () => Concern::Unknown,
    }
}
