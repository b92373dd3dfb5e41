//! Parses sacct's values: timestamps, durations, memory, trackable resources and job IDs.

use switchyard_text::digits;
pub(crate) use switchyard_text::{duration, stamp};

/// Slurm marks memory per CPU by this bit of its number of megabytes; some versions print it.
pub(super) const PER_CPU_FLAG_MIB: u64 = 1 << 31;

/// Whether `text` is a placeholder for a missing time.
pub(super) fn is_no_time(text: &str) -> bool {
    matches!(text, "" | "Unknown" | "None" | "N/A" | "NaT")
}

/// A number below 2^32. sacct prints 1024 nodes as `1K` and 1536 as `1.50K` (`src/sacct/print.c`).
pub(super) fn count(text: &str) -> Option<u64> {
    let with_unit = || {
        let (amount, unit) = [('K', 1024.0), ('M', 1_048_576.0)]
            .into_iter()
            .find_map(|(letter, unit)| Some((text.strip_suffix(letter)?, unit)))?;
        let count = libm::round(amount.parse::<f64>().ok()? * unit);
        (0.0..=f64::from(u32::MAX)).contains(&count).then_some(count as u32)
    };
    text.parse::<u32>()
        .ok()
        .or_else(with_unit)
        .or_else(|| text.strip_suffix(".0")?.parse().ok())
        .map(u64::from)
}

/// Normalizes a state that has different capitalization or was truncated with a `+`.
pub(super) fn state(text: &str) -> &str {
    if text.ends_with(|c: char| c.is_ascii_uppercase()) {
        return text;
    }
    let states = "COMPLETED FAILED TIMEOUT CANCELLED NODE_FAIL PREEMPTED OUT_OF_MEMORY DEADLINE BOOT_FAIL REQUEUED RUNNING PENDING \
                  SUSPENDED RESIZING COMPLETING CONFIGURING REVOKED";
    let word = text.split([' ', '+', '.']).next().unwrap_or("").to_ascii_uppercase();
    let mut fitting =
        states.split(' ').filter(|state| *state == word || text.ends_with('+') && state.starts_with(&word));
    fitting.next().filter(|_| fitting.next().is_none()).unwrap_or(text)
}

/// Whether `text` is the id of a job, an array task or range, a component or a step.
pub(crate) fn is_job_id(text: &str) -> bool {
    let rest = text.trim_start_matches(|c: char| c.is_ascii_digit());
    rest.len() < text.len() && (rest.is_empty() || rest.starts_with(['_', '+', '.']))
}

/// How many jobs an id stands for: `123`, `123_4` and `123+1` for one, `123_[1-5,9%2]` for six.
pub(super) fn tasks(id: &str) -> Option<u64> {
    if !id.bytes().any(|byte| byte == b'[') || !id.contains("_[") {
        return Some(1);
    }
    spans(id).try_fold(0, |count, span| {
        let (from, to, step) = span?;
        Some(count + to.checked_sub(from)? / step + 1)
    })
}

/// The indices of the array tasks that an id stands for: `4` for `123_4`, none for `123`.
pub(super) fn indices(id: &str) -> impl Iterator<Item = u32> {
    let single = id.split_once('_').and_then(|(_, index)| digits(index));
    let spans = spans(id).flatten().flat_map(|(from, to, step)| (from..=to).step_by(step as usize));
    single.into_iter().chain(spans).filter_map(|index| u32::try_from(index).ok())
}

/// The (from, to, step) parts of an array range, with `None` for an invalid part.
fn spans(id: &str) -> impl Iterator<Item = Option<(u64, u64, u64)>> {
    let range = id.split_once("_[").map(|(_, range)| range.strip_suffix(']').unwrap_or("?"));
    let range = range.map(|range| range.split('%').next().unwrap_or(range)); // behind it, how many may run at once
    range.into_iter().flat_map(|range| range.split(',')).map(|item| {
        let (span, step) = match item.split_once(':') {
            Some((span, step)) => (span, digits(step).filter(|&step| step > 0)?),
            None => (item, 1),
        };
        let (from, to) = span.split_once('-').unwrap_or((span, span));
        Some((digits(from)?, digits(to)?, step))
    })
}

/// How many tasks may run at once: the 2 of `123_[1-5,9%2]`.
pub(super) fn throttle(range: &str) -> Option<u32> {
    let (_, behind) = range.split_once('%')?;
    let end = behind.find(|c: char| !c.is_ascii_digit()).unwrap_or(behind.len());
    behind.get(..end)?.parse().ok().filter(|&throttle| throttle > 0)
}

/// The scope of a memory request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Per {
    /// Each CPU of the job.
    Cpu,
    Node,
    Job,
}

