//! Every reader of tables accepts Markdown that is padded with tabs, and says where a bad cell is.

use crate::common::{file, switchyard};

const SERVICE: &str =
    "JOBS --hardware=dgx-h100 --nodes=2 --policy=easy --service=chat:gpus=1,max=8,capacity=10,demand=TABLE";
/// Tables, each with the arguments of a replay that reads it.
const TABLES: [(&str, &str); 5] = [
    ("submit,runtime,gpus\n0,5,1\n1,3,2\n3,2,1", "TABLE --policy=easy"),
    ("AT,BT,Priority\n0,6,2\n0,3,1\n0,2,3", "TABLE --policy=priority"),
    ("time,requests\n00:00,10\n06:00,50\n12:00,30", SERVICE),
    ("when,eu,us\n00:00,2,3\n06:00,5,4\n12:00,3,2\n18:00,3,2", SERVICE),
    (
        "node,start_day,end_day\n0,1,2\n1,2,3\n0,4,5",
        "JOBS --hardware=dgx-h100 --nodes=2 --policy=easy --fault-trace=TABLE",
    ),
];

/// The output of a replay, or its error.
fn replay(name: &str, table: &str, args: &str) -> Result<String, String> {
    let (table, jobs) = (file(name, table), file(&format!("jobs-{name}"), "submit,runtime,gpus\n0,60,1\n"));
    let args: Vec<String> =
        args.split(' ').map(|arg| arg.replace("TABLE", &table).replace("JOBS", &jobs)).collect();
    let said = switchyard(&["replay"].into_iter().chain(args.iter().map(String::as_str)).collect::<Vec<_>>());
    if said.code == 0 { Ok(said.out) } else { Err(said.err.rsplit("error:").next().unwrap().to_owned()) }
}

#[test]
fn the_error_for_a_bad_cell_has_its_file_line_and_value() {
    for (table, args) in TABLES {
        let rows: Vec<Vec<&str>> = table.lines().map(|line| line.split(',').collect()).collect();
        for column in 0..rows[0].len() {
            let mut rows = rows.clone();
            rows[2][column] = "oops";
            let text: String = rows.iter().map(|row| row.join(",") + "\n").collect();
            let error = replay("bad-cell.csv", &text, args).unwrap_err();
            assert!(
                ["bad-cell.csv", "line 3", "oops"].iter().all(|part| error.contains(part)),
                "{text}{error}"
            );
            assert!(!error.contains("scheduler"), "{error}");
        }
    }
}

#[test]
fn tabs_may_pad_a_markdown_table() {
    for (table, args) in TABLES {
        let row = |line: &str| format!("| {} \t|\n", line.replace(',', " \t| "));
        let mut lines: Vec<String> = table.lines().map(row).collect();
        lines.insert(1, "|---\t".repeat(lines[0].matches('\t').count()) + "|\n");
        let [plain, padded] = [table, &lines.concat()].map(|text| replay("padded.md", text, args).unwrap());
        assert_eq!(plain, padded);
    }
}

#[test]
fn a_priority_may_have_a_remark() {
    let with =
        |cell: &str, args| replay("remark.csv", &format!("AT,BT,Priority\n0,6,2\n0,3,{cell}\n0,2,3\n"), args);
    let expected = with("1", TABLES[1].1).unwrap();
    for cell in ["1 (highest)", "1(H)", "**1**", "high (1)", "-1 - top"] {
        assert_eq!(with(cell, TABLES[1].1).unwrap(), expected, "{cell}");
    }
    for cell in ["high", "1 or 2", "1O"] {
        assert!(with(cell, TABLES[1].1).is_err() && with(cell, "TABLE --policy=fcfs").is_ok(), "{cell}");
    }
}
