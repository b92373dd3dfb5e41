//! Names the setting in the user's configuration that keeps a job from getting room. Nothing here affects a decision.

use switchyard_model::JobId;

use super::config::{Pass, Plugin, Tiers};
use super::evict::Scope;
use super::nodes::are_alike;
use super::resources::fits;
use super::session::{Session, Tally};
use crate::PodKey;
use crate::cluster::NodeFilter;

/// A sentence that names a setting, and perhaps another that follows from it.
type Cause = (String, Option<String>);

/// Finds the causes for the pending jobs of one cycle.
#[derive(Default)]
pub(super) struct Causes {
    /// Why each kind of pod that has been checked can't preempt. A check visits all running pods, so similar jobs share it.
    known: Vec<(PodKey, Option<Cause>)>,
}

impl Causes {
    /// One or two sentences about the setting that holds a job back, if there is one.
    pub(super) fn of(&mut self, session: &Session<'_>, job: JobId) -> Option<Cause> {
        let entry = session.entry(job);
        if !session.config.was_given || !session.is_enqueued(&entry.job) {
            return None;
        }
        if !session.config.has_gangs && session.is_partly_placed(job) {
            return Some(session.describe_partial_gang(job));
        }
        let pod = *session.pending_pods(job, false).first()?;
        let (spec, missing) = (&session.pod(pod).spec, Tally::of(entry).missing());
        if missing == 0 || !spec.preempts || entry.job.volcano.network_topology.is_some() {
            return None;
        }
        let is_similar = |other: PodKey| {
            let theirs = session.entry(other.job);
            (theirs.queue, theirs.job.priority, theirs.held) == (entry.queue, entry.job.priority, entry.held)
                && are_alike(spec, &session.pod(other).spec)
                && Tally::of(theirs).missing() == missing
        };
        if let Some((_, cause)) = self.known.iter().find(|(other, _)| is_similar(*other)) {
            return cause.clone();
        }
        let cause = session.why_no_preemption(pod, missing);
        self.known.push((pod, cause.clone()));
        cause
    }
}

impl Session<'_> {
    fn is_partly_placed(&self, job: JobId) -> bool {
        let tally = Tally::of(self.entry(job));
        tally.ready > 0 && tally.missing() > 0
    }

    fn describe_partial_gang(&self, job: JobId) -> Cause {
        let Tally { ready, minimum, .. } = Tally::of(self.entry(job));
        let other = self.cluster.waiting.iter().find(|&&other| other != job && self.is_partly_placed(other));
        let other = other.map(|&other| format!("The same has happened to {}.", self.job(other).name));
        let cause = format!(
            "The gang plugin isn't enabled, so the job holds resources with only {ready} of the {minimum} pods that it needs."
        );
        (cause, other)
    }

    /// Names what keeps a job from preempting jobs of lower priority, if that would make room for its `missing` pods.
    fn why_no_preemption(&self, pod: PodKey, missing: u32) -> Option<Cause> {
        let lead =
            |victim: PodKey| format!("It has a higher priority than {}, but", self.job(victim.job).name);
        let no_action =
            (!self.config.has(Pass::Preempt)).then_some("the configuration's actions don't include preempt");
        let voters = &self.config.preempt_voters;
        let (allowed, has_room) = self.possible_victims(voters, pod, missing);
        if has_room {
            return Some((format!("{} {}.", lead(*allowed.first()?), no_action?), None));
        }
        [Plugin::Gang, Plugin::Drf].into_iter().find_map(|plugin| {
            let mut others = voters.clone();
            others.iter_mut().for_each(|tier| tier.retain(|&other| other != plugin));
            let (victims, has_room) = self.possible_victims(&others, pod, missing);
            let victim = victims.into_iter().find(|victim| has_room && !allowed.contains(victim))?;
            let harm = match plugin {
                Plugin::Gang => format!("fall below its minMember of {}", self.job(victim.job).min_pods),
                _ => "be left with the smaller share".to_owned(),
            };
            let cause = format!(
                "{} {}the {} plugin protects that job, which would {harm}.",
                lead(victim),
                no_action.map(|clause| format!("{clause}. Also, ")).unwrap_or_default(),
                plugin.name()
            );
            let fix = "An administrator can lift that protection by setting `enablePreemptable: false` on the plugin.";
            Some((cause, Some(fix.to_owned())))
        })
    }

    /// The pods of lower priority that these plugins would give up, on the nodes where that helps. Also returns whether
    /// there would then be room for `missing` pods like this one.
    fn possible_victims(&self, voters: &Tiers, pod: PodKey, missing: u32) -> (Vec<PodKey>, bool) {
        let (own, request) = (self.entry(pod.job), self.request(pod));
        let filter = NodeFilter::new(&self.pod(pod).spec);
        let is_outranked = |other: &PodKey| {
            let entry = self.entry(other.job);
            entry.job.priority < own.job.priority
                && self.is_in_scope(entry, own, Scope::OwnQueue)
                && self.pod(*other).is_running()
        };
        let slots = |free| (1..=missing).take_while(|&pods| fits(&(request * pods.into()), &free)).count();
        let (mut victims, mut idle, mut room) = (Vec::new(), 0, 0);
        for (_, node) in
            (0..).zip(&self.cluster.nodes).filter(|&(index, node)| filter.passes(index, node, None))
        {
            let candidates: Vec<PodKey> = node.pods.iter().copied().filter(is_outranked).collect();
            let named = self.verdict(voters, pod, &candidates).victims;
            let before = slots(node.future_idle());
            let after =
                slots(named.iter().fold(node.future_idle(), |free, &victim| free + self.request(victim)));
            if after > before {
                victims.extend(named);
            }
            idle += before;
            room += after;
        }
        if idle >= missing as usize {
            victims.clear();
        }
        (victims, room >= missing as usize)
    }
}