/// Requested memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Memory {
    /// The amount in MiB, rounded up.
    pub(crate) mib: u64,
    pub(crate) per: Per,
    /// Whether the flag "per CPU" was still in the number.
    pub(super) had_flag: bool,
}

/// `3000Mc` per CPU, `48000Mn` per node, `16G` for the job, as releases since 21.08 print it.
pub(crate) fn memory(text: &str) -> Option<Memory> {
    let (amount, per) = match text.strip_suffix('c') {
        Some(amount) => (amount, Per::Cpu),
        None => match text.strip_suffix('n') {
            Some(amount) => (amount, Per::Node),
            None => (text, Per::Job),
        },
    };
    let mib = mebibytes(amount.trim_end_matches('?'))?;
    let had_flag = per != Per::Job && mib >= PER_CPU_FLAG_MIB;
    if had_flag {
        return Some(Memory { mib: mib - PER_CPU_FLAG_MIB, per: Per::Cpu, had_flag });
    }
    Some(Memory { mib, per, had_flag })
}

/// `31000M`, `62.50G`, `0`; without a unit they are megabytes. Rounded up.
fn mebibytes(text: &str) -> Option<u64> {
    let number = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let kib = match text.get(number.len()..)? {
        "K" => 1.0,
        "" | "M" => 1024.0,
        "G" => 1024.0 * 1024.0,
        "T" => 1024.0 * 1024.0 * 1024.0,
        "P" => 1024.0 * 1024.0 * 1024.0 * 1024.0,
        _ => return None,
    };
    if let (Some(mib), "" | "M") = (digits(number), text.get(number.len()..)?) {
        return Some(mib);
    }
    if !number.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.') {
        return None;
    }
    let mib = number.parse::<f64>().ok()? * kib / 1024.0;
    (mib < 1e15).then(|| libm::ceil(mib) as u64)
}

/// The trackable resources that count here; `None` for what isn't listed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Tres {
    pub(crate) cpus: Option<u64>,
    pub(crate) nodes: Option<u64>,
    pub(crate) gpus: Option<u64>,
    pub(crate) memory_mib: Option<u64>,
    pub(crate) has_other_gres: bool,
}

/// `billing=12,cpu=12,gres/gpu=2,gres/gpu:a100=2,mem=31000M,node=1`. GPUs may be listed with and without their type: the
/// untyped entry is the sum of the typed ones.
pub(crate) fn tres(text: &str) -> Option<Tres> {
    let mut tres = Tres::default();
    let mut typed_gpus = None;
    // Items are short, so scanning each character is faster than setting up a search.
    for item in text.split([',']).filter(|item| !item.is_empty()) {
        let (name, value) = item.split_once(['='])?;
        match name {
            "cpu" => tres.cpus = Some(count(value)?),
            "node" => tres.nodes = Some(count(value)?),
            "mem" => tres.memory_mib = Some(mebibytes(value)?),
            "gres/gpu" => tres.gpus = Some(digits(value)?),
            _ if name.starts_with("gres/gpu:") => {
                typed_gpus = Some(typed_gpus.unwrap_or(0) + digits(value)?);
            }
            // Slurm measures these two, but jobs don't request them.
            "gres/gpumem" | "gres/gpuutil" => {}
            _ => tres.has_other_gres |= name.starts_with("gres/") && value != "0",
        }
    }
    tres.gpus = tres.gpus.or(typed_gpus);
    Some(tres)
}

/// The models in `gres/gpu=2,gres/gpu:a100=2`, or in `gpu:a100:2` as older releases print it.
pub(super) fn gpu_models(text: &str) -> impl Iterator<Item = &str> + Clone {
    text.split(',').filter_map(|item| {
        let named = item.strip_prefix("gres/").unwrap_or(item).strip_prefix("gpu:")?;
        let model = named.split([':', '=', '(']).next()?;
        (!model.is_empty() && digits(model).is_none()).then_some(model)
    })
}

/// The GPU count in `gpu:2` or `gpu:tesla:2`, which is how releases before 20.11 print a job's total.
pub(crate) fn gres_gpus(text: &str) -> Option<u64> {
    // In a list of TRES, this total already includes the counts for each model.
    if let Some(total) = text.split(',').find_map(|item| digits(item.strip_prefix("gres/gpu=")?)) {
        return Some(total);
    }
    let mut gpus = None;
    for item in text.split(',') {
        // Later releases write `gres:gpu:2`, `gres/gpu:2` or `gres/gpu=2`.
        let mut parts =
            item.split('(').next().unwrap_or("").split([':', '/', '=']).filter(|part| *part != "gres");
        if parts.next() != Some("gpu") {
            continue;
        }
        gpus = Some(gpus.unwrap_or(0) + parts.next_back().and_then(digits).unwrap_or(1));
    }
    gpus
}

