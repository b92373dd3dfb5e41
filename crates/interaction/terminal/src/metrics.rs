//! `curl NODE/metrics`: the metrics that a node's collector gives the daemons, using dcgm-exporter's names.

use std::fmt::Write as _;

use switchyard_sim::operations::GpuReading;
use switchyard_sim::operations::attribution::Attribution;

use super::context::Context;
use super::options::Options;
use super::remote::Host;
use super::times::second;
use super::{Printed, refuse};

type Series = (&'static str, fn(&GpuReading) -> u32);

const SERIES: [Series; 5] = [
    ("GPU_UTIL", |gpu| gpu.utilisation),
    ("FB_USED", |gpu| gpu.memory_mib),
    ("POWER_USAGE", |gpu| gpu.watts),
    ("SM_CLOCK", |gpu| gpu.clock_mhz),
    ("GPU_TEMP", |gpu| gpu.celsius),
];

pub(super) fn curl(context: &Context<'_>, options: &Options<'_>) -> Printed {
    let address = if let [address] = *options.operands { address.strip_suffix("/metrics") } else { None };
    let name = address.and_then(|address| address.trim_start_matches("http://").split(':').next());
    let Some(host @ Host::Node(node)) = name.and_then(|name| Host::named(context, name)) else {
        return refuse!("curl: this terminal only supports: curl NODE/metrics");
    };
    let Some(read) = context.world.telemetry(node.id).filter(|_| host.is_reachable(context)) else {
        return refuse!("curl: (7) Failed to connect to {} port 9400: Connection refused", node.name);
    };
    let mut out = format!("sample_age_seconds {}\n", context.now - second(read.at));
    for (name, value) in SERIES {
        for (slot, gpu) in read.gpus.iter().enumerate() {
            let value = gpu.as_ref().map_or("NaN".to_owned(), |gpu| value(gpu).to_string());
            let _ = writeln!(out, "DCGM_FI_DEV_{name}{{gpu=\"{slot}\"}} {value}");
        }
    }
    // A counter that can't be read is absent, not 0.
    if let Some(errors) = read.sequence_errors {
        let _ = writeln!(out, "ib_device_packet_seq_err_total{{device=\"mlx5_0\"}} {errors}");
    }
    let _ = match (context.world.port_attribution(node.id), context.world.port_errors_of_job(node.id)) {
        (Attribution::Job(job), Some((counted, errors))) if job == counted => {
            writeln!(out, "ib_job_packet_seq_err_total{{device=\"mlx5_0\",job=\"{job}\"}} {errors}")
        }
        (Attribution::Device(jobs), _) => writeln!(out, "ib_device_jobs{{device=\"mlx5_0\"}} {jobs}"),
        _ => Ok(()),
    };
    Ok(out)
}
