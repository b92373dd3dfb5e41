//! What-ifs, remedies and explanations for Slurm snapshots. It is 12:00, and all jobs run to their time limits.
#![allow(clippy::unwrap_used)]

mod explanations;
mod laws;
mod random;
mod reasons;
mod what_ifs;

use std::sync::Arc;

use crate::{Answer, Change, Forecaster, LiveCluster, Question};

const DATE: &str = "Tue Mar 10 12:00:00 2026\n";

fn read(text: &str) -> Arc<LiveCluster> {
    Arc::new(
        LiveCluster::read(&[("s.txt", text.as_bytes())]).map_err(|error| format!("{error}: {text}")).unwrap(),
    )
}

/// Asks about a what-if, or for remedies if `changes` is `None`.
fn ask(live: &Arc<LiveCluster>, find: &str, changes: Option<&[Change]>) -> Answer {
    let question = Question {
        find: find.into(),
        rows: usize::MAX,
        draws: Some(0),
        remedies: changes.is_none(),
        what_ifs: changes.into_iter().map(<[Change]>::to_vec).collect(),
        ..Question::default()
    };
    Forecaster::new(Arc::clone(live)).unwrap().answer(&question).unwrap()
}

/// Job 1 fills partition a until 15:00. Partition b has the idle node n2. The other jobs are numbered from 2.
fn cluster(node: &str, partition: &str, jobs: &[&str]) -> String {
    let usual = "UserId=u Account=q NumNodes=1 NumCPUs=8 TimeLimit=4:00:00 SubmitTime=2026-03-10T11:00:00";
    let mut text = format!(
        "{DATE}NodeName=n1 CPUTot=8 CPUAlloc=8\nNodeName=n2 CPUTot=8 CPUAlloc=0 {node}\nPartitionName=a Nodes=n1\n\
         PartitionName=b Nodes=n2 {partition}\nJobId=1 {usual} JobState=RUNNING Partition=a NodeList=n1 RunTime=1:00:00\n"
    );
    for (id, job) in (2..).zip(jobs) {
        text += &format!("JobId={id} Partition={job} {usual} JobState=PENDING\n");
    }
    text
}
