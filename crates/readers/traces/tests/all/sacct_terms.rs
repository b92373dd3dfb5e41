//! Node constraints in sacct dumps, and how they are handled on clusters that can't meet them.

use crate::common::read_text;
use switchyard_model::{
    AdvanceReservation, Fleet, FleetSpec, JobConstraints, NodeClass, Resources, SimTime, Site,
};
use switchyard_workload::{ChangeKind, Report, fit_terms, fleet_for};

const HEADER: &str = "JobID|JobName|Constraints|Submit|Start|Elapsed|Timelimit|State|NNodes|NCPUS|ReqTRES|AllocTRES|Reservation\n";

/// The constraints of a job with these fields, and the reported changes.
fn terms(constraints: &str, requested: &str, allocated: &str) -> (JobConstraints, Vec<ChangeKind>) {
    let (workload, report) = read_text(&row(constraints, requested, allocated, "")).unwrap();
    (workload.jobs[0].spec.terms.clone(), report.changed.iter().map(|(kind, _)| kind).collect())
}

fn row(constraints: &str, requested: &str, allocated: &str, reservation: &str) -> String {
    let times = "2020-01-01T00:00:00|2020-01-01T00:00:05|00:10:00|01:00:00|COMPLETED";
    format!("{HEADER}7|train|{constraints}|{times}|1|8|{requested}|{allocated}|{reservation}\n")
}

fn names(names: &[std::sync::Arc<str>]) -> Vec<&str> {
    names.iter().map(|name| &**name).collect()
}

#[test]
fn the_requested_gpu_model_is_used() {
    let a100 = "cpu=8,gres/gpu:a100=2,gres/gpu=2";
    let (asked, said) = terms("", a100, a100);
    assert_eq!((names(&asked.gpu_models), said), (vec!["a100"], vec![]));
    // A job that requested any GPU isn't tied to the model that it got.
    assert_eq!(terms("", "cpu=8,gres/gpu=2", a100).0.gpu_models.len(), 0);
    let (given, said) = terms("", "", a100);
    assert_eq!((names(&given.gpu_models), said), (vec!["a100"], vec![ChangeKind::GpuModelGiven]));
    assert_eq!(terms("", "", "cpu=8,gres/gpu:a100=0").0.gpu_models.len(), 0);
}

#[test]
fn constraints_are_found_though_they_hold_separators() {
    for (constraints, expected) in [
        ("ib", vec!["ib"]),
        ("ib&avx", vec!["ib", "avx"]),
        ("ib|opa", vec!["ib|opa"]),
        ("(a|b|c)&d", vec!["a|b|c", "d"]),
    ] {
        let (terms, said) = terms(constraints, "", "");
        assert_eq!(names(&terms.features), expected, "{constraints}");
        assert_eq!(said.contains(&ChangeKind::Repaired), constraints.contains('|'));
    }
    let (terms, said) = terms("[rack1*2&rack2*2]", "", "");
    assert_eq!((terms.features.len(), said), (0, vec![ChangeKind::Constraint]));
}

/// A stray separator, as in `x|y`, can be read in several ways. The earlier rows decide.
#[test]
fn names_in_other_rows_disambiguate_a_row() {
    let header = "JobID|JobName|Cluster|User|Partition|QOS|Constraints|Submit|Start|Elapsed|State|NCPUS\n";
    let row = |id, name, constraint| {
        format!(
            "{id}|{name}|lab|ann|gpu|normal|{constraint}|2020-01-01T00:00:00|2020-01-01T00:00:05|00:10:00|COMPLETED|8\n"
        )
    };
    let rows = [row(1, "a", ""), row(2, "x|y", "ib"), row(3, "a", "ib|opa")];
    let (workload, _) = read_text(&[header, &rows.concat()].concat()).unwrap();
    let read: Vec<_> =
        workload.jobs.iter().map(|job| (&*job.spec.user, names(&job.spec.terms.features))).collect();
    assert_eq!(read, [("ann", vec![]), ("ann", vec!["ib"]), ("ann", vec!["ib|opa"])]);
    assert!(read_text(&[header, &rows[1]].concat()).is_err());
}

#[test]
fn constraints_that_the_cluster_lacks_are_dropped() {
    let asked = row("(ib|opa)&avx", "cpu=8,gres/gpu:A100=2", "", "course");
    let (workload, _) = read_text(&asked).unwrap();
    let fitted = |fleet: &Fleet, site: &Site| {
        let (mut workload, mut report) = (workload.clone(), Report::default());
        fit_terms(&mut workload, fleet, site, &mut report);
        (workload.jobs[0].spec.terms.clone(), report.changes().collect::<Vec<_>>())
    };
    let (terms, said) = fitted(&fleet_for(&workload).build().unwrap(), &Site::default());
    assert_eq!(terms, JobConstraints::default());
    assert_eq!(
        said,
        [
            "1 job: requested GPU model is not in this cluster; any model is allowed (job 7, \"A100\").",
            "1 job: requested feature is not in this cluster; ignored (job 7, \"ib|opa\").",
            "1 job: ran in an advance reservation that the site doesn't define; scheduled without it (job 7, \"course\").",
        ]
    );

    // Constraints that the cluster offers are kept, in the cluster's spelling.
    let node = Resources { cpus: 8, gpus: 2, memory_mib: 0 };
    let class = NodeClass {
        gpu_model: Some("a100".into()),
        features: vec!["opa".into(), "avx".into()],
        ..NodeClass::new("n", 2, node)
    };
    let reservation = AdvanceReservation {
        name: "course".into(),
        start: SimTime::ZERO,
        end: SimTime::MAX,
        nodes: Vec::new(),
        users: Vec::new(),
        accounts: Vec::new(),
    };
    let site = Site { reservations: vec![reservation], ..Site::default() };
    let (terms, said) = fitted(&FleetSpec::of("f", vec![class]).build().unwrap(), &site);
    assert_eq!((names(&terms.gpu_models), names(&terms.features)), (vec!["a100"], vec!["opa", "avx"]));
    assert_eq!((terms.reservation.as_deref(), said.len()), (Some("course"), 0));
}
