//! Traces as spreadsheets save them, as people type them, and in the columns of public data sets.

use switchyard_model::{FleetSpec, JobId, Resources};
use switchyard_traces::{ReadOptions, WriteFormat, read, write};
use switchyard_workload::{SkipReason, Status, Workload, scale_to};

use crate::common::{error_of, limit_secs, read_text, runtime_secs};

fn jobs(text: &str) -> Workload {
    read_text(text).unwrap_or_else(|error| panic!("{error}\n{text}")).0
}

fn report(text: &str) -> String {
    read_text(text).unwrap().1.to_string()
}

fn as_table(text: &str) -> String {
    let mut table = Vec::new();
    write(&jobs(text), WriteFormat::Csv, &mut table).unwrap();
    String::from_utf8(table).unwrap()
}

#[track_caller]
fn assert_same(text: &str, plain: &str) {
    assert_eq!(as_table(text), as_table(plain), "{text}");
}

#[track_caller]
fn assert_has(said: &str, part: &str) {
    assert!(said.contains(part), "{said}");
}

/// Applies a list of `OLD>NEW` replacements, separated by `&`.
fn changed(text: &str, changes: &str) -> String {
    changes.split('&').map(|change| change.split_once('>').unwrap()).fold(
        text.to_owned(),
        |text, (old, new)| {
            assert_has(&text, old);
            text.replace(old, new)
        },
    )
}

const TABLE: &str =
    "id|submit|runtime|procs|user\n1|2026-01-05T08:00:00|1800|16|ann\n2|2026-01-14T18:00:00|90|1024|max\n";
const DUMP: &str = "JobID|User|Submit|Elapsed|Timelimit|State|NCPUS|AllocTRES\n\
    7|ann|2026-01-05T08:00:00|00:30:00|1-00:00:00|COMPLETED|16|gres/gpu=2,node=1\n\
    7.0||2026-01-05T08:00:00|00:10:00||COMPLETED|16|node=1\n\
    8|max|2026-01-14T18:00:00|13:30:00|18:00:00|FAILED|1024|mem=8G,node=8\n";
const LOG: &str = "; MaxProcs: 2048\n1 0 5 90.5 16 -1 -1 16 3600 -1 1 7 3 -1 -1 -1 -1 -1\n2 60 0 30 1024 -1 -1 -1 60 -1 0 8 3 -1 -1 -1 -1 -1\n";

#[test]
fn separators_numbers_and_dates_make_no_difference() {
    for plain in [TABLE, DUMP] {
        for changes in [
            "|>;",
            "|>,",
            "|>\t",
            "|> | ",
            "\n>\r",
            "\n>|||\n",
            "\n>,,\n",
            "\n>\n|||\n",
            "|16|>|16.0|",
            "|16|>|1.6E+01|",
            "1024>1,024",
            "1024>1.024&|>;",
            "1024>1\u{a0}024",
            "2026-01-05T>2026/01/05 ",
            "2026-01-05T>5 Jan 2026 ",
            "2026-01-05T>05.01.2026 ",
            "2026-01-05T>05/01/2026 &2026-01-14T>14/01/2026 ",
            "2026-01-05T08:00:00>1/5/26 8:00 AM&2026-01-14T18:00:00>1/14/26 6:00 PM",
            "2026-01-05T08:00:00>46027.3333333333&2026-01-14T18:00:00>46036.75",
            "2026-01-05T08:00:00>46027,33333&2026-01-14T18:00:00>46036,75&|>;",
        ] {
            assert_same(&changed(plain, changes), plain);
        }
        // Next to milliseconds, a bare runtime would be in doubt.
        let in_millis = changed(plain, "2026-01-05T08:00:00>1767600000000&2026-01-14T18:00:00>1768413600000");
        assert_same(&in_millis.replace("runtime", "runtime (s)"), plain);
    }
}

