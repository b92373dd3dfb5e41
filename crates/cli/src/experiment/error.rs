//! What is wrong with an experiment that the command line describes.

use thiserror::Error;

#[derive(Debug, Error)]
pub(crate) enum ExperimentError {
    #[error("can't split {jobs} jobs into {slices} slices; --slices must be at most {jobs}")]
    Slices { slices: u32, jobs: usize },
    #[error(
        "--seeds requires --generate; to split a trace into several workloads, use --slices, as in --slices 10"
    )]
    SeedsOfTrace,
    #[error(
        "the clusters in this sweep have {nodes} nodes in total, and the limit is {most}; use fewer or smaller clusters"
    )]
    TooManyNodes { nodes: u64, most: u64 },
    #[error(
        "an argument is not valid UTF-8, so it can't be written to a script: {argument}; rename the file"
    )]
    NotText { argument: String },
    #[error(
        "an argument contains a line break or another control character, so it can't be written to a script: {argument:?}; use a different name"
    )]
    ControlCharacter { argument: String },
    #[error("the slurm-conf policy requires --slurm-conf FILE")]
    NoSlurmConf,
    #[error(
        "invalid modifier \"{part}\" in the policy \"{text}\"; expected NAME+KEY=VALUE, such as easy+order=shortest"
    )]
    PolicyText { text: String, part: String },
    #[error("unknown preemption type \"{found}\"; use qos, partition or none")]
    PreemptText { found: String },
    #[error("the policy {name} is listed twice")]
    Twice { name: String },
    #[error("a comparison needs at least two policies, but only {name} was given")]
    OnlyOne { name: String },
    #[error("no policy specified; add --policy NAME, --vary policy=NAME,... or --slurm-conf FILE")]
    NoPolicy,
    #[error("{key} is set by both --vary and {option}; remove one of them")]
    VariedAndSet { key: String, option: String },
    #[error("{key} is varied twice; list all its values in one --vary")]
    VariedTwice { key: String },
    #[error("this sweep has {runs} runs, and the limit is {most}; use fewer values or seeds")]
    TooManyRuns { runs: usize, most: usize },
    #[error("standard input is not available on other nodes; save the trace to a file first")]
    StandardInput,
    #[error(
        "the pods need the file {file}; put it on a PersistentVolumeClaim and pass the claim's name with --claim"
    )]
    NoClaim { file: String },
    #[error("the pods can only read {file} from the claim; use a path relative to the root of the claim")]
    NotOnClaim { file: String },
    #[error("{option} requires --submit k8s")]
    NotInSlurm { option: &'static str },
}
