//! The script, with shell functions in place of Slurm's commands.
#![allow(clippy::disallowed_methods)]

use std::path::PathBuf;
use std::process::Command;

use switchyard_site::snapshot::SCRIPT;

use super::*;

const COMMANDS: &str = r#"
date() { echo Time=1798191866 Zone=+0100; }
jobs_() { cat "$FILES/jobs.txt"; }
scontrol() {
  for last; do :; done
  case $last in
    job) jobs_ ;;
    config | topology) cat "$FILES/$last.txt" ;;
    *) cat "$FILES/${last}s.txt" ;;
  esac
}
sacctmgr() { cat "$FILES/$3.txt"; }
sacct() { cut -d'|' -f2-14 "$FILES/sacct.txt"; }
"#;

/// Runs the script. Returns its exit code and the contents of the output file, which starts as `old`.
fn run(test: &str, commands: &str, options: &[&str]) -> (Option<i32>, String) {
    let folder =
        PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("snapshot {test} {}", std::process::id()));
    std::fs::create_dir_all(&folder).unwrap();
    let out = folder.join("out.txt");
    std::fs::write(&out, "old").unwrap();
    let mut shell = Command::new("sh");
    shell.args(["-c", &format!("{COMMANDS}{commands}\n{SCRIPT}"), "script"]).args(options).arg(&out);
    let code = shell.env("FILES", FILES).env("TMPDIR", &folder).output().unwrap().status.code();
    let text = std::fs::read_to_string(&out).unwrap();
    assert_eq!(std::fs::read_dir(&folder).unwrap().count(), 1, "something was left behind");
    std::fs::remove_dir_all(&folder).unwrap();
    (code, text)
}

#[test]
fn a_bundle_matches_its_parts_without_private_text() {
    let (code, text) = run("whole", "", &[]);
    assert_eq!(code, Some(0));
    for private in ["secret", "/scratch", "/dev/null", "localhost", "127.0.0.1", "root@"] {
        assert!(!text.contains(private), "{private}");
    }
    let bundle = read(&[&text]);
    let parts = read_files(
        "jobs.txt nodes.txt partitions.txt reservations.txt config.txt topology.txt qos.txt assoc.txt",
    );
    assert_eq!((&bundle.fleet, &bundle.initial, &bundle.site), (&parts.fleet, &parts.initial, &parts.site));
    assert_eq!(format!("{:?}", bundle.jobs), format!("{:?}", parts.jobs));
    assert_eq!((bundle.utc_offset, &bundle.configuration), (Some(3600), &parts.configuration));
    let (name, history) = bundle.history.unwrap();
    assert_eq!(
        switchyard_traces::read(&name, history.as_bytes(), &Default::default()).unwrap().0.jobs.len(),
        6
    );
}

#[test]
fn names_are_replaced_alike_everywhere() {
    let texts = r#"jobs_() { awk '{ print } /JobName=my|Comment=/ { print "   Features=secret" }' "$FILES/jobs.txt"; }"#;
    let (_, text) = run("names", texts, &["-a"]);
    for name in "alpha1 beta2 chem phys science sweep forever class dimm secret".split(' ') {
        assert!(!text.contains(name), "{name}");
    }
    let snapshot = read(&[&text]);
    let job = spec(&snapshot, "14");
    assert_ne!(job.user, spec(&snapshot, "13").user);
    assert_eq!(waits_for(&snapshot, "20"), ["9"]);
    assert_eq!(job.terms.qos.as_ref(), Some(&snapshot.site.qos[1].name));
    assert!(snapshot.site.reservations[1].admits(job));
    let own = &snapshot.site.associations[2];
    assert_eq!((&own.account, own.user.as_ref()), (&job.account, Some(&job.user)));
    assert!(text.contains(&format!("\n1|{}|{}|", job.user, job.account)));
}

#[test]
fn a_name_that_slurm_adds_to_any_other_value_is_dropped() {
    let additions = r#"jobs_() { sed -E 's/(JobState|Priority|Dependency|TimeLimit)=[0-9A-Za-z:]+/&(secret)/' "$FILES/jobs.txt"; }
        sacct() { printf '%s\n' 'JobIDRaw|User|State|Timelimit|CanceledBy' '1|secret|CANCELLED by secret|1:00 secret|secret'; }"#;
    let (_, text) = run("additions", additions, &["-a"]);
    assert!(!text.contains("secret") && text.contains("|CANCELLED|1:00|\n"), "{text}");
}

