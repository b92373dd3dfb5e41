//! Says why jobs are pending under Kueue, Volcano or KAI. The reason comes first, because the times are often guesses.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_format::{NAMED, listed};
use switchyard_model::{CollectTree, JobId, JobSpec, SimTime};
use switchyard_queues::kai::Portion;
use switchyard_queues::{StepKind, Verdict};
use switchyard_site::kubernetes::QueuedJob;

use super::QueuedCluster;
use super::prerequisites::Prerequisites;
use crate::answer::Findings;
use crate::kubernetes::causes;
use crate::kubernetes::diagnosis::{Cause, Diagnosis};
use crate::paragraph::Paragraph;
use crate::range::AT_ONCE;
use crate::runtimes::UNLIMITED;
use crate::words::{counted, grouped, span};
use crate::{Start, Unknown, UnknownKind, sentences};

const fn is_stuck(queued: &QueuedJob) -> bool {
    queued.blocked.is_some() || queued.job.stalled.is_some()
}

impl QueuedCluster<'_> {
    pub(super) fn names<'j>(self, jobs: impl IntoIterator<Item = &'j JobId>, conjunction: &str) -> String {
        listed(jobs.into_iter().map(|job| self.live.label(*job)).collect(), conjunction)
    }

    /// Why a job is pending, and the numbers behind that. `None` if no queue manages it.
    pub(crate) fn pending_reason(self, job: JobId) -> Option<(String, String)> {
        let queued = self.job(job)?;
        if let Some(reason) = queued.blocked.as_deref().or(queued.job.stalled.as_deref()) {
            return Some((reason.to_owned(), String::new()));
        }
        let last = self.steps(job).last();
        let Verdict { text, detail, .. } = Verdict::of(&queued.job.name, last);
        Some((text, detail))
    }

    /// Why a job is pending and the numbers behind that, as one string.
    pub(super) fn obstacle(self, queued: &QueuedJob) -> String {
        let (reason, evidence) = self.pending_reason(queued.job.id).unwrap_or_default();
        format!("{reason} {evidence}").trim_end().to_owned()
    }

    pub(crate) fn blocked_reason(self, job: JobId) -> Option<String> {
        self.job(job)?.blocked.clone()
    }

    /// Formats a job's size and any deadline, as in `2 × 8 GPUs` or `0.5 GPUs, 4 h`.
    pub(crate) fn request(self, spec: &JobSpec) -> Option<String> {
        let QueuedJob { job, lacks_deadline, .. } = self.job(spec.id)?;
        let gpus: Vec<u64> =
            job.pods.iter().map(|pod| pod.spec.requests.gpus).filter(|gpus| *gpus > 0).collect();
        let times = |pods: usize| if pods > 1 { format!("{pods} × ") } else { String::new() };
        let size =
            match (job.kai.shared_gpus.map(|shared| (shared.portion, shared.devices as usize)), &gpus[..]) {
                (Some((Portion::Fraction(part), devices)), _) => {
                    format!("{}{part} GPUs", times(job.pods.len() * devices))
                }
                (Some((Portion::MemoryMib(mib), devices)), _) => {
                    format!("{}{mib} MiB of a GPU", times(job.pods.len() * devices))
                }
                (_, [first, others @ ..]) if others.iter().all(|other| other == first) => {
                    times(gpus.len()) + &counted(*first as usize, "GPU")
                }
                (_, [_, ..]) => {
                    counted(gpus.iter().fold(0, |sum: u64, gpus| sum.saturating_add(*gpus)) as usize, "GPU")
                }
                (_, []) => {
                    let millicores: f64 = job.pods.iter().map(|pod| pod.spec.requests.cpu_milli as f64).sum();
                    switchyard_format::counted(millicores / 1000.0, "CPU")
                }
            };
        Some(if *lacks_deadline || spec.limit >= UNLIMITED {
            size
        } else {
            format!("{size}, {}", span(spec.limit))
        })
    }

    pub(super) fn unmodeled(self) -> Option<String> {
        let settings = &self.pods.assessment.unmodeled;
        (!settings.is_empty())
            .then(|| format!("The forecast doesn't model {}.", listed(settings.clone(), "or")))
    }

    /// A clause about jobs that evict each other in a loop. It can follow "With this change," or be capitalized to
    /// start a sentence.
    pub(super) fn loop_clause(self, jobs: &BTreeSet<JobId>) -> Option<String> {
        match jobs.len() {
            0 => None,
            1 => Some(format!(
                "job {} keeps losing its quota because its pods don't all start in time",
                self.names(jobs, "and")
            )),
            _ => Some(format!("jobs {} evict each other in a loop", self.names(jobs, "and"))),
        }
    }

    /// The headline, or `None` if it is about something that no queue manages.
    pub(crate) fn headline(self, findings: &Findings<'_>) -> Option<Paragraph> {
        let text = findings.question.find.trim();
        match (findings.focus, findings.question.job.or(self.live.find(text).first().copied())) {
            (Some(one), _) => Some(self.of_job(findings, self.job(one.spec.id)?)),
            (None, Some(job)) => self.of_running_job(findings, self.job(job)?),
            (None, None) => (text.is_empty() && !findings.queue.is_empty()).then(|| self.of_queue(findings)),
        }
    }

    /// What every headline must say: eviction loops, and settings that aren't modeled.
    pub(crate) fn warnings(self, findings: &Findings<'_>) -> Vec<String> {
        let at_once = self.loop_clause(&self.pods.assessment.eviction_loop);
        let later = || findings.runs.iter().find_map(|run| self.loop_clause(&run.eviction_loop));
        let looping = match at_once {
            Some(clause) => Some(switchyard_format::capital(&clause) + "."),
            None => {
                later().map(|clause| format!("Later on, in at least one of the forecast's runs, {clause}."))
            }
        };
        looping.into_iter().chain(self.unmodeled()).collect()
    }

    fn is_guessed(findings: &Findings<'_>, job: JobId) -> bool {
        findings.unknowns_of(job).iter().any(|unknown| unknown.is_guessed_start)
    }

    fn of_job(self, findings: &Findings<'_>, queued: &QueuedJob) -> Paragraph {
        let (id, name, range) = (queued.job.id, &queued.job.name, findings.range(queued.job.id));
        let is_stuck = is_stuck(queued);
        let diagnosis = Diagnosis::of(self.pods, id);
        let cause = diagnosis.cause(findings, id);
        let (reason, evidence) = self.pending_reason(id).unwrap_or_default();
        let mut sentences = match self.verdict(id) {
            _ if cause == Cause::Volume => vec![format!("Job {name} is waiting for a volume.")],
            _ if cause == Cause::Reported => {
                let lead = format!("Job {name} has no reliable start time.");
                [lead]
                    .into_iter()
                    .chain(is_stuck.then_some(reason))
                    .chain(self.misfit(queued))
                    .chain(diagnosis.rule_about_other_pods())
                    .collect()
            }
            _ if cause == Cause::Unknown => vec![format!("Job {name} is pending for an unknown reason.")],
            _ if is_stuck => vec![format!("Job {name} can't start."), reason, evidence],
            StepKind::Start if self.starts_in_part(id) => vec![
                format!(
                    "Job {name} should start immediately, but with only some of its {} pods.",
                    queued.job.pods.len()
                ),
                format!("Its minimum is {}, and at least one pod stays pending.", queued.job.min_pods),
                reason,
                evidence,
            ],
            StepKind::Start => vec![format!("Job {name} should start immediately.")],
            StepKind::Evict => vec![format!("Job {name} should preempt other jobs.")],
            // The last step after an eviction can be to wait for the victims.
            StepKind::Wait if self.steps(id).iter().any(|step| step.kind == StepKind::Evict) => {
                vec![format!("Job {name} should preempt other jobs.")]
            }
            StepKind::NoQuota => vec![format!("Job {name} is waiting for quota."), reason, evidence],
            StepKind::NoRoom => {
                let lead = format!("Job {name} is waiting for room on the nodes.");
                let misfit = self.misfit(queued).filter(|_| range.about == Start::Never);
                [lead, reason, evidence]
                    .into_iter()
                    .chain(misfit)
                    .chain(self.contested_ports(queued))
                    .chain(diagnosis.rule_about_other_pods())
                    .collect()
            }
            _ => vec![format!("Job {name} is pending."), reason, evidence],
        };
        // Quota alone wouldn't help a pod that no node can run.
        if cause == Cause::Simulated
            && !is_stuck
            && range.about == Start::Never
            && self.verdict(id) != StepKind::NoRoom
        {
            sentences.extend(self.misfit(queued));
        }
        sentences.splice(1..1, causes::warnings(findings, id));
        if !findings.is_unexplained(id) && !is_stuck && self.verdict(id) != StepKind::Start {
            sentences.extend(self.what_must_end(findings, id, "It"));
            if range.about != Start::Never && !Self::is_guessed(findings, id) {
                sentences.push(format!("It {}.", range.sentence(self.live)));
            }
        }
        // A setting that isn't modeled is always named.
        let is_named =
            |(place, unknown): &(usize, &Unknown)| *place < NAMED || unknown.kind == UnknownKind::Unmodeled;
        let unknowns =
            findings.unknowns_of(id).iter().enumerate().filter(is_named).map(|(_, unknown)| unknown);
        let unknowns = unknowns.filter(|unknown| !unknown.is_guessed_start);
        sentences.extend(unknowns.flat_map(Unknown::statements));
        if !is_stuck {
            let never_starts = |other| {
                findings.queue.iter().any(|one| one.spec.id == other)
                    && findings.range(other).about == Start::Never
            };
            sentences
                .extend(self.stalled_obstacles(id, &never_starts).and_then(|jobs| self.held_up_by(&jobs)));
        }
        sentences.extend(self.last_eviction(queued));
        Paragraph::default().and(sentences)
    }

    fn held_up_by(self, stalled: &[JobId]) -> Option<String> {
        let queued = self.job(*stalled.first()?)?;
        let (first, names) = (&queued.job, self.names(stalled, "and"));
        let never_runs = || {
            let why = self.misfit(queued).map(|misfit| misfit + " ").unwrap_or_default();
            format!("{} is enqueued, but can't start. {why}Fix it or delete it.", first.name)
        };
        let reason = first.stalled.as_deref().map_or_else(never_runs, str::to_owned);
        Some(match stalled {
            [_] => format!("It is held up by {names}, which holds resources without running. {reason}"),
            _ => format!(
                "It is held up by {names}, which hold resources without running. Run `now --job {}` to see why.",
                first.name
            ),
        })
    }

    /// When the job was last evicted, on the snapshot's clock.
    fn evicted_at(self, queued: &QueuedJob) -> Option<SimTime> {
        let since_zero = queued.eviction.as_ref()?.at.since(SimTime::from_secs(self.live.clock.unix_start));
        Some((SimTime::ZERO + since_zero).min(self.live.initial.at))
    }

    fn last_eviction(self, queued: &QueuedJob) -> Option<String> {
        let (eviction, name) = (queued.eviction.as_ref()?, self.kind().project());
        let verb = if eviction.is_preemption { "preempted" } else { "evicted" };
        let cause = match (&eviction.preemptor, &*eviction.message) {
            (Some(preemptor), _) => format!(" to make room for {preemptor}"),
            (None, "") => String::new(),
            (None, message) => format!(" with the message {message}"),
        };
        Some(format!("{name} {verb} it at {}{cause}.", self.live.time(self.evicted_at(queued)?)))
    }

    /// The headline for an elastic job that runs with fewer pods than it has, or a job whose end is unknown.
    fn of_running_job(self, findings: &Findings<'_>, queued: &QueuedJob) -> Option<Paragraph> {
        let job = &queued.job;
        if let Some(headline) = self.live.evidence.stuck_pods.headline(self.live, job.id) {
            return Some(headline);
        }
        let running = job.pods.iter().filter(|pod| pod.is_running()).count();
        let mut text = if queued.lacks_deadline {
            let since = self.live.time(self.live.started(job.id)?);
            Paragraph::new(format!("Job {} has been running since {since} and has no deadline.", job.name))
        } else {
            sentences::runs(findings, job.id)?
        };
        if !self.steps(job.id).is_empty() {
            let bound = format!("Only {running} of its {} pods are bound to a node.", job.pods.len());
            text =
                text.and([bound, self.obstacle(queued)]).and(Diagnosis::of(self.pods, job.id).quotes(None));
        }
        for caveat in queued.caveats.iter().filter(|caveat| caveat.is_unknown_setting()) {
            text = text.and([format!("It uses {}, which the forecast doesn't model.", caveat.what)]);
        }
        Some(text)
    }

    fn what_must_end(self, findings: &Findings<'_>, job: JobId, subject: &str) -> Option<String> {
        let rest = match self.prerequisites(job)? {
            Prerequisites::None => "doesn't have to wait for any job to end".to_owned(),
            Prerequisites::Any(jobs) if jobs.len() > NAMED + 1 => {
                format!(
                    "can start as soon as any one of {} jobs (such as {}) ends",
                    grouped(jobs.len()),
                    self.names(jobs.iter().take(2), "or")
                )
            }
            Prerequisites::Any(jobs) => format!("can start as soon as {} ends", self.names(&jobs, "or")),
            Prerequisites::All(jobs) => format!("can start once {} have ended", self.names(&jobs, "and")),
            Prerequisites::Many => "has to wait for many running jobs to end".to_owned(),
            Prerequisites::NotEnough if findings.range(job).about == Start::Never => {
                "will not start unless something changes, even after the other jobs have ended".to_owned()
            }
            Prerequisites::NotEnough => {
                "also has to wait for other pending jobs, which would start first".to_owned()
            }
        };
        Some(format!("{subject} {rest}."))
    }

    fn of_queue(self, findings: &Findings<'_>) -> Paragraph {
        let jobs = || findings.queue.iter().map(|one| one.spec.id);
        let causes: BTreeMap<JobId, Cause> =
            jobs().map(|job| (job, Diagnosis::of(self.pods, job).cause(findings, job))).collect_tree();
        let state = |job: JobId| match self.verdict(job) {
            _ if causes[&job] == Cause::Volume => 4,
            _ if causes[&job] == Cause::Reported => 6,
            _ if causes[&job] == Cause::Unknown => 7,
            _ if self.job(job).is_some_and(is_stuck) => 3,
            StepKind::NoQuota => 0,
            StepKind::NoRoom => 1,
            StepKind::Start | StepKind::Evict => 2,
            _ if findings.range(job).about.bound() <= self.live.initial.at + AT_ONCE => 2,
            _ => 5,
        };
        let states = [
            "waiting for quota",
            "waiting for room on the nodes",
            "about to start",
            "unable to start",
            "waiting for a volume",
            "waiting for another reason",
            "held back by something that isn't simulated",
            "pending for an unknown reason",
        ];
        let counts = states
            .iter()
            .enumerate()
            .map(|(index, words)| (jobs().filter(|job| state(*job) == index).count(), words));
        let clause = |(count, words): (usize, &&str)| match count {
            1 if findings.queue.len() == 1 => format!("it is {words}"),
            1 => format!("1 is {words}"),
            2 if findings.queue.len() == 2 => format!("both are {words}"),
            _ if count == findings.queue.len() => format!("all are {words}"),
            _ => format!("{} are {words}", grouped(count)),
        };
        let clauses = listed(counts.filter(|(count, _)| *count > 0).map(clause).collect(), "and");
        let pending = counted(findings.queue.len(), "pending job");
        let project = self.kind().project();
        let stuck = jobs().filter_map(|job| self.job(job)).find(|queued| is_stuck(queued));
        let is_alone = stuck.is_some() && findings.queue.len() == 1;
        let mut parts = Vec::new();
        if !is_alone {
            parts.push(format!("This {project} cluster has {pending}: {clauses}."));
        }
        if let Some(queued) = stuck {
            parts.extend([format!("Job {} can't start.", queued.job.name), self.obstacle(queued)]);
        }
        if is_alone {
            parts.push(format!("This {project} cluster has no other pending jobs."));
        } else if !jobs().any(|job| Self::is_guessed(findings, job)) {
            parts.extend(match findings.queue {
                [only] if findings.is_unexplained(only.spec.id) => None,
                [only] => Some(format!("It {}.", findings.range(only.spec.id).sentence(self.live))),
                _ => Some(sentences::starts_of(
                    findings,
                    if stuck.is_some() { "the pending jobs" } else { "these" },
                )),
            });
        } else if let Some(job) = jobs().find(|job| state(*job) < 2) {
            parts.extend(self.what_must_end(findings, job, &format!("Job {}", self.live.label(job))));
        }
        let unknowns =
            jobs().flat_map(|job| findings.unknowns_of(job).iter().map(move |unknown| (job, unknown)));
        let worst =
            unknowns.filter(|(_, unknown)| !unknown.is_guessed_start).min_by_key(|(_, unknown)| unknown.kind);
        parts.extend(worst.map(|(job, unknown)| {
            if jobs().all(|other| findings.unknowns_of(other).contains(unknown)) {
                unknown.words()
            } else {
                format!("The forecast for job {} is uncertain. {}", self.live.label(job), unknown.words())
            }
        }));
        Paragraph::default().and(parts)
    }

    /// How long a job has been pending, and whether the real scheduler gives the same reason as the model.
    pub(crate) fn comparison(self, spec: &JobSpec) -> Option<String> {
        let (queued, name) = (self.job(spec.id)?, self.kind().project());
        let waited = span(self.live.initial.at.since(self.evicted_at(queued).unwrap_or(spec.submit)));
        let diagnosis = Diagnosis::of(self.pods, spec.id);
        let reported = if diagnosis.has_reports() || is_stuck(queued) {
            diagnosis.quotes(Some(self.verdict(spec.id))).join(" ")
        } else {
            format!("The dump has no message from {name} about it.")
        };
        Some(
            format!("It has been pending in the queue {} for {waited}. {reported}", queued.job.queue)
                .trim_end()
                .to_owned(),
        )
    }

    /// A warning that start times are guesses, if any of them depends on a job without a deadline.
    pub(crate) fn spread(findings: &Findings<'_>) -> Option<String> {
        findings.queue.iter().any(|one| Self::is_guessed(findings, one.spec.id)).then(|| {
            "Start times and waits are guesses, because the dump doesn't say when jobs end. A job without a deadline \
             is assumed to run for up to one day, or twice its runtime so far."
                .to_owned()
        })
    }
}
