//! How an investigation starts. This module sees only the colleague's report, so it can't give away the cause.

use switchyard_actions::thing::Thing;
use switchyard_incident::{Target, Topic};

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

const GENERAL_CHECKS: [Template; 4] = [NODE_STATES, PENDING_JOBS, CONTROLLER_ERRORS, RECENT_JOBS];
const GENERAL_ADVICE: &str =
    "Confirm the symptom first. Then check the component that shows it, and whatever that depends on.";

/// A question, the checks to start with, and the first hint.
const fn opening(topic: Topic) -> (&'static str, [Template; 4], &'static str) {
    match topic {
        Topic::DrainedNode => (
            "Why did node {} stop accepting jobs?",
            [DRAIN_REASONS, SYSTEM_LOG, GPU_STATUS, SLURMD],
            "Slurm records why it drained a node. Read that, then look for the earliest error in the node's log.",
        ),
        Topic::Node => (
            "What happened to node {}?",
            [CONTROLLER_ERRORS, SYSTEM_LOG, UPTIME, GPU_STATUS],
            "Find out when the trouble began, then see what the node logged just before that.",
        ),
        Topic::Job => (
            "What is wrong with job {}?",
            [JOB_OUTPUT, JOB_STATUS, KERNEL_LOGS, NODE_STATES],
            "A job depends on every node that it runs on. Look for one that differs from the others.",
        ),
        Topic::Accounting => (
            "What is wrong with sacct?",
            [RECENT_JOBS, SLURMDBD, CONTROLLER_LOAD, DATABASE_LOG],
            "sacct asks slurmdbd, which asks the database, which reads its disk. Check each of them in turn.",
        ),
        Topic::Submission => (
            "Why does sbatch fail?",
            [TEST_JOB, CONTROLLER_ERRORS, CONTROLLER_LOAD, PENDING_JOBS],
            "Submit a job yourself, and compare the error with what the controller logged.",
        ),
        Topic::UnresponsiveNodes => (
            "Why aren't the nodes responding?",
            [NODE_STATES, PING, CONTROLLER_ERRORS, TEST_LAUNCH],
            "Find out whether the nodes can be reached at all, and then what the controller says about them.",
        ),
        Topic::FailedJobs => (
            "Why did these jobs fail?",
            [FAILED_JOBS, KERNEL_LOGS, DRAIN_REASONS, CONTROLLER_ERRORS],
            "Look for something that the failed jobs have in common, and that the successful ones don't.",
        ),
        Topic::PendingJobs => (
            "Why won't these jobs start?",
            [PENDING_JOBS, NODE_STATES, CONTROLLER_LOAD, CONTROLLER_ERRORS],
            "Slurm gives a reason for every pending job. Start there.",
        ),
        Topic::SlowCommands => ("Why is Slurm so slow?", GENERAL_CHECKS, GENERAL_ADVICE),
        Topic::General => ("What is causing this problem?", GENERAL_CHECKS, GENERAL_ADVICE),
    }
}

/// The default for a user's file that has no `topic`. These phrases are part of the file format.
fn guess_topic(symptom: &str, names_node: bool, names_job: bool) -> Topic {
    let signs = [
        (names_node && symptom.contains("is drain"), Topic::DrainedNode),
        (names_node, Topic::Node),
        (names_job, Topic::Job),
        (symptom.contains("sacct "), Topic::Accounting),
        (symptom.contains("sbatch fails"), Topic::Submission),
        (symptom.contains("marked as not responding"), Topic::UnresponsiveNodes),
        (symptom.contains("exit code"), Topic::FailedJobs),
        (symptom.contains("jobs won't start"), Topic::PendingJobs),
        (symptom.contains("squeue takes"), Topic::SlowCommands),
    ];
    signs.into_iter().find_map(|(holds, topic)| holds.then_some(topic)).unwrap_or(Topic::General)
}

impl Start {
    /// `target` is used only for the node or job that the report is about.
    pub(super) fn of(symptom: &str, topic: Option<Topic>, target: &Target) -> Self {
        let (symptom, job) = (symptom.to_lowercase(), target.job.to_string());
        let names_node = symptom.contains(&*target.node_name);
        let names_job = symptom
            .split("job ")
            .skip(1)
            .any(|rest| rest.split(|c: char| !c.is_ascii_digit()).next() == Some(&job));
        let topic = topic.unwrap_or_else(|| guess_topic(&symptom, names_node, names_job));
        let (question, checks, advice) = opening(topic);
        let name = match topic {
            Topic::DrainedNode | Topic::Node => &*target.node_name,
            Topic::Job => &job,
            _ => "n01",
        };
        let mut subjects = Vec::new();
        subjects.extend(names_node.then_some(Thing::Node(target.node)));
        subjects.extend((names_job || topic == Topic::Job).then_some(Thing::Job(target.job)));
        subjects
            .extend((symptom.contains("sacct ") || topic == Topic::Accounting).then_some(Thing::Accounting));
        Start { question: question.replace("{}", name), checks: filled(&checks, name), advice, subjects }
    }
}
