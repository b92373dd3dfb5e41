//! Forecasts and comparisons on Kubernetes dumps, public GPU traces, and the backtest.

mod backtest;
mod comparisons;
pub(crate) mod dumps;
mod gpu_traces;
mod kubernetes;
mod manifests;
mod misconfigured;
mod operators;
mod pod_templates;
mod queues;
mod reported;
mod simulated;
mod stuck_pods;
mod views;