/// Whether a list such as `gpu:2,mic:1` has anything but GPUs.
pub(super) fn has_other_gres(text: &str) -> bool {
    // Device lists such as `(IDX:0,2)` have commas of their own.
    let is_name = |item: &&str| item.starts_with(|c: char| c.is_ascii_lowercase()) && *item != "none";
    text.split(',').filter(is_name).any(|item| !item.contains("gpu"))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn durations_have_all_of_slurms_forms() {
        let secs = |text| duration(text, false).map(|d| d.as_micros() / 1_000_000);
        assert_eq!(secs("00:24"), Some(24));
        assert_eq!(secs("01:02:03"), Some(3_723));
        assert_eq!(secs("3-00:00:22"), Some(259_222));
        assert_eq!(secs("120-00:14:40"), Some(10_368_880)); // CPUTimeRAW of the same row says so
        assert_eq!(secs("2-12"), Some(216_000));
        assert_eq!(secs("2-12:30"), Some(217_800));
        assert_eq!(secs("0 days 23:33:25"), Some(84_805));
        assert_eq!((secs("3 days"), secs("1 day, 2:03:04")), (Some(259_200), Some(93_784)));
        for bad in [
            "",
            "12",
            "1:2:3:4",
            "-1:00",
            "00:15.057",
            "UNLIMITED",
            "1-",
            "days",
            "1 day 1-00:00:00",
            "1 day 1 day",
        ] {
            assert_eq!(secs(bad), None, "{bad}");
        }
        assert!(duration("00:15.057", true).is_some());
    }

    #[test]
    fn memory_has_three_meanings_and_a_leaked_flag() {
        let read = |text| memory(text).map(|m| (m.mib, m.per, m.had_flag));
        assert_eq!(read("3000Mc"), Some((3000, Per::Cpu, false)));
        assert_eq!(read("48000Mn"), Some((48_000, Per::Node, false)));
        assert_eq!(read("16G"), Some((16_384, Per::Job, false)));
        assert_eq!(read("2147486648Mn"), Some((3000, Per::Cpu, true)));
        assert_eq!(read("0n"), Some((0, Per::Node, false)));
        assert_eq!(read("2252800K"), Some((2200, Per::Job, false)));
        assert_eq!(read("62.50G"), Some((64_000, Per::Job, false)));
        assert_eq!(read("1T"), Some((1 << 20, Per::Job, false)));
        for bad in ["", "M", "12x", "1e5M", "nanM"] {
            assert_eq!(read(bad), None, "{bad}");
        }
    }

    #[test]
    fn gpus_are_counted_once() {
        let gpus = |text| tres(text).unwrap().gpus;
        assert_eq!(gpus("billing=12,cpu=12,gres/gpu=2,gres/gpu:a100=2,mem=31000M,node=1"), Some(2));
        assert_eq!(gpus("cpu=1,gres/gpu:volta=2,gres/gpu:a100=1"), Some(3));
        assert_eq!(gpus("cpu=1,node=1"), None);
        assert_eq!(tres("cpu=x"), None);
        assert_eq!(gres_gpus("craynetwork:1,gpu:tesla:2(IDX:0-1),gpu:1"), Some(3));
        assert_eq!(gres_gpus("gpu"), Some(1));
        assert_eq!(gres_gpus("gres/gpu:a100=2,gres/gpu=2"), Some(2));
        assert_eq!(gres_gpus("mic:2"), None);
    }

    #[test]
    fn array_ranges_are_counted() {
        // The ranges and their sizes are XDMoD's.
        for (id, count) in [
            ("4103947_100", 1),
            ("4103947_[1-3]", 3),
            ("4103947_[1,5]", 2),
            ("4103947_[9-11,20]", 4),
            ("4103947_[9-11,13,16-20]", 9),
            ("123_[1-9%2]", 9),
            ("123_[1-9:4]", 3),
            ("123+1", 1),
        ] {
            assert_eq!(tasks(id), Some(count), "{id}");
        }
        assert_eq!(indices("7_[1-9:4,20%2]").collect::<Vec<_>>(), [1, 5, 9, 20]);
        assert_eq!((indices("7_12").collect::<Vec<_>>(), indices("7+1").count()), (vec![12], 0));
        for bad in ["1_[3-1]", "1_[1-3", "1_[]", "1_[1-9...]"] {
            assert_eq!(tasks(bad), None, "{bad}");
        }
    }

    #[test]
    fn the_throttle_of_an_array_follows_a_percent_sign() {
        assert_eq!((throttle("123_[1-5,9%2]"), throttle("123_[1-5]")), (Some(2), None));
        assert_eq!(throttle("123_[1,3,5,...%12]"), Some(12)); // cut by SLURM_BITSTR_LEN
    }
}
