//! Job IDs, reason codes, node reasons and touching columns, as Slurm prints them.

use switchyard_site::snapshot::ReasonHelp;

use super::{DATE, ask, cluster, read};
use crate::{LiveCluster, Start};

const SQUEUE: &str = "JOBID PARTITION NAME USER ST TIME NODES NODELIST(REASON)\n";
/// The codes of <https://slurm.schedmd.com/job_reason_codes.html> that don't name a resource.
const CODES: &str = "AccountingPolicy AccountNotAllowed AssocGrpJobsLimit AssocGrpSubmitJobsLimit AssocGrpWallLimit \
    AssocMaxJobsLimit AssocMaxSubmitJobLimit AssocMaxWallDurationPerJobLimit AssociationJobLimit AssociationResourceLimit \
    AssociationTimeLimit BadConstraints BeginTime BurstBufferOperation BurstBufferResources BurstBufferStageIn Cleaning \
    Constraints DeadLine Dependency DependencyNeverSatisfied FedJobLock InactiveLimit InvalidAccount InvalidQOS \
    JobArrayTaskLimit JobHeldAdmin JobHeldUser JobHoldMaxRequeue JobLaunchFailure Licenses MaxJobsPerAccount MaxMemPerLimit \
    MaxSubmitJobsPerAccount NodeDown NonZeroExitCode OutOfMemory PartitionConfig PartitionDown PartitionInactive \
    PartitionNodeLimit PartitionTimeLimit Priority Prolog QOSGrpJobsLimit QOSGrpSubmitJobsLimit QOSGrpWallLimit QOSJobLimit \
    QOSMaxJobsPerUserLimit QOSMaxSubmitJobPerUserLimit QOSMaxWallDurationPerJobLimit QOSNotAllowed QOSResourceLimit \
    QOSTimeLimit QOSUsageThreshold ReqNodeNotAvail Reservation ReservationDeleted Resources SchedDefer SystemFailure TimeLimit";
/// The other codes, with `*` for the resource.
const LIMITS: &str = "AssocGrp* AssocGrp*Minutes AssocGrp*RunMinutes AssocMax*MinutesPerJob AssocMax*PerJob AssocMax*PerNode \
    Max*PerAccount QOSGrp* QOSGrp*Limit QOSGrp*Minutes QOSGrp*RunMinutes QOSMax*MinutesPerJob QOSMax*PerJob QOSMax*PerNode \
    QOSMax*PerUser QOSMin*";
const PHRASES: [&str; 8] = [
    "launch failed requeued held",
    "launch failed requeu",
    "user env retrieval failed requeued held",
    "job requeued in held state",
    "ReqNodeNotAvail, UnavailableNodes:n2",
    "ReqNodeNotAvail, Reserved for maintenance",
    "Nodes required for job are DOWN, DRAINED or reserved for jobs in higher priority partitions",
    "Job's QOS not permitted to use this partition (b allows high not low)",
];

#[test]
fn every_reason_has_a_meaning_and_a_next_step() {
    let resources = ["BB", "Billing", "Cpu", "Energy", "GRES", "License", "Mem", "Node", "Unknown"];
    let limits = LIMITS.split(' ').flat_map(|limit| resources.map(|name| limit.replace('*', name)));
    let vague = ["QOS", "Assoc"].map(|start| ReasonHelp::of(start, "2").unwrap().meaning);
    for reason in CODES.split(' ').chain(PHRASES).map(String::from).chain(limits) {
        let help = ReasonHelp::of(&reason, "2").ok_or(&reason).unwrap();
        assert!(!vague.contains(&help.meaning), "{reason}");
        let job =
            |partition| cluster("", "", &[&format!("{partition} QOS=n Reason={}", reason.replace(' ', "_"))]);
        let behind_job_1 = (!["Priority", "Resources"].contains(&&*reason)).then(|| job("a"));
        for text in
            [format!("{SQUEUE}2 b x u PD 0:00 1 ({reason})\n"), job("b")].into_iter().chain(behind_job_1)
        {
            let answer = ask(&read(&text), "2", Some(&[]));
            let said = format!("{} {}", answer.headline, answer.why);
            assert!(said.contains(&help.meaning) && said.contains(&help.next_step), "{text}{said}");
        }
    }
}

#[test]
fn a_usage_threshold_is_not_a_hold() {
    for reason in ["QOSUsageThreshold", "AccountingPolicy"] {
        let answer = ask(&read(&format!("{SQUEUE}2 b x u PD 0:00 1 ({reason})\n")), "2", None);
        assert_eq!(answer.rows[0].start.about, Start::Unknown);
    }
}

