//! Jobs as pods: `get pods`, `get events`, `describe pod` and `top pods`.

use switchyard_actions::queue::{Waiter, Waiters, Why};
use switchyard_actions::words::node_name;
use switchyard_model::{JobId, NodeId, Outcome, Resources, Shape, SimTime};
use switchyard_scheduler::Reason;
use switchyard_sim::{JobRecord, JobState};

use super::super::context::Context;
use super::super::options::Options;
use super::{Scope, age, amounts, namespace_and_name};

pub(super) struct Pod<'a> {
    pub(super) record: &'a JobRecord,
    pub(super) name: String,
    /// The pod's node and the resources that it holds there.
    pub(super) node: Option<(NodeId, Resources)>,
    /// When the pod was bound, or when its job was submitted if it is still pending.
    since: SimTime,
}

/// A name such as `job-7-0`, or the `namespace/pod` from a Kubernetes snapshot.
pub(crate) fn pod_name(context: &Context<'_>, job: JobId, part: usize) -> String {
    match context.live.and_then(|live| live.reported(job)).filter(|pod| pod.id.contains('/')) {
        Some(pod) if part == 0 => pod.id.to_string(),
        Some(pod) => format!("{}-{part}", pod.id),
        None => format!("job-{job}-{part}"),
    }
}

/// A job's pods. Under Slurm, the node count of a job that requests tasks isn't known until it starts.
fn of_job<'a>(context: &Context<'a>, record: &'a JobRecord) -> Vec<Pod<'a>> {
    let (job, shares) = (record.spec.id, &record.placement.0);
    let mut places = Vec::new();
    let count = match (record.state, record.spec.shape) {
        // Kubernetes may put several pods on one node.
        (JobState::Running, Shape::Nodes { nodes, per_node }) if shares.len() < nodes as usize => {
            for share in shares {
                let here = share.resources().times(&per_node).min(nodes) as usize;
                places.extend(std::iter::repeat_n((share.node, per_node, record.started_at), here));
            }
            places.len()
        }
        (JobState::Running, _) => {
            places.extend(shares.iter().map(|share| (share.node, share.resources(), record.started_at)));
            places.len()
        }
        (_, shape) => {
            let bound = context.world.cluster_state().bound_pods(job).iter();
            places.extend(bound.map(|pod| (pod.share.node, pod.share.resources(), pod.since)));
            match (context.waiter(job).map(|waiter| waiter.why), shape) {
                (Some(Why::Reason(Reason::PodsPending { pods, .. })), _)
                | (_, Shape::Nodes { nodes: pods, .. }) => pods as usize,
                _ => places.len() + 1,
            }
        }
    };
    let pod = |part: usize| Pod {
        record,
        name: pod_name(context, job, part),
        node: places.get(part).map(|(node, holds, _)| (*node, *holds)),
        since: places.get(part).map_or(record.spec.submit, |(.., since)| *since),
    };
    (0..count).map(pod).collect()
}

/// The pods of all running jobs, followed by those of pending jobs.
pub(super) fn all<'a>(context: &Context<'a>) -> Vec<Pod<'a>> {
    let (world, attempts) = (context.world, context.world.attempts());
    let running = attempts.since(world.now()).into_iter().filter_map(|place| attempts.get(place));
    let running = running.filter(|attempt| attempt.until.is_none()).map(|attempt| attempt.job);
    let mut pods = Vec::new();
    for record in running.chain(Waiters::of(world).jobs()).filter_map(|job| world.cluster_state().job(job)) {
        pods.extend(of_job(context, record));
    }
    pods
}

pub(super) fn named<'a>(context: &Context<'a>, scope: Scope<'_>, name: &str) -> Option<Pod<'a>> {
    let number = name.rsplit('-').next()?.parse().unwrap_or(0);
    let is_its = |record: &&JobRecord| {
        [0, number].into_iter().any(|part| scope.finds(name, &pod_name(context, record.spec.id, part)))
    };
    let records = context.world.cluster_state().jobs().values().filter(is_its);
    records.flat_map(|record| of_job(context, record)).find(|pod| scope.finds(name, &pod.name))
}

