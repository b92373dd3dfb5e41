//! The sentences of a [`Check`], shared by the command, the report and the page.

use switchyard_format::{counted, grouped, listed, rounded};

use super::calibration::Stop;
use super::ceilings::Ceiling;
use super::check::{Calibrated, Check, Fit, Missing, Row, TOLERANCE};

/// The answer to "Can you trust a what-if?"
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// `Probably.`, `Partly.` or `No.`, unless the trace is a sample.
    pub answer: &'static str,
    /// The explanation that follows `answer`.
    pub reason: String,
    /// Warns of a guessed cluster or of a job size whose waits are off, if the rest is usable.
    pub caution: Option<String>,
}

/// Something that the trace doesn't record, and what the replay does about it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gap {
    pub input: Missing,
    pub title: &'static str,
    pub text: String,
}

impl Fit {
    pub const fn name(self) -> &'static str {
        match self {
            Fit::Good => "good",
            Fit::Partial => "partial",
            Fit::Poor => "poor",
        }
    }
}

impl Missing {
    /// Completes "The likeliest missing input is ...".
    pub const fn name(self) -> &'static str {
        match self {
            Missing::ClusterSize => "the cluster's real size",
            Missing::Partition => "a partition that was retired or renamed",
            Missing::Outages => "the cluster's outages and reservations",
            Missing::Limits => {
                "the limits, dependencies and holds that kept jobs pending while nodes were idle"
            }
            Missing::Scheduler => "the real scheduler's settings",
        }
    }

    pub fn sentence(self) -> String {
        format!("The likeliest missing input is {}.", self.name())
    }
}

impl Stop {
    /// Why this counts as an outage.
    pub fn evidence(&self) -> String {
        let in_use = match (self.share_in_use * 100.0).ceil() {
            0.0 => "nothing was running".to_owned(),
            percent => format!("at most {percent:.0}% of the cluster was in use"),
        };
        let jobs = match self.pending_jobs {
            1 => "1 job was".to_owned(),
            jobs => format!("up to {} jobs were", grouped(jobs.into())),
        };
        format!("For {}, {in_use} while {jobs} pending.", rounded(self.until.since(self.from).as_secs_f64()))
    }
}

impl Row {
    /// The label, jobs, recorded mean, replayed mean and error, under [`Row::HEADINGS`].
    pub fn cells(&self) -> Vec<String> {
        let nothing = || switchyard_format::NOTHING.to_owned();
        let (replayed, error) = (
            self.replayed_s.map_or_else(nothing, rounded),
            self.error().map_or_else(nothing, signed_percent),
        );
        vec![self.label.clone(), grouped(self.jobs), rounded(self.recorded_s), replayed, error]
    }

    pub const HEADINGS: [&str; 4] = ["Jobs", "Recorded", "Replayed", "Error"];
}

/// `+12%` or `-3%`.
pub fn signed_percent(error: f64) -> String {
    let percent = (error * 100.0).round();
    let sign = if percent > 0.0 {
        "+"
    } else if percent < 0.0 {
        "-"
    } else {
        ""
    };
    format!("{sign}{}%", grouped(percent.abs() as u64))
}

impl Check {
    /// One sentence on how close the replay is.
    pub fn headline(&self) -> String {
        if self.is_sample {
            return if self.fit == Fit::Good && self.is_close() && self.held_share() == 0.0 {
                "The waits match because Switchyard generated this sample."
            } else {
                "This sample's waits aren't real. Switchyard generated them with other settings."
            }
            .to_owned();
        }
        let recorded = rounded(self.overall.recorded_s);
        let Some(replayed) = self.overall.replayed_s.map(rounded) else {
            return format!("Jobs really waited {recorded} on average, but none started in the replay.");
        };
        match (self.fit, self.overall.error()) {
            (Fit::Good, Some(error)) => {
                format!(
                    "The replay's waits are within {:.0}% of what happened, on average.",
                    (error.abs() * 100.0).ceil().max(1.0)
                )
            }
            _ if self.not_started * 100 > self.overall.jobs => format!(
                "{} of the {} that really ran never started in the replay.",
                grouped(self.not_started),
                counted(grouped(self.overall.jobs), "job")
            ),
            (Fit::Poor, _) => {
                format!("Jobs really waited {recorded} on average, but {replayed} in the replay.")
            }
            _ => format!("Jobs really waited {recorded} on average, and {replayed} in the replay."),
        }
    }

    /// The sentence that `rate` makes of the recorded mean wait and the name of the fit. A sample gets a caveat instead.
    pub fn rated(&self, rate: impl FnOnce(&str, &str) -> String) -> String {
        match self.rating() {
            Some(fit) => rate(&rounded(self.overall.recorded_s), fit.name()),
            None => "Switchyard generated this sample, so it can't show how accurate a replay is.".to_owned(),
        }
    }

