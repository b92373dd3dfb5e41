//! Numbers and lists in the steps of all three schedulers.

pub(crate) const GIB: f64 = (1 << 30) as f64;

/// Rounds to two decimal places.
pub(crate) fn rounded(number: f64) -> f64 {
    (number * 100.0).round() / 100.0
}

/// "1 GPU", "8 GPUs" or "0.5 GPUs".
pub(crate) fn gpus(count: f64) -> String {
    let count = rounded(count);
    let unit = if (count - 1.0).abs() < f64::EPSILON { "GPU" } else { "GPUs" };
    format!("{count} {unit}")
}

/// "1 CPU" or "0.5 CPUs".
pub(crate) fn cpus(milli: i128) -> String {
    format!("{} CPU{}", rounded(milli as f64 / 1000.0), if milli == 1000 { "" } else { "s" })
}

/// "1.5 GiB of memory".
pub(crate) fn memory(bytes: f64) -> String {
    format!("{} GiB of memory", rounded(bytes / GIB))
}

/// Whether a Kubernetes resource is measured in bytes.
pub(crate) fn is_in_bytes(name: &str) -> bool {
    matches!(name, "memory" | "ephemeral-storage") || name.starts_with("hugepages-")
}

/// "8 google.com/tpu" or "20 GiB of ephemeral-storage".
pub(crate) fn named(name: &str, amount: f64) -> String {
    match is_in_bytes(name) {
        true => format!("{} GiB of {name}", rounded(amount / GIB)),
        false => format!("{} {name}", rounded(amount)),
    }
}

/// "a", "a and b" or "a, b and c".
pub(crate) fn list(items: &[String]) -> String {
    switchyard_format::joined(items, "and")
}
