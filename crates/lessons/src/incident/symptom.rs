//! How an investigation starts. This module sees only the colleague's words, so it can't give away the cause.

use switchyard_actions::thing::Thing;
use switchyard_incident::Target;

use super::tools::{
    CONTROLLER_ERRORS, CONTROLLER_LOAD, DATABASE_LOG, DRAIN_REASONS, FAILED_JOBS, GPU_STATUS, JOB_OUTPUT,
    JOB_STATUS, KERNEL_LOGS, NODE_STATES, PENDING_JOBS, PING, RECENT_JOBS, SLURMD, SLURMDBD, SYSTEM_LOG,
    TEST_JOB, TEST_LAUNCH, Template, Tool, UPTIME, filled,
};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Start {
    pub question: String,
    pub checks: Vec<Tool>,
    /// The first hint.
    pub advice: &'static str,
    /// What the colleague mentions. The picture starts with the first of these.
    pub subjects: Vec<Thing>,
}

/// A question, the checks to start with, and the first hint.
type Topic = (&'static str, [Template; 4], &'static str);

const DRAINED_NODE: Topic = (
    "Why did node {} stop accepting jobs?",
    [DRAIN_REASONS, SYSTEM_LOG, GPU_STATUS, SLURMD],
    "Slurm records why it drained a node. Read that, then look for the earliest error in the node's log.",
);
const NODE: Topic = (
    "What happened to node {}?",
    [CONTROLLER_ERRORS, SYSTEM_LOG, UPTIME, GPU_STATUS],
    "Find out when the trouble began, then see what the node logged just before that.",
);
const JOB: Topic = (
    "What is wrong with job {}?",
    [JOB_OUTPUT, JOB_STATUS, KERNEL_LOGS, NODE_STATES],
    "A job depends on every node that it runs on. Look for one that differs from the others.",
);
const GENERAL_CHECKS: [Template; 4] = [NODE_STATES, PENDING_JOBS, CONTROLLER_ERRORS, RECENT_JOBS];
const GENERAL_ADVICE: &str =
    "Confirm the symptom first. Then check the component that shows it, and whatever that depends on.";
/// For a report that names no node or job, the first topic whose phrase it contains.
const BY_PHRASE: [(&str, Topic); 6] = [
    (
        "sacct ",
        (
            "What is wrong with sacct?",
            [RECENT_JOBS, SLURMDBD, CONTROLLER_LOAD, DATABASE_LOG],
            "sacct asks slurmdbd, which asks the database, which reads its disk. Check each of them in turn.",
        ),
    ),
    (
        "sbatch fails",
        (
            "Why does sbatch fail?",
            [TEST_JOB, CONTROLLER_ERRORS, CONTROLLER_LOAD, PENDING_JOBS],
            "Submit a job yourself, and compare the error with what the controller logged.",
        ),
    ),
    (
        "marked as not responding",
        (
            "Why aren't the nodes responding?",
            [NODE_STATES, PING, CONTROLLER_ERRORS, TEST_LAUNCH],
            "Find out whether the nodes can be reached at all, and then what the controller says about them.",
        ),
    ),
    (
        "exit code",
        (
            "Why did these jobs fail?",
            [FAILED_JOBS, KERNEL_LOGS, DRAIN_REASONS, CONTROLLER_ERRORS],
            "Look for something that the failed jobs have in common, and that the successful ones don't.",
        ),
    ),
    (
        "jobs won't start",
        (
            "Why won't these jobs start?",
            [PENDING_JOBS, NODE_STATES, CONTROLLER_LOAD, CONTROLLER_ERRORS],
            "Slurm gives a reason for every pending job. Start there.",
        ),
    ),
    ("squeue takes", ("Why is Slurm so slow?", GENERAL_CHECKS, GENERAL_ADVICE)),
];

impl Start {
    /// `target` is used only to recognize the names in `symptom`.
    pub(super) fn of(symptom: &str, target: &Target) -> Self {
        let (symptom, job) = (symptom.to_lowercase(), target.job.to_string());
        let names_node = symptom.contains(&*target.node_name);
        let names_job = symptom
            .split("job ")
            .skip(1)
            .any(|rest| rest.split(|c: char| !c.is_ascii_digit()).next() == Some(&job));
        let ((question, checks, advice), name) = if names_node {
            (if symptom.contains("is drain") { DRAINED_NODE } else { NODE }, &*target.node_name)
        } else if names_job {
            (JOB, &*job)
        } else {
            let known = BY_PHRASE.iter().find(|(phrase, _)| symptom.contains(phrase));
            (
                known.map_or(("What is causing this problem?", GENERAL_CHECKS, GENERAL_ADVICE), |known| {
                    known.1
                }),
                "n01",
            )
        };
        let mut subjects = Vec::new();
        subjects.extend(names_node.then_some(Thing::Node(target.node)));
        subjects.extend(names_job.then_some(Thing::Job(target.job)));
        subjects.extend(symptom.contains("sacct ").then_some(Thing::Accounting));
        Start { question: question.replace("{}", name), checks: filled(&checks, name), advice, subjects }
    }
}
