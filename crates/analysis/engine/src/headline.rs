//! The sentences that open a replay or a comparison: what the answer is, and which jobs lose.
//!
//! They avoid the labels of the text tables, such as "mean wait", because scripts search the output for those.

use switchyard_format::{count, counted, listed};
use switchyard_runs::terms::Mismatch;
use switchyard_runs::waits::{SIZE_BANDS, Tally};

use crate::comparison::Comparison;
use crate::metric::Metric;
use crate::trial::Trial;
use crate::verdict::{Pair, Verdict};

/// A wait as a headline gives it. One of under a minute keeps two decimals, because a textbook's answers have them.
pub fn rounded(secs: f64) -> String {
    let hundredths = |value: f64| (100.0 * value).round() / 100.0;
    match secs {
        0.000_01..0.1 => format!("{} ms", hundredths(1_000.0 * secs)),
        0.1..59.5 => format!("{} s", hundredths(secs)),
        _ => switchyard_format::rounded(secs),
    }
}

/// The mean wait in seconds of the jobs in one of the [`SIZE_BANDS`], if any started.
pub fn band_wait(trials: &[Trial], band: usize) -> Option<f64> {
    let mut total = Tally::default();
    for trial in trials {
        total.add(&trial.size_bands[band]);
    }
    total.mean_wait_secs()
}

/// The mean over the trials that have a value.
pub fn mean(trials: &[Trial], value: &dyn Fn(&Trial) -> Option<f64>) -> Option<f64> {
    let values: Vec<f64> = trials.iter().filter_map(value).collect();
    (!values.is_empty()).then(|| values.iter().sum::<f64>() / values.len() as f64)
}

/// The mean wait of each job size and team, after a phrase that names its jobs.
fn groups(trials: &[Trial]) -> Vec<(String, f64)> {
    let sizes = SIZE_BANDS.iter().enumerate();
    let sizes = sizes.filter_map(|(band, name)| Some((format!("with {name}"), band_wait(trials, band)?)));
    let teams =
        trials.first().filter(|trial| trial.teams.len() > 1).into_iter().flat_map(|trial| &trial.teams);
    let teams = teams.filter_map(|team| {
        let wait = mean(trials, &|trial| {
            let own = trial.teams.iter().find(|own| own.team == team.team)?;
            own.mean_wait_s
        })?;
        Some((format!("from {}", team.team), wait))
    });
    sizes.chain(teams).collect()
}

/// Whether a wait is longer than another by enough to mention.
fn is_longer(wait: f64, other: f64) -> bool {
    wait > 1.1 * other && rounded(wait) != rounded(other)
}

fn unstarted(trials: &[Trial]) -> u64 {
    trials.iter().map(|trial| trial.summary.never_started as u64).sum()
}

/// `3 jobs`, or `3 jobs in 5 runs`.
fn unstarted_jobs(trials: &[Trial]) -> String {
    let jobs = count(unstarted(trials), "job");
    if trials.len() > 1 { format!("{jobs} in {}", counted(trials.len(), "run")) } else { jobs }
}

