//! Tables in Parquet, xlsx, JSON and zstd, and tables that leave out units or CPUs. `tables/make.py` wrote the fixtures.

use std::io::{Cursor, Write as _};
use std::path::{Path, PathBuf};

use zip::write::SimpleFileOptions;

use crate::common::{Said, error_in, file, scratch, switchyard};

const JOBS: &str = "\
job_id,submit,runtime,limit,nodes,tasks,cpus,gpus,memory_mib,user,account,partition,qos,qos_factor,status,wait
1,1773129600,3600,7200,1,,1,1,0,\"ann \"\"a\"\", b\",unknown,,,,,
2,1773129900,93600,172800,2,,1,8,0,bob & <c>,unknown,,,,,
3,1773219630,61,600,1,,,,0,Jörg,unknown,,,,,
";

fn fixture(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/all/tables").join(name)
}

fn convert(path: &Path) -> Said {
    switchyard(&["convert", path.to_str().unwrap(), "--to", "csv"])
}

fn convert_bytes(name: &str, bytes: &[u8]) -> Said {
    std::fs::write(scratch(name), bytes).unwrap();
    convert(&scratch(name))
}

/// A workbook with one sheet that has these rows.
fn workbook(rows: &str) -> Vec<u8> {
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, text) in [
        (
            "_rels/.rels",
            r#"<Relationships><Relationship Id="w" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/officeDocument" Target="xl/workbook.xml"/></Relationships>"#,
        ),
        ("xl/workbook.xml", r#"<workbook><sheets><sheet name="A" r:id="a"/></sheets></workbook>"#),
        (
            "xl/_rels/workbook.xml.rels",
            r#"<Relationships><Relationship Id="a" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/worksheet" Target="worksheets/a.xml"/></Relationships>"#,
        ),
        ("xl/worksheets/a.xml", &format!("<worksheet><sheetData>{rows}</sheetData></worksheet>")),
    ] {
        zip.start_file(name, SimpleFileOptions::default()).unwrap();
        zip.write_all(text.as_bytes()).unwrap();
    }
    zip.finish().unwrap().into_inner()
}

#[test]
fn one_table_gives_the_same_jobs_however_it_is_saved() {
    let files = fixture("").read_dir().unwrap().map(|entry| entry.unwrap().path());
    let files: Vec<_> =
        files.filter(|path| path.file_name().unwrap().to_str().unwrap().starts_with('p')).collect();
    assert_eq!(files.len(), 14);
    for path in files {
        let said = convert(&path);
        assert_eq!(said.out, JOBS, "{}: {}", path.display(), said.err);
        assert!(!said.err.contains("Warning"), "{}", said.err);
    }
    for command in [&["inspect"][..], &["replay", "--policy", "easy"]] {
        let said = switchyard(&[command, &[fixture("polars.parquet").to_str().unwrap()]].concat());
        assert_eq!(said.code, 0, "{}", said.err);
    }
}

#[test]
fn records_may_differ_in_their_keys_and_resemble_slurms() {
    let lines = r#"{"job_id": 1, "job_state": "FAILED", "submit": 0, "runtime": 9, "limit": 60, "cpus": 2}
        {"gpus": 1, "submit": 5, "runtime": 7, "limit": 60, "cpus": 3, "tags": {"a": [1]}, "job_id": 2}"#;
    let said = convert_bytes("tables_keys.jsonl", lines.as_bytes());
    assert!(
        said.out.contains("\n1,0,9,60,,2,1,0,") && said.out.contains("\n2,5,7,60,,1,3,1,"),
        "{}",
        said.out
    );
    assert!(said.err.contains("tags.a (1 row)"), "{}", said.err);
    assert_eq!(convert_bytes("tables_one.jsonl", lines.lines().next().unwrap().as_bytes()).code, 0);
}

#[test]
fn a_formula_without_a_value_is_not_an_empty_cell() {
    let header =
        ["submit", "runtime", "gpus"].map(|name| format!("<c t='inlineStr'><is><t>{name}</t></is></c>"));
    let rows = format!(
        "<row>{}</row><row r='4'><c><v>0</v></c><c><v>9</v></c><c><f>2*4</f></c></row>",
        header.concat()
    );
    let said = convert_bytes("tables_formula.xlsx", &workbook(&rows));
    assert!(said.code == 3 && said.err.contains("line 4") && said.err.contains("formula"), "{}", said.err);
}

/// Half a day and a whole one could be seconds, if it weren't for the number format that pandas gives them.
#[test]
fn round_durations_from_pandas_are_days() {
    let said = convert(&fixture("round-days.xlsx"));
    assert!(
        said.out.contains("\n1,0,86400,172800,") && said.out.contains("\n2,5,43200,5184000,"),
        "{}",
        said.out
    );
}

