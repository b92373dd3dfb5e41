//! The replay check: how close a replay of the visitor's trace comes to the waits that the trace recorded.

mod chart;
mod state;

use std::sync::Arc;

pub use chart::{Chart, Miss, Outage, Period};
pub use state::{CheckState, Effect};
use switchyard_actions::policy::policy_title;
use switchyard_actions::words::counted;
use switchyard_runs::import::SizeQuestion;
use switchyard_runs::recorded::CheckReport;
pub use switchyard_runs::recorded::{Calibrated, Fit, Gap, Missing, Row, Verdict};
use switchyard_runs::run_source::RunSource;

#[derive(Clone, Debug)]
pub struct CheckView {
    /// The share that is done, while a replay is running.
    pub progress: Option<f32>,
    /// Why the last replay didn't finish.
    pub problem: Option<String>,
    pub calibrates: bool,
    /// The question about the cluster's real size, if the cluster is a guess or has replaced one.
    pub size: Option<SizeQuestion>,
    /// The last results, which stay while the next ones are computed.
    pub results: Option<Arc<Results>>,
}

#[derive(Debug)]
pub struct Results {
    pub headline: String,
    /// What was replayed or, for a sample, what to do next.
    pub scope: String,
    pub chart: Chart,
    /// The waits by job size, and then for all jobs.
    pub sizes: Vec<Row>,
    pub gaps: Vec<Gap>,
    /// What calibration did.
    pub calibration: Option<String>,
    /// `None` for a sample.
    pub fit: Option<Fit>,
    pub verdict: Verdict,
    /// The likeliest missing input, unless the fit is good.
    pub remedy: Option<Remedy>,
}

/// A button that supplies a missing input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Remedy {
    pub label: &'static str,
    pub about: &'static str,
    /// Whether it leads to the field for the cluster's size. Otherwise, it asks for a file.
    pub asks_size: bool,
}

impl Remedy {
    pub const OUTAGES: Remedy = Remedy::file(
        "Add outages",
        "Open the output of sacctmgr show event or sacctmgr show reservation, along with your slurm.conf",
    );

    const fn file(label: &'static str, about: &'static str) -> Remedy {
        Remedy { label, about, asks_size: false }
    }

    const fn of(missing: Missing, can_resize: bool, has_site: bool) -> Remedy {
        match missing {
            Missing::ClusterSize if can_resize => {
                Remedy { label: "Enter the real size", about: "Enter the number of nodes", asks_size: true }
            }
            Missing::Outages => Remedy::OUTAGES,
            Missing::Partition => Remedy::file(
                "Add the partition",
                "Open the slurm.conf of that period, or a copy of yours with a line such as PartitionName=NAME Nodes=ALL",
            ),
            Missing::Limits if has_site => Remedy::file(
                "Add a site file",
                r#"Copy the limits from sacctmgr show qos and sacctmgr show assoc into a JSON site file, such as {"qos": [{"name": "normal", "limits": {"running_per_user": {"gpus": 16}}}]}. The manual's Site files page lists every key"#,
            ),
            _ => Remedy::file(
                "Add slurm.conf",
                "Open the slurm.conf of that period, which has the nodes, partitions and scheduler settings",
            ),
        }
    }
}

impl Results {
    /// `excluded` has the outages that calibration leaves out, or is `None` if excluding one would change nothing.
    fn of(
        checked: &CheckReport,
        source: &RunSource,
        size: Option<SizeQuestion>,
        excluded: Option<&[u32]>,
    ) -> Results {
        let check = &checked.check;
        let guessed = if check.is_guess { "a guessed cluster of " } else { "" };
        let scheduler = match &*source.scenario.policy {
            switchyard_settings::OF_CONF => "your slurm.conf",
            name => &policy_title(name),
        };
        let mut verdict = check.verdict();
        let scope = if check.is_sample {
            std::mem::take(&mut verdict.reason)
        } else {
            format!(
                "Switchyard replayed {} from {} on {guessed}{}, using {scheduler}.",
                counted(check.overall.jobs, "job"),
                source.scenario.name,
                checked.capacity
            )
        };
        let remedy =
            check.input_to_add().map(|missing| Remedy::of(missing, size.is_some(), source.site.is_some()));
        // A file picker doesn't say which file it wants.
        if let Some(remedy) = remedy.filter(|remedy| !remedy.asks_size && check.rating() == Some(Fit::Poor)) {
            verdict.caution = Some(format!("{}.", remedy.about));
        }
        Results {
            headline: check.headline(),
            scope,
            chart: Chart::of(check, &checked.outages, excluded),
            sizes: check.sizes.iter().chain([&check.overall]).cloned().collect(),
            // The field for the real size says that the cluster is a guess.
            gaps: check
                .gaps()
                .into_iter()
                .filter(|gap| gap.input != Missing::ClusterSize || size.is_none())
                .collect(),
            calibration: check.calibration_note(),
            fit: check.rating(),
            verdict,
            remedy,
        }
    }
}
