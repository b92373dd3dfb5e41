//! Random snapshots, which the laws edit as text, the way that Slurm's commands would change them.

use std::collections::BTreeMap;

use rand::Rng;

use super::DATE;
use crate::{Change, ChangeKind};

const NODES: [&str; 4] = ["n1", "n2", "n3", "n4"];
const LIMITS: [&str; 5] = ["00:20:00", "01:00:00", "02:00:00", "04:00:00", "06:00:00"];

pub(super) fn pick<T: Clone>(rng: &mut impl Rng, items: &[T]) -> T {
    items[rng.next_u32() as usize % items.len()].clone()
}

#[derive(Clone)]
pub(super) struct Job {
    pub(super) label: String,
    id: usize,
    pub(super) fields: BTreeMap<&'static str, String>,
}

#[derive(Clone)]
pub(super) struct Snapshot {
    /// The partitions and limits.
    site: String,
    parameters: String,
    pub(super) drained: Vec<String>,
    pub(super) jobs: Vec<Job>,
}

impl Snapshot {
    pub(super) fn draw(rng: &mut impl Rng) -> Snapshot {
        let mut site = String::new();
        for (name, nodes) in [("a", "n[1-2]"), ("b", "n[3-4]"), ("c", pick(rng, &["n[2-3]", "n4", "n[1-4]"]))]
        {
            let rule = pick(
                rng,
                &[
                    "",
                    "",
                    "",
                    "",
                    "AllowAccounts=x",
                    "DenyAccounts=x",
                    "AllowQos=long",
                    "MinNodes=2",
                    "MaxNodes=1",
                    "QoS=short",
                    "State=DOWN",
                ],
            );
            let (time, tier) =
                (pick(rng, &["UNLIMITED", "UNLIMITED", "1:30:00", "4:00:00"]), pick(rng, &[1, 1, 2]));
            site +=
                &format!("PartitionName={name} Nodes={nodes} MaxTime={time} PriorityTier={tier} {rule}\n");
        }
        site += &format!(
            "Name|MaxWall|MaxJobsPU\nshort|{}|\nlong||{}\n",
            pick(rng, &LIMITS),
            pick(rng, &["", "", "2"])
        );
        site += "Account|User|Share\nroot||1\n x||1\n y||1\n";
        let mut jobs: Vec<Job> = Vec::new();
        for id in 1..=pick(rng, &[6, 8, 11]) {
            jobs.push(Job::draw(rng, id, &jobs));
        }
        let drained =
            NODES.into_iter().filter(|_| rng.next_u32().is_multiple_of(6)).map(String::from).collect();
        Snapshot {
            site,
            parameters: pick(rng, &["bf_window=1440", "bf_window=120", "bf_max_job_user=1"]).into(),
            drained,
            jobs,
        }
    }

    pub(super) fn text(&self) -> String {
        let mut text = format!(
            "{DATE}Configuration data as of 2026-03-10T12:00:00\nSelectType = select/cons_tres\nSchedulerType = sched/backfill\n\
             AccountingStorageEnforce = limits,qos\nSchedulerParameters = {}\n",
            self.parameters
        );
        for node in NODES {
            let state = if self.drained.iter().any(|name| name == node) { "State=DRAIN" } else { "" };
            text += &format!("NodeName={node} CPUTot=8 {state}\n");
        }
        for job in &self.jobs {
            let pairs: Vec<String> = job.fields.iter().map(|(key, value)| format!("{key}={value}")).collect();
            text += &format!("JobId={} {}\n", job.id, pairs.join(" "));
        }
        text + &self.site
    }

    pub(super) fn pending(&self) -> Vec<&Job> {
        self.jobs.iter().filter(|job| job.fields["JobState"] == "PENDING").collect()
    }

