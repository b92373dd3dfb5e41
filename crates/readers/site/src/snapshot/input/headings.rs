//! The headings of `squeue` and `sinfo`, and how to separate those that touch.
//!
//! With `-O`, nothing separates two columns, so a heading that fills its column runs into the next, as in `PARTITSTATE`.

/// Headings and their keys. A heading may be cut off at its column's width.
pub(super) const SQUEUE: &str = "JOBID=JobId ARRAY_JOB_ID=ArrayJobId ARRAY_TASK_ID=ArrayTaskId PARTITION=Partition NAME=JobName \
    USER=UserId ACCOUNT=Account QOS=QOS ST=JobState STATE=JobState TIME=RunTime TIME_LIMIT=TimeLimit TIMELIMIT=TimeLimit \
    TIME_LEFT=TimeLeft SUBMIT_TIME=SubmitTime START_TIME=StartTime END_TIME=EndTime ELIGIBLE_TIME=EligibleTime \
    NODES=NumNodes CPUS=NumCPUs TASKS=NumTasks CPUS_PER_TASK=CPUs/Task MIN_CPUS=MinCPUsNode MIN_MEMORY=MinMemory \
    NODELIST(REASON)=NodesOrReason NODELIST=NodeList REASON=Reason PRIORITY=Priority NICE=Nice DEPENDENCY=Dependency \
    FEATURES=Features RESERVATION=Reservation LICENSES=Licenses OVER_SUBSCRIBE=OverSubscribe REQ_NODES=ReqNodeList \
    EXC_NODES=ExcNodeList SCHEDNODES=SchedNodeList TRES_PER_NODE=TresPerNode GRES=TresPerNode TRES_PER_JOB=TresPerJob \
    TRES_PER_TASK=TresPerTask TRES_PER_SOCKET=TresPerSocket TRES_ALLOC=TRES TRES=TRES CPUS_PER_TRES=CpusPerTres \
    MEM_PER_TRES=MemPerTres EXCLUSIVE=Exclusive MIN_TIME=TimeMin TIME_MIN=TimeMin THREADS_PER_CORE=ReqB:S:C:T \
    SEGMENT_SIZE=SegmentSize CONTIGUOUS=Contiguous COMMENT=Text COMMAND=Text WORK_DIR=Text";
pub(super) const SINFO: &str = "NODELIST=NodeName HOSTNAMES=NodeHostName NODES=NumNodes PARTITION=Partitions AVAIL=Available \
    TIMELIMIT=MaxTime DEFAULTTIME=DefaultTime PRIO_TIER=PriorityTier PRIO_JOB_FACTOR=PriorityJobFactor \
    OVERSUBSCRIBE=OverSubscribe STATE=State STATECOMPLETE=State CPUS=CPUTot CPUS(A/I/O/T)=CPUStates MEMORY=RealMemory \
    ALLOCMEM=AllocMem GRES=Gres GRES_USED=GresUsed AVAIL_FEATURES=AvailableFeatures FEATURES=AvailableFeatures \
    ACTIVE_FEATURES=ActiveFeatures REASON=Reason TIMESTAMP=ReasonTime NODES(A/I/O/T)=NodeCounts NODES(A/I)=NodeCounts";
/// Headings of sites' own scripts that only look like two of Slurm's.
const COMPOUNDS: [&str; 9] = [
    "USERNAME",
    "JOBNAME",
    "JOBSTATE",
    "NODENAME",
    "NODESTATE",
    "STARTTIME",
    "ENDTIME",
    "SUBMITTIME",
    "CPUTIME",
];
/// Longer words aren't split, which bounds the search.
const WORD_BYTES_MAX: usize = 200;

/// A heading's name, and where it begins and ends in its line.
pub(super) type Heading<'a> = (&'a str, (usize, usize));

/// The headings in the words of a header, each of which comes with its offset.
pub(super) fn separate<'a>(line: &str, words: &[(usize, &'a str)]) -> Vec<Heading<'a>> {
    let known = if line.contains("JOBID") { SQUEUE } else { SINFO };
    let headings = |&(from, word): &(usize, &'a str)| {
        let parts = split(word, from, known).filter(|parts| parts.len() > 1);
        let is_new = |(name, _): &Heading<'_>| words.iter().all(|(_, other)| other != name);
        parts
            .filter(|parts| parts.iter().all(is_new))
            .unwrap_or_else(|| vec![(word, (from, from + word.len()))])
    };
    words.iter().flat_map(headings).collect()
}

/// Splits a word into as few known headings as possible. Each may be truncated, down to three letters.
fn split(word: &str, offset: usize, known: &'static str) -> Option<Vec<Heading<'static>>> {
    if word.len() > WORD_BYTES_MAX || word.contains(char::is_lowercase) || COMPOUNDS.contains(&word) {
        return None;
    }
    let names: Vec<&str> = known.split(' ').filter_map(|pair| pair.split('=').next()).collect();
    let name_of = |part: &str| {
        let whole = names.iter().find(|name| **name == part);
        whole.or_else(|| names.iter().find(|name| part.len() > 2 && name.starts_with(part))).copied()
    };
    // The best split of each prefix of the word.
    let mut best: Vec<Option<Vec<Heading<'static>>>> = vec![Some(Vec::new())];
    for to in 1..=word.len() {
        let extended = |from: usize| {
            let (before, name) = (best[from].as_deref()?, name_of(word.get(from..to)?)?);
            Some([before, &[(name, (offset + from, offset + to))]].concat())
        };
        let shortest = (0..to).filter_map(extended).min_by_key(Vec::len);
        best.push(shortest);
    }
    best.pop()?
}
