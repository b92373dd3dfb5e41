//! Handwritten sacct dumps that cover each skip reason, remark and error.

use switchyard_model::{Job, Resources, Shape, SimTime};
use switchyard_traces::{ReadOptions, read};
use switchyard_workload::{ChangeKind, Format, SkipReason, Workload};

use crate::common::{error_of, limit_secs, read_text, runtime_secs};

const HEADER: &str = "JobID|JobIDRaw|Cluster|User|Account|State|Submit|Start|Elapsed|Timelimit|NNodes|NCPUS|ReqMem|AllocTRES|NodeList|JobName\n";
const GOOD: &str = "100|100|c|ann|bio|COMPLETED|2020-01-01T00:00:00|2020-01-01T00:00:05|00:10:00|01:00:00|2|16|4000Mn|cpu=16,mem=8000M,node=2|n[1-2]|job\n";

/// A valid row with the named fields replaced.
fn row(changes: &[(&str, &str)]) -> String {
    let names: Vec<_> = HEADER.trim().split('|').collect();
    let mut fields: Vec<_> = GOOD.trim().split('|').collect();
    for (name, value) in [("JobID", "200"), ("JobIDRaw", "200")].iter().chain(changes) {
        fields[names.iter().position(|known| known == name).unwrap()] = value;
    }
    fields.join("|") + "\n"
}

fn dump(changes: &[(&str, &str)]) -> String {
    [HEADER, GOOD, &row(changes)].concat()
}

fn skips(changes: &[(&str, &str)], reason: SkipReason) {
    let (workload, report) = read_text(&dump(changes)).unwrap();
    assert_eq!(report.skipped.iter().map(|(reason, _)| reason).collect::<Vec<_>>(), [reason], "{changes:?}");
    assert_eq!(workload.jobs.len(), 1, "{changes:?}");
}

fn remarks(changes: &[(&str, &str)], kinds: &[ChangeKind]) -> Job {
    let (workload, report) = read_text(&dump(changes)).unwrap();
    assert_eq!(report.changed.iter().map(|(kind, _)| kind).collect::<Vec<_>>(), kinds, "{changes:?}");
    workload.jobs.last().unwrap().clone()
}

fn columns(names: &str) -> ReadOptions {
    ReadOptions { columns: Some(names.split(',').map(str::to_owned).collect()), ..ReadOptions::default() }
}

fn ids(workload: &Workload) -> Vec<u64> {
    workload.jobs.iter().map(|job| job.spec.id.0).collect()
}

#[test]
fn a_job_takes_its_allocation() {
    let (workload, report) = read_text(&[HEADER, GOOD].concat()).unwrap();
    assert_eq!((report.format, report.changed.total()), (Some(Format::Sacct), 0));
    assert_eq!(workload.origin, SimTime::from_secs(1_577_836_800)); // 2020-01-01T00:00:00 UTC
    let job = &workload.jobs[0];
    let per_node = Resources { cpus: 8, gpus: 0, memory_mib: 4000 };
    assert_eq!(job.spec.shape, Shape::Nodes { nodes: 2, per_node });
    assert_eq!((job.spec.id.0, &*job.spec.user, &*job.spec.account), (100, "ann", "bio"));
    assert_eq!((runtime_secs(job), limit_secs(job)), (600, 3600));
}

#[test]
fn rows_that_are_not_jobs_are_skipped_with_their_reason() {
    skips(&[("JobID", "100.batch")], SkipReason::Step);
    skips(&[("JobID", "200+1.0")], SkipReason::StepWithoutJob);
    skips(&[("State", "PENDING")], SkipReason::NotEnded);
    skips(&[("State", "FOO")], SkipReason::UnknownState);
    skips(&[("State", "REVOKED")], SkipReason::Revoked);
    skips(&[("Submit", "Unknown")], SkipReason::NoSubmitTime);
    skips(&[("Elapsed", "INVALID")], SkipReason::NoRuntime);
    skips(&[("NCPUS", "0"), ("AllocTRES", "gres/gpu=2")], SkipReason::NoProcessors);
    for start in ["Unknown", "None", ""] {
        skips(&[("Start", start), ("State", "DEADLINE")], SkipReason::CancelledBeforeStart);
    }
    skips(&[("State", "CANCELLED by 1000"), ("Elapsed", "00:00:00")], SkipReason::CancelledBeforeStart);
    skips(&[("State", "CANCELLED"), ("NodeList", "None assigned")], SkipReason::CancelledBeforeStart);
    skips(&[("JobID", "100"), ("JobIDRaw", "100")], SkipReason::RepeatedRow);
}