#[test]
fn whole_days_from_pandas_are_days() {
    let said = convert(&fixture("whole-days.xlsx"));
    assert!(
        said.out.contains("\n1,0,600,172800,") && said.out.contains("\n2,5,7200,5184000,"),
        "{}",
        said.out
    );
}

#[test]
fn a_textbooks_table_replays_on_one_cpu() {
    let jobs = file("tables_textbook.csv", "pid,arrive,burst,priority\n1,0,6,2\n2,1,4,1\n3,2,8,3\n4,3,2,4\n");
    let said = switchyard(&["replay", &jobs, "--policy", "fcfs"]);
    assert!(said.out.contains("mean wait             7.0 s"), "{}{}", said.out, said.err);
}

#[test]
fn skipping_is_only_suggested_if_it_leaves_jobs() {
    let convert = |rows: &str| {
        convert_bytes("tables_advice.csv", format!("submit,runtime,cpus\n{rows}").as_bytes()).err
    };
    assert!(convert("soon,60,1\n5,60,1\n").contains("--skip-damaged"));
    insta::assert_snapshot!(error_in(&convert("soon,60,1\nlater,60,1\n")), @r#"error: tables_advice.csv, line 2, field 1 (submit): expected seconds, or a time like 2017-10-09 07:01:55, found "soon"; most rows are malformed, so convert the whole column"#);
    insta::assert_snapshot!(error_in(&convert("0,60,1,x\n5,60,1,y\n")), @"error: tables_advice.csv, line 2: expected 3 fields, found 4; most rows are malformed, so check that the header names every column, and that values with spaces or separators are quoted");
}

#[test]
fn damaged_files_are_errors() {
    for name in ["pandas-snappy.parquet", "polars.parquet", "polars.xlsx", "pandas.json", "pandas.csv.zst"] {
        let (mut bytes, copy) = (std::fs::read(fixture(name)).unwrap(), format!("tables_damaged_{name}"));
        let said = convert_bytes(&copy, &bytes[..bytes.len() - 9]);
        assert_eq!(said.code, 3, "{name}: {}", said.err);
        for place in (8..bytes.len()).step_by(bytes.len() / 8) {
            bytes[place] ^= 0xff;
            let said = convert_bytes(&copy, &bytes);
            assert!([0, 3].contains(&said.code) && !said.err.contains("panicked"), "{name}: {}", said.err);
            bytes[place] ^= 0xff;
        }
    }
}

#[test]
fn files_that_expand_too_far_are_refused() {
    let mebibyte = zstd::encode_all("0,10,16\n".repeat(1 << 17).as_bytes(), 1).unwrap();
    let start = zstd::encode_all(&b"submit,runtime,cpus\n"[..], 1).unwrap();
    let said = convert_bytes("tables_bomb.zst", &[start, mebibyte.repeat(4096)].concat());
    insta::assert_snapshot!(said.error(3), @"error: tables_bomb.zst expands to more than 200 times its size (at least 64 MiB), which is unusual for a trace; if that is expected, decompress it first");
    let far_cell = workbook("<row r='1048576'><c r='XFD1048576'><v>1</v></c></row>");
    let said = convert_bytes("tables_bomb.xlsx", &far_cell);
    insta::assert_snapshot!(said.error(3), @"error: tables_bomb.xlsx: it expands to more than 64 MiB, the limit for a file of its size; save the jobs as CSV");
}

#[test]
fn a_queue_without_cpu_quota_runs_a_trace_without_cpus() {
    let queues = file(
        "tables_queues.yaml",
        "apiVersion: kueue.x-k8s.io/v1beta2\nkind: ResourceFlavor\nmetadata: {name: gpu}\n---\n\
         apiVersion: kueue.x-k8s.io/v1beta2\nkind: ClusterQueue\nmetadata: {name: team}\nspec:\n  namespaceSelector: {}\n  \
         resourceGroups:\n  - coveredResources: [nvidia.com/gpu]\n    \
         flavors: [{name: gpu, resources: [{name: nvidia.com/gpu, nominalQuota: 16}]}]\n",
    );
    let replay = |last_column: &str| {
        let header = format!("account,submit,runtime,nodes,gpus_per_node,{last_column}");
        let jobs = file("tables_gpus.csv", &format!("{header}\nteam,0,3600,1,8,1\nteam,0,3600,1,8,1\n"));
        let cluster =
            ["--nodes", "2", "--cpus", "64", "--gpus", "8", "--policy", "kueue", "--queues", &queues];
        switchyard(&[&["replay", &jobs, "--json"][..], &cluster].concat())
    };
    let result: serde_json::Value = serde_json::from_str(&replay("note").out).unwrap();
    assert_eq!((&result["never_started"], &result["makespan_s"]), (&0.into(), &3600.0.into()));

    // These jobs really request a CPU.
    let result: serde_json::Value = serde_json::from_str(&replay("cpus").out).unwrap();
    assert_eq!(result["never_started"], 2);
}