#[test]
fn only_the_reasons_of_slurm_are_kept() {
    for (reason, kept) in
        [("launch_failed_requeued_held", "launch_failed_requeued_held"), ("secret_asked", "")]
    {
        let reasons = format!(r#"jobs_() {{ sed 's/Reason=[^ ]*/Reason={reason}/' "$FILES/jobs.txt"; }}"#);
        let (_, text) = run("reasons", &reasons, &["-a"]);
        assert!(text.contains(&format!(" Reason={kept} ")), "{text}");
    }
}

#[test]
fn the_fields_of_newer_releases_are_kept() {
    let newer = r#"jobs_() { awk '{ sub(/TimeMin=N.A/, "TimeMin=00:02:00"); sub(/JobName=.*/, "& SLUID=s0A"); print }
        /StdOut=/ { print "   SegmentSize=8" }' "$FILES/jobs.txt"; }"#;
    let (_, text) = run("newer", newer, &[]);
    for kept in ["TimeMin=00:02:00", "SegmentSize=8", "ReqB:S:C:T=", "AllowAccounts=ALL", "Weight="] {
        assert!(text.contains(kept), "{kept}");
    }
    assert!(!text.contains("SLUID"));
}

#[test]
fn segment_options_and_named_topologies_are_kept() {
    let newer = r#"cat() {
      case $1 in
        */topoconfs.txt) printf '%s\n' '- topology: any' '  flat: true' ;;
        *) awk '{ print } /StdOut=/ { print "   SegmentSize=8 SpreadSegments=Yes ConsolidateSegments=Yes" }
             /Watts=/ { print "   Reason=fan"; print "   Topology=racks:a" } /^PartitionName=/ { print "   Topology=any" }' "$1" ;;
      esac
    }"#;
    let (_, text) = run("topologies", newer, &[]);
    let segments = "SegmentSize=8 SpreadSegments=Yes ConsolidateSegments=Yes";
    for kept in
        [segments, " Topology=racks:a", " Topology=any", "[topoconf]\n- topology: any\n  flat: true\n"]
    {
        assert!(text.contains(kept), "{kept}");
    }
    let snapshot = read(&[&text]);
    assert!(spec(&snapshot, "14").terms.options.spread_segments);
    assert!(snapshot.initial.unavailable.iter().all(|node| !node.reason.contains("Topology")));
}

#[test]
fn a_copy_with_windows_line_endings_still_runs() {
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("crlf {}.sh", std::process::id()));
    std::fs::write(&path, SCRIPT.replace('\n', "\r\n")).unwrap();
    let output = Command::new("sh").arg(&path).arg("-h").output().unwrap();
    std::fs::remove_file(&path).unwrap();
    assert!(output.status.success() && output.stderr.starts_with(b"usage:"), "{output:?}");
}

#[test]
fn only_queue_and_nodes_are_needed_to_replace_the_file() {
    assert_eq!(run("down", "jobs_() { echo JobId=1; return 1; }", &[]), (Some(1), "old".to_owned()));
    assert_eq!(run("usage", "", &["-d", "x"]), (Some(2), "old".to_owned()));
    let bare = "sacctmgr() { return 1; }; jobs_() { echo No jobs in the system; }";
    let snapshot = read(&[&run("bare", bare, &["-d", "0"]).1]);
    assert_eq!(snapshot.history, None);
    assumes(&snapshot, "sacctmgr (qos)");
}

#[test]
fn a_new_file_is_private_and_an_old_one_keeps_its_permissions() {
    for (before, mode) in [("rm", "-rw-------"), ("chmod 640", "-rw-r-----")] {
        let commands = format!(r#"umask 022; {before} "$1"; mv() {{ command mv "$@"; ls -l "$3" >"$3"; }}"#);
        let (_, listing) = run("mode", &commands, &[]);
        assert!(listing.starts_with(mode), "{listing}");
    }
}

#[test]
fn unmodeled_partition_settings_are_reported() {
    let set = r#"cat() { sed 's/User=NO/User=YES/; s/sPerNode=UNLIMITED/sPerNode=4/; s/Limit=NONE/Limit=5/' "$1"; }"#;
    let snapshot = read(&[&run("settings", set, &[]).1]);
    let conf = &snapshot.configuration[0].1;
    assert!(conf.contains("MaxCPUsPerNode=4 OverTimeLimit=5 Default"), "{conf}");
    let partitions = file("partitions.txt").replacen("LLN=NO", "LLN=YES", 1);
    assumes(&read(&[&partitions, &file("nodes.txt")]), "not modeled (LLN of cpu)");
}

#[test]
fn the_minimum_of_each_qos_is_exported() {
    let (_, text) = run("columns", r#"sacctmgr() { echo "${4#format=}" | tr , '|'; }"#, &[]);
    assert!(text.lines().any(|line| line.starts_with("Name|") && line.contains("|MinTRES")), "{text}");
}
