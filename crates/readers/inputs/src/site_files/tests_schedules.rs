//! What the settings of a `slurm.conf` do to a schedule.
#![allow(clippy::unwrap_used, clippy::float_cmp)] // exact, by hand

use std::assert_matches;
use std::sync::Arc;

use switchyard_model::{JobId, JobSpec, LicenceAsk, Resources, Shape, SimDuration, SimTime};
use switchyard_scheduler::{Cluster, Order, PriorityBreakdown, ReplayOptions, Scheduler, replay};
use switchyard_settings::job_changes::JobChanges;
use switchyard_traces::ReadOptions;

use super::*;

const NODES: &str = "NodeName=n[0-3] CPUs=8 RealMemory=16384 Gres=gpu:A100:4\nLicenses=ansys:4\n";
const SWITCHES: &str = "SwitchName=a Nodes=n[0-2]\nSwitchName=b Nodes=n3\nSwitchName=top Switches=a,b";

fn cluster(conf: &str) -> (Arc<Fleet>, Arc<Site>, Policy) {
    let files =
        SiteFiles::read(&[("slurm.conf", &format!("{NODES}{conf}")), ("topology.conf", SWITCHES)]).unwrap();
    let fleet = files.fleet.as_ref().unwrap().build().unwrap();
    let site = files.site(&fleet, false).unwrap().0;
    (Arc::new(fleet), Arc::new(site), files.policy.unwrap())
}

/// The jobs in the order of their starts.
fn starts(conf: &str, rows: &str, unix_start: Option<u64>) -> Vec<String> {
    let (fleet, site, policy) = cluster(conf);
    let table = format!("id,submit,runtime,limit,nodes,cpus,gpus,user,account,partition\n{rows}");
    let mut workload =
        switchyard_traces::read("jobs.csv", table.as_bytes(), &ReadOptions::default()).unwrap().0;
    workload.unix_start = unix_start;
    let fitted = fit(workload, &JobChanges::default(), None, &fleet, &site, policy).unwrap();
    let options = ReplayOptions { site, ..ReplayOptions::default() };
    let mut run = replay(fleet, &fitted.workload.jobs, &fitted.policy, options).unwrap();
    run.spans.sort_by_key(|span| (span.start, span.job));
    run.spans.iter().map(|span| span.job.0.to_string()).collect()
}

/// The priority and billing of a job of 2 CPUs, 1 GPU, 12 GiB and a licence that may begin after a minute.
fn one_job(conf: &str) -> (PriorityBreakdown, f64) {
    let (fleet, site, policy) = cluster(conf);
    let shape = Shape::Nodes { nodes: 1, per_node: Resources { cpus: 2, gpus: 1, memory_mib: 12 << 10 } };
    let (mut job, now) =
        (JobSpec::new(JobId(1), SimTime::ZERO, SimDuration::from_secs(60), shape), SimTime::from_secs(300));
    job.terms.licences.push(LicenceAsk { name: "ansys".into(), count: 1 });
    job.terms.begin = SimTime::from_secs(60);
    let mut cluster = Cluster::with_site(Arc::clone(&fleet), Arc::clone(&site));
    cluster.submit(Arc::new(job.clone()), SimTime::ZERO).unwrap();
    let mut scheduler = Scheduler::new(policy.clone());
    let placement = scheduler.plan(&cluster, now).starts.remove(0).placement;
    (
        scheduler.priority_of(&cluster, job.id, now).unwrap(),
        policy.billing_on(&job, &site, &fleet, &placement),
    )
}

#[test]
fn users_of_one_account_are_ranked_by_what_they_are_billed() {
    let jobs = "1,0,900,900,1,7,0,ann,lab,p\n2,0,900,900,1,1,4,bob,lab,p\n3,9,60,60,1,8,0,ann,lab,p\n4,10,60,60,1,8,0,bob,lab,p\n";
    let conf = "PriorityWeightFairshare=10k\nPartitionName=p Nodes=n0";
    assert_eq!(starts(conf, jobs, None), ["1", "2", "4", "3"]);
    assert_eq!(
        starts(&format!("{conf} TRESBillingWeights=CPU=1,GRES/gpu=2"), jobs, None),
        ["1", "2", "3", "4"]
    );
    assert_matches!(cluster(conf).2.order, Order::Multifactor(_));
}

