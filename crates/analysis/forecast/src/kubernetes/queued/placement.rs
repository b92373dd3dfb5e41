//! Names what keeps a job's pods off the nodes, apart from the resources that they request.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_format::listed;
use switchyard_kube::HOST_PORT_PREFIX;
use switchyard_model::{CollectTree, JobId};
use switchyard_queues::{Kind, Step, StepKind};
use switchyard_site::kubernetes::QueuedJob;

use super::super::evidence::Found;
use super::QueuedCluster;
use super::run::Run;
use crate::UnknownKind;

impl QueuedCluster<'_> {
    /// Kueue admits a job without checking that its pods fit. If they don't, that is only known once the run has `settled`.
    pub(super) fn explain_admissions_without_room(
        self,
        settled: &Run<'_>,
        steps: &mut BTreeMap<JobId, Vec<Step>>,
    ) {
        let is_unplaced = |id: JobId| {
            settled.scheduler.job(id).is_some_and(|job| job.admission.is_some() && !job.has_enough_pods())
                && !settled.outcome.starts.contains_key(&id)
        };
        let last_steps = steps.iter_mut().filter_map(|(id, steps)| Some((*id, steps.last_mut()?)));
        let unplaced: Vec<_> =
            last_steps.filter(|(id, last)| last.kind == StepKind::Wait && is_unplaced(*id)).collect();
        if self.kind() != Kind::Kueue || unplaced.is_empty() {
            return;
        }
        let later = settled.scheduler.explain_pending(settled.now, &mut settled.draws.clone());
        for (id, last) in unplaced {
            let refusal =
                later.get(&id).and_then(|steps| steps.last()).filter(|step| step.kind == StepKind::NoRoom);
            let Some((refusal, QueuedJob { job, .. })) = refusal.zip(self.job(id)) else { continue };
            let verb = if job.admission.is_some() { "has" } else { "would get" };
            let predicate = format!("{verb} quota, but not all of its pods fit on the nodes.");
            let detail = format!("{} {}", refusal.text, refusal.detail);
            *last = Step::about(StepKind::NoRoom, job, &predicate, detail);
        }
    }

    /// Why no node could run one of the job's pods. Taints and node selectors are left to the scheduler's explanation, which
    /// also covers those of a ResourceFlavor.
    pub(super) fn misfit(self, queued: &QueuedJob) -> Option<String> {
        let diagnoses = queued.pods.iter().map(|&pod| &self.pods.state.pods[pod].diagnosis);
        diagnoses
            .filter(|one| !one.is_misfit_by_rules)
            .find_map(|one| one.misfit.as_deref())
            .map(str::to_owned)
    }

    /// Names the host ports that a job's pods compete for, with each other or with running pods.
    pub(super) fn contested_ports(self, queued: &QueuedJob) -> Option<String> {
        let state = &self.pods.state;
        let ports = |pod: usize| -> Vec<String> {
            let requests = &state.specs[state.pods[pod].spec].extended;
            requests
                .iter()
                .filter_map(|(name, _)| name.strip_prefix(HOST_PORT_PREFIX))
                .map(str::to_owned)
                .collect()
        };
        let own = queued.pods.iter().filter(|&&pod| state.pods[pod].node.is_none());
        let mut wanted = BTreeSet::new();
        let mut contested: BTreeSet<String> =
            own.flat_map(|&pod| ports(pod)).filter(|port| !wanted.insert(port.clone())).collect_tree();
        if !wanted.is_empty() {
            let running = (0..state.pods.len()).filter(|&pod| state.pods[pod].node.is_some());
            contested.extend(running.flat_map(ports).filter(|port| wanted.contains(port)));
        }
        let shown = |port: &String| {
            port.split_once('-')
                .map(|(protocol, number)| format!("{number}/{}", protocol.to_ascii_uppercase()))
        };
        (!contested.is_empty()).then(|| {
            let ports = listed(contested.iter().filter_map(shown).collect(), "and");
            format!("It uses hostPort {ports}, and two pods on a node can't share a host port.")
        })
    }

    /// Warns about pending jobs that another pod's required anti-affinity matches, which the Volcano and KAI models ignore. A
    /// job's own affinity rules are reported separately.
    pub(super) fn add_anti_affinity_of_others(self, found: &mut Found) {
        if self.kind() == Kind::Kueue {
            return;
        }
        let (state, mut seen, mut terms) = (&self.pods.state, BTreeSet::new(), Vec::new());
        for pod in state.pods.iter().filter(|pod| seen.insert((pod.job, pod.spec))) {
            let required =
                state.specs[pod.spec].affinity.iter().filter(|term| term.anti && term.weight.is_none());
            terms.extend(required.map(|term| (pod, &term.selector)));
        }
        for queued in self.live.waiting().filter_map(|spec| self.job(spec.id)) {
            let specs: BTreeSet<usize> = queued.pods.iter().map(|&pod| state.pods[pod].spec).collect_tree();
            let own_job = queued.pods.first().and_then(|&pod| state.pods[pod].job);
            let repelling = terms.iter().find(|(pod, selector)| {
                pod.job != own_job && specs.iter().any(|&spec| selector.matches(&state.specs[spec].labels))
            });
            if let Some((pod, _)) = repelling {
                let sentence = format!(
                    "Pod {} has a required podAntiAffinity against this job's pods, which the forecast doesn't model.",
                    pod.label
                );
                found.add(UnknownKind::Unmodeled, sentence, "", [queued.job.id]);
            }
        }
    }
}
