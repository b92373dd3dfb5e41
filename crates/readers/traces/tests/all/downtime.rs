//! The tables of `sacctmgr show event` and `sacctmgr show reservation`, in the forms that sacctmgr and editors give them.

use switchyard_traces::downtime::{Downtime, Table};
use switchyard_traces::{FileKind, ReadOptions, kind_of, read};

/// 2026-03-01T10:00:00 UTC.
const TEN: u64 = 1_772_359_200;
const EVENTS: &str = "Cluster|NodeName|TimeStart|TimeEnd|State|Reason|User
hill||2026-02-01T08:00:00|Unknown||Cluster Registered TRES|
hill|gpu01|2026-03-01T10:00:00|2026-03-01T11:00:00|DRAIN|NHC: ib0 down|root(0)
hill|gpu02|2026-03-01T10:30:00|Unknown|DOWN*|Not responding|slurm(64030)
";

/// Each period's nodes, and its start and end in minutes after ten.
fn periods(bytes: &[u8]) -> Vec<(String, u64, Option<u64>)> {
    let minutes = |at: switchyard_model::SimTime| (at.as_micros() / 1_000_000 - TEN) / 60;
    let periods = Downtime::read("t.txt", &switchyard_text::text_of("t.txt", bytes).unwrap())
        .unwrap()
        .periods
        .into_iter();
    periods.map(|period| (period.nodes.join(","), minutes(period.start), period.end.map(minutes))).collect()
}

/// A parsable table as sacctmgr prints it without `-P`.
fn fixed_width(table: &str, widths: &[usize]) -> String {
    let cell = |(cell, &width): (&str, &usize)| match cell.len() > width {
        true => format!("{}+ ", &cell[..width - 1]),
        false => format!("{cell:>width$} "),
    };
    let mut lines: Vec<String> =
        table.lines().map(|line| line.split('|').zip(widths).map(cell).collect()).collect();
    lines.insert(1, widths.iter().map(|width| "-".repeat(*width) + " ").collect());
    lines.join("\n")
}

#[test]
fn every_form_of_the_events_reads_the_same() {
    let utf16 = format!("\u{feff}{EVENTS}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let texts = [
        EVENTS.to_owned(),
        EVENTS.replace('\n', "|\n"),
        format!("\u{feff}{}", EVENTS.replace('\n', "\r\n")),
        EVENTS.replace("Time", ""),
        EVENTS.replace("NodeName|Time", "Node Name|Time "),
        EVENTS.replace("ib0 down", "ib0|ib1 down"),
        EVENTS.replace('|', ","),
        format!("$ sacctmgr -P show event Start=2026-01-01\n{EVENTS}"),
        fixed_width(EVENTS, &[10, 15, 19, 19, 6, 12, 10]),
    ];
    for bytes in texts.map(String::into_bytes).into_iter().chain([utf16]) {
        let text = String::from_utf8_lossy(&bytes);
        assert_eq!(kind_of("t.txt", &bytes), Ok(FileKind::Downtime(Table::Events)), "{text}");
        assert_eq!(periods(&bytes), [("gpu01".into(), 0, Some(60)), ("gpu02".into(), 30, None)], "{text}");
    }
}

#[test]
fn reservations_have_host_lists_or_only_cpus() {
    let chosen = "Name|TimeStart|TimeEnd|NodeName|TRES|Flags
maint|2026-03-01T10:00:00|2026-03-01T12:00:00|gpu[01-02],cpu7|cpu=2K|MAINT,SPEC_NODES
matlab|2026-03-01T10:00:00|2026-03-01T12:00:00||license/matlab=4|ANY_NODES
";
    assert_eq!(periods(chosen.as_bytes()), [("gpu01,gpu02,cpu7".into(), 0, Some(120))]);
    let default = "Cluster|Name|TRES|TimeStart|TimeEnd|UnusedWall
hill|maint|cpu=2048,mem=100000M,node=3,billing=2048|2026-03-01T10:00:00|2026-03-01T12:00:00|7200.000000";
    for text in [chosen, default, &fixed_width(default, &[10, 15, 30, 19, 19, 13])] {
        let file = Downtime::read("t.txt", text).unwrap();
        assert_eq!(
            (file.table, &*file.periods[0].name, file.periods[0].cpus),
            (Table::Reservations, "maint", 2048)
        );
    }
}

#[test]
fn skipped_rows_are_counted() {
    let text = format!("{EVENTS}hill|cloud1|2026-03-01T10:00:00|Unknown|IDLE~|Powered down|slurm(64030)\n");
    let file = Downtime::read("t.txt", &text).unwrap();
    assert_eq!((file.periods.len(), file.notes.len()), (2, 2), "{:?}", file.notes);
    assert!(file.notes[0].contains("line 2") && file.notes[1].contains("line 5"), "{:?}", file.notes);
}

#[test]
fn errors_name_the_file_and_line() {
    for (text, place, remedy) in [
        (EVENTS.replace("2026-03-01T11:00:00", "soon"), "t.txt, line 3", "a time such as"),
        (EVENTS.replace("gpu02", "gpu[2-"), "t.txt, line 4", "host list"),
        (EVENTS.replace("hill|gpu02", "dale|gpu02"), "t.txt, line 4", "Clusters=NAME"),
        (
            fixed_width(&EVENTS.replace("gpu01", "a-long-name"), &[9, 9, 19, 19, 6, 9, 9]),
            "t.txt, line 4",
            "--parsable2",
        ),
        ("NodeName|Start\nn1|2026-03-01T10:00:00\n".to_owned(), "t.txt", "add End"),
    ] {
        let error = Downtime::read("t.txt", &text).unwrap_err().to_string();
        assert!(error.starts_with(place) && error.contains(remedy), "{error}");
    }
}

#[test]
fn jobs_and_events_are_not_mistaken_for_each_other() {
    assert!(!matches!(
        kind_of("t.txt", b"name,submit,start,end,nodename\na,0,1,2,n1\n"),
        Ok(FileKind::Downtime(_))
    ));
    assert!(!matches!(kind_of("t.txt", b"JobID|Name|Start|End|Flags\n"), Ok(FileKind::Downtime(_))));
    let error = read("t.txt", EVENTS.as_bytes(), &ReadOptions::default()).unwrap_err().to_string();
    assert!(error.contains("node events or reservations"), "{error}");
}
