//! The values in a table: times and amounts as several programs write them.

use switchyard_model::{SimDuration, SimTime, slurm_time};
use switchyard_text::sheet::heading::is_among;
use switchyard_workload::Status;

use crate::sacct::values as slurm;

/// Parses a time such as `599850`, `12.5`, `2017-10-09 07:01:55`, `2017-10-09T07:01:55.250Z`.
pub(super) fn moment(text: &str) -> Option<SimTime> {
    if let Ok(secs) = text.parse::<f64>() {
        return SimTime::from_secs_f64(secs);
    }
    slurm::stamp(text)
}

/// Seconds, or `[D-]HH:MM:SS`.
pub(super) fn duration(text: &str) -> Option<SimDuration> {
    match text.parse::<f64>() {
        Ok(secs) => SimDuration::from_secs_f64(secs),
        Err(_) => slurm::duration(text, false),
    }
}

/// A whole number; some programs write 4 as 4.0.
pub(super) fn count(text: &str) -> Option<u64> {
    if let Ok(number) = text.parse() {
        return Some(number);
    }
    let number: f64 = text.parse().ok()?;
    let whole = number as u64;
    (number.to_bits() == (whole as f64).to_bits() && number < 9e15).then_some(whole)
}

/// Resources as sacct lists them, or by their numbers in Slurm's database (`src/common/slurmdb_defs.h`).
/// PBS's requests are accepted too, and so is a bare node count among them.
pub(super) fn tres(text: &str) -> Option<slurm::Tres> {
    if super::pbs::is_request(text) || switchyard_text::sheet::number::is_digits(text) {
        return super::pbs::resources(text);
    }
    slurm::tres(&format!(",{text}").replace(",1=", ",cpu=").replace(",2=", ",mem=").replace(",4=", ",node="))
}

/// The IDs and amounts in a list that are a site's own. Each site numbers its GPUs and licenses from 1001.
pub(super) fn site_resources(tres: &str) -> impl Iterator<Item = (u64, u64)> {
    let items = tres.split(',').filter_map(|item| item.split_once('='));
    items.filter_map(|(id, amount)| Some((count(id).filter(|id| *id > 1000)?, count(amount)?)))
}

/// The name of a state in Slurm's database (`enum job_states` in `slurm/slurm.h`).
pub(super) fn numbered_state(text: &str) -> Option<&'static str> {
    let states = "pending running suspended completed cancelled failed timeout node_fail preempted boot_fail deadline oom";
    states.split(' ').nth(text.parse().ok()?)
}

/// Whether the state is that of a pending or running job in Slurm, LSF or PBS.
pub(super) fn is_unfinished(state: &str) -> bool {
    is_among(state, "pending pend queued held running run suspended psusp ususp ssusp pd q h r")
}

/// How a job ended, in the words of several systems.
pub(super) fn status(text: &str) -> Status {
    if let Some(status) = Status::named(text) {
        return status;
    }
    let text = text.trim_end_matches('.').to_ascii_lowercase().replace([' ', '-'], "_");
    if let Some(status) = Status::named(&text) {
        return status;
    }
    match text.as_str() {
        "complete" | "ok" | "pass" | "passed" | "succeeded" | "success" | "finished" | "done" => {
            Status::Completed
        }
        "fail" | "error" | "exit" => Status::Failed,
        "killed" => Status::Cancelled,
        "timeout" | "deadline" => Status::TimedOut,
        "node_fail" | "boot_fail" => Status::NodeFailed,
        "oom" => Status::OutOfMemory,
        _ if text.starts_with("cancel") => Status::Cancelled,
        _ => Status::Unknown,
    }
}

/// The value of Slurm's `--switches`: a count, and perhaps how long to wait for it.
pub(super) fn switches(text: &str) -> Option<(u32, Option<SimDuration>)> {
    let (number, wait) = match text.split_once('@') {
        Some((number, wait)) => (number, Some(slurm_time(wait)?)),
        None => (text, None),
    };
    Some((count(number)?.try_into().ok()?, wait))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_seconds_or_timestamps() {
        assert_eq!(moment("12.5"), Some(SimTime::from_micros(12_500_000)));
        let stamp = |text| moment(text).map(SimTime::as_micros);
        assert_eq!(stamp("1970-01-02 00:00:01"), Some(86_401_000_000));
        assert_eq!(stamp("1970-01-02T00:00:01.250Z"), Some(86_401_250_000));
        for bad in ["", "-1", "soon", "1970-01-02", "1970-01-02T00:00:01.x", "nan", "inf"] {
            assert_eq!(moment(bad), None, "{bad}");
        }
    }

    #[test]
    fn amounts_may_have_a_needless_decimal() {
        assert_eq!(count("4"), Some(4));
        assert_eq!(count("4.0"), Some(4));
        for bad in ["", "4.5", "-1", "1e300", "nan"] {
            assert_eq!(count(bad), None, "{bad}");
        }
        assert_eq!(duration("66.0"), Some(SimDuration::from_secs(66)));
        assert_eq!(duration("1-00:00:01"), Some(SimDuration::from_secs(86_401)));
    }
}
