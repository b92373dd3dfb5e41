//! A fact gives the same forecast in whichever form it arrives. It is 12:00, and the only node is busy until 14:00.
#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use super::*;

const NODES: &str = "Tue Mar 10 12:00:00 UTC 2026\nNODELIST PARTITION STATE CPUS\ng1 gpu* allocated 16\n";
const HEADER: &str = "JOBID PARTITION USER STATE SUBMIT_TIME TIME TIME_LIMIT NODES CPUS NODELIST(REASON)\n";
/// Job 202 starts at 22:00 behind both other jobs, and at 15:00 in the order of submission.
const ROWS: [&str; 4] = [
    "200 gpu ann RUNNING 2026-03-10T08:00:00 4:00:00 6:00:00 1 16 g1\n",
    "201 gpu bob PENDING 2026-03-08T09:00:00 0:00 1:00:00 1 16 (Resources)\n",
    "202 gpu cat PENDING 2026-03-08T09:30:00 0:00 1:00:00 1 16 (Priority)\n",
    "203 gpu dan PENDING 2026-03-10T10:00:00 0:00 7:00:00 1 16 (Priority)\n",
];

fn queue(order: &[usize]) -> String {
    order.iter().fold(HEADER.to_owned(), |text, &row| text + ROWS[row])
}

/// The queue with this separator, and the priorities of jobs 201 to 203 in front of its last column.
fn table(separator: &str, priorities: [&str; 3]) -> String {
    let row = |(line, priority): (&str, &str)| {
        let mut cells: Vec<&str> = line.split(' ').collect();
        cells.insert(9, priority);
        cells.join(separator) + "\n"
    };
    queue(&[0, 1, 2, 3]).lines().zip(["PRIORITY", "1"].into_iter().chain(priorities)).map(row).collect()
}

fn read(paste: &str, other: Option<(&str, &str)>) -> Result<LiveCluster, ForecastError> {
    let files = [("paste", paste), ("nodes", NODES)].into_iter().chain(other);
    LiveCluster::read(&files.map(|(name, text)| (name, text.as_bytes())).collect::<Vec<_>>())
}

/// The start of job 202, and its headline.
fn forecast(paste: &str, other: Option<(&str, &str)>) -> (String, String) {
    let live = Arc::new(read(paste, other).unwrap());
    let question = Question { find: "202".into(), rows: 9, draws: Some(0), ..Question::default() };
    let answer = Forecaster::new(Arc::clone(&live)).unwrap().answer(&question).unwrap();
    (answer.rows[0].start.latest.words(&live), answer.headline)
}

fn start(paste: &str) -> String {
    forecast(paste, None).0
}

#[test]
fn priorities_count_whichever_command_printed_them() {
    let queue = queue(&[0, 1, 2, 3]);
    assert_eq!(start(&queue), "15:00");
    for priorities in [
        "JOBID PARTITION PRIORITY SITE PARTITION\n201 gpu 9000 0 1\n202 gpu 300 0 1\n203 gpu 7000 0 1\n",
        "JOBID USER ACCOUNT PRIORITY AGE\n201 bob a 0.00000209 0.1\n202 cat a 0.00000000 0.1\n203 dan a 0.00000163 0.1\n",
        "PRIORITY,JOBID\n\"9,000\",201\n300.0,202.0\n5,203\n7000,203\n",
        "JOBID ACCOUNT PRIORITY SITE AGE\n  201             9000    0   5\n  202              300    0   5\n  203             7000    0   5\n3 jobs are pending\n",
        "JOBID ST PRIORITY\n201 PD 9000\n202 PD 300\n203 PD 7000\n",
    ] {
        assert_eq!(start(&format!("{queue}{priorities}")), "22:00", "{priorities}");
        assert_eq!(start(&format!("{priorities}{queue}")), "22:00", "{priorities}");
    }
    assert_eq!(start(&(queue.replace("203", "203_[1]") + "JOBID PRIORITY\n201 9\n202 3\n203 7\n")), "22:00");
}

#[test]
fn the_priority_of_one_job_leaves_the_listed_order() {
    for one in [
        "$ sprio -j 202\nJOBID PRIORITY AGE\n202 300 0\n",
        "$ sprio -j 201\nJOBID PRIORITY AGE\n201 9000 0\n",
        "JobId=202 JobName=a UserId=cat(1) Priority=300 JobState=PENDING Reason=Priority TimeLimit=01:00:00 \
         SubmitTime=2026-03-08T09:30:00 Partition=gpu NumNodes=1 NumCPUs=16\n",
    ] {
        assert_eq!(start(&(queue(&[0, 1, 3, 2]) + one)), "22:00", "{one}");
        assert_eq!(start(&(queue(&[0, 1, 2, 3]) + one)), "15:00", "{one}");
    }
}