#[test]
fn an_answer_does_not_ask_for_what_it_was_given() {
    for (reason, given) in [
        ("Licenses", "LicenseName=m Total=2 Used=0 Free=2\n"),
        ("ReqNodeNotAvail", "No reservations in the system\n"),
        ("QOSGrpCpuLimit", "Name|GrpTRES\nn|\n"),
        ("AssociationJobLimit", "Account|User|MaxJobs\nq|u|\n"),
    ] {
        let text = cluster("", "", &[&format!("b QOS=n Reason={reason}")]);
        let asks = |text: &str| ask(&read(text), "2", None).unknowns.iter().any(|one| one.command.is_some());
        assert!(asks(&text) && !asks(&format!("{text}{given}")), "{reason}");
    }
}

#[test]
fn a_job_is_found_by_each_of_its_ids() {
    let live = read(&cluster(
        "",
        "",
        &[
            "a ArrayJobId=2 ArrayTaskId=1-3%2",
            "a ArrayJobId=2 ArrayTaskId=0",
            "a HetJobId=4 HetJobOffset=0",
            "a HetJobId=4 HetJobOffset=1 SLUID=s8FXJ",
        ],
    ));
    for (ids, expected) in [
        ("2 2_* 2_[0-", "2_0 2_1 2_2 2_3"),
        ("2_[1-3%2] 2_1-3", "2_1 2_2 2_3"),
        ("2_[1,3] 2_[1-3:2]", "2_1 2_3"),
        ("3 2_0 2_0.batch", "2_0"),
        ("5 4+1 4+1.0 s8FXJ", "4+1"),
        ("1.extern", "1"),
        ("6 2_9 2_[1-3:0] . *", ""),
    ] {
        for id in ids.split(' ') {
            let mut found: Vec<String> = live.find(id).into_iter().map(|job| live.label(job)).collect();
            found.sort();
            assert_eq!(found.join(" "), expected, "{id}");
        }
    }
}

#[test]
fn a_job_in_any_state_gets_an_answer() {
    for state in "R CF RS SI ST PD RQ RF RH RD SE S CG CD CA F TO NF PR BF DL OOM RV SO".split(' ') {
        for other in ["", "310 b x u PD 0:00 1 (Resources)\n"] {
            let headline =
                ask(&read(&format!("{SQUEUE}31 b x u {state} 0:00 1 g1\n{other}")), "31", None).headline;
            assert!(headline.contains("ob 31 "), "{state}: {headline}");
        }
    }
    for table in [
        "JobID|State\n9_1|OUT_OF_MEMORY\n",
        "JobID Account State\n----- ------- ----------\n9_1           OUT_OF_ME+\n",
    ] {
        let live = read(&format!("{}$ sacct\n{table}", cluster("", "", &[])));
        assert_eq!(live.ended_job("9").map(|job| (job.id, job.state)), Some(("9_1".into(), "failed".into())));
    }
}

#[test]
fn a_nodes_reason_is_quoted() {
    let queue = format!("{DATE}{SQUEUE}2 b x u PD 0:00 1 (ReqNodeNotAvail)\n3 b x u CG 0:00 1 g1\n");
    let reasons = "REASON               USER      TIMESTAMP           NODELIST\n\
                   bad fan 2            root      2026-03-10T09:00:00 g1\n";
    for nodes in [
        "NodeName=g1 CPUTot=8 State=IDLE+DRAIN Partitions=b\n Reason=bad fan 2 [root@2026-03-10T09:00:00]\n",
        r#"{"nodes": [{"name": "g1", "cpus": 8, "real_memory": 1, "state": ["DOWN"], "partitions": ["b"], "reason": "bad fan 2"}]}"#,
        reasons,
        &format!("PARTITION AVAIL TIMELIMIT NODES STATE NODELIST\nb up infinite 1 drain g1\n{reasons}"),
    ] {
        let live = LiveCluster::read(&[("a", queue.as_bytes()), ("b", nodes.as_bytes())]).unwrap().into();
        let pending = ask(&live, "2", None);
        for said in [&pending.why, &pending.rows[0].why, &ask(&live, "3", None).headline] {
            assert!(said.contains("\"bad fan 2\""), "{nodes}{said}");
        }
    }
}

#[test]
fn columns_may_touch() {
    for table in [
        "JOBID   PARTITSTATE     USER    REASON\n702     gpu   PENDING   bob     Priority\n",
        "JOBIDPARTITSTATE  USERREASON\n702  gpu   PENDINGbob Priority\n",
        "  JOBID PARSTUSER  NODELIST(REASON)\n  702   gpuPDbob   (Priority)\n",
        "   JOBIDPARTITION  STATE    USER  REASON\n     702      gpuPENDING     bobPriority\n",
    ] {
        let live = read(table);
        let spec = &live.jobs[0].spec;
        assert_eq!(
            (spec.id.0, spec.terms.partition.as_deref(), &*spec.user, live.reported_reason(spec.id)),
            (702, Some("gpu"), "bob", "Priority"),
            "{table}"
        );
    }
}
