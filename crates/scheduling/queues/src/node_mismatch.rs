//! Names the field of a pod that rules out every node, for the explanations of all three schedulers.

use switchyard_kube::{Effect, NODE_NAME, Operator, PodSpec, Requirement, Taint, Toleration};

use crate::cluster::{Cluster, NodeFilter, NodeState};
use crate::words::{cpus, gpus, memory, named};

impl Cluster {
    /// Why a pod wouldn't fit on any node even if all were empty, or `None` if it would.
    pub(crate) fn why_no_node(&self, pod: &PodSpec) -> Option<String> {
        let filter = NodeFilter::new(pod);
        let fits = |(index, state): (u32, &NodeState)| {
            state.node.allocatable.covers(&pod.requests) && filter.passes(index, state, None)
        };
        if (0..).zip(&self.nodes).any(fits) {
            return None;
        }
        let mut nodes: Vec<&NodeState> = self.nodes.iter().collect();
        let mut rules_out_the_rest = |accepts: &dyn Fn(&NodeState) -> bool| {
            let first = nodes.first().copied();
            nodes.retain(|state| accepts(state));
            first.filter(|_| nodes.is_empty())
        };
        let mut probe = PodSpec { node_selector: pod.node_selector.clone(), ..PodSpec::default() };
        probe.tolerations.push(Toleration { key: None, value: None, effect: None });
        if rules_out_the_rest(&|state| probe.accepts(0, &state.node)).is_some() {
            let is_missing = |rule: &&Requirement| {
                *rule.key == *NODE_NAME && !self.nodes.iter().any(|state| rule.holds(Some(&state.node.name)))
            };
            if let Some(rule) = pod.node_selector.0.iter().find(is_missing) {
                return Some(format!(
                    "Its nodeName is {}, but there is no such node.",
                    rule.values.join(", ")
                ));
            }
            let rules: Vec<String> = pod.node_selector.0.iter().map(describe).collect();
            return Some(format!("No node has the labels in its nodeSelector ({}).", rules.join(", ")));
        }
        probe.required_nodes.clone_from(&pod.required_nodes);
        if rules_out_the_rest(&|state| probe.accepts(0, &state.node)).is_some() {
            let rules: Vec<String> =
                probe.required_nodes.iter().take(1).flat_map(|term| &term.0).map(describe).collect();
            return Some(format!("No node matches its required nodeAffinity ({}).", rules.join(", ")));
        }
        probe.volume_nodes.clone_from(&pod.volume_nodes);
        if rules_out_the_rest(&|state| probe.accepts(0, &state.node)).is_some() {
            return Some(
                "No node that it may use matches the node affinity of its PersistentVolumes.".to_owned(),
            );
        }
        let (wanted, is_short) = (pod.requests, |what: String| {
            Some(format!("A pod has {what} in its resources.requests, and no matching node has that much."))
        });
        if rules_out_the_rest(&|state| state.node.allocatable.gpus >= wanted.gpus).is_some() {
            return is_short(gpus(wanted.gpus as f64));
        }
        for (name, count) in pod.extended.iter() {
            if rules_out_the_rest(&|state| state.node.extended.get(name) >= count).is_some() {
                return is_short(named(name, count as f64));
            }
        }
        if rules_out_the_rest(&|state| state.node.allocatable.cpu_milli >= wanted.cpu_milli).is_some() {
            return is_short(cpus(wanted.cpu_milli.into()));
        }
        if rules_out_the_rest(&|state| state.node.allocatable.memory_bytes >= wanted.memory_bytes).is_some() {
            return is_short(memory(wanted.memory_bytes as f64));
        }
        let repels = |taint: &Taint| taint.effect != Effect::PreferNoSchedule && !pod.tolerates(taint);
        if let Some(state) = rules_out_the_rest(&|state| !state.node.taints.iter().any(repels))
            && let Some(taint) = state.node.taints.iter().find(|taint| repels(taint))
            && !taint.key.starts_with("node.kubernetes.io/")
        {
            return Some(format!(
                "Every node that could run it has a taint that isn't in its tolerations, such as {} on {}.",
                taint.key, state.node.name
            ));
        }
        Some("Every node that could run it is cordoned or not ready.".to_owned())
    }

    /// Names an extended resource of which no node that accepts the pod has enough left.
    pub(crate) fn extended_shortage(&self, pod: &PodSpec) -> Option<String> {
        let filter = NodeFilter::new(pod);
        pod.extended.iter().find_map(|(name, count)| {
            let nodes = (0..).zip(&self.nodes).filter(|&(index, state)| filter.passes(index, state, None));
            let free = |(_, state): (u32, &NodeState)| {
                state.node.extended.get(name).saturating_sub(state.held.extended.get(name))
            };
            let most = nodes.map(free).max().filter(|most| *most < count)?;
            let [count, most] = [count, most].map(|amount| named(name, amount as f64));
            Some(format!("A pod needs {count}, but the emptiest suitable node has {most} free."))
        })
    }
}

/// Formats a requirement, such as `pool=a100` or `zone In a, b`.
fn describe(rule: &Requirement) -> String {
    let operator = match (rule.operator, &rule.values[..]) {
        (Operator::In, [value]) => return format!("{}={value}", rule.key),
        (Operator::In, _) => "In",
        (Operator::NotIn, _) => "NotIn",
        (Operator::Exists, _) => "Exists",
        (Operator::DoesNotExist, _) => "DoesNotExist",
        (Operator::Gt, _) => "Gt",
        (Operator::Lt, _) => "Lt",
    };
    format!("{} {operator} {}", rule.key, rule.values.join(", ")).trim_end().to_owned()
}