#[test]
fn an_ambiguous_cell_is_explained() {
    let dated = |date| table(",", ["9", "8", "7"]).replace("2026-03-08T09:00:00", date);
    for (paste, expected) in [
        (table(";", ["9.000", "8", "7"]), "two ways, as 9 or 9000; write it without a separator"),
        (dated("3/8/2026 09:00:00"), "two ways, with the day or the month first; write a time like"),
        (dated("soon"), "expected a time like"),
    ] {
        let said = read(&paste, None).map_or_else(|error| error.0, |_| forecast(&paste, None).1);
        assert!(said.contains(expected) && !said.contains("SLURM_TIME_FORMAT"), "{said}");
    }
}

#[test]
fn a_row_without_a_priority_keeps_its_place() {
    let more = "204,gpu,dan,PENDING,2026-03-10T10:00:00,0:00,7:00:00,1,16,100,(Priority)\n";
    assert_eq!(start(&(table(",", ["N/A", "9000", "7000"]) + more)), "15:00");
}

#[test]
fn settings_count_without_their_banner() {
    // Job 202 has reached the maximum age, so job 203 passes it.
    let queue = table(" ", ["30000", "12100", "12000"]);
    let printed = "PriorityMaxAge    = 1-00:00:00\nPriorityType      = priority/multifactor\nPriorityWeightAge = 12000\n";
    let (grepped, conf) =
        (format!("$ scontrol show config | grep ^Priority\n{printed}"), printed.replace(' ', ""));
    assert_eq!(start(&queue), "15:00");
    for settings in [printed, &grepped, &conf] {
        assert_eq!(start(&format!("{queue}{settings}")), "22:00", "{settings}");
        assert_eq!(start(&format!("{settings}{queue}")), "22:00", "{settings}");
        assert_eq!(forecast(&queue, Some(("settings", settings))).0, "22:00", "{settings}");
    }
}

#[test]
fn only_their_own_setting_turns_limits_off() {
    let paste = queue(&[0, 2]) + "Name|MaxJobsPU\nnormal|1\nPriorityWeightAge = 1\n";
    let site = |more: &str, conf| read(&format!("{paste}{more}"), conf).unwrap().site;
    let off = site("AccountingStorageEnforce = associations\n", None);
    assert_ne!(site("", None).qos, off.qos);
    assert_eq!(site("", Some(("slurm.conf", "AccountingStorageEnforce=associations\n"))).qos, off.qos);
}

#[test]
fn a_suspended_job_resumes_first_and_is_named() {
    let paste = queue(&[0, 2]).replace("Priority", "Resources")
        + "199 gpu eve SUSPENDED 2026-03-10T05:00:00 2:00:00 10:00:00 1 16 g1\n";
    let conf = "PreemptType=preempt/partition_prio\nPreemptMode=SUSPEND,GANG\n";
    let printed =
        format!("{paste}Configuration data as of 2026-03-10T12:00:00\n{}", conf.replace('=', " = "));
    let (start, headline) = forecast(&paste, Some(("slurm.conf", conf)));
    assert_eq!(start, "22:00");
    assert!(headline.contains("model PreemptMode=SUSPEND or how a suspended job"), "{headline}");
    assert_eq!(headline.matches("doesn't model").count(), 1, "{headline}");
    let live = Arc::new(read(&printed, None).unwrap());
    let question = Question { find: "199".into(), draws: Some(0), ..Question::default() };
    let mut forecaster = Forecaster::new(Arc::clone(&live)).unwrap();
    let all = forecaster.answer(&Question { rows: 9, draws: Some(0), ..Question::default() }).unwrap();
    assert_eq!(
        [all.rows[0].job, all.first_pending_job().unwrap()].map(|job| live.label(job)),
        ["199", "202"]
    );
    let why = forecaster.answer(&question).unwrap().why;
    assert!(why.contains("It is suspended") && !why.contains("been pending"), "{why}");
    assert_eq!(forecast(&printed, None), (start, headline));
    assert!(forecast(&paste, None).1.contains("suspended job"));
    // The warning follows the settings that are simulated.
    assert!(!forecast(&printed, Some(("slurm.conf", "PriorityWeightAge=1\n"))).1.contains("PreemptMode="));
}