/// The headline for one policy on its workloads.
pub fn of_policy(name: &str, trials: &[Trial]) -> Vec<String> {
    let jobs: u64 = trials.iter().map(|trial| trial.summary.jobs as u64).sum();
    let wait = mean(trials, &|trial| Metric::MeanWait.of(trial)).unwrap_or_default();
    let longest = trials.iter().map(|trial| trial.summary.max_wait_secs).fold(0.0, f64::max);
    let waits = format!("{} on average, and {} at most", rounded(wait), rounded(longest));
    let first = match (jobs, unstarted(trials)) {
        (0, _) => format!("Under {name}, no job ran."),
        _ if none_finished(trials) => {
            return vec![format!("Under {name}, no job finished before the simulation ended.")];
        }
        (_, 0) if longest <= 0.0 => format!("Under {name}, no job has to wait."),
        (_, 0) => format!("Under {name}, a job waits {waits}."),
        _ if trials.iter().any(|trial| trial.has_pending_at_stop) => {
            format!(
                "Under {name}, {} hadn't started by the end. Including them, a job waits {waits}.",
                unstarted_jobs(trials)
            )
        }
        _ => format!("Under {name}, {} didn't start. The others wait {waits}.", unstarted_jobs(trials)),
    };
    let mut sentences = vec![first];
    let worst = groups(trials).into_iter().max_by(|one, other| one.1.total_cmp(&other.1));
    if let Some((group, own)) = worst.filter(|(_, own)| is_longer(*own, wait)) {
        sentences.push(format!("Jobs {group} wait longest: {} on average.", rounded(own)));
    }
    if let jobs @ 1.. = trials.iter().map(|trial| trial.terms.timed_out.len() as u64).sum() {
        let runs =
            if trials.len() > 1 { format!(" in {}", counted(trials.len(), "run")) } else { String::new() };
        sentences.push(format!("Time limits cut off {}{runs}.", count(jobs, "job")));
    }
    if let Some(time) = completion(trials).filter(|_| has_preemptions(trials)) {
        sentences.push(format!(
            "With preemptions, a job finishes {} after its submission on average.",
            rounded(time)
        ));
    }
    if let Some(served) = mean(trials, &|trial| Metric::Served.of(trial)) {
        sentences.push(format!("Inference meets {} of its demand.", Metric::Served.text(served)));
    }
    sentences.extend(stopped(trials));
    sentences
}

fn none_finished(trials: &[Trial]) -> bool {
    trials
        .iter()
        .all(|trial| trial.completion.is_none() && (trial.stopped.is_some() || trial.summary.jobs == 0))
}

/// Whether any job was preempted. A wait says little about a job that starts many times, so the headline then gives
/// the completion time too.
fn has_preemptions(trials: &[Trial]) -> bool {
    trials.iter().any(|trial| trial.summary.preemptions > 0)
}

fn completion(trials: &[Trial]) -> Option<f64> {
    mean(trials, &|trial| Metric::MeanCompletion.of(trial))
}

fn stopped<'a>(trials: impl IntoIterator<Item = &'a Trial>) -> Option<String> {
    let is_stopped = trials.into_iter().any(|trial| trial.stopped.is_some());
    is_stopped.then(|| "The simulation ended before every job had finished.".to_owned())
}

