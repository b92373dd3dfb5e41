//! Nodes and pods of `kubectl get -o json` as records: a pod is a job on one node, its namespace the user.

use serde_json::Value;

use super::{Input, Kind};
use crate::slurm_json::value::{at, list, plain, text};
use crate::snapshot::assumptions::Assumptions;
use crate::snapshot::record::Record;
use crate::snapshot::values::Index;
use crate::snapshot::waiting::NODE_SETS_MAX;
use crate::snapshot::{Result, SnapshotError};

const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";
const MIB: f64 = 1_048_576.0;

/// CPUs, bytes and GPUs.
type Amounts = [f64; 3];

/// What can become records only when all nodes and pods are known.
#[derive(Default)]
pub(super) struct Objects {
    /// Each with its labels and taints.
    nodes: Vec<(Record, Value, Vec<Value>)>,
    /// Each with its priority.
    pods: Vec<(Record, i64)>,
    /// The specs of waiting pods that differ in which nodes they accept.
    selectors: (Index, Vec<Value>),
    /// The small pods of each node, taken together.
    small: (Index, Vec<(Record, Amounts)>),
    error: Option<SnapshotError>,
}

impl Objects {
    pub(super) fn add(
        &mut self,
        entry: &Value,
        record: Record,
        input: &mut Input,
        assumptions: &mut Assumptions,
    ) {
        input.kubernetes = true;
        let mut moment = record.clone();
        let conditions = list(entry, "status.conditions").iter();
        let stamps =
            conditions.flat_map(|one| [text(one, "lastHeartbeatTime"), text(one, "lastTransitionTime")]);
        moment.add("NotBefore", &stamps.max().unwrap_or_default());
        input.add(Kind::Moment, moment);
        // The API's own lists name the kind only once.
        let added = match text(entry, "kind").as_str() {
            _ if entry.get("items").is_some() => Ok(()),
            "Pod" | "" if at(entry, "spec.containers").is_array() => self.pod(entry, record, assumptions),
            "Node" | "" => self.node(entry, record),
            kind => return assumptions.about("Objects other than nodes and pods are left out", kind),
        };
        self.error = self.error.take().or(added.err());
    }

    fn node(&mut self, node: &Value, mut record: Record) -> Result<()> {
        let [cpus, bytes, gpus] =
            amounts(at(node, "status.allocatable"), at(node, "status.capacity"), &record)?;
        let labels = at(node, "metadata.labels");
        let model =
            ["nvidia.com/gpu.product", "cloud.google.com/gke-accelerator", "amd.com/gpu.product-name"]
                .iter()
                .find_map(|&label| labels[label].as_str());
        record.add("NodeName", &text(node, "metadata.name"));
        record.add("CPUTot", &nearest(cpus).max(1).to_string());
        record.add("RealMemory", &((bytes / MIB) as u64).to_string());
        record.add("Gres", &format!("gpu:{}:{}", model.unwrap_or_default(), nearest(gpus)));
        let ready = list(node, "status.conditions").iter().find(|one| one["type"] == "Ready");
        if ready.is_some_and(|ready| ready["status"] != "True") {
            record.add("State", "DOWN");
            record.add("Reason", "NotReady");
        } else if at(node, "spec.unschedulable") == true {
            record.add("State", "DRAIN");
            record.add("Reason", "SchedulingDisabled");
        }
        self.nodes.push((record, labels.clone(), list(node, "spec.taints").to_vec()));
        Ok(())
    }

