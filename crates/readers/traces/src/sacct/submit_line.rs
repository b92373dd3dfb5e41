//! Parses the options that only sacct's `SubmitLine` column has: an array's throttle, dependencies, and topology requests.

use switchyard_model::{Dependency, DependencyKind, JobConstraints, JobId, slurm_time};

/// How many tasks of an array may run at once: the 5 of `sbatch --array=0-99%5 job.sh`.
pub(super) fn throttle(command: &str) -> Option<u32> {
    let range = option(command, "--array", "-a")?;
    super::values::throttle(range).filter(|_| range.starts_with(|c: char| c.is_ascii_digit()))
}

/// The dependencies in `sbatch --dependency=afterok:12:13,after:14 job.sh`. The job ran, so any required
/// outcome occurred, and it only waits for their end. Unsupported forms (`singleton`, `?`, `+` minutes) give
/// none.
pub(super) fn after(command: &str) -> Vec<Dependency> {
    let list = option(command, "--dependency", "-d").unwrap_or("");
    let all: Option<Vec<Vec<Dependency>>> = list.split(',').map(one_kind).collect();
    all.unwrap_or_default().concat()
}

fn one_kind(item: &str) -> Option<Vec<Dependency>> {
    let (kind, jobs) = item.split_once(':')?;
    let kind = match kind {
        "after" => DependencyKind::After,
        "afterany" | "afterok" | "afternotok" => DependencyKind::AfterAny,
        _ => return None,
    };
    jobs.split(':').map(|job| Some(Dependency { job: JobId(job.parse().ok()?), kind })).collect()
}

/// Sets `--segment`, `--switches` and the options that go with them.
pub(super) fn set_topology_options(command: &str, terms: &mut JobConstraints) {
    let mut words = command.split_whitespace().skip(1).peekable();
    // The first word that is neither an option nor its value is the script, and what follows are the script's own arguments.
    while let Some(word) = words.next_if(|word| word.starts_with('-')) {
        let is_flag = word.ends_with("-segments") || !word.starts_with("--") && word.len() > 2;
        let (name, value) = word.split_once('=').unwrap_or_else(|| {
            (word, words.next_if(|next| !is_flag && !next.starts_with('-')).unwrap_or_default())
        });
        match name {
            "--segment" => terms.options.segment = value.parse().ok(),
            "--spread-segments" => terms.options.spread_segments = true,
            "--consolidate-segments" => terms.options.consolidate_segments = true,
            "--exclusive" => terms.options.exclusive_topology = value == "topo",
            "--switches" => {
                let (count, wait) = value.split_once('@').unwrap_or((value, ""));
                terms.options.switches = count.parse().ok();
                terms.options.switch_wait = slurm_time(wait);
            }
            _ => {}
        }
    }
}

/// The value of an option, however it is written.
fn option<'c>(command: &'c str, long: &str, short: &str) -> Option<&'c str> {
    let mut words = command.split_whitespace();
    while let Some(word) = words.next() {
        if let Some(value) = word.strip_prefix(long) {
            match value.strip_prefix('=') {
                Some(value) => return Some(value),
                None if value.is_empty() => return words.next(),
                None => {}
            }
        } else if let Some(value) = word.strip_prefix(short) {
            return if value.is_empty() { words.next() } else { Some(value) };
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_throttle_follows_a_percent_sign() {
        for (command, expected) in [
            ("sbatch --array=0-99%5 job.sh", Some(5)),
            ("sbatch -a 0-99%5 job.sh", Some(5)),
            ("sbatch -a1,2%1 job.sh", Some(1)),
            ("sbatch --array 0-99 --format=%u", None),
            ("sbatch --account=a%3 job.sh", None),
            ("sbatch -array", None),
        ] {
            assert_eq!(throttle(command), expected, "{command}");
        }
    }

    #[test]
    fn topology_options_end_at_the_script() {
        let read = |command| {
            let mut terms = JobConstraints::default();
            set_topology_options(command, &mut terms);
            let wait = terms.options.switch_wait.map(switchyard_model::SimDuration::as_secs_f64);
            (terms.options.segment, terms.options.switches, wait)
        };
        assert_eq!(read("sbatch -N 16 --exclusive --segment=8 job.sh"), (Some(8), None, None));
        assert_eq!(read("sbatch -N16 --segment 8 --switches 2@1:30 job.sh"), (Some(8), Some(2), Some(90.0)));
        assert_eq!(read("sbatch --switches=1 job.sh --segment=3"), (None, Some(1), None));
        assert_eq!(read("srun -N2 train --segment 3"), (None, None, None));
    }

    #[test]
    fn dependencies_are_parsed() {
        let jobs = |command| after(command).iter().map(|one| (one.job.0, one.kind)).collect::<Vec<_>>();
        let (started, ended) = (DependencyKind::After, DependencyKind::AfterAny);
        assert_eq!(
            jobs("sbatch --dependency=afterok:12:13,after:14 x"),
            [(12, ended), (13, ended), (14, started)]
        );
        assert_eq!(jobs("sbatch -d afternotok:12 x"), [(12, ended)]);
        for command in [
            "sbatch x",
            "sbatch -d singleton x",
            "sbatch -d afterok:1?afterok:2 x",
            "sbatch -d after:1+5 x",
            "sbatch -d",
        ] {
            assert_eq!(jobs(command), [], "{command}");
        }
    }
}