impl Comparison<'_> {
    /// Which policy has the shortest waits, and which jobs pay for that. If any of them preempts, the completion times come
    /// first. `titles` has a name for each policy.
    pub fn headline(&self, titles: &[String]) -> String {
        self.sentences(titles).join(" ")
    }

    /// The parts of the headline. The first is the answer.
    pub fn sentences(&self, titles: &[String]) -> Vec<String> {
        let trials = self.trials;
        if let ([name], [trials]) = (titles, trials) {
            return of_policy(name, trials);
        }
        if trials.iter().flatten().all(|trial| trial.summary.jobs == 0) {
            return vec!["No job could start on this cluster.".to_owned()];
        }
        let without_finished_jobs: Vec<String> = (0..trials.len())
            .filter(|policy| none_finished(&trials[*policy]))
            .map(|policy| titles[policy].clone())
            .collect();
        if without_finished_jobs.len() == trials.len() {
            return vec![
                "No job finished under any of these policies before the simulation ended.".to_owned(),
            ];
        }
        if trials.iter().flatten().any(|trial| trial.terms.fits_poorly) {
            return vec![format!(
                "No policy can be named the winner, because {}.",
                Mismatch::PoorFit.reason()
            )];
        }
        let terms: Vec<_> = trials.iter().map(|own| Trial::terms_of(own)).collect();
        let mismatch = |one: usize, other: usize| Mismatch::between(&terms[one], &terms[other]);
        // Only policies with equal terms are ranked against each other.
        let mut groups: Vec<Vec<usize>> = Vec::new();
        for policy in 0..trials.len() {
            match groups.iter_mut().find(|group| mismatch(group[0], policy).is_none()) {
                Some(group) => group.push(policy),
                None => groups.push(vec![policy]),
            }
        }
        let names = |group: &[usize]| {
            listed(group.iter().map(|&policy| titles[policy].clone()).collect::<Vec<_>>(), "and")
        };
        let refusal = |group: &Vec<usize>| {
            let (own, others) = (names(group), names(&groups[0]));
            let why = mismatch(0, group[0])?.explain(
                [&terms[group[0]], &terms[0]],
                [&format!("under {own}"), &format!("under {others}")],
            );
            Some(format!("The results of {own} can't be compared with those of {others}, because {why}."))
        };
        let mut sentences: Vec<String> = groups.iter().filter_map(refusal).collect();
        sentences.extend(
            (!without_finished_jobs.is_empty())
                .then(|| format!("No job finished under {}.", listed(without_finished_jobs, "or"))),
        );
        for group in &groups {
            sentences.extend(self.completion_ranking(titles, group[0], &group[1..]).unwrap_or_default());
            sentences.extend(self.ranking(titles, group[0], &group[1..]).unwrap_or_default());
            sentences.extend(self.last_place(titles, group));
        }
        sentences.extend(stopped(trials.iter().flatten()));
        sentences
    }

    /// Finds the rival that does best against `first`, and returns those two policies and their pair, with the better one second.
    fn best_pair<'t>(
        &'t self,
        first: usize,
        rivals: &[usize],
        pair: fn([&'t [Trial]; 2]) -> Pair<'t>,
    ) -> Option<([usize; 2], Pair<'t>)> {
        let of = |policies: [usize; 2]| pair(policies.map(|policy| &self.trials[policy][..]));
        let changes = rivals.iter().map(|&rival| (rival, of([first, rival]).paired.difference));
        let (rival, change) = changes
            .filter(|(_, change)| change.n > 0)
            .min_by(|one, other| one.1.mean.total_cmp(&other.1.mean))?;
        let policies = if change.mean < 0.0 { [first, rival] } else { [rival, first] };
        Some((policies, of(policies)))
    }

    /// Like [`ranking`](Self::ranking), by completion time. `None` if no job was preempted.
    fn completion_ranking(&self, titles: &[String], first: usize, rivals: &[usize]) -> Option<Vec<String>> {
        rivals.iter().chain([&first]).find(|policy| has_preemptions(&self.trials[**policy]))?;
        let (policies, pair) =
            self.best_pair(first, rivals, |trials| Pair::of(Metric::MeanCompletion, trials))?;
        let ([other, name], [theirs, own]) =
            (policies.map(|policy| &titles[policy]), pair.means.map(rounded));
        let (soonest, doubt) =
            (if rivals.len() + 1 == titles.len() { "soonest" } else { "sooner" }, doubt(&pair));
        let mut sentences = if pair.verdict.is_noise() && own != theirs {
            unclear("completion time", [other, name], &pair)
        } else if own == theirs {
            vec![format!(
                "A job finishes {own} after its submission on average under both {name} and {other}."
            )]
        } else {
            vec![format!(
                "Jobs finish {soonest} under {name}: {own} after submission on average, compared with {theirs} under \
                 {other}{doubt}."
            )]
        };
        if let jobs @ 1.. = self.trials[first].iter().map(|trial| trial.terms.unfinished.len() as u64).sum() {
            sentences.push(format!("This leaves out {} that neither one finished.", count(jobs, "job")));
        }
        Some(sentences)
    }

    /// Compares the waits of the policy `first` with those of the best of its `rivals`.
    fn ranking(&self, titles: &[String], first: usize, rivals: &[usize]) -> Option<Vec<String>> {
        let ([other, best], pair) = self.best_pair(first, rivals, Pair::of_waits)?;
        let ([other_name, name], [theirs, own]) = ([&titles[other], &titles[best]], pair.means.map(rounded));
        if pair.verdict.is_noise() && own != theirs {
            return Some(unclear("waits", [other_name, name], &pair));
        }
        let covers_all = rivals.len() + 1 == titles.len();
        let shortest = if covers_all { "shortest" } else { "shorter" };
        let answer = if !self.any_waited() {
            "No job has to wait under any of these policies, so this cluster is too large to show a difference.".to_owned()
        } else if own == theirs {
            format!("A job waits {own} on average under both {name} and {other_name}.")
        } else {
            format!(
                "Waits are {shortest} under {name}: {own} on average, compared with {theirs} under {other_name}."
            )
        };
        let (mut sentences, runs) = (vec![answer], pair.paired.difference.n);
        if runs > 1 && own != theirs {
            sentences.push(format!(
                "They are shorter in {} of {}{}.",
                pair.paired.better,
                count(runs, "run"),
                doubt(&pair)
            ));
        }
        let losses = losses(&self.trials[best], &self.trials[other]);
        if !losses.is_empty() {
            sentences.push(format!("But under {name}, {}.", losses.join(", and ")));
        } else if own != theirs {
            sentences.push(format!("No size of job waits much longer than under {other_name}."));
        }
        if unstarted(&self.trials[best]) > 0 {
            sentences.push(format!(
                "This leaves out {} that neither one started.",
                unstarted_jobs(&self.trials[best])
            ));
        }
        Some(sentences)
    }

    /// The policy with the longest waits, if the [`ranking`](Self::ranking) leaves it out and it is far behind.
    fn last_place(&self, titles: &[String], group: &[usize]) -> Option<String> {
        let ([other, best], ranked) = self.best_pair(group[0], &group[1..], Pair::of_waits)?;
        let (last, pair) = group
            .iter()
            .filter(|policy| ![other, best].contains(policy))
            .map(|&policy| (policy, Pair::of_waits([&self.trials[best][..], &self.trials[policy][..]])))
            .max_by(|one, other| one.1.means[1].total_cmp(&other.1.means[1]))?;
        let [shortest, wait] = pair.means;
        let stands_out = pair.verdict.is_clear() || wait > 2.0 * shortest;
        let longest = if group.len() == titles.len() { "longest" } else { "longer" };
        (stands_out && is_longer(wait, ranked.means[0])).then(|| {
            format!(
                "Waits are {longest} under {}: {} on average{}.",
                titles[last],
                rounded(wait),
                doubt(&pair)
            )
        })
    }
}

