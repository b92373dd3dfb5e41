//! Slurm's descriptions are understood like its codes, and the advice is something that Slurm permits.

use switchyard_site::snapshot::{ReasonHelp, ReasonKind};

use super::{ask, cluster, read};
use crate::slurm::obstacle::Obstacle;
use crate::{ChangeKind, Start};

const MAX_REQUEUE: &str = "launch failure limit exceeded requeued held";
const LICENSE: &str = "License request 'matlab:2' is no longer valid";

/// Job 2 with this reason, from `squeue` and from `scontrol`.
fn pastes(reason: &str) -> [String; 2] {
    [
        format!("JOBID PARTITION NAME USER ST TIME NODES NODELIST(REASON)\n2 b x u PD 0:00 1 ({reason})\n"),
        cluster("", "", &[&format!("b QOS=n Reason={}", reason.replace(' ', "_"))]),
    ]
}

#[test]
fn every_reason_that_the_simulator_prints_can_be_read_back() {
    // The codes come from the source, so that a new one is covered without being listed here.
    let sources = [
        include_str!("../../../../../scheduling/scheduler/src/reason/slurm.rs"),
        include_str!("../../../../../scheduling/scheduler/src/reason/topology.rs"),
    ];
    for source in sources {
        let literals = source.split_once("fn slurm_code").unwrap().1.split('"').skip(1).step_by(2);
        let codes: Vec<&str> = literals.filter(|code| *code != "None").collect();
        assert!(codes.contains(&"Resources"));
        for code in codes {
            let help = ReasonHelp::of(code, "2").ok_or(code).unwrap();
            assert_ne!(Obstacle::of(code), Obstacle::Other, "{code}");
            for text in pastes(code) {
                let live = read(&text);
                let reported = live.reported_reason(live.find("2")[0]);
                assert_eq!(ReasonHelp::of(reported, "2").as_ref(), Some(&help), "{text}");
            }
        }
    }
}

#[test]
fn a_description_counts_as_its_code() {
    let group = "uid 1001 not in group permitted to use this partition (b). groups allowed: lab";
    for (reason, obstacle, meaning) in [
        ("No suitable topology unit found", Obstacle::Topology, "close together"),
        ("No suitable topology unit found for segment", Obstacle::Topology, "close together"),
        ("Insufficient resources in topology unit", Obstacle::Topology, "close together"),
        ("Weight-based selection could not", Obstacle::Topology, "close together"),
        ("Exceeded maximum node limit during topology allocation", Obstacle::Topology, "close together"),
        ("No available nodes in topology", Obstacle::Topology, "close together"),
        ("Required nodes do not fit topology", Obstacle::Topology, "by name"),
        ("Required nodes lack available resources", Obstacle::Topology, "by name"),
        ("Reservation gpu_week is invalid", Obstacle::Invalid, "can't use the reservation"),
        ("Reservation a is inv", Obstacle::Invalid, "can't use the reservation"),
        ("Reservation a was deleted", Obstacle::Invalid, "no longer exists"),
        (group, Obstacle::Invalid, "AllowGroups"),
        (MAX_REQUEUE, Obstacle::Held, "too many times"),
        (LICENSE, Obstacle::Held, "licenses that it requested"),
    ] {
        assert_eq!(Obstacle::of(reason), obstacle, "{reason}");
        for text in pastes(reason) {
            let answer = ask(&read(&text), "2", Some(&[]));
            assert!(answer.why.contains(meaning), "{text}{}", answer.why);
            assert_eq!(answer.rows[0].start.about == Start::Never, obstacle != Obstacle::Topology, "{text}");
        }
    }
    assert_eq!(ReasonKind::spelling("License"), Some("Licenses"));
}

#[test]
fn an_owner_is_only_told_to_release_what_slurm_lets_them() {
    let own = [
        "JobHeldUser",
        "launch failed requeued held",
        "user env retrieval failed",
        "job requeued in held state",
    ];
    for reason in own.into_iter().chain([
        "JobHeldAdmin",
        "JobHoldMaxRequeue",
        MAX_REQUEUE,
        LICENSE,
        "SiteRule",
        "held by site",
    ]) {
        let who = if own.contains(&reason) { "The job's owner" } else { "An operator" };
        let advice = format!("{who} can lift the hold with `scontrol release 2`.");
        let job = format!("b Priority=0 Reason={}", reason.replace(' ', "_"));
        for dependency in ["", "Dependency=afterok:9(failed)"] {
            let answer = ask(&read(&cluster("", "", &[&format!("{job} {dependency}")])), "2", None);
            assert!(answer.why.ends_with(&advice), "{reason}: {}", answer.why);
            if dependency.is_empty() && reason != "SiteRule" {
                let remedy = &answer.remedies[0];
                assert_eq!(
                    remedy.change.as_ref().map(|change| change.0),
                    Some(ChangeKind::Release),
                    "{reason}"
                );
                assert!(remedy.detail.ends_with(&advice), "{reason}: {}", remedy.detail);
            }
        }
    }
}
