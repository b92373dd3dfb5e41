//! `switchyard lab`: kube-scheduler, Slurm and the baselines of k8s-gpu-scheduler-lab on identical jobs.

pub mod configuration;
pub mod figures;
mod kube;
mod reference;
mod reference_preemption;
pub mod report;
pub mod results;
pub mod schedule;
mod slurm;
