//! Tables from PBS, LSF, Grid Engine, HTCondor and operating systems courses, and the advice for those that are refused.

use switchyard_model::{Job, Oracle};
use switchyard_traces::{ReadOptions, read};
use switchyard_workload::{SkipReason, Workload, fleet_for};

use crate::common::{error_of, limit_secs, read_text};

/// Each job as `ID SUBMIT RUNTIME PARTSxCPUS+GPUS`.
fn summary(workload: &Workload) -> Vec<String> {
    let line = |job: &Job| {
        let (parts, each) = job.spec.shape.parts();
        let (submit, runtime) =
            (job.spec.submit.as_secs_f64(), Oracle::new().runtime(&job.truth).as_secs_f64());
        format!("{} {submit} {runtime} {parts}x{}+{}", job.spec.id.0, each.cpus, each.gpus)
    };
    workload.jobs.iter().map(line).collect()
}

fn jobs(text: &str) -> Vec<String> {
    summary(&read_text(text).unwrap_or_else(|error| panic!("{text}{error}")).0)
}

fn jobs_with(text: &str, columns: &str) -> Vec<String> {
    let columns = Some(columns.split(',').map(str::to_owned).collect());
    summary(&read("test", text.as_bytes(), &ReadOptions { columns, ..ReadOptions::default() }).unwrap().0)
}

fn limits(text: &str) -> Vec<u64> {
    read_text(text).unwrap().0.jobs.iter().map(limit_secs).collect()
}

#[track_caller]
fn assert_reports(text: &str, part: &str) {
    let report = read_text(text).unwrap().1.to_string();
    assert!(report.contains(part), "{report}");
}

const TIMES: &str = "2026-03-10 08:00:00,2026-03-10 08:30:00,2026-03-10 10:00:00";

#[test]
fn qhist_has_hours_and_select_statements() {
    for (names, values) in [("Resources", "2:ncpus=64:ngpus=4"), ("Nodes,NCPUs,NGPUs", "2,128,8")] {
        let text = format!(
            "Job ID,User,Queue,Job Submit,Job Start,Job End,Walltime,Elapsed,{names}\n101.head,ann,gpu,{TIMES},12.0,1.5,{values}\n"
        );
        assert_eq!(jobs(&text), ["1 0 5400 2x64+4"]);
        assert_eq!(jobs_with(&text, "submit=Job Submit"), ["1 0 5400 2x64+4"]);
        assert_eq!(limits(&text), [43_200]);
    }
    let verbose =
        format!("Job ID,Queued,Started at,Ended at,Used nodes,Used CPUs,GPUs allocated\n7,{TIMES},2,128,8\n");
    assert_eq!(jobs(&verbose), ["7 0 5400 2x64+4"]);
    let like_sacct = format!("JobID,Queue,Submit,Start,End,Nodes,NCPUS,NGPUs\n7,gpu,{TIMES},2,128,8\n");
    assert_eq!(jobs(&like_sacct), ["7 0 5400 2x64+4"]);
}

#[test]
fn pbs_requests_are_added_up() {
    for (request, size) in [
        ("2:ppn=8:gpus=2", "2x8+2"),
        ("n1:ppn=4+n2:ppn=4", "2x4+0"),
        ("select=1:ncpus=8:ngpus=2+3:ncpus=8:ngpus=2:mem=1gb", "4x8+2"),
        ("\"nodes=2:ppn=8,walltime=01:00:00\"", "2x8+0"),
        ("\"ncpus=3,mem=16gb\"", "3x1+0"),
    ] {
        assert_eq!(jobs(&format!("submit,runtime,nodes\n0,60,{request}\n")), [format!("1 0 60 {size}")]);
    }
}

