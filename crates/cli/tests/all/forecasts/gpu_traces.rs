//! Made-up rows in the published layouts of public GPU traces.

use switchyard_model::Oracle;
use switchyard_traces::{ReadOptions, read};

use crate::common::sentences_with;

/// Each job as `GPUS/CPUS runtime wait`, and the report.
fn jobs(text: &str) -> (Vec<String>, String) {
    let (workload, report) = read("f", text.as_bytes(), &ReadOptions::default()).unwrap();
    let describe = |(index, job): (usize, &switchyard_model::Job)| {
        let (total, runtime) = (job.spec.shape.total(), Oracle::new().runtime(&job.truth).as_secs_f64());
        let wait =
            workload.recorded(index).wait.map_or("-".to_owned(), |wait| wait.as_secs_f64().to_string());
        format!("{}/{} {runtime} {wait}", total.gpus, total.cpus)
    };
    (
        workload.jobs.iter().enumerate().map(describe).collect(),
        report.to_string().split_whitespace().collect::<Vec<_>>().join(" "),
    )
}

#[test]
fn philly_attempts_add_up_and_unfinished_jobs_are_skipped() {
    let attempt = |start: &str, end: &str| {
        format!(
            r#"{{"start_time": "2017-11-01 {start}:00", "end_time": {end}, "detail": [{{"gpus": ["gpu0", "gpu1"]}}, {{"gpus": ["gpu0"]}}]}}"#
        )
    };
    let job = |attempts: &[String]| {
        format!(
            r#"{{"status": "Pass", "jobid": "a", "submitted_time": "2017-11-01 08:00:00", "attempts": [{}]}}"#,
            attempts.join(",")
        )
    };
    let retried =
        [attempt("08:10", r#""2017-11-01 08:20:00""#), attempt("09:00", r#""2017-11-01 10:00:00""#)];
    let log = format!(
        "[\n{},\n{},\n{},\n{}]",
        job(&retried),
        job(&[]),
        job(&[attempt("08:10", "null")]),
        job(&[attempt("08:10", r#""None""#)])
    );
    let (jobs, report) = jobs(&log);
    assert_eq!(jobs, ["3/3 4200 600"]);
    assert!(report.contains("several attempts"), "{report}");
    let error = read("f", log.replace("09:00:00", "later").as_bytes(), &ReadOptions::default())
        .unwrap_err()
        .to_string();
    assert!(error.contains("line 2, start_time"), "{error}");
}

#[test]
fn alibaba_amounts_are_rounded_up_with_a_note() {
    let simulator = "job_id,num_inst,submit_time,num_cpu,num_gpu,gpu_type,duration\n1,1.0,0,4.0,0.25,T4,60\n2,4.0,5,6.5,2.0,T4,90\n";
    let tasks = "j1,worker,2.0,Terminated,100.0,160.0,600.0,29.3,50.0,T4\nj1,ps,1.0,Terminated,101.0,170.0,400.0,2.0,,\nj2,w,1.0,Running,200.0,,100.0,1.0,100.0,T4\n";
    let spot = "job_name,organization,gpu_model,cpu_request,gpu_request,worker_num,submit_time,duration,job_type\n\
        7,13,A10,15,1,16,0,500,Spot\n8,13,A10,4,0.5,1,10,60,HP\n";
    let mut notes = Vec::new();
    for (text, expected) in [
        (simulator, ["1/4 60 -", "2/8 90 -"]),
        (tasks, ["2/12 60 -", "0/4 69 -"]),
        (spot, ["16/240 500 -", "1/4 60 -"]),
    ] {
        for text in [text.to_owned(), format!("\u{feff}{}", text.replace('\n', "\r\n"))] {
            let (jobs, report) = jobs(&text);
            assert_eq!(jobs, expected);
            notes.push(sentences_with(&report, "fractional"));
        }
    }
    notes.dedup();
    insta::assert_snapshot!(notes.join("\n"), @r#"
    2 rows: fractional GPUs and CPUs are rounded up to whole ones (first: line 2, "0.25").
    1 row: fractional GPUs and CPUs are rounded up to whole ones (line 1, "50.0").
    1 row: fractional GPUs and CPUs are rounded up to whole ones (line 3, "0.5").
    "#);
    let (workload, _) = read("f", spot.as_bytes(), &ReadOptions::default()).unwrap();
    let terms = &workload.jobs[0].spec.terms;
    assert_eq!((&*terms.gpu_models[0], terms.qos.as_deref()), ("A10", Some("Spot")));
}

#[test]
fn a_runtime_that_contradicts_the_times_is_corrected_or_refused() {
    let acme = |duration: u32| {
        format!(
            "job_id,user,node_num,gpu_num,cpu_num,type,state,submit_time,start_time,end_time,duration,queue,gpu_time\n\
             a,u1,4,32,480,Other,COMPLETED,2023-06-01 08:00:00+08:00,2023-06-01 08:00:10+08:00,2023-06-01 09:00:10+08:00,{duration},10,1.0\n"
        )
    };
    let [seren, kalos] = [3_600, 3_610].map(|duration| jobs(&acme(duration)));
    assert_eq!([&seren.0[0], &kalos.0[0]], ["32/480 3600 10"; 2]);
    assert!(!seren.1.contains("runtime column"), "{}", seren.1);
    insta::assert_snapshot!(sentences_with(&kalos.1, "runtime column"), @r#"1 row: the runtime column includes the wait; the time from start to end is used instead (line 2, "3610")."#);
    let neither = read("f", acme(1_000).as_bytes(), &ReadOptions::default());
    assert!(neither.is_err_and(|error| error.to_string().contains("contradicts")));
}