    /// The likeliest missing input, unless the fit is good or the trace is a sample.
    pub fn input_to_add(&self) -> Option<Missing> {
        self.missing.filter(|_| !self.is_sample)
    }

    /// The warning to show before any result, if there is one.
    pub fn warning(&self) -> Option<String> {
        let sentences: Vec<String> = self.fit_warning().into_iter().chain(self.missing_limits()).collect();
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }

    fn missing_limits(&self) -> Option<String> {
        (!self.ceilings.is_empty()).then(|| {
            format!("The trace suggests {}, which the replay doesn't enforce.", Ceiling::list(&self.ceilings))
        })
    }

    fn names_missing(&self, missing: Missing) -> String {
        match &self.unknown_partition {
            Some(name) if missing == Missing::Partition => {
                format!("Jobs ran in the partition \"{name}\", which this cluster doesn't have.")
            }
            _ => missing.sentence(),
        }
    }

    /// Says that the fit is poor, or that it only comes from drawn holds.
    pub fn fit_warning(&self) -> Option<String> {
        let missing = self.names_missing(self.input_to_add()?);
        if self.fit == Fit::Poor {
            return Some(format!("The replay fits the trace poorly. {} {missing}", self.headline()));
        }
        (self.held_share() >= 0.5).then(|| format!("{} {} {missing}", self.headline(), self.holds_dominate()))
    }

    fn holds_dominate(&self) -> String {
        format!(
            "Queueing explains only {:.0}% of the replayed wait. The rest is holds that calibration added, which no change can shorten.",
            (1.0 - self.held_share()) * 100.0
        )
    }

    pub fn verdict(&self) -> Verdict {
        if self.is_sample {
            let reason = "Open your own history to see how close the simulation really gets.".to_owned();
            return Verdict { answer: "The sample can't tell you.", reason, caution: None };
        }
        let error = self.overall.error().unwrap_or(f64::INFINITY);
        let (answer, reason) = match self.fit {
            Fit::Good => {
                let margin = rounded(self.margin_secs().unwrap_or_default());
                (
                    "Probably.",
                    format!(
                        "Allow for an error of {margin} in the mean wait, and more if a change runs into a limit that these jobs never reached."
                    ),
                )
            }
            Fit::Partial if self.missing == Some(Missing::Partition) => {
                ("Partly.", self.names_missing(Missing::Partition))
            }
            Fit::Partial if let Some(limits) = self.missing_limits() => ("Partly.", limits),
            Fit::Partial if self.held_share() >= 0.5 => ("Partly.", self.holds_dominate()),
            Fit::Partial if error.abs() <= TOLERANCE && self.weekly_error() > 0.5 => (
                "Partly.",
                "The average is about right, but the replay has its long waits in different weeks."
                    .to_owned(),
            ),
            Fit::Partial => {
                ("Partly.", "Trust the direction of a large change, but not its size.".to_owned())
            }
            Fit::Poor => (
                "No.",
                self.missing_limits()
                    .or(self.missing.map(|missing| self.names_missing(missing)))
                    .unwrap_or_default(),
            ),
        };
        let guess = (self.is_guess && self.fit == Fit::Good).then(|| {
            "The cluster's size is a guess, so enter the real size before you ask about nodes.".to_owned()
        });
        Verdict { answer, reason, caution: guess.or(self.size_caution()).filter(|_| self.fit != Fit::Poor) }
    }

    /// The question about trust with its [`verdict`](Self::verdict), as one paragraph.
    pub fn conclusion(&self) -> String {
        let Verdict { answer, reason, caution } = self.verdict();
        let caution = caution.map(|caution| format!(" {caution}")).unwrap_or_default();
        format!("Can you trust a what-if? {answer} {reason}{caution}")
    }