#[test]
fn text_around_the_rows_makes_no_difference() {
    for plain in [TABLE, DUMP] {
        let each_line = |make: fn(&str) -> String| plain.lines().map(make).collect::<String>();
        for text in [
            format!("Jobs of 2026|||\n|||\n{plain}Total|||1040\n"),
            format!("$ sacct -P --format=User,JobID,Submit,Elapsed,NCPUS\n{plain}"),
            format!("sep=^\n{}", plain.replace('|', "^")),
            format!("```\n{plain}```\n"),
            format!("{plain}{}", plain.lines().next().unwrap()),
            each_line(|line| format!("\"{}\"\n", line.replace('|', "\",\""))),
            each_line(|line| format!("\"{line}\"\n")),
            each_line(|line| format!("| {} |\n|---|\n", line.replace('|', " | "))),
        ] {
            assert_same(&text, plain);
        }
    }
    assert_has(&report(&format!("{TABLE}Total||1890|1040|\n")), "1 row: totals; skipped (line 4");
    assert_eq!(jobs("user,submit,runtime,procs\nsum,0,1,1\nMax,5,1,1\nTotal,5,2,2\n").jobs.len(), 2);
}

#[test]
fn headers_have_words_units_and_two_rows() {
    for changes in [
        "id|submit|runtime>Job ID|Submit Time (UTC)|Run time [min]&1800>30&|90>|1,5",
        "runtime>DurationHours&1800>0.5&|90>|0.025",
        "user\n>user\n||min|cores|\n&1800>30&|90>|1.5",
        "id|submit|runtime|procs|user>Job|Submit|Run||\nID|time|time|procs|user",
        "id|>||Times (min)|Size|\nid|&1800>30&|90>|1.5",
        "runtime>\"Run\ntime\"&1800>0.5 h&|90>|1m30s",
        "1800>0.020833333&|90>|0.001041667",
        "|>  &T> ",
        "submit>Submit date|Submit time&T>|",
        "->&:>",
        "->&:>&T>",
        "max\n>max|\n\nExported on 1 Feb 2026\n",
        "|>\t&1800>1.800&runtime>elapsed",
        "runtime>Duration (total min)&1800>30&|90>|1.5",
    ] {
        assert_same(&changed(TABLE, changes), TABLE);
    }
    assert_has(&error_of(&changed(TABLE, "runtime>runtime (weeks)")), "no column was recognized as runtime");
    assert_has(&error_of(&changed(TABLE, "procs>cpu_hours")), "no column was recognized as procs");
}

#[test]
fn ambiguous_values_are_rejected_with_a_remedy_that_works() {
    let skipping = ReadOptions { skip_damaged: true, ..ReadOptions::default() };
    for (first, second, remedies) in [
        ("05/01/2026", "06/01/2026", [("dates=day-first", 86_400), ("dates=month-first", 31 * 86_400)]),
        ("46027", "46029", [("dates=serial", 2 * 86_400), ("dates=seconds", 2)]),
        ("1,500", "3,500", [("decimal=point", 2000), ("decimal=comma", 2)]),
    ] {
        let text = format!("submit;runtime;cores\n{first};900;1\n{second};900;1\n");
        let said = read("f", text.as_bytes(), &skipping).unwrap_err().to_string();
        assert_has(&said, &format!("f, line 2, column submit: \"{first}\""));
        for (line, gap) in remedies {
            assert_has(&said, line);
            assert_eq!(jobs(&format!("{line};;\n{text}")).jobs[1].spec.submit.as_micros(), gap * 1_000_000);
        }
    }
    assert_has(
        &error_of("submit,runtime,procs\n13/1/26,9,1\n1/14/26,9,1\n"),
        "mixes day-first and month-first",
    );
}

#[test]
fn standard_names_settle_no_doubt() {
    let plain = |rows: &str| format!("submit_s,runtime,procs\n{rows}\n");
    for (rows, line, otherwise) in [
        ("0,60,1\n5,12.250,1\n9,1.125,1", "decimal=comma", "0,60,1\n5,12250,1\n9,1125,1"),
        ("0,12.125,1", "decimal=comma", "0,12125,1"),
        ("43200,900,1\n43260,900,1", "dates=serial", "2018-04-10,900,1\n2018-06-09,900,1"),
    ] {
        let text = format!("submit,runtime,procs\n{rows}\n").replace(',', "\t");
        assert_has(&error_of(&text), line);
        assert_same(&format!("{line}\n{text}"), &plain(otherwise));
    }
    assert_same("submit;runtime;procs\n0;600;1\n5;5.400;1\n", &plain("0,600,1\n5,5400,1"));
}