    fn pod(&mut self, pod: &Value, mut record: Record, assumptions: &mut Assumptions) -> Result<()> {
        let (spec, name, namespace) =
            (&pod["spec"], text(pod, "metadata.name"), text(pod, "metadata.namespace"));
        let (label, node) = (format!("{namespace}/{name}"), text(spec, "nodeName"));
        let asked = requests(spec, &record)?;
        let ended = matches!(text(pod, "status.phase").as_str(), "Succeeded" | "Failed")
            || at(pod, "metadata.deletionTimestamp").is_string();
        let owner = text(&at(pod, "metadata.ownerReferences")[0], "kind");
        let service = spec["restartPolicy"] == "Always"
            || matches!(owner.as_str(), "DaemonSet" | "ReplicaSet" | "StatefulSet" | "Node");
        if !ended && !node.is_empty() && service && asked[0] < 1.0 && asked[2] < 1.0 {
            let (place, new) = self.small.0.add(&node);
            if new {
                record.add("NodeList", &node);
                self.small.1.push((record, Amounts::default()));
            }
            self.small.1[place].1 = sum(self.small.1[place].1, asked);
            assumptions.about(
                "Services with less than one CPU count as one job on each node, or none below half a CPU",
                &label,
            );
            return Ok(());
        }
        if !ended && (asked[0] - nearest(asked[0]).max(1) as f64).abs() > 1e-6 {
            assumptions.about("Requests are rounded to whole CPUs, at least one", &label);
        }
        add_size(asked, &mut record);
        record.add("Label", &label);
        record.add("JobName", &name);
        record.add("UserId", &namespace);
        record.add("Account", &namespace);
        record.add("JobState", if ended { "COMPLETED" } else { "" });
        record.add("NodeList", &node);
        record.add("SubmitTime", &text(pod, "metadata.creationTimestamp"));
        record.add("StartTime", &text(pod, "status.startTime"));
        match spec["activeDeadlineSeconds"].as_u64() {
            Some(secs) => record.add("TimeLimit", &format!("{}:{}", secs / 60, secs % 60)),
            None => record.add("TimeLimit", if service { "UNLIMITED" } else { "" }),
        }
        record.add("Hold", if list(spec, "schedulingGates").is_empty() { "0" } else { "1" });
        if node.is_empty() && !ended {
            record.add("JobState", "PENDING");
            let scheduled = list(pod, "status.conditions").iter().find(|one| one["type"] == "PodScheduled");
            record.add("Reason", &scheduled.map(|one| text(one, "reason")).unwrap_or_default());
            let affinity = &spec["affinity"];
            let key = format!("{}{}{}", spec["nodeSelector"], spec["tolerations"], affinity["nodeAffinity"]);
            let (place, new) = self.selectors.0.add(&key);
            if new && place < NODE_SETS_MAX {
                self.selectors.1.push(spec.clone());
            }
            record.add("NodeSet", &place.to_string());
            let among_pods =
                ["podAffinity", "podAntiAffinity"].iter().any(|&kind| affinity[kind][REQUIRED].is_array());
            if among_pods || spec["topologySpreadConstraints"].is_array() || spec["resourceClaims"].is_array()
            {
                assumptions
                    .about("Affinity between pods, spreading and resource claims are not modelled", &label);
            }
        }
        self.pods.push((record, spec["priority"].as_i64().unwrap_or(0)));
        Ok(())
    }

    pub(super) fn finish(self, input: &mut Input, assumptions: &mut Assumptions) -> Result<()> {
        self.error.map_or(Ok(()), Err)?;
        if !input.kubernetes {
            return Ok(());
        }
        if let Some(other) = input.all(Kind::Job).first().or(input.all(Kind::Node).first()) {
            return Err(other.error("this is from Slurm, and another file from Kubernetes; give one cluster"));
        }
        assumptions.say(
            "Each pod is scheduled by itself; quotas, volumes, pod groups and autoscaling are not modelled",
        );
        for spec in self.selectors.1.iter().filter(|_| !self.nodes.is_empty()) {
            let accepted = self.nodes.iter().filter(|(node, labels, taints)| {
                selects(spec, node.get("NodeName"), labels)
                    && taints.iter().all(|taint| tolerates(spec, taint))
            });
            input.node_sets.push(accepted.map(|(node, ..)| node.get("NodeName").to_owned()).collect());
        }
        let mut namespaces = self.pods.iter().map(|(pod, _)| pod.get("UserId"));
        if self.small.1.is_empty()
            && namespaces.next().is_some_and(|first| namespaces.all(|other| other == first))
        {
            assumptions
                .say("All pods are of one namespace; what others use counts as free, unless you add -A");
        }
        let lowest = self.pods.iter().map(|&(_, priority)| priority).min().unwrap_or(0).min(0);
        if lowest < 0 {
            assumptions.say("Priorities are shifted so that the lowest is 0");
        }
        for (mut record, priority) in self.pods {
            record.add("Priority", &priority.saturating_sub(lowest).to_string());
            input.add(Kind::Job, record);
        }
        for (mut record, asked) in self.small.1.into_iter().filter(|(_, asked)| nearest(asked[0]) > 0) {
            add_size(asked, &mut record);
            record.add("Label", &format!("services@{}", record.get("NodeList")));
            record.add("JobName", "small pods");
            record.add("UserId", "services");
            record.add("TimeLimit", "UNLIMITED");
            input.add(Kind::Job, record);
        }
        self.nodes.into_iter().for_each(|(record, ..)| input.add(Kind::Node, record));
        Ok(())
    }
}

fn nearest(amount: f64) -> u64 {
    (amount + 0.5) as u64
}

fn sum(one: Amounts, other: Amounts) -> Amounts {
    std::array::from_fn(|place| one[place] + other[place])
}

fn add_size([cpus, bytes, gpus]: Amounts, record: &mut Record) {
    record.add("NumNodes", "1-1");
    record.add("NumCPUs", &nearest(cpus).max(1).to_string());
    record.add("MinMemoryNode", &((bytes / MIB) as u64).to_string());
    record.add("TresPerNode", &format!("gpu:{}", nearest(gpus)));
}