    pub(super) fn draw_change(&self, rng: &mut impl Rng) -> Change {
        let (pending, any) = (pick(rng, &self.pending()), pick(rng, &self.jobs));
        let id = pick(rng, &[&*pending.label, pending.label.split('_').next().unwrap()]).to_owned();
        // A what-if makes a job time out if it shortens its limit. A snapshot can't say that, and only dependents notice.
        let has_dependents = self.jobs.iter().any(|job| job.fields["Dependency"].contains("ok:"));
        let limit = if has_dependents { "06:00:00" } else { pick(rng, &LIMITS) };
        let changes = [
            Change(ChangeKind::Drain, pick(rng, &NODES).into()),
            Change(ChangeKind::Resume, self.drained.first().map_or("all", |node| node).into()),
            Change(ChangeKind::Limit, format!("{id}={limit}")),
            Change(ChangeKind::Limit, format!("{}=06:00:00", any.label)),
            Change(ChangeKind::Move, format!("{id}={}", pick(rng, &["a", "b", "c"]))),
            Change(ChangeKind::Cancel, any.label),
            Change(ChangeKind::Hold, id.clone()),
            Change(ChangeKind::Release, id),
            Change(ChangeKind::Top, pending.label.clone()),
        ];
        pick(rng, &changes)
    }

    pub(super) fn edit(&mut self, Change(kind, text): &Change) {
        let (id, value) = text.split_once('=').unwrap_or((text, ""));
        let (key, value) = match kind {
            ChangeKind::Drain => return self.drained.push(text.clone()),
            ChangeKind::Resume => return self.drained.retain(|node| text != "all" && !text.contains(node)),
            ChangeKind::Policy | ChangeKind::Reclaim => return self.parameters.clone_from(text),
            ChangeKind::Cancel => ("JobState", "CANCELLED"),
            ChangeKind::Hold => ("Reason", "JobHeldUser"),
            ChangeKind::Release => ("Reason", "None"),
            ChangeKind::Top => ("Priority", "99999"),
            ChangeKind::Limit => ("TimeLimit", value),
            ChangeKind::Move => ("Partition", value),
        };
        for job in
            self.jobs.iter_mut().filter(|job| job.label == id || job.label.starts_with(&format!("{id}_")))
        {
            job.fields.insert(key, value.into());
        }
    }
}

impl Job {
    fn draw(rng: &mut impl Rng, id: usize, earlier: &[Job]) -> Job {
        let mut job = Job { label: id.to_string(), id, fields: BTreeMap::new() };
        let mut set = |key, value: &str| _ = job.fields.insert(key, value.to_owned());
        for (key, values) in [
            ("UserId", &["ann", "bob"][..]),
            ("Account", &["x", "y"]),
            ("QOS", &["long", "long", "short"]),
            ("TimeLimit", &LIMITS),
            ("NumCPUs", &["4", "8"]),
        ] {
            set(key, pick(rng, values));
        }
        set("Priority", &(pick(rng, &[100, 200, 300]) + id).to_string());
        set("Dependency", "");
        if id <= NODES.len() && !rng.next_u32().is_multiple_of(4) {
            set("JobState", "RUNNING");
            set("SubmitTime", "2026-03-10T11:00:00");
            set("RunTime", "00:10:00");
            set("NodeList", NODES[id - 1]);
            set("Partition", if id <= 2 { "a" } else { "b" });
            return job;
        }
        set("JobState", "PENDING");
        // Slurm hasn't examined the job yet, so no reported reason can contradict an edit.
        set("SubmitTime", "2026-03-10T11:59:00");
        set("Reason", pick(rng, &["None", "None", "None", "None", "JobHeldUser"]));
        set("EligibleTime", pick(rng, &["", "", "", "", "", "2026-03-10T13:00:00"]));
        set("Partition", pick(rng, &["a", "b", "c", "a,b", "c,a", "a,b,c"]));
        set("NumNodes", pick(rng, &["1-1", "1-1", "2-2"]));
        if matches!(id, 6 | 7) {
            set("ArrayJobId", "6");
            set("ArrayTaskId", &id.to_string());
            set("ArrayTaskThrottle", pick(rng, &["0", "0", "1"]));
            job.label = format!("6_{id}");
        } else if !earlier.is_empty() && rng.next_u32().is_multiple_of(2) {
            let [one, other] = [(); 2].map(|()| {
                let kind = pick(rng, &["after", "afterany", "afterany", "afterok", "afternotok"]);
                format!("{kind}:{}", pick(rng, earlier).label.replace("_7", "_*"))
            });
            set(
                "Dependency",
                &pick(
                    rng,
                    &[
                        format!("{one},{other}"),
                        format!("{one}?{other}"),
                        one,
                        other,
                        "singleton".into(),
                        "singleton".into(),
                    ],
                ),
            );
        }
        job
    }
}
