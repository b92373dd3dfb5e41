//! `switchyard._native`, which `python/switchyard/` wraps. Settings come in and results go out as JSON.
#![cfg(feature = "extension")]

mod caller;
mod columns;
mod output;
mod scheduler;
mod simulation;
mod views;

#[pyo3::pymodule]
mod _native {
    #[pymodule_export]
    use crate::output::Output;
    #[pymodule_export]
    use crate::simulation::{Cluster, Replay, Simulation};
    #[pymodule_export]
    use crate::views::{ClusterView, Job, Node};

    #[pymodule_export]
    const VERSION: &str = switchyard::VERSION;
    #[pymodule_export]
    const LOCAL_PAGE: &str = switchyard::LOCAL_PAGE;
}
