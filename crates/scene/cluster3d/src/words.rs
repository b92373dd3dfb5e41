//! Text that appears both in the scene and next to it.

use switchyard_actions::words::counted;
use switchyard_fabric::Hardware;

/// `18 links per GPU, 450 GB/s each way`.
pub fn link_rate(hardware: &Hardware) -> String {
    let rate = hardware.interconnect.link_gb_per_s;
    if hardware.has_nvlink() {
        format!(
            "{} per GPU, {:.0} GB/s each way",
            counted(hardware.nvlinks().into(), "link"),
            rate * f64::from(hardware.nvlinks())
        )
    } else {
        format!("{rate:.0} GB/s each way, shared and routed through the CPUs")
    }
}

pub fn nic_rate(hardware: &Hardware) -> String {
    format!("{:.0} Gb/s each, to the other nodes", hardware.network.nic_gbit_per_s)
}

/// A script's priority, with about three significant digits.
pub fn score_text(score: f64) -> String {
    // Adding zero turns -0 into 0.
    match (score + 0.0, score.abs()) {
        (score, size) if size >= 1e6 || size > 0.0 && size < 0.001 => format!("{score:.1e}"),
        (score, size) if size >= 100.0 || score.fract() == 0.0 => format!("{score:.0}"),
        (score, 10.0..) => format!("{score:.1}"),
        (score, 0.1..) => format!("{score:.2}"),
        (score, _) => format!("{score:.3}"),
    }
}