/// A finding without a winner. The second policy has the lower mean.
fn unclear(noun: &str, [other, name]: [&String; 2], pair: &Pair<'_>) -> Vec<String> {
    let [theirs, own] = pair.means.map(rounded);
    let (wins, runs) = (pair.paired.better, count(pair.paired.difference.n, "run"));
    let ending = if pair.verdict == Verdict::Uneven { ", but by very uneven amounts" } else { doubt(pair) };
    vec![
        format!(
            "There is no clear difference in {noun}: {own} on average under {name}, and {theirs} under {other}."
        ),
        format!("It was lower under {name} in {wins} of {runs}{ending}."),
    ]
}

fn doubt(pair: &Pair<'_>) -> &'static str {
    if pair.paired.difference.n > 1 && !pair.verdict.is_clear() {
        ", which could be due to chance"
    } else {
        ""
    }
}

/// What is worse in the `own` trials than in the `others`, as clauses.
fn losses(own: &[Trial], others: &[Trial]) -> Vec<String> {
    let instead = |own: f64, other: f64| format!("{} instead of {}", rounded(own), rounded(other));
    let before = groups(others);
    let losers = groups(own).into_iter().filter_map(|(group, wait)| {
        let (_, other) = before.iter().find(|(name, other)| *name == group && is_longer(wait, *other))?;
        Some((wait - other, format!("jobs {group} wait {}", instead(wait, *other))))
    });
    let mut clauses =
        Vec::from_iter(losers.max_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, clause)| clause));
    let both = |value: &dyn Fn(&Trial) -> Option<f64>| mean(own, value).zip(mean(others, value));
    if let Some((own, other)) = both(&|trial| Metric::MaxWait.of(trial))
        && is_longer(own, other)
    {
        clauses.push(format!("the longest wait is {}", instead(own, other)));
    }
    if let Some((own, other)) = both(&|trial| Metric::Served.of(trial))
        && own < other - 0.001
    {
        let [own, other] = [own, other].map(|share| Metric::Served.text(share));
        clauses.push(format!("inference meets {own} of its demand instead of {other}"));
    }
    if let Some((own, other)) = both(&|trial| Some(Metric::Interrupted.of(trial)? - trial.pod_hours.saved))
        && own > 1.1 * other + 1.0
    {
        clauses.push("more work is interrupted".to_owned());
    }
    clauses
}