    /// The command-line options that supply the likeliest missing input.
    pub fn advice(&self) -> Option<&'static str> {
        let is_off = self.calibrated == Calibrated::Off;
        Some(match self.input_to_add()? {
            Missing::ClusterSize => {
                "Give the cluster's real size with --slurm-conf, or with --nodes, --cpus and --gpus."
            }
            Missing::Partition => {
                "Move its jobs with --partitions OLD=NEW, or use the slurm.conf of that period."
            }
            Missing::Outages if is_off => {
                "Add --calibrate to infer outages, or supply them with --events and --reservations."
            }
            Missing::Outages => "Supply the real outages with --events and --reservations.",
            Missing::Limits if !self.ceilings.is_empty() => {
                "Look up the real limits with `sacctmgr show assoc` and `sacctmgr show qos`, and supply them with --site."
            }
            Missing::Limits if is_off => {
                "Add --calibrate to model holds, or supply the real limits with --site."
            }
            Missing::Limits => "Supply the real limits with --site, and export sacct's Eligible column.",
            Missing::Scheduler => {
                "Use the real scheduler's settings with --slurm-conf, or try another policy."
            }
        })
    }

    /// Names the size whose total wait is furthest off, unless every size matches.
    fn size_caution(&self) -> Option<String> {
        let missed = self.sizes.iter().filter(|size| !size.matches() && self.sizes.len() > 1);
        let worst = missed
            .reduce(|worst, size| if size.missed_secs() > worst.missed_secs() { size } else { worst })?;
        let direction = if worst.replayed_s? < worst.recorded_s { "longer" } else { "less" };
        Some(format!(
            "Expect jobs with {} to wait {direction} than predicted.",
            switchyard_format::uncapitalized(&worst.label)
        ))
    }

    /// A summary of the fit over time, such as `31 of 48 weeks are within 20%`.
    pub fn periods_matched(&self) -> String {
        if self.is_sample {
            return "Switchyard generated both lines".to_owned();
        }
        let (period, rows) = self.timeline();
        let matched = rows.iter().filter(|row| row.matches()).count();
        let verb = if matched == 1 || rows.len() == 1 { "is" } else { "are" };
        format!("{matched} of {} {verb} within 20%", counted(rows.len(), period))
    }

    /// Explains why the check and the results give different waits for the same policy, if the results are from slices.
    pub fn slices_note(&self) -> Option<String> {
        let replayed = rounded(self.overall.replayed_s.filter(|_| self.is_beside_slices)?);
        Some(format!(
            "The results are averages over slices, each of which starts on an empty cluster. The fit to the recorded waits \
             uses the whole trace instead, where a job waits {replayed} on average under {}.",
            self.policy
        ))
    }

    /// What calibration did, unless it is off. For a sample, that only matters if it changed the results.
    pub fn calibration_note(&self) -> Option<String> {
        if self.is_sample && !matches!(self.calibrated, Calibrated::Used { .. }) {
            return None;
        }
        Some(match self.calibrated {
            Calibrated::Off => return None,
            Calibrated::NotNeeded if self.is_close() => {
                "The replay is already close, so it wasn't calibrated.".to_owned()
            }
            Calibrated::NotNeeded => "Calibration found no outages or holds to add.".to_owned(),
            Calibrated::Unsupported => {
                "Calibration wasn't used, because it doesn't work with the Kubernetes policies.".to_owned()
            }
            Calibrated::Worse { mean_wait_s } => format!(
                "Calibration didn't improve the fit, so it wasn't used. With it, jobs waited {} on average.",
                rounded(mean_wait_s)
            ),
            Calibrated::Used { held_jobs, uncalibrated_s, .. } => {
                let outages = (!self.stops.is_empty()).then(|| counted(self.stops.len(), "inferred outage"));
                let holds =
                    (held_jobs > 0).then(|| format!("holds for {}", counted(grouped(held_jobs), "job")));
                format!(
                    "Calibration added {}. In the closest replay without it, jobs waited {} on average.",
                    listed(outages.into_iter().chain(holds).collect(), "and"),
                    rounded(uncalibrated_s)
                )
            }
        })
    }

    /// What the trace doesn't record.
    pub fn gaps(&self) -> Vec<Gap> {
        if self.is_sample {
            return Vec::new();
        }
        let is_calibrated = matches!(self.calibrated, Calibrated::Used { .. });
        let given = match self.reservations {
            0 => String::new(),
            count => format!(
                "The replay includes {} from your files. ",
                counted(grouped(count as u64), "reservation or outage")
            ),
        };
        let outages = match (self.stops.len(), is_calibrated) {
            (0, _) if self.reservations > 0 => "No others were inferred.".to_owned(),
            (0, _) => "None were inferred. The jobs don't reveal reservations or outages of single nodes."
                .to_owned(),
            (count, true) => {
                format!("{} inferred from idle nodes and pending jobs, and replayed.", were(count))
            }
            (count, false) => {
                format!("{} inferred from idle nodes and pending jobs, but not replayed.", were(count))
            }
        };
        let holds = match self.calibrated {
            Calibrated::Used { held_jobs: 1.., held_share, .. } => format!(
                "Some jobs were pending while nodes were idle. Similar jobs get those delays, which make up {:.0}% of the wait.",
                held_share * 100.0
            ),
            _ => "None were added, so jobs may start earlier than they really did.".to_owned(),
        };
        let guess = self.is_guess.then(|| Gap {
            input: Missing::ClusterSize,
            title: "Cluster",
            text: "Its size is a guess from the jobs.".to_owned(),
        });
        let rest = [
            Gap { input: Missing::Outages, title: "Outages", text: given + &outages },
            Gap { input: Missing::Limits, title: "Holds", text: holds },
        ];
        guess.into_iter().chain(rest).collect()
    }
}

fn were(count: usize) -> String {
    if count == 1 { "One was".to_owned() } else { format!("{count} were") }
}