#[test]
fn output_that_is_not_used_is_named() {
    for (output, name) in [
        ("$ sshare -a\nAccount User RawShares\n------- ---- ---------\nlab cat 1\n", "sshare"),
        ("Account|User|RawShares|FairShare\nlab|cat|1|0.25\n", "sshare"),
        ("$ scontrol ping\nSlurmctld(primary) at head is UP\n", "scontrol ping"),
    ] {
        let said = read(&(queue(&[0, 2]) + output), None).unwrap().assumptions.concat();
        assert!(said.contains(name), "{said}");
    }
}

#[test]
fn a_queue_may_have_been_saved_by_a_spreadsheet() {
    let plain = table(",", ["9000", "300", "7000"]);
    let expected = forecast(&plain, None);
    assert_eq!(expected.0, "22:00");
    for saved in [
        table(",", ["9000.0", "1200.0", "7000.0"]),
        table(",", ["3.0", "1.0", "2.0"]),
        table(",", ["\"9,000\"", "300", "\"7,000\""]),
        table(";", ["9.000,00", "300,00", "7,00E+03"]),
        table("\t", ["9 000", "'300", "7,100"]),
        plain.replace("7:00:00", "7:00:00 AM").replace("2026-03-10T", "10 Mar 2026 "),
        plain.replace('_', " "),
        plain.replace("PRIORITY", "Priority"),
        plain.replace("dan", "\"Dan, \"\"D\"\"\""),
        plain.lines().flat_map(|line| ["\"", line, "\"\n"]).collect(),
        format!("sep=,\nOur queue,,,\n,,,\n{plain},,,,,,,,,,\nTotal,,,,,,,4,64,,\n"),
    ] {
        assert_eq!(forecast(&saved, None), expected, "{saved}");
    }
}

#[test]
fn a_cell_that_cannot_be_read_is_named() {
    let with = |separator, priority| table(separator, ["9000", "300", priority]);
    let changed = |from, to| with(",", "7000").replace(from, to);
    for (saved, column, cell) in [
        (with(",", "1.200"), "PRIORITY", "1.200"),
        (with(";", "7.000"), "PRIORITY", "7.000"),
        (with(",", "7.000"), "PRIORITY", "7.000"),
        (with(",", "#####"), "PRIORITY", "#####"),
        (changed("7:00:00", "0.2916"), "TIME_LIMIT", "0.2916"),
        (changed("7:00:00,1", "7:00:00,4-Feb"), "NODES", "4-Feb"),
        (changed("203,", "#REF!,"), "JOBID", "#REF!"),
        (changed("16,7000", "1.5,7000"), "CPUS", "1.5"),
        (changed("2026-03-10T10", "3/10/2026 10"), "SUBMIT_TIME", "3/10/2026"),
        (changed("2026-03-10T10:00:00", "46091"), "SUBMIT_TIME", "46091"),
    ] {
        let error = read(&saved, None).err().unwrap().0;
        assert!(["paste, line 5", column, cell].iter().all(|part| error.contains(part)), "{error}");
    }
    assert!(forecast(&with(" ", "1.5"), None).1.contains("for PRIORITY, found \"1.5\""));
    assert!(forecast(&with(",", "7,000"), None).1.contains("One job can't be read"));
    assert!(forecast(&changed("dan", "\"Dan\nD\""), None).1.contains("remove the line breaks"));
}

#[test]
fn quoted_limits_keep_their_tree_of_accounts() {
    let site = |limits: &str| read(&queue(&[0, 2]), Some(("limits", limits))).unwrap().site;
    assert_eq!(
        site("Account,User,GrpTRES,MaxJobs\nroot,,,\n\" lab\",,\"cpu=64,node=2\",\n  team,,,\"1,000\"\n"),
        site("Account|User|GrpTRES|MaxJobs\nroot|||\n lab||cpu=64,node=2|\n  team|||1000\n")
    );
}

#[test]
fn a_row_of_totals_is_not_a_node() {
    let nodes = "NODELIST,STATE,CPUS\n\"c[1,3]\",idle,\"1,024\"\nTotal,,\"2,048\"\n";
    let live = read(&queue(&[0, 2]), Some(("more", nodes))).unwrap();
    assert_eq!(live.fleet.nodes().iter().map(|node| node.capacity.cpus).sum::<u32>(), 16 + 2048);
}