#[test]
fn names_of_jobs_are_not_taken_for_numbers() {
    let id = |text| jobs(&format!("id,submit,runtime,procs\n{text},0,9,1\n")).jobs[0].spec.id.0;
    assert_eq!(["123_100", "12e3", "12E3", "1.2E+04", "1e+05"].map(id), [1, 1, 1, 12_000, 100_000]);
    assert_eq!(jobs(&changed(DUMP, "\n8|>\n123_100|")).jobs[1].spec.terms.array.unwrap().index, 100);
}

#[test]
fn a_bare_cpu_or_gpu_may_be_a_load_or_a_model() {
    let text = "submit,runtime,nodes,cpu,gpu\n0,60,2,95,80\n";
    assert_same(text, "submit,runtime,nodes\n0,60,2\n");
    assert_has(&report(text), "procs=cpu");
    assert_same("submit,runtime,cpu,gpu\n0,60,4,3090\n", "submit,runtime,procs\n0,60,4\n");
    assert_same("submit,runtime,cpu,gpu\n0,60,4,2\n", "submit,runtime,procs,gpus\n0,60,4,2\n");
}

#[test]
fn start_and_end_tell_the_unit_of_all_durations() {
    let with = |cells| {
        format!(
            "submit,start,end,runtime,limit,wait,cores\n2026-01-05 08:00,2026-01-05 08:10,2026-01-05 09:10,{cells},4\n"
        )
    };
    for cells in ["60,120,10", "1,2,600", "3600,7200,10", "60,02:00:00,10"] {
        assert_same(&with(cells), &with("1h,2h,10m"));
    }
    assert_has(&report(&with("60,120,10")), "The column limit is read as minutes");
}

#[test]
fn the_last_row_can_disambiguate_the_first() {
    let with = |first: &str, last: &str| jobs(&format!("submit;runtime;procs\n{}{last}", first.repeat(1500)));
    assert_eq!(with("1/2/1970;900;1\n", "1/13/1970;900;1").origin.as_micros(), 86_400_000_000);
    assert_eq!(with("46027;900;1\n", "90000;900;1").origin.as_micros(), 46_027_000_000);
    assert_eq!(runtime_secs(&with("0;1.500;1\n", "0;2,5;1").jobs[0]), 1500);
}

#[test]
fn our_own_tables_read_back() {
    let text = "submit_s,runtime,procs,user,qos\n46027,1.125,1,=1+2,'a\n46028.333333,2,1,''-x,@q\n";
    assert_same(&as_table(text), text);
    assert_eq!(&*jobs(&as_table(text)).jobs[0].spec.user, "=1+2");
}

#[test]
fn an_open_quote_costs_its_own_row_only() {
    let text = "submit,runtime,procs,user\n0,9,1,\"ann\n1,9,1,bob\n2,9,1,\"cyd\"\n3,9,1,\"dan\n4,9,1,eve\n";
    assert_has(&error_of(text), "line 2, field 4 (user): expected a closing quote");
    let (_, report) =
        read("f", text.as_bytes(), &ReadOptions { skip_damaged: true, ..ReadOptions::default() }).unwrap();
    assert_eq!((report.jobs, report.skipped.count(SkipReason::Damaged)), (3, 2));
}

#[test]
fn sizes_add_up_to_the_same_job() {
    for (header, row) in [
        ("procs,gpus,memory_mib", "40,4,8192"),
        ("nodes,procs,gpus,memory_mib", "2,40,2,4096"),
        ("node_num,cpu_num,gpu_num,mem_gb", "2,40,4,8"),
        ("nodes,tasks,cpus_per_task,gpus_total,mem", "2,10,4,4,4G"),
        ("num_nodes,ppn,GPUs per node,Memory (GiB)", "2,20,2,8"),
        ("nodes,num_nodes_alloc,num_cores_alloc,num_gpus_alloc,mem_gb", "[3 4],2,40,4,8"),
        ("nodes,cpus_total,gpus_total,memory_total (GB)", "2,40,4,8"),
        ("nodes,cpus,gpus,Memory (GB per node)", "2,20,2,4"),
        ("nodes,cores,gpu_num,Memory [GiB/node]", "2,40,4,4"),
        ("nodes,CPU(s) per node,gpu_num,mem_gb_per_node", "2,20,4,4"),
        ("nodes,cpus,gpus,Mem (total in GB)", "2,20,2,8"),
        ("tres", "\"cpu=40,gres/gpu=4,mem=8G,node=2\""),
    ] {
        let shape = jobs(&format!("submit,runtime,{header}\n0,9,{row}\n")).jobs[0].spec.shape;
        assert_eq!(shape.total(), Resources { cpus: 40, gpus: 4, memory_mib: 8192 }, "{header}");
    }
}

