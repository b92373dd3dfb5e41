//! Units that a table doesn't state: those that its other columns show, and those that can't be right.

use switchyard_model::Oracle;
use switchyard_traces::{ReadOptions, read};
use switchyard_workload::Workload;

fn read_with(text: &str, columns: &[&str]) -> (Workload, String) {
    let columns = (!columns.is_empty()).then(|| columns.iter().map(|&item| item.to_owned()).collect());
    let (workload, report) =
        read("f", text.as_bytes(), &ReadOptions { columns, ..ReadOptions::default() }).unwrap();
    (workload, report.to_string())
}

/// The runtime and the limit of the first job, and the report.
fn first(text: &str) -> (String, String) {
    let (workload, report) = read_with(text, &[]);
    let job = &workload.jobs[0];
    (format!("{} {}", Oracle::new().runtime(&job.truth).as_secs_f64(), job.spec.limit.as_secs_f64()), report)
}

#[test]
fn millicores_are_rounded_up_to_whole_cpus() {
    let (workload, _) = read_with("submit,runtime,cpus\n0,60,500m\n0,60,4000m\n0,60,4001m\n", &[]);
    let cpus: Vec<u32> = workload.jobs.iter().map(|job| job.spec.shape.total().cpus).collect();
    assert_eq!(cpus, [1, 4, 5]);
}

#[test]
fn an_unused_start_and_end_show_the_unit() {
    let dates =
        "2026-03-10 08:00:00.000000+0100,2026-03-10 08:00:00.000000+0100,2026-03-10 09:00:00.000000+0100";
    for times in [dates, "1773126000,1773126000,1773129600", "1773126000000,1773126000000,1773129600000"] {
        for lengths in
            ["3600,7200", "60,120", "3600000,7200000", "3600000000,7200000000", "3600000000000,7200"]
        {
            let (found, report) = first(&format!(
                "submit_time,start_time,end_time,run_time,time_limit,gpus\n{times},{lengths},1\n"
            ));
            assert_eq!(found, "3600 7200", "{times},{lengths}");
            assert!(!report.contains("Warning"), "{report}");
        }
    }
}

#[test]
fn durations_follow_submit_times_in_milliseconds() {
    assert_eq!(first("submit,runtime,limit,gpus\n1773126000000,60000,7200000,1\n").0, "60 7200");
    assert_eq!(first("submit,runtime_s,limit_s,gpus\n1773126000000,61,864000,1\n").0, "61 864000");
    assert_eq!(first("submit,runtime,limit,gpus\n0,PT60.125S,PT2M,1\n").0, "60.125 120");
}

#[test]
fn implausible_values_without_a_unit_are_refused() {
    for (text, doubt) in [
        ("submit,runtime,gpus\n0,3600000000,1\n", "1 job ran for over a year"),
        ("submit,runtime,gpus\n0,3600000,1\n1,1800000,1\n2,7200000,1\n", "3 jobs ran for over two weeks"),
        ("submit,runtime,gpus\n0,0.25,1\n900,0.5,1\n", "2 jobs ran for only seconds"),
        ("submit,runtime,gpus\n0,1,1\n30000,2,1\n", "2 jobs ran for only seconds"),
        ("submit,runtime,gpus\n0,3600000,1\n1,600000,1\n", "1 job ran for over two weeks"),
        ("submit,runtime,limit,gpus\n0,3600,7200000,1\n", "1 job had a time limit of months"),
        ("submit,runtime,wait,gpus\n0,60,90000000,1\n", "1 job waited for over two years"),
        ("submit,runtime,gpus\n0,60,1\n3600000000,60,1\n", "1 job arrived over 25 years after"),
        ("submit,runtime,gpus\n1773126000000,60500,1\n", "finer than seconds"),
        ("submit,runtime,gpus,start,end\n0,600000,1,0,600\n", "contradicts the start and end"),
    ] {
        let said = read("f", text.as_bytes(), &ReadOptions::default()).map(|(_, report)| report.to_string());
        assert!(said.as_ref().is_err_and(|error| error.to_string().contains(doubt)), "{text}{said:?}");
    }
    let memory = first("submit,runtime,gpus,memory_mib\n0,60,1,17179869184\n").1;
    assert!(memory.contains("Warning: 1 job requested over 8 TiB"), "its name states the unit: {memory}");
    let swf = first("1 0 0 3600000000 1 -1 -1 1 -1 -1 1 1 1 1 1 1 -1 -1\n").1;
    assert!(swf.contains("Warning: 1 job ran for over a year"), "its format states the unit: {swf}");
    assert!(!first("submit,runtime,gpus\n0,4665600,16384\n").1.contains("Warning"), "54 days of training");
}

#[test]
fn numeric_tres_ids_are_gpus_in_supercloud_or_when_named() {
    let gpus = |last: &str, columns: &[&str]| {
        let header = format!("id_job,kill_requid,nodelist,time_submit,time_start,time_end,tres_alloc,{last}");
        let (workload, report) =
            read_with(&format!("{header}\n1,0,a,10,70,370,\"1=40,4=2,1002=4,1003=6\",x\n"), columns);
        (workload.jobs[0].spec.shape.parts().1.gpus, report.contains("--columns gpu_tres=ID"))
    };
    assert_eq!(gpus("job_type", &[]), (2, false));
    assert_eq!(gpus("other", &[]), (0, true));
    assert_eq!(gpus("other", &["gpu_tres=1002+1003"]), (5, false));
}