#[test]
fn billing_supports_units_models_licenses_and_maxima() {
    let weights = "PartitionName=DEFAULT Nodes=ALL TRESBillingWeights=\"CPU=1.0,Mem=.25G,Node=1,GRES/gpu:a100=8,GRES/gpu:t4=99,License/ansys=0.5\"";
    for (rest, billed) in [
        ("", 14.5),
        ("\nPriorityFlags=MAX_TRES", 8.5),
        ("\nPriorityFlags=MAX_TRES_GRES", 11.5),
        (" TRESBillingWeights=CPU=3", 6.0),
        (" TRESBillingWeights=\"\"", 2.0),
        (" OverSubscribe=EXCLUSIVE", 44.5),
    ] {
        let conf = format!("{weights}\nPartitionName=other\nPartitionName=p Default=YES{rest}");
        assert_eq!(one_job(&conf).1, billed, "{rest}");
        let policy = cluster(&conf).2;
        assert_eq!(serde_json::from_str::<Policy>(&serde_json::to_string(&policy).unwrap()).unwrap(), policy);
    }
}

#[test]
fn resources_count_relative_to_the_partition_with_any_weight() {
    for (weights, expected) in [
        ("CPU=1000", 125.0),
        ("CPU=1000,Mem=-8", 122.0),
        ("CPU=0.5", 0.0625),
        ("Node=10,License/ansys=4", 6.0),
        ("CPU=10,Mem=1G\nPriorityFlags=NO_NORMAL_TRES", 32.0),
    ] {
        assert_eq!(
            one_job(&format!("PartitionName=p Nodes=n[0-1]\nPriorityWeightTRES={weights}")).0.tres,
            expected,
            "{weights}"
        );
    }
}

#[test]
fn flags_change_age_and_normalization() {
    let conf = "PartitionName=p Nodes=ALL PriorityJobFactor=7\nPriorityWeightPartition=1\nPriorityWeightAge=100\nPriorityMaxAge=10\n";
    assert_eq!(one_job(conf).0.priority, 41.0);
    assert_eq!(one_job(&format!("{conf}PriorityFlags=ACCRUE_ALWAYS,NO_NORMAL_ALL")).0.priority, 57.0);
}

#[test]
fn usage_is_reset_by_the_dates_of_the_jobs() {
    let jobs = "1,0,900,900,1,8,0,ann,a,p\n2,1,7200,7200,1,8,0,cy,c,p\n3,9,60,60,1,8,0,ann,a,p\n4,10,60,60,1,8,0,bob,b,p\n";
    // The trace starts an hour before Friday, March 1, 2024.
    for (period, third) in
        [("MONTHLY", "3"), ("DAILY", "3"), ("WEEKLY", "4"), ("QUARTERLY", "4"), ("NONE", "4")]
    {
        let conf = format!(
            "PartitionName=p Nodes=n0\nPriorityWeightFairshare=1000\nPriorityDecayHalfLife=0\nPriorityUsageResetPeriod={period}"
        );
        assert_eq!(starts(&conf, jobs, Some(1_709_247_600))[2], third, "{period}");
    }
}

#[test]
fn jobs_that_would_be_suspended_run_on_and_others_are_still_preempted() {
    let jobs = "1,0,900,900,1,8,0,ann,a,low\n2,60,60,60,1,8,0,bob,b,high\n";
    let conf = "PreemptType=preempt/partition_prio\nPreemptMode=SUSPEND,GANG\nPartitionName=high Nodes=n0 PriorityTier=2\nPartitionName=low Nodes=n0";
    assert_eq!(starts(conf, jobs, None), ["1", "2"]);
    assert_eq!(starts(&format!("{conf} PreemptMode=REQUEUE"), jobs, None), ["1", "2", "1"]);
    assert!(SiteFiles::read(&[("slurm.conf", conf)]).unwrap().notes[0].contains("SUSPEND is not modeled"));
}

#[test]
fn a_topology_selects_its_placement_rule() {
    for (rest, rule) in [
        ("", PlacementRule::Tree),
        ("TopologyParam=TopoOptional", PlacementRule::FirstFit),
        ("SelectTypeParameters=CR_CPU,CR_LLN", PlacementRule::WorstFit),
    ] {
        assert_eq!(cluster(&format!("TopologyPlugin=topology/tree\n{rest}")).2.placement, rule, "{rest}");
    }
    let conf = format!("{NODES}TopologyPlugin=topology/block");
    let files =
        SiteFiles::read(&[("slurm.conf", &conf), ("topology.conf", "BlockName=b Nodes=n[0-3]")]).unwrap();
    assert_eq!(files.policy.unwrap().placement, PlacementRule::Block);
}