impl Pod<'_> {
    fn node_name(&self, context: &Context<'_>) -> String {
        self.node.map_or_else(|| "<none>".to_owned(), |(node, _)| node_name(context.world.fleet(), node))
    }

    /// Its newest event: type, reason and message.
    fn event(&self, context: &Context<'_>) -> (&'static str, &'static str, String) {
        match context.waiter(self.record.spec.id).filter(|_| self.node.is_none()) {
            Some(Waiter {
                why: Why::Reason(Reason::PodsPending { message: Some(message), .. }),
                assessment: None,
                ..
            }) => ("Warning", "FailedScheduling", message.to_string()),
            Some(waiter) => (
                "Warning",
                "FailedScheduling",
                format!("{} {}", waiter.reason(), waiter.evidence()).trim_end().to_owned(),
            ),
            None if self.node.is_none() => ("Normal", "Scheduled", "Successfully assigned".to_owned()),
            None => {
                let namespace = if self.name.contains('/') { "" } else { "default/" };
                (
                    "Normal",
                    "Scheduled",
                    format!("Successfully assigned {namespace}{} to {}", self.name, self.node_name(context)),
                )
            }
        }
    }

    pub(super) fn describe(&self, context: &Context<'_>) -> String {
        let (namespace, name) = namespace_and_name(&self.name);
        let spec = &self.record.spec;
        let state = match self.record.state {
            JobState::Pending if self.node.is_some() => {
                "Pending (bound to a node, waiting for the job's other pods)"
            }
            JobState::Pending => "Pending",
            JobState::Running => "Running",
            JobState::Finished(Outcome::Completed) => "Succeeded",
            JobState::Finished(_) => "Failed",
        };
        let (kind, why, said) = self.event(context);
        format!(
            "Name:         {name}\nNamespace:    {namespace}\nNode:         {}\nLabels:       account={}\n              user={}\n\
             Status:       {state}\nRequests:\n{}Events:\n  Type     Reason            Age    Message\n  ----     ------            ---    -------\n  \
             {kind:<7}  {why:<16}  {:<5}  {said}\n",
            self.node_name(context),
            spec.account,
            spec.user,
            amounts(spec.shape.parts().1),
            age(context.world.now().since(self.since)),
        )
    }
}

/// A row for each pod in the scope that `row` returns one for. `row` also gets the name to print.
fn list(
    context: &Context<'_>,
    scope: Scope<'_>,
    heads: &str,
    row: &dyn Fn(&Pod<'_>, &str) -> Option<Vec<String>>,
) -> String {
    let pods = all(context).into_iter().filter(|pod| scope.contains(&pod.name));
    let cells = |pod: Pod<'_>| Some(scope.row(&pod.name, row(&pod, scope.shown(&pod.name))?));
    scope.table(heads, &pods.filter_map(cells).collect::<Vec<_>>())
}

pub(super) fn get(context: &Context<'_>, options: &Options<'_>, names: &[&str]) -> String {
    let (wide, scope) = (options.has("-o"), Scope::of(options));
    let heads = if wide { "NAME,READY,STATUS,RESTARTS,AGE,NODE" } else { "NAME,READY,STATUS,RESTARTS,AGE" };
    list(context, scope, heads, &|pod, name| {
        let (ready, status) = match (pod.record.state, pod.node) {
            (JobState::Running, _) => ("1/1", "Running"),
            // Show it as if an init container were waiting for the job's other pods.
            (_, Some(_)) => ("0/1", "Init:0/1"),
            (_, None) => ("0/1", "Pending"),
        };
        let (restarts, old) =
            (pod.record.attempt.saturating_sub(1), age(context.world.now().since(pod.record.spec.submit)));
        let row = vec![
            name.to_owned(),
            ready.to_owned(),
            status.to_owned(),
            restarts.to_string(),
            old,
            pod.node_name(context),
        ];
        (names.is_empty() || names.iter().any(|name| scope.finds(name, &pod.name))).then_some(row)
    })
}

pub(super) fn events(context: &Context<'_>, scope: Scope<'_>) -> String {
    list(context, scope, "LAST SEEN,TYPE,REASON,OBJECT,MESSAGE", &|pod, name| {
        let (kind, why, said) = pod.event(context);
        Some(vec![
            age(context.world.now().since(pod.since)),
            kind.to_owned(),
            why.to_owned(),
            format!("pod/{name}"),
            said,
        ])
    })
}

/// Lists pod usage. A running job uses everything it requested, and a pod waiting for the rest of its job
/// uses nothing.
pub(super) fn top(context: &Context<'_>, scope: Scope<'_>) -> String {
    list(context, scope, "NAME,CPU(cores),MEMORY(bytes),GPUS(used/held)", &|pod, name| {
        let (_, holds) = pod.node?;
        let uses = if pod.record.state == JobState::Running { holds } else { Resources::default() };
        let gpus = format!("{}/{}", uses.gpus, holds.gpus);
        Some(vec![
            name.to_owned(),
            format!("{}m", u64::from(uses.cpus) * 1000),
            format!("{}Mi", uses.memory_mib),
            gpus,
        ])
    })
}