#[test]
fn a_schedulers_export_has_total_cpus() {
    let export = |cpus| {
        format!("job_id,cpus,nodes,nodelist,submit_time,start_time,end_time\n1,{cpus},\"n1,n2\",{TIMES}\n")
    };
    assert_eq!(jobs(&export("32,2")), ["1 0 5400 2x16+0"]);
    assert_eq!(jobs(&export("32,2").to_uppercase()), ["1 0 5400 2x16+0"]);
    assert_reports(&export(",2"), "takes whole nodes");
    assert_eq!(jobs(&export("1,2")), ["1 0 5400 2x1+0"], "fewer CPUs than nodes can't be a total");
    assert_eq!(jobs(&export("32,2").replace("cpus", "cpus_per_node")), ["1 0 5400 2x32+0"]);

    let typed = "submit,runtime,nodes,cpus\n0,60,1,32\n0,60,4,128\n";
    assert!(read_text(typed).unwrap_err().to_string().contains("\"cpus_per_node\" or \"cpus_total\""));
    assert_eq!(jobs(&typed.replace("cpus", "cpus_per_node"))[1], "2 0 60 4x128+0");
    assert_eq!(jobs(&typed.replace("cpus", "cpus_total"))[1], "2 0 60 4x32+0");
    assert!(
        read_text("submit,runtime,nodes,cores\n0,60,4,2\n").is_err(),
        "2 cores can't be a total for 4 nodes"
    );
}

#[test]
fn limits_are_checked_against_runtimes() {
    for limit in ["12", "720", "12:00"] {
        assert_eq!(
            limits(&format!("submit_ts,start_ts,end_ts,ncpus,walltime\n{TIMES},8,{limit}\n")),
            [43_200]
        );
    }
    let standard = "submit,runtime,limit,cpus\n0,5400,12,1\n";
    assert!(read_text(standard).unwrap_err().to_string().contains("\"limit (h)\""));
    assert_eq!(limits(&standard.replace("limit", "limit_hours")), [43_200]);
    let short = "Job Submit,Job End,NCPUs,Elapsed\n2026-03-10 08:00:00,2026-03-10 12:00:00,8,200\n";
    assert!(read_text(short).unwrap_err().to_string().contains("\"Elapsed (min)\""));
}

#[test]
fn lsf_has_no_years() {
    let text = "JOBID|STAT|SUBMIT_TIME|START_TIME|FINISH_TIME|RUN_TIME|SLOTS\n\
        101|DONE|Dec 31 23:00|Dec 31 23:10|Jan  1 00:10 L|3600 second(s)|8\n\
        102|EXIT|Jan  1 08:05|Jan  1 09:10|Jan  1 09:40|1800 second(s)|1\n\
        103|RUN|Jan  1 08:06|Jan  1 09:10|Jan  1 19:10 L|100 second(s)|1\n\
        104|PEND|Jan  1 08:07|-|-|0 second(s)|1\n";
    for text in [text, &text.replace('|', " ")] {
        let (workload, report) = read_text(text).unwrap();
        assert_eq!(summary(&workload), ["101 0 3600 8x1+0", "102 32700 1800 1x1+0", "103 32760 100 1x1+0"]);
        assert_eq!((workload.unix_start, report.skipped.count(SkipReason::NotEnded)), (None, 1));
    }
    assert_reports(text, "dates without a year");
    let dated = read_text(&format!("year=2025\n{text}")).unwrap().0;
    assert_eq!((dated.origin.as_secs_f64() as u64, dated.unix_start), (1_767_222_000, Some(0)));
    let options = ReadOptions { keep_running: false, ..ReadOptions::default() };
    assert_eq!(read("test", text.as_bytes(), &options).unwrap().0.jobs.len(), 2);
}

#[test]
fn dates_without_a_year_keep_their_distances() {
    let table = |dates: &[&str]| format!("submit,runtime,cpus\n{},600,1\n", dates.join(",600,1\n"));
    for (dates, days) in [
        (&["02/28-08:00:00", "03/01-08:00:00"][..], 1),
        (&["02-28T08:00", "02-29T08:00", "03-01T08:00"], 2),
        (&["30/11 08:00", "1/2 08:00"], 63),
        (&["1 Jan 08:00", "1 May 08:00", "1 Aug 08:00"], 212),
    ] {
        let last = jobs(&table(dates)).pop().unwrap();
        assert_eq!(last, format!("{} {} 600 1x1+0", dates.len(), days * 86_400));
    }
    let months: Vec<String> = (1..=12).map(|month| format!("{month}/20 08:00")).collect();
    let whole_year = table(&months.iter().map(String::as_str).collect::<Vec<_>>());
    assert!(error_of(&whole_year).contains("has no year"));
    assert_eq!(jobs(&format!("year=2026\n{whole_year}")).len(), 12);
}