#[test]
fn an_unknown_state_is_shown() {
    let (_, report) = read_text(&dump(&[("State", "FOO")])).unwrap();
    assert!(report.to_string().contains("Skipped 1 row: unknown Slurm job state (line 3, \"FOO\")."));
}

#[test]
fn earlier_attempts_hold_their_nodes_under_another_number() {
    let earlier = row(&[("State", "NODE_FAIL")]);
    let last = row(&[("Submit", "2020-01-01T03:00:00"), ("Start", "2020-01-01T04:00:00")]);
    let (workload, report) = read_text(&[HEADER, GOOD, &earlier, &last].concat()).unwrap();
    assert_eq!((ids(&workload), report.changed.count(ChangeKind::EarlierAttempt)), (vec![100, 201, 200], 1));
    assert_eq!(workload.jobs[2].spec.submit, SimTime::from_secs(3 * 3600));
    // Without a later attempt the job ended that way, and another cluster's job 200 is another job.
    let elsewhere = last.replace("|c|", "|d|");
    let (workload, report) = read_text(&[HEADER, GOOD, &earlier, &elsewhere].concat()).unwrap();
    assert_eq!((ids(&workload), report.changed.count(ChangeKind::IdRepeated)), (vec![100, 200, 201], 1));
}

#[test]
fn a_job_canceled_after_its_start_is_kept() {
    let job = remarks(&[("State", "CANCELLED by 1300204")], &[]);
    assert_eq!(runtime_secs(&job), 600);
}

#[test]
fn limits_have_named_rules() {
    let limit = |text, kinds: &[ChangeKind]| limit_secs(&remarks(&[("Timelimit", text)], kinds));
    assert_eq!(limit("2-00:00:00", &[]), 172_800);
    assert_eq!(limit("UNLIMITED", &[ChangeKind::Unlimited]), 365 * 86_400);
    for unknown in ["Partition_Limit", "INVALID", ""] {
        assert_eq!(limit(unknown, &[ChangeKind::NoLimit]), 600);
    }
    assert_eq!(limit("00:05:00", &[ChangeKind::OverLimit]), 300);
}

#[test]
fn raw_columns_are_seconds_and_minutes() {
    let text = "JobIDRaw|Submit|ElapsedRaw|TimelimitRaw|State|AllocCPUS\n7|2020-01-01T00:00:00|90|5|COMPLETED|3\n\
                8|2020-01-01T00:00:00|90|Partition_Limit|COMPLETED|3\n";
    let (workload, report) = read_text(text).unwrap();
    let job = &workload.jobs[0];
    assert_eq!((runtime_secs(job), limit_secs(job)), (90, 300));
    assert_eq!((&*job.spec.user, report.changed.count(ChangeKind::NodesUnknown)), ("unknown", 2));
    assert_eq!(report.changed.count(ChangeKind::NoLimit), 1);
}

#[test]
fn memory_and_gpus_come_per_node() {
    let per_node =
        |changes: &[(&str, &str)], kinds: &[ChangeKind]| *remarks(changes, kinds).spec.shape.parts().1;
    let memory =
        |text, kinds: &[ChangeKind]| per_node(&[("ReqMem", text), ("AllocTRES", "")], kinds).memory_mib;
    assert_eq!(memory("3000Mc", &[]), 24_000);
    assert_eq!(memory("48000Mn", &[]), 48_000);
    assert_eq!(memory("16G", &[ChangeKind::MemoryOfJob]), 8_192);
    assert_eq!(memory("0n", &[]), 0);
    assert_eq!(memory("2147486648Mn", &[ChangeKind::LeakedMemoryFlag]), 24_000);
    let typed = [("AllocTRES", "cpu=16,gres/gpu=4,gres/gpu:a100=4,node=2")];
    assert_eq!(per_node(&typed, &[ChangeKind::GpuModelGiven]).gpus, 2);
    let kinds = [ChangeKind::UnevenNodes, ChangeKind::GpuModelGiven];
    let uneven = per_node(&[("NCPUS", "17"), ("AllocTRES", "gres/gpu:v100=3")], &kinds);
    assert_eq!((uneven.cpus, uneven.gpus), (9, 2));
}

