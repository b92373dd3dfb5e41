//! One service on two nodes, next to one long job.

use switchyard_model::Service;

use super::*;

/// The service needs one node until noon, and both from noon until it ends at 14:00. A job of 13 hours arrives at 1:00.
fn shared(policy: &str, fields: &str) -> Study {
    let mut cluster = plain(2);
    (cluster.policy, cluster.price) = (Policy::named(policy).unwrap(), "2".parse().ok());
    let service = format!("chat:gpus=8,min=1,max=2,load=30min,until=14h,demand=0h:1/12h:2,{fields}");
    cluster.conditions.services = vec![service.parse::<Service>().unwrap()];
    let text = "submit,runtime,limit,nodes,cpus,gpus\n0,46800,46800,1,1,8\n";
    let mut workload = read("jobs.csv", text.as_bytes(), &ReadOptions::default()).unwrap().0;
    Arc::make_mut(&mut workload.jobs[0].spec).submit = SimTime::from_secs(3_600);
    Study::new(cluster, Jobs::PerSeed(vec![Arc::new(workload)]), vec![0])
}

fn values(answer: &Answer, metric: Metric) -> [f64; 2] {
    answer
        .bars
        .iter()
        .find(|bar| bar.metric == metric)
        .unwrap()
        .values
        .map(|value| (value * 10.0).round() / 10.0)
}

/// The job runs from 1:00 until it is evicted at noon: 11 hours on 8 GPUs. The second replica is then missing while it loads,
/// which is half an hour of 16 replica-hours of demand. The job starts for the last time at 14:00 on both sides.
#[test]
fn sharing_lends_gpus_in_the_morning_and_falls_short_at_noon() {
    let answer = ask(&shared("kai", ""), "split=fixed");
    assert_eq!(answer.labels, ["Shared", "Fixed split"]);
    assert_eq!(values(&answer, Metric::GainedByTraining), [88.0, 0.0]);
    assert_eq!(values(&answer, Metric::LostByTraining), [88.0, 0.0]);
    assert_eq!(values(&answer, Metric::MinutesShort), [30.0, 0.0]);
    insta::assert_snapshot!(answer.headline, @"With sharing instead of a fixed split, the mean wait drops from 13 h to 2 h, and 96.87% of demand is served instead of 100%.");
}

/// A minute short of 960 replica-minutes serves 99.896%, so the search needs the whole load time.
#[test]
fn the_latest_scale_up_is_the_time_to_load_the_model() {
    let study = shared("kai", "");
    let answer = ask(&study, "early=best");
    insta::assert_snapshot!(answer.headline, @"Scale up 30 min early to serve 99.9% of demand.");
    assert_eq!(answer.change.as_deref(), Some("early=30min"));
    assert!(ask(&study, "early=29min").bars[0].values[1] < 0.999);
    insta::assert_snapshot!(ask(&shared("kai", "load=0"), "early=best").headline, @"There is no need to scale up early to serve 99.9% of demand.");
}

/// Without evictions, the replica must be submitted before the job is, which is 11 hours early.
#[test]
fn a_scheduler_that_never_evicts_must_be_asked_before_the_job_starts() {
    let answer = ask(&shared("easy", ""), "early=best");
    let curve = answer.curve.unwrap();
    let hours = curve.points[curve.chosen.unwrap()].setting / 3_600.0;
    assert!((11.0..=11.0 * 1.02).contains(&hours), "{hours}");
    assert!(answer.notes.iter().any(|note| note.contains("never evicts")), "{:?}", answer.notes);
}

#[test]
fn a_search_that_finds_nothing_says_why() {
    let why = |study: &Study| {
        let answer = ask(study, "early=best");
        assert_eq!(
            (answer.finding(), &answer.change),
            ("No scale-up is early enough to serve 99.9% of demand.", &None)
        );
        answer.bottleneck.unwrap()
    };
    assert_eq!(
        why(&shared("kai", "max=1")),
        "At its peak, chat needs 2 replicas, but its max is 1. Raise max."
    );
    let too_large = shared("kai", "max=3,peak=3");
    assert_eq!(
        why(&too_large),
        "The services need 24 GPUs at their maximum, but the cluster has 16 GPUs. Add nodes."
    );
    assert!(try_to_ask(&too_large, "split=fixed").unwrap_err().starts_with("a fixed split is impossible"));
    let mut failing = shared("kai", "min=2,demand=0h:2");
    let reliability = &mut failing.cluster.conditions.reliability;
    (reliability.failure_rate, reliability.repair) = (5_000.0, Repair::Fixed(minutes(10)));
    (reliability.checkpoint, reliability.checkpoint_write) = (Some(minutes(10)), minutes(1));
    assert!(why(&failing).starts_with("Node failures are the cause: without them, 100%"));
}

#[test]
fn the_questions_need_a_service_and_keep_their_spelling() {
    for text in ["split=fixed", "early=best", "early=45min"] {
        let question: Question = text.parse().unwrap();
        assert_eq!((question.to_string(), question.for_link().parse()), (text.to_owned(), Ok(question)));
        assert!(try_to_ask(&batch(plain(2), 1, 1), text).unwrap_err().contains("needs an inference service"));
    }
    assert!(["split=half", "early=soon", "early=8d"].iter().all(|text| text.parse::<Question>().is_err()));
}