/// What the scheduler counts: all containers and sidecars, or an init container if that needs more, and the overhead.
fn requests(spec: &Value, record: &Record) -> Result<Amounts> {
    let of =
        |holder: &Value| amounts(at(holder, "resources.requests"), at(holder, "resources.limits"), record);
    let most = |one: Amounts, other: Amounts| std::array::from_fn(|place| one[place].max(other[place]));
    let mut lasting = Amounts::default();
    let mut peak = amounts(at(spec, "resources.requests"), &Value::Null, record)?;
    for container in list(spec, "initContainers") {
        let with_it = sum(lasting, of(container)?);
        peak = most(peak, with_it);
        if container["restartPolicy"] == "Always" {
            lasting = with_it;
        }
    }
    for container in list(spec, "containers") {
        lasting = sum(lasting, of(container)?);
    }
    Ok(sum(most(lasting, peak), amounts(&spec["overhead"], &Value::Null, record)?))
}

/// The resources of `first`, and those that only `second` has.
fn amounts(first: &Value, second: &Value, record: &Record) -> Result<Amounts> {
    let mut amounts = Amounts::default();
    let others = second.as_object().into_iter().flatten().filter(|(name, _)| first[name.as_str()].is_null());
    for (name, value) in first.as_object().into_iter().flatten().chain(others) {
        let place = match name.rsplit('/').next().unwrap_or_default() {
            "cpu" => 0,
            "memory" => 1,
            "gpu" | "gpu.shared" | "i915" | "xe" | "gaudi" | "tpu" | "neuron" => 2,
            kind if kind.starts_with("mig-") => 2,
            _ => continue,
        };
        let value = plain(value);
        amounts[place] += quantity(&value).ok_or_else(|| {
            let found = crate::error::shown(&format!("{name}: {value}"));
            record.error(&format!("expected a quantity like 500m or 16Gi, found \"{found}\""))
        })?;
    }
    Ok(amounts)
}

fn quantity(text: &str) -> Option<f64> {
    let digits = text.trim_end_matches(|letter: char| letter.is_ascii_alphabetic());
    let factor = match &text.as_bytes()[digits.len()..] {
        b"" => 1.0,
        b"m" => 1e-3,
        [unit] => 1000u64.pow(1 + "kMGTPE".find(char::from(*unit))? as u32) as f64,
        [unit, b'i'] => 1024u64.pow(1 + "KMGTPE".find(char::from(*unit))? as u32) as f64,
        _ => return None,
    };
    digits.parse::<f64>().ok().filter(|number| *number >= 0.0).map(|number| number * factor)
}

fn selects(spec: &Value, node: &str, labels: &Value) -> bool {
    let holds = |rule: &Value, value: Option<&str>| {
        let listed = list(rule, "values").iter().any(|one| one.as_str() == value);
        let numbers = value.and_then(quantity).zip(quantity(&text(rule, "values")));
        match text(rule, "operator").as_str() {
            "In" => listed,
            "NotIn" => !listed,
            "Exists" => value.is_some(),
            "DoesNotExist" => value.is_none(),
            "Gt" => numbers.is_some_and(|(value, bound)| value > bound),
            _ => numbers.is_some_and(|(value, bound)| value < bound),
        }
    };
    let matches = |term: &Value| {
        list(term, "matchExpressions")
            .iter()
            .all(|rule| holds(rule, labels[text(rule, "key").as_str()].as_str()))
            && list(term, "matchFields").iter().all(|rule| holds(rule, Some(node)))
    };
    let terms = list(&at(spec, "affinity.nodeAffinity")[REQUIRED], "nodeSelectorTerms");
    let mut wanted = spec["nodeSelector"].as_object().into_iter().flatten();
    wanted.all(|(label, value)| labels[label.as_str()].as_str() == value.as_str())
        && (terms.is_empty() || terms.iter().any(matches))
}

fn tolerates(spec: &Value, taint: &Value) -> bool {
    // These go when the node is back in service.
    let key = text(taint, "key");
    let of_state = matches!(
        key.strip_prefix("node.kubernetes.io/"),
        Some("unschedulable" | "not-ready" | "unreachable")
    );
    let covers = |toleration: &Value| {
        let same = |name| text(toleration, name) == text(taint, name);
        let same_or_any = |name| same(name) || text(toleration, name).is_empty();
        same_or_any("key") && same_or_any("effect") && (toleration["operator"] == "Exists" || same("value"))
    };
    of_state || taint["effect"] == "PreferNoSchedule" || list(spec, "tolerations").iter().any(covers)
}
