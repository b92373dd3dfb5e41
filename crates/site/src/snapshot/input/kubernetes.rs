//! Nodes and pods of `kubectl get -o json` as records: a pod is a job on one node, its namespace the user.

use serde_json::Value;
use switchyard_kube::{Node, PodSpec};

use super::{Input, Kind};
use crate::kubernetes::objects::{self, REQUIRED, gpu_model, is_service};
use crate::parse::json::{at, list, text};
use crate::snapshot::assumptions::Assumptions;
use crate::snapshot::record::Record;
use crate::snapshot::values::Index;
use crate::snapshot::waiting::NODE_SETS_MAX;
use crate::snapshot::{Result, SnapshotError};

const MIB: f64 = 1_048_576.0;

/// CPUs, bytes and GPUs.
type Amounts = [f64; 3];

/// What can become records only when all nodes and pods are known.
#[derive(Default)]
pub(super) struct Objects {
    nodes: Vec<(Record, Node)>,
    /// Each with its priority.
    pods: Vec<(Record, i64)>,
    /// The specs of waiting pods that differ in which nodes they accept.
    selectors: (Index, Vec<PodSpec>),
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
            kind => return assumptions.about("Objects other than nodes and pods are ignored", kind),
        };
        self.error = self.error.take().or(added.err());
    }

    fn node(&mut self, node: &Value, mut record: Record) -> Result<()> {
        let read = objects::node(node).map_err(|error| record.error(&error.to_string()))?;
        let ([cpus, bytes, gpus], model) = (as_numbers(read.allocatable), gpu_model(&read));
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
        self.nodes.push((record, read));
        Ok(())
    }

    fn pod(&mut self, pod: &Value, mut record: Record, assumptions: &mut Assumptions) -> Result<()> {
        let (spec, name, namespace) =
            (&pod["spec"], text(pod, "metadata.name"), text(pod, "metadata.namespace"));
        let (label, node) = (format!("{namespace}/{name}"), text(spec, "nodeName"));
        let read = objects::pod_spec(pod).map_err(|error| record.error(&error.to_string()))?;
        let asked = as_numbers(read.requests);
        let ended = matches!(text(pod, "status.phase").as_str(), "Succeeded" | "Failed")
            || at(pod, "metadata.deletionTimestamp").is_string();
        let service = is_service(pod);
        if !ended && !node.is_empty() && service && asked[0] < 1.0 && asked[2] < 1.0 {
            let (place, new) = self.small.0.add(&node);
            if new {
                record.add("NodeList", &node);
                self.small.1.push((record, Amounts::default()));
            }
            self.small.1[place].1 = sum(self.small.1[place].1, asked);
            assumptions.about(
                "Services that request less than one CPU are merged into one job per node, or ignored if \
                 they total less than half a CPU",
                &label,
            );
            return Ok(());
        }
        if !ended && (asked[0] - nearest(asked[0]).max(1) as f64).abs() > 1e-6 {
            assumptions.about("Requests are rounded to whole CPUs, with a minimum of one", &label);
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
                self.selectors.1.push(read);
            }
            record.add("NodeSet", &place.to_string());
            let among_pods =
                ["podAffinity", "podAntiAffinity"].iter().any(|&kind| affinity[kind][REQUIRED].is_array());
            if among_pods || spec["topologySpreadConstraints"].is_array() || spec["resourceClaims"].is_array()
            {
                assumptions.about(
                    "Pod affinity, topology spread constraints and resource claims are not modeled",
                    &label,
                );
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
            return Err(other.error("this file is from Slurm, but another is from Kubernetes; provide files from a single cluster"));
        }
        assumptions.say(
            "Each pod is scheduled independently. Quotas, volumes, pod groups and autoscaling are not modeled",
        );
        for spec in self.selectors.1.iter().filter(|_| !self.nodes.is_empty()) {
            let accepted = self.nodes.iter().filter(|(_, node)| spec.accepts(0, node));
            input.node_sets.push(accepted.map(|(node, ..)| node.get("NodeName").to_owned()).collect());
        }
        let mut namespaces = self.pods.iter().map(|(pod, _)| pod.get("UserId"));
        if self.small.1.is_empty()
            && namespaces.next().is_some_and(|first| namespaces.all(|other| other == first))
        {
            assumptions.say(
                "All pods are in one namespace, so resources used by other namespaces appear free. Add \
                     -A to include them",
            );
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

fn as_numbers(amounts: switchyard_kube::Amounts) -> Amounts {
    [amounts.cpu_milli as f64 / 1000.0, amounts.memory_bytes as f64, amounts.gpus as f64]
}
