//! Reads the output of `scontrol show config` (`config_info.c`) as a `slurm.conf` without nodes or
//! partitions.

/// The values that `scontrol` prints for an unset parameter.
const UNSET: [&str; 4] = ["", "(null)", "(null type)", "N/A"];
const UNITS: [&str; 5] = [" sec", " min", " usec", " nodes/min", " percent"];

/// Whether the text is all or part of the output of `scontrol show config`.
pub(super) fn is_printed(text: &str) -> bool {
    let lines = || text.lines().map(str::trim).filter(|line| !line.is_empty());
    let has_own_form = |line: &str| line.ends_with("(null)") || UNITS.iter().any(|unit| line.ends_with(unit));
    lines().take(3).any(|line| line.starts_with("Configuration data as of"))
        || lines().all(|line| setting(line).is_some() && !line.contains('#')) && lines().any(has_own_form)
}

/// `SlurmctldHost[0]   = head` as `SlurmctldHost` and `head`.
fn setting(line: &str) -> Option<(&str, &str)> {
    let (key, value) = line.split_once(" =")?;
    let key = key.trim().split('[').next()?;
    (!key.contains([' ', '='])).then(|| (key, value.trim()))
}

/// Converts the output to `slurm.conf` syntax, keeping line numbers. Lines already in that syntax are kept,
/// so nodes and partitions can be appended.
pub(super) fn as_file(text: &str) -> String {
    let (mut file, mut of_plugins) = (String::new(), false);
    for line in text.lines().map(str::trim) {
        of_plugins |= line.ends_with("Configuration:") || line == "Account Gather";
        match setting(line) {
            // Keys like BOOT_TIME are the controller's state.
            Some((key, value)) if of_plugins || key.contains('_') || UNSET.contains(&value) => {}
            Some((key, value)) => {
                let value = UNITS.iter().find_map(|unit| value.strip_suffix(unit)).unwrap_or(value);
                file.extend([key, "=\"", &value.replace(['"', '#'], ""), "\""]);
            }
            None if line.contains('=') || line.to_ascii_lowercase().starts_with("include ") => {
                file.push_str(line);
            }
            None => {}
        }
        file.push('\n');
    }
    file
}