#[test]
fn named_columns_add_to_those_that_are_found() {
    let options =
        ReadOptions { columns: Some(vec!["runtime=x".into(), "user=".into()]), ..ReadOptions::default() };
    let (workload, _) = read("f", b"job_id,user,submit,x,procs\n51,ann,0,9,1\n", &options).unwrap();
    assert_eq!((workload.jobs[0].spec.id, &*workload.jobs[0].spec.user), (JobId(51), "unknown"));
}

#[test]
fn start_and_end_stand_in_for_runtime_and_wait() {
    let text = "id_job,time_submit,time_start,time_end,timelimit,state,cpus_req\n1,10,70,370,20,6,4\n2,10,0,50,20,4,4\n3,10,0,0,20,0,4\n4,10,70,60,20,3,4\n";
    assert_same(text, "id,submit,wait,runtime,limit,status,procs\n1,10,60,300,1200,timeout,4\n");
    let reasons: Vec<_> = read_text(text).unwrap().1.skipped.iter().map(|(reason, _)| reason).collect();
    assert_eq!(
        reasons,
        [SkipReason::CancelledBeforeStart, SkipReason::NotEnded, SkipReason::NegativeRuntime]
    );
}

#[test]
fn a_spreadsheet_changes_the_durations_and_ids_of_a_dump() {
    for changes in [
        "00:30:00>12:30:00 AM&13:30:00>1:30:00 PM",
        "00:30:00>0.020833333&13:30:00>0.5625&|18:00:00>|0.75",
        "7.0||2026-01-05T08:00>7||2026-01-05T08:05",
        "7.0|>7,1|&|>;",
        "\n7|>\n7.0|&\n8|>\n8.0|",
        "COMPLETED>Completed&1024>1K",
    ] {
        assert_same(&changed(DUMP, changes), DUMP);
    }
    let sorted =
        format!("{DUMP}7||2026-01-05T08:05:00|00:10:00||COMPLETED|16|\n8.1|||||||\n9.batch|||||||\n");
    let skipped = read_text(&sorted).unwrap().1.skipped;
    assert_eq!([SkipReason::Step, SkipReason::StepWithoutJob].map(|reason| skipped.count(reason)), [3, 1]);
    let short = jobs(
        "JobID,Submit,Start,End,Elapsed,Timelimit,NCPUS\n1,1/14/26 8:00,1/14/26 8:00,1/14/26 9:30,1:30,2:00,1\n",
    );
    assert_eq!((runtime_secs(&short.jobs[0]), limit_secs(&short.jobs[0])), (5400, 7200));
}

#[test]
fn a_dump_with_few_or_old_columns_is_read() {
    let (start, end) = ("2026-01-05T08:00:00", "2026-01-05T09:00:00");
    let few = format!(
        "JobID|Submit|Start|End|ReqCPUS|ReqNodes|ReqGRES\n1|{start}|{start}|{end}|8|2|gpu:k80:3\n2|{start}|Unknown|Unknown|8|2|\n"
    );
    let old = format!(
        "1|1|c|p|a|g|5|u|6|{start}|{start}|{start}|{end}|01:00:00|0:0|FAILED|2|8|8|0n|gpu:3|cpu=8|02:00:00|n[1-2]|x\n"
    );
    for (workload, status) in [(jobs(&few), Status::Unknown), (jobs(&old), Status::Failed)] {
        let [job] = &workload.jobs[..] else { panic!("one job has ended") };
        assert_eq!(
            (runtime_secs(job), job.spec.shape.total().gpus, workload.recorded(0).status),
            (3600, 6, status)
        );
    }
}

#[test]
fn both_parts_of_a_resized_job_count() {
    let workload = jobs(&changed(DUMP, "0|COMPLETED>0|RESIZING&\n8|>\n7|"));
    assert_eq!(workload.jobs.iter().map(runtime_secs).collect::<Vec<_>>(), [1800, 48_600]);
    assert_eq!(workload.jobs[1].spec.terms.after[0].job, workload.jobs[0].spec.id);
}

