//! Small what-ifs and remedies in which two features meet.

use super::{ask, cluster, read};
use crate::ChangeKind::{Cancel, Limit, Move, Release, Resume};
use crate::{Change, ChangeKind};

fn start(text: &str, job: &str, kind: ChangeKind, argument: &str) -> String {
    let live = read(text);
    ask(&live, job, Some(&[Change(kind, argument.into())])).rows[0].beside[0].0.by_limits.words(&live)
}

/// The arguments of the remedies for job 2.
fn remedies(text: &str) -> Vec<String> {
    ask(&read(text), "2", None).remedies.into_iter().filter_map(|line| Some(line.change?.1)).collect()
}

#[test]
fn a_change_can_open_a_second_partition() {
    assert_eq!(start(&cluster("State=DRAIN", "", &["a,b"]), "2", Resume, "n2"), "12:00");
    assert_eq!(remedies(&cluster("", "MaxTime=45:00", &["a,b"])), ["2=00:45:00"]);
}

#[test]
fn a_reason_about_one_partition_does_not_block_the_other() {
    for (rule, reason) in [("AllowAccounts=z", "AccountNotAllowed"), ("MaxTime=45:00", "PartitionTimeLimit")]
    {
        assert_eq!(start(&cluster("", rule, &[&format!("a,b Reason={reason}")]), "2", Release, "2"), "15:00");
    }
}

#[test]
fn a_moved_job_follows_the_rules_of_its_new_partition() {
    for rule in
        ["AllowAccounts=z", "DenyAccounts=q", "AllowQos=z", "MinNodes=2", "RootOnly=YES", "State=DRAIN"]
    {
        let answer = ask(&read(&cluster("", rule, &["a QOS=n"])), "2", Some(&[Change(Move, "2=b".into())]));
        assert_eq!(answer.rows[0].beside[0].0.about, crate::Start::Never, "{rule}");
        assert!(answer.what_ifs[0].words.contains(rule), "{rule}");
    }
    let refused = cluster("", "AllowAccounts=z", &["b Reason=AccountNotAllowed"]);
    assert_eq!(start(&refused, "2", Move, "2=a"), "15:00");
    assert_eq!(start(&refused, "2", Release, "2"), "never");
    assert_eq!(remedies(&refused), ["2=a"]);
}

#[test]
fn a_release_leaves_dependencies_in_place() {
    let held = cluster("", "", &["b Reason=JobHeldUser Dependency=afterok:1"]);
    assert_eq!(remedies(&held), ["2"]);
    assert_eq!(start(&held, "2", Release, "2"), "15:00");
    assert_eq!(remedies(&cluster("", "", &["b Dependency=afterok:3", "b Reason=JobHeldUser"])), ["3"]);
    let failed = held.replace("afterok:1", "afterok:9(failed)");
    assert!(remedies(&failed).is_empty());
    assert_eq!(start(&failed, "2", Release, "2"), "never");
}

#[test]
fn dependencies_are_resolved_after_a_cancellation() {
    assert_eq!(start(&cluster("", "", &["b Dependency=singleton"; 2]), "3", Cancel, "2"), "15:00");
    assert_eq!(
        start(&cluster("", "", &["a", "b Dependency=afterok:1?afterok:2"]), "3", Cancel, "1"),
        "16:00"
    );
}

#[test]
fn one_failed_task_satisfies_afternotok() {
    let text = cluster("", "", &["a ArrayJobId=2 ArrayTaskId=0-1", "b Dependency=afternotok:2_*"]);
    assert_eq!(start(&text, "3", Cancel, "2_0"), "19:00");
    assert_eq!(start(&text, "3", Limit, "2_0=1:00:00"), "20:00");
    assert_eq!(start(&text.replace("2_*", "2_0:2_1"), "3", Cancel, "2_0"), "never");
}

#[test]
fn the_advised_limit_meets_every_maximum() {
    for partition in ["", "MaxTime=3:00:00"] {
        let text = cluster("", partition, &["b QOS=n"]);
        assert_eq!(remedies(&format!("{text}Name|MaxWall\nn|00:30:00\n")), ["2=00:30:00"]);
        assert_eq!(remedies(&format!("{text}Name|MaxTRESMins\nn|cpu=80\n")), ["2=00:10:00"]);
    }
    let unlisted = cluster("", "", &["b QOS=n Reason=QOSMaxWallDurationPerJobLimit"]);
    assert_eq!(start(&unlisted, "2", Limit, "2=10"), "unknown");
}

#[test]
fn resuming_nodes_can_clear_partition_node_limit() {
    assert_eq!(
        start(&cluster("State=DOWN", "", &["b Reason=PartitionNodeLimit"]), "2", Resume, "all"),
        "12:00"
    );
}