#[test]
fn generic_resources_other_than_gpus_are_reported() {
    remarks(&[("AllocTRES", "cpu=16,gres/shard=2,node=2")], &[ChangeKind::OtherGres]);
    remarks(&[("AllocTRES", "cpu=16,gres/gpu=2,gres/gpumem=0,gres/gpuutil=7,gres/mps=0,node=2")], &[]);
    let reported = |gres: &str| {
        let text = HEADER.replace("JobName", "ReqGRES") + &GOOD.replace("|job", &format!("|{gres}"));
        read_text(&text).unwrap().1.changed.count(ChangeKind::OtherGres)
    };
    assert_eq!(["gpu:2,mic:1", "gpu:2(IDX:0,2)", "gres:gpu:2", "none", ""].map(reported), [1, 0, 0, 0, 0]);
}

#[test]
fn ranges_become_tasks_and_components_jobs() {
    let (workload, report) = read_text(&dump(&[("JobID", "200_[1-5,9%2]"), ("State", "TIMEOUT")])).unwrap();
    assert_eq!(ids(&workload), [100, 200, 201, 202, 203, 204, 205]);
    assert_eq!(report.changed.count(ChangeKind::ArrayRange), 6);
    remarks(&[("JobID", "199+1")], &[ChangeKind::HetComponent]);
    let task = remarks(&[("JobID", "150_4")], &[]);
    assert_eq!(task.spec.id.0, 200); // the raw id is the task's own number
}

#[test]
fn parsable_rows_end_with_a_separator() {
    let closed = |text: &str| text.trim_end().to_owned() + "|\n";
    let (workload, report) = read_text(&[closed(HEADER), closed(GOOD), closed(&row(&[]))].concat()).unwrap();
    assert_eq!((workload.jobs.len(), report.changed.total()), (2, 0));
}

#[test]
fn texts_with_separators_and_line_breaks_are_repaired_where_that_is_clear() {
    remarks(&[("JobName", "a||b|")], &[ChangeKind::Repaired]);
    remarks(&[("JobName", "first\nsecond line")], &[ChangeKind::Repaired]);
    // The last line is a damaged row, not continued text.
    assert_eq!(error_of(&dump(&[("JobName", "a\n|b|c")])), "test, line 4: expected 16 fields, found 3");
    assert_eq!(error_of(&dump(&[("JobName", "a\n201|201")])), "test, line 4: expected 16 fields, found 2");
    // Between two texts there is more than one reading with another state: nothing is guessed.
    let header = "JobID|Submit|Elapsed|JobName|State|Comment|NCPUS\n";
    let ambiguous = "1|2020-01-01T00:00:00|00:10|x|COMPLETED|FAILED|y|1\n";
    assert_eq!(read_text(&[header, ambiguous].concat()).unwrap().1.changed.count(ChangeKind::Repaired), 1);
    let ambiguous = "JobID|Submit|Elapsed|JobName|NCPUS|State|Comment\n1|2020-01-01T00:00:00|00:10|x|7|COMPLETED|8|COMPLETED|y\n";
    assert!(error_of(ambiguous).ends_with("line 2: expected 7 fields, found 9"));
}

#[test]
fn without_a_header_the_columns_are_named() {
    let bare = [GOOD, &row(&[])].concat();
    insta::assert_snapshot!(error_of(&bare), @"test, line 1: there is no header, and the order of the 16 columns is unknown; add a header line (JobID|Submit|...), or export the file with sacct --parsable2 and without --noheader");
    let named = columns(&HEADER.trim().replace('|', ",").replace("JobName", "jobname%40"));
    let (workload, report) = read("test", bare.as_bytes(), &named).unwrap();
    assert_eq!((workload.jobs.len(), report.rows), (2, 2));
    let with_header = [HEADER, &bare].concat();
    assert_eq!(read("test", with_header.as_bytes(), &named).unwrap().1.rows, 2);
}