#[test]
fn the_exports_that_refusals_suggest_are_read() {
    for (pasted, advice, exported) in [
        (
            "JOBID USER STAT QUEUE FROM_HOST EXEC_HOST JOB_NAME SUBMIT_TIME\n1 ann DONE q h n1 md Mar  9 08:00\n",
            "bjobs -a -u all -o",
            "JOBID,USER,STAT,QUEUE,SUBMIT_TIME,START_TIME,FINISH_TIME,NALLOC_SLOT\n1,a,DONE,q,Mar  9 08:00,Mar  9 08:10,Mar  9 09:10 L,4\n",
        ),
        (
            " ID  OWNER  SUBMITTED  RUN_TIME  ST COMPLETED  CMD\n 1.0 ann 3/9  08:00 0+01:00:00 C 3/9  09:10 x\n",
            "condor_history -af:h",
            "ClusterId Owner QDate JobCurrentStartDate CompletionDate RequestCpus RequestGpus RequestMemory\n\
             1 ann 1773129600 1773129700 1773133300 4 undefined 2048\n2 ann 1773129600 undefined 0 4 1 2048\n",
        ),
        (
            "=====\nqname        all.q\njobnumber    1\n",
            "qacct -j",
            "qsub_time,start_time,end_time,slots\nMon Mar  9 08:00:00 2026,Mon Mar  9 08:10:00 2026,Mon Mar  9 09:10:00 2026,4\n",
        ),
        (
            "Job id  Name  User  Time Use S Queue\n1.head  md  ann  00:10:00 F workq\n",
            "qstat -fx",
            "ctime,stime,resources_used.walltime,Resource_List.ncpus\nMon Mar  9 08:00:00 2026,Mon Mar  9 08:10:00 2026,01:00:00,4\n",
        ),
    ] {
        assert!(error_of(pasted).contains(advice), "{}", error_of(pasted));
        assert_eq!(jobs(exported), ["1 0 3600 4x1+0"]);
    }
}

#[test]
fn only_slurm_users_are_told_to_run_sacct() {
    for text in [
        "Job ID,User,Queue,Job End,NCPUs,Elapsed\n1,a,q,5,8,1.5\n",
        "JOBID|STAT|MEM\n1|DONE|3\n",
        "a|b|c\n1|2|3\n",
    ] {
        let said = error_of(text);
        assert!(said.contains("rename") && !said.contains("sacct"), "{said}");
    }
    assert!(error_of("JobID|User|Elapsed|NCPUS\n1|a|00:01:00|2\n").contains("export the file with sacct"));
}

#[test]
fn a_constant_stands_in_for_a_missing_column() {
    assert_eq!(jobs_with("submit,runtime\n0,60\n", "procs=1"), ["1 0 60 1x1+0"]);
    assert_eq!(jobs_with("runtime,cpus\n60,2\n", "submit=0"), ["1 0 60 2x1+0"]);
    assert_eq!(jobs_with("0,1,2\n5,60,3\n", "submit=0,runtime=1,procs=2"), ["1 0 60 3x1+0"]);
}

