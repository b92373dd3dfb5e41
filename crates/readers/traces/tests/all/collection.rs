//! Every third-party trace has the counts that `collection.txt` lists for it.

use std::fmt::Debug;

use switchyard_test_data::trace_bytes;
use switchyard_traces::openb::{read_nodes, read_pods};
use switchyard_traces::{FileKind, ReadError, ReadOptions, WriteFormat, kind_of, read, write};
use switchyard_workload::{Tally, Workload};

use crate::common::runtime_secs;

const EXPECTED: &str = include_str!("collection.txt");

/// The name of each trace, and its expected description.
fn collection() -> impl Iterator<Item = (&'static str, &'static str)> {
    EXPECTED.lines().map(|line| line.split_once(": ").unwrap())
}

fn counts<K: Ord + Copy + Debug>(tally: &Tally<K>) -> String {
    tally.iter().map(|(kind, entry)| format!(", {kind:?} {}", entry.count)).collect()
}

/// What a file is, in one line.
fn described(name: &str, bytes: &[u8]) -> Result<String, ReadError> {
    Ok(match kind_of(name, bytes)? {
        FileKind::Pods => {
            format!("{} pods", read_pods(name, &switchyard_text::text_of(name, bytes)?)?.0.len())
        }
        FileKind::PodNodes => {
            format!("{} nodes", read_nodes(name, &switchyard_text::text_of(name, bytes)?)?.0.len())
        }
        FileKind::Jobs(format) => {
            let (workload, report) = read(name, bytes, &ReadOptions::default())?;
            survives(name, &workload);
            let (skipped, changed) = (counts(&report.skipped), counts(&report.changed));
            let (format, rows, jobs) = (format.name(), report.rows, workload.jobs.len());
            format!("{format}, {rows} rows, {jobs} jobs{skipped}{changed}{}", counts(&report.quirks))
        }
        other => format!("{other:?}"),
    })
}

/// Written as JSON and read again, the jobs are the same.
fn survives(name: &str, workload: &Workload) {
    let mut out = Vec::new();
    write(workload, WriteFormat::Json, &mut out).unwrap();
    let (again, _) = read(name, &out, &ReadOptions::default()).unwrap();
    assert_eq!(again.jobs.len(), workload.jobs.len(), "{name}");
    for (one, other) in again.jobs.iter().zip(&workload.jobs) {
        assert_eq!((&one.spec, runtime_secs(one)), (&other.spec, runtime_secs(other)), "{name}");
    }
}

#[test]
#[ignore = "needs KTH-SP2-1996-2.1-cln.swf, KTH-SP2-1996-head1000.swf, NASA-iPSC-1993-3.1-cln.swf, \
            CEA-Curie-sample.swf, lublin_256.swf, sacct_xdmod_phillips.txt, philly_sia_head60000.csv, \
            openb_node_list_gpu_node.csv, openb_pod_list_default.csv, openb_pod_list_gpuspec33.csv, \
            golden/*, sacct_small/*, workloads_batsim/*"]
fn every_file_has_its_expected_counts() {
    for (name, expected) in collection() {
        let refused = |error: ReadError| format!("refused: {}", error.to_string().replace(name, "it"));
        assert_eq!(described(name, &trace_bytes(name)).unwrap_or_else(refused), expected, "{name}");
    }
}

/// The numbers of all rows, and all comments.
fn fields(text: &str) -> (Vec<Vec<f64>>, Vec<String>) {
    let (comments, rows): (Vec<&str>, Vec<&str>) =
        text.lines().filter(|line| !line.trim().is_empty()).partition(|line| line.trim().starts_with(';'));
    let numbers = |row: &&str| row.split_whitespace().map(|field| field.parse().unwrap()).collect();
    let said = |line: &&str| line.trim().trim_start_matches(';').trim().to_owned();
    (rows.iter().map(numbers).collect(), comments.iter().map(said).collect())
}

#[test]
#[ignore = "needs KTH-SP2-1996-2.1-cln.swf, KTH-SP2-1996-head1000.swf, NASA-iPSC-1993-3.1-cln.swf, \
            CEA-Curie-sample.swf, lublin_256.swf"]
fn swf_files_round_trip_without_loss() {
    let is_swf = |name: &&str| name.ends_with(".swf") && !name.ends_with("sst_jobs500.swf");
    let names: Vec<&str> = collection().map(|(name, _)| name).filter(is_swf).collect();
    assert_eq!(names.len(), 5);
    for name in names {
        let bytes = trace_bytes(name);
        let (workload, _) = read(name, &bytes, &ReadOptions::default()).unwrap();
        let mut out = Vec::new();
        write(&workload, WriteFormat::Swf, &mut out).unwrap();
        let (rows, comments) = fields(&String::from_utf8_lossy(&bytes));
        let (again, kept) = fields(&String::from_utf8(out).unwrap());
        for (row, back) in rows.iter().zip(&again) {
            assert_eq!(row, back, "{name}");
        }
        assert_eq!(rows.len(), again.len(), "{name}");
        // The row counts are regenerated.
        let counts = |comment: &str| comment.starts_with("MaxJobs") || comment.starts_with("MaxRecords");
        let lost: Vec<&String> =
            comments.iter().filter(|comment| !kept.contains(comment) && !counts(comment)).collect();
        assert!(lost.is_empty(), "{name}: {lost:?}");
    }
}