#[test]
fn errors_give_the_line_field_and_expected_and_found_values() {
    insta::assert_snapshot!(error_of(&dump(&[("Elapsed", "12x")])), @r#"test, line 3, field 9 (Elapsed): expected a duration like 1-02:03:04, found "12x""#);
    insta::assert_snapshot!(error_of(&dump(&[("Submit", "Ystday 10:00")])), @r#"test, line 3, field 7 (Submit): expected a time like 2016-12-22T07:15:12, found "Ystday 10:00""#);
    for (column, text) in [
        ("JobID", "abc"),
        ("NCPUS", "-4"),
        ("NNodes", "5000000000"),
        ("Timelimit", "soon"),
        ("ReqMem", "lots"),
        ("AllocTRES", "cpu"),
        ("JobID", "200_[5-1]"),
    ] {
        let said = error_of(&dump(&[(column, text)]));
        assert!(said.contains("line 3, field") && said.contains(&format!("({column})")), "{said}");
        assert!(said.ends_with(&format!("found \"{text}\"")), "{said}");
    }
    assert_eq!(error_of(&[HEADER, "1|2|3\n"].concat()), "test, line 2: expected 16 fields, found 3");
    let endless = error_of(&dump(&[("JobID", "200_[1-4000000]")]));
    insta::assert_snapshot!(endless, @"test, line 3: the array range has more than 1000000 tasks");
}

#[test]
fn missing_columns_are_named_with_what_to_type() {
    let said = error_of("JobID|State|Elapsed|NCPUS\n1|FAILED|00:10|1\n");
    assert!(
        said.starts_with(
            "test: missing column Submit; export the file with sacct --parsable2 --format=JobID,"
        ),
        "{said}"
    );
}

/// Partition and quality of service go with the job, so that a site can tell what they mean.
#[test]
fn jobs_keep_their_partition_and_qos() {
    let dump = "JobID|Submit|Elapsed|State|NCPUS|Partition|QOS\n\
                1|2020-01-01T00:00:00|00:10:00|COMPLETED|4|gpu|high\n\
                2|2020-01-01T00:00:01|00:10:00|COMPLETED|4||\n";
    let (workload, report) = read("dump", dump.as_bytes(), &ReadOptions::default()).unwrap();
    let terms = |place: usize| &workload.jobs[place].spec.terms;
    assert_eq!((terms(0).partition.as_deref(), terms(0).qos.as_deref()), (Some("gpu"), Some("high")));
    assert_eq!((&terms(1).partition, &terms(1).qos), (&None, &None));
    assert!(report.unmodelled.is_empty(), "{:?}", report.unmodelled);
}

/// `sacct --parsable` ends each row with a separator; `--delimiter` takes any text for it.
#[test]
fn rows_may_end_with_a_separator_and_have_another() {
    let text = [HEADER, GOOD, &row(&[("JobID", "200+1")])].concat();
    let (plain, _) = read_text(&text).unwrap();
    let closed = text.replace('\n', "|\n");
    let with =
        |delimiter: &str| ReadOptions { delimiter: Some(delimiter.to_owned()), ..ReadOptions::default() };
    let specs = |workload: &Workload| workload.jobs.iter().map(|job| job.spec.clone()).collect::<Vec<_>>();
    let (read_closed, report) = read_text(&closed).unwrap();
    assert_eq!((specs(&read_closed), report.changed.count(ChangeKind::Repaired)), (specs(&plain), 0));
    for delimiter in [";", "^", "\t", "@@", "\u{1f}"] {
        let text = text.replace('|', delimiter);
        let (other, report) = read("test", text.as_bytes(), &with(delimiter)).unwrap();
        assert_eq!((report.format, specs(&other)), (Some(Format::Sacct), specs(&plain)), "{delimiter:?}");
    }
    // A text with the separator in it is repaired for any of them.
    let torn = text.replace("|job\n", "|a|b||c\n").replace('|', "@@");
    let (repaired, report) = read("test", torn.as_bytes(), &with("@@")).unwrap();
    assert_eq!((specs(&repaired), report.changed.count(ChangeKind::Repaired)), (specs(&plain), 2));
    assert_eq!(specs(&read_text(&text.replace('|', ",")).unwrap().0), specs(&plain));
}