#[test]
fn columns_of_fixed_width_are_read_unless_a_value_is_cut_off() {
    let padded = |line: &str| line.split('|').map(|cell| format!("{cell:>19} ")).collect::<String>() + "\n";
    let fixed = |text: &str| {
        text.replacen('\n', &format!("\n{}\n", ["-------------------"; 8].join("|")), 1)
            .lines()
            .map(padded)
            .collect::<String>()
    };
    assert_same(&fixed(&changed(DUMP, "COMPLETED>COMPLETE+&7.0>7.bat+")), DUMP);
    assert_has(
        &error_of(&fixed(&changed(DUMP, "mem=8G,node=8>billing=1+"))),
        "line 5, column AllocTRES: \"billing=1+\" was truncated",
    );
    assert_has(&report(&fixed(&changed(DUMP, "max>maxim+"))), "name truncated by sacct");
}

#[test]
fn a_log_may_have_been_in_a_spreadsheet() {
    for changes in [
        " >,",
        " >\t&3600>3,600",
        "90.5>90,5",
        "\n>\r",
        "; Max>Our log\n; Max",
        " >;&90.5>90,5&3600>3.600&;;MaxProcs:;2048>\"; MaxProcs: 2048\";;;",
        " >;&\n>\n;&;;Max>\";\";Max",
    ] {
        assert_same(&changed(LOG, changes), LOG);
        assert_eq!(jobs(&changed(LOG, changes)).declared_procs, Some(2048), "{changes}");
    }
    assert_same(&changed(LOG, " >\t&90.5>9.051"), &changed(LOG, "90.5>9051"));
    assert_has(&error_of(&changed(LOG, "90.5>9x")), "line 2, field 4");
    assert_has(
        &error_of(&changed(LOG, "; MaxProcs: 2048>a b c d e f g h i j k l m n o p q r& >,")),
        "the columns of this table are not recognized",
    );
}

#[test]
fn metacentrums_queue_is_the_partition() {
    let workload = jobs(&changed(LOG, "; MaxProcs: 2048\n>&\n> {4,4,5} q_2h 2:ppn=8\n"));
    assert_eq!(
        (workload.jobs[0].spec.terms.partition.as_deref(), workload.declared_procs),
        (Some("q_2h"), Some(1040))
    );
}

#[test]
fn other_kinds_of_file_are_named() {
    for (text, kind) in [
        ("PK\x03\x04\0xl/workbook.xml", "an Excel workbook (xlsx); save the sheet"),
        ("PK\x03\x04\0vnd.oasis.opendocument.spreadsheet", "an OpenDocument"),
        ("PAR1\x15\0", "a Parquet file"),
        ("SQLite format 3\0", "an SQLite database"),
        ("%PDF-1.7\n", "a PDF"),
        ("01/05/2026 08:00:00;E;7.head;user=ann qtime=1 start=2 end=3\n", "a PBS or Torque accounting log"),
        ("\"JOB_FINISH\" \"10.1\" 1767600000 7\n", "an LSF accounting log"),
        (&format!("# Version: 8\nall.q:n1{}\n", ":0".repeat(43)), "a Grid Engine (SGE) accounting file"),
        ("{\"a\": 1}\n{\"a\": 2}\n", "JSON Lines"),
        ("[{\"a\": 1}]", "a JSON array"),
        ("{\"jobs\": [{\"a\": 1}]}", "JSON, but not sacct"),
        ("{\"jobs\": [{\"subtime\": 0, \"req_ops\": 5}]}", "an IRMaSim workload"),
        ("{\"partitions\": [{\"name\": \"a\"}]}", "a site file"),
        ("ClusterName=a\nNodeName=n[1-2] CPUs=4\n", "a slurm.conf file"),
        ("   7  COMPLETED 2026-01-05T08:00:00 00:10:00 4\n", "sacct or squeue output without a header"),
    ] {
        assert_has(&error_of(text), &format!("test is {kind}"));
    }
}

#[test]
fn gpu_jobs_keep_their_share_of_the_gpus() {
    for cpus in [4, 400] {
        let workload = jobs(&format!("submit,runtime,gpus,cpus\n0,9,4,{cpus}\n900,9,32,32\n"));
        let (scaled, _) = scale_to(&workload, &FleetSpec::yard().build().unwrap());
        assert_eq!(scaled.jobs.iter().map(|job| job.spec.shape.total().gpus).collect::<Vec<_>>(), [32, 256]);
    }
}
