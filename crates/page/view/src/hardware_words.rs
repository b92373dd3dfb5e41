//! Text about the hardware and a job's speed, shared by the cards and the inspector.

pub(crate) use switchyard_cluster3d::words::link_rate;
use switchyard_fabric::{Bottleneck, Step};

pub(crate) fn bottleneck_sentence(bottleneck: &Bottleneck) -> String {
    match bottleneck.part {
        Some(_) => format!("Bottleneck: {}. {}", bottleneck.title, bottleneck.detail),
        None => bottleneck.detail.clone(),
    }
}

/// `0.507 s`, `5.07 s` or `50.7 s`.
pub(crate) fn step_time(step: &Step) -> String {
    match step.total() {
        secs if !secs.is_finite() => "stalled".to_owned(),
        secs if secs < 1.0 => format!("{secs:.3} s"),
        secs if secs < 10.0 => format!("{secs:.2} s"),
        secs => format!("{secs:.1} s"),
    }
}

/// `63% longer` or `3.1 times as long`. A difference that rounds to zero is none.
pub(crate) fn longer(step: &Step, than: &Step) -> Option<String> {
    match step.total() / than.total() {
        ratio if !ratio.is_finite() || ratio < 1.005 => None,
        ratio if ratio < 2.0 => Some(format!("{:.0}% longer", 100.0 * (ratio - 1.0))),
        ratio => Some(format!("{ratio:.1} times as long")),
    }
}

pub(crate) const fn assumed(is_assumed: bool) -> &'static str {
    if is_assumed { " This behavior is assumed, not measured." } else { "" }
}