#[test]
fn a_textbooks_processes_share_one_cpu() {
    for text in [
        "pid,arrive,burst,priority\n2,0,8,2\n1,1,4,1\n",
        "| Process | Arrival Time | Burst Time |\n|---|:-:|--:|\n| P2 | 0 | 8 |\n| P1 | 1 | 4 |\n",
        "Process  Arrival Time  Burst Time\nP2       0             8\nP1       1             4\n",
        "Process ID Arrival Time CPU Burst Time\nP2 0 8\nP1 1 4\n",
        "Process\tArrival Time\tBurst Time\nP2\t0\t\t8\nP1\t1\t\t4\n",
        "PID AT BT CT TAT WT\n2 0 8 8 8 0\n1 1 4 12 11 7\n",
        "Job;Arrival Time (AT);Service Time\n2;0;8\n1;1;4\n",
        "pid,arrival_time,burst_time,start_time,completion_time\n2,0,8,0,12\n1,1,4,2,8\n",
    ] {
        assert_eq!(jobs(text), ["2 0 8 1x1+0", "1 1 4 1x1+0"], "{text}");
        assert_eq!(fleet_for(&read_text(text).unwrap().0).build().unwrap().capacity().cpus, 1);
    }
    assert_eq!(jobs("Process,Burst Time\nP1,24\nP2,3\n"), ["1 0 24 1x1+0", "2 0 3 1x1+0"]);
    assert_eq!(jobs("pid,arrival (ms),burst (ms),cores\n1,0,24,2\n"), ["1 0 0.024 2x1+0"]);
    for (text, advice) in [
        ("P1 0 5\nP2 1 3\n", "pid,arrival,burst"),
        ("Process P1 P2\nArrival 0 1\nBurst 5 3\n", "transpose it"),
        ("pid,enters,burst\n1,4,5\n", "not recognized"),
        ("arrival,duration,gpu_demand\n0,60,8\n", "recognized as procs"),
    ] {
        assert!(error_of(text).contains(advice), "{}", error_of(text));
    }
}

#[test]
fn a_duration_with_a_unit_keeps_it_in_any_column() {
    let table = "submit,runtime_ms,limit_minutes,cpus\nPT0S,PT60S,PT3600S,1\n26:00:00,PT60S,01:00:00,1\n";
    assert_eq!(jobs(table), ["1 0 60 1x1+0", "2 93600 60 1x1+0"]);
    assert_eq!(limits(table), [3600, 3600]);
    for names in ["Elapsed,Timelimit", "ElapsedRaw,TimelimitRaw"] {
        let dump =
            format!("JobID,Submit,{names},NCPUS,State\n1,2026-03-08T06:30:00,PT600S,PT3600S,1,COMPLETED\n");
        assert_eq!((jobs(&dump), limits(&dump)), (vec!["1 0 600 1x1+0".to_owned()], vec![3600]));
    }
}

#[test]
fn slurms_columns_mean_the_same_without_job_ids() {
    let times = TIMES.replace(' ', "T").replace(',', "|");
    for (names, values, gpus, gib) in [
        ("ReqCPUS|ReqMem|ReqGRES", "1|16Gn|gpu:2", 2, 16),
        ("NNodes|ReqCPUS|ReqMem|ReqGRES", "2|8|2Gc|gpu:v100:4", 8, 16),
        ("NNodes|NCPUS|ReqMem|AllocGRES", "2|8|48Gn|gpu:4", 4, 96),
        ("NNodes|AllocCPUS|ReqMem|ReqGRES", "2|8|4G|mic:1", 0, 4),
        ("AllocTRES", "cpu=8,gres/gpu=2,mem=4G,node=1", 2, 4),
    ] {
        let shape = |name: &str, id: &str| {
            read_text(&format!("{name}Submit|Start|End|{names}\n{id}{times}|{values}\n")).unwrap().0.jobs[0]
                .spec
                .shape
        };
        assert_eq!(shape("", ""), shape("JobID|", "7|"), "{names}");
        assert_eq!((shape("", "").total().gpus, shape("", "").total().memory_mib), (gpus, gib * 1024));
    }
    assert_eq!(jobs(&format!("Submit|Start|End|User|NCPUS\n{times}|ann|4\n{times}||4\n")).len(), 1);
    assert_eq!(jobs(&format!("Submit|Start|End|User|NCPUS\n{times}||2\n{times}||4\n")).len(), 2);
}

#[test]
fn prompts_around_pasted_output_are_not_rows() {
    let times = TIMES.replace(' ', "T").replace(',', "|");
    for prompt in ["[ann@login ~]$", "(base) ann@login:~/runs$", "root@head:~#", "-bash-4.2$", "$"] {
        for (name, first, second) in [("JobID", "7", "8"), ("User", "ann@lab", "host@lab$")] {
            let output = |id| format!("{prompt} sacct -P\n{name}|Submit|Start|End|NCPUS\n{id}|{times}|4\n");
            let paste = format!("{}{}{prompt} \n", output(first), output(second));
            assert_eq!(jobs(&paste).len(), 2, "{paste}");
        }
    }
}
