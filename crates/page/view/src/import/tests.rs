//! Tests that files are recognized in any order and combination.
#![allow(clippy::disallowed_methods)]
#![allow(clippy::unwrap_used, clippy::panic)]

use std::assert_matches;

use switchyard_runs::import::{FleetChoice, Output, Reader, Receiver, TraceReport};

use super::Standing::{Refused, Unused, Used};
use super::*;

type File<'a> = (&'a str, &'a str);

const CLOCK: BrowserClock = (1_767_620_000, -18_000);
const SWF: &str = "; MaxProcs: 16\n\
    1 0 5 100 8 -1 -1 8 200 -1 1 3 1 -1 1 -1 -1 -1\n\
    2 10 5 -1 8 -1 -1 8 200 -1 5 3 1 -1 1 -1 -1 -1\n\
    3 60 5 100 4 -1 -1 4 50 -1 1 3 2 -1 1 -1 -1 -1\n";
const JOBS: File<'_> = ("jobs.csv", "submit,runtime,nodes,gpus\n0,60,1,8\n5,60,1,8\n");
const MAIN: File<'_> =
    ("slurm.conf", "ClusterName=a\nGresTypes=gpu\nInclude conf.d/gpu.conf\nPartitionName=all Nodes=ALL\n");
const NODES: File<'_> = ("gpu.conf", "NodeName=g[1-4] CPUs=8 Gres=gpu\n");
const GRES: File<'_> = ("gres.conf", "NodeName=g[1-4] Name=gpu File=/dev/nvidia[0-7]\n");
const UNDATED: File<'_> =
    ("squeue.txt", "JOBID PARTITION NAME USER ST TIME NODES NODELIST(REASON)\n7 all a ann R 5:00 1 g1\n");
const NOTES: File<'_> = ("notes.txt", "call the vendor\n");

fn unread(files: &[File<'_>]) -> Vec<InputFile> {
    files.iter().map(|(name, text)| InputFile::unexamined(name, text.as_bytes().into())).collect()
}

/// Each reply goes through JSON, as it does on its way from a worker.
fn read(import: &mut FileList) -> (String, Option<Play>) {
    while let Some(request) = import.request() {
        let mut receiver = Receiver::new(request.clone());
        let reply = Reader::default().handle(&request, &mut |output| {
            if let Output::Chunk(chunk) = output {
                receiver.take(chunk);
            }
        });
        let json = reply.map(|reply| serde_json::to_string(&reply).unwrap());
        import.take(json.and_then(|json| receiver.finish(serde_json::from_str(&json).unwrap())));
    }
    import.finish().unwrap()
}

fn add(import: &mut FileList, files: &[File<'_>]) -> (String, Option<Play>) {
    import.add(unread(files), CLOCK);
    read(import)
}

fn of(files: &[File<'_>]) -> FileList {
    let mut import = FileList::default();
    add(&mut import, files);
    import
}

fn apply(import: &mut FileList, intent: &ImportIntent) {
    import.apply(intent);
    read(import);
}

fn standings(import: &FileList) -> Vec<Standing> {
    import.rows().iter().map(|row| row.standing).collect()
}

fn machines(import: &FileList) -> &str {
    import.view.offers[0].about.split_once(", ").unwrap().1
}

fn example() -> String {
    std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../../traces/snapshots/example.txt"))
        .unwrap()
}

#[test]
fn a_trace_is_reported_by_reason_and_offered_two_clusters() {
    let import = of(&[("t.swf", SWF)]);
    let Some(ImportView::Read(TraceReport { headline, skipped, changed, fleets, .. })) = import.report()
    else {
        panic!()
    };
    insta::assert_snapshot!(headline, @"Read 2 jobs from 3 rows (Standard Workload Format), submitted over 1 min.");
    assert_eq!((skipped.len(), &*skipped[0].count, &*skipped[0].first), (1, "1", "first: line 3"));
    assert!(changed.iter().any(|line| line.words.starts_with("ran past the time limit")));
    assert_eq!(
        [&fleets[0].about, &fleets[1].about],
        ["1 rack, 2 nodes, 16 CPUs", "8 racks, 32 nodes, 256 GPUs"]
    );
    assert!(fleets[0].changed.is_empty() && !fleets[1].changed.is_empty());
    let (news, _) = add(&mut FileList::default(), &[("t.swf", &SWF.replace("5 -1 8", "5 x 8"))]);
    assert!(
        news.starts_with("t.swf: read 2 jobs. Skipped 1 row with errors: t.swf, line 3, field 4"),
        "{news}"
    );
}

#[test]
fn a_guessed_cluster_is_called_a_guess_and_takes_its_real_size() {
    assert_eq!(of(&[("t.swf", SWF)]).view.size, None, "its header declares the size");
    assert_eq!(of(&[JOBS, MAIN, NODES]).view.size, None, "slurm.conf describes the cluster");

    let mut import = of(&[("wide.csv", "submit,runtime,nodes,gpus_per_node\n0,60,3,24\n")]);
    let size = import.view.size.unwrap();
    assert_eq!(import.view.offers[0].button, "Run on a guessed cluster");
    assert_eq!(parse_size(&size, "2"), Err("The largest job needs 3 nodes.".to_owned()));
    assert_eq!([parse_size(&size, "1,024"), parse_size(&size, " ")], [Ok(Some(1_024)), Ok(None)]);
    assert!(parse_size(&size, "many").is_err() && parse_size(&size, "20000").is_err());

    import.apply(&ImportIntent::SetNodes(Some(10)));
    assert_eq!(import.view.offers[0].button, "Run on your cluster");
    assert!(machines(&import).starts_with("10 nodes"));
    let source = import.source(FleetChoice::Derived, 1).unwrap();
    let world = source.world().unwrap();
    assert_eq!((world.fleet().nodes().len(), world.jobs()[0].spec.shape.parts().0), (10, 3));
    assert_eq!(import.size_question_for(&source).unwrap().answer, Some(10));
    assert_eq!(import.size_question_for(&import.source(FleetChoice::Yard, 1).unwrap()), None);
    let planned = crate::cluster_builder::ClusterBuilder::new(&source, 32, &import).source().unwrap();
    assert_eq!(planned.world().unwrap().fleet().nodes().len(), 10);

    add(&mut import, &[JOBS]);
    assert_eq!(import.view.size.unwrap().answer, None, "the answer was about another trace");
}

#[test]
fn the_order_of_files_and_whether_they_come_together_change_nothing() {
    for order in (0..120).step_by(5) {
        let (mut left, mut code) = (vec![JOBS, MAIN, NODES, GRES, NOTES], order);
        let (mut files, mut apart) = (Vec::new(), FileList::default());
        for count in (1..=5).rev() {
            files.push(left.remove(code % count));
            add(&mut apart, &files[5 - count..]);
            code /= count;
        }
        assert_eq!(apart.view, of(&files).view);
        assert_eq!(machines(&apart), "4 nodes, 32 GPUs", "{files:?}");
        assert!(
            apart.rows().iter().all(|row| row.standing == if &*row.name == NOTES.0 { Refused } else { Used })
        );
    }
}

#[test]
fn a_missing_include_is_named_and_nothing_runs_in_place_of_the_cluster() {
    let mut import = of(&[JOBS, MAIN, NODES]);
    apply(&mut import, &ImportIntent::Remove(NODES.0.into()));
    assert_eq!(standings(&import), [Used, Refused]);
    assert!(import.rows()[1].role.contains("conf.d/gpu.conf"));
    assert!(import.source(FleetChoice::Described, 1).is_none());
}

#[test]
fn of_several_traces_or_clusters_the_last_counts_until_another_is_chosen() {
    let mut import = of(&[
        ("a.swf", SWF),
        JOBS,
        ("a/slurm.conf", MAIN.1),
        ("a/conf.d/gpu.conf", NODES.1),
        ("a/gres.conf", GRES.1),
    ]);
    add(&mut import, &[("b.conf", "ClusterName=b\nNodeName=g[1-2] CPUs=4\n")]);
    assert_eq!(
        (standings(&import), machines(&import)),
        (vec![Unused, Used, Unused, Unused, Unused, Used], "2 nodes, 8 CPUs")
    );
    for name in ["a.swf", "a/slurm.conf"] {
        apply(&mut import, &ImportIntent::Use(name.into()));
    }
    assert_eq!(
        (standings(&import), machines(&import)),
        (vec![Used, Unused, Used, Used, Used, Unused], "4 nodes, 32 GPUs")
    );
    assert_eq!(&*import.source(FleetChoice::Derived, 1).unwrap().scenario.name, "a.swf");
}

#[test]
fn after_a_refusal_the_visitor_is_offered_the_earlier_trace_and_a_script_is_not() {
    let mut import = of(&[JOBS, NOTES]);
    assert!(import.is_on_offer() && standings(&import) == [Used, Refused]);
    let (news, _) = add(&mut import, &[("b.csv", "foo,bar,baz\n1,2,3\n")]);
    assert!(news.contains("rename them") && news.contains("foo,bar,baz") && !news.contains("--"), "{news}");
    assert!(!import.is_on_offer() && import.view.offers.len() == 2);
}

#[test]
fn all_notes_of_a_slurm_conf_are_shown_without_a_trace() {
    let import = of(&[(
        "slurm.conf",
        "NodeName=n1\nSchedulerParameters=bf_interval=often,bf_window=9s,one,two,three\n",
    )]);
    let notes = import.view.sections[0].lines.join("\n");
    for words in ["line 2: bf_interval=often is not a number", "reads it as 9", "one", "two", "three"] {
        assert!(notes.contains(words), "{notes}");
    }
}

#[test]
fn a_scenario_finds_its_trace_among_others_and_a_refusal_outlasts_its_start() {
    let mut import =
        of(&[("s.json", r#"{"version": 1, "name": "s", "workload": {"trace": {"file": "x/a.swf"}}}"#)]);
    let (_, Some(Play::Scenario(source))) = add(&mut import, &[("logs/a.swf", SWF), JOBS, NOTES]) else {
        panic!()
    };
    assert_eq!(source.world().unwrap().units(), 16);
    import.run_began();
    assert!(import.view().is_some());
    assert!(add(&mut import, &[JOBS]).1.is_none());
    import.run_began();
    assert!(import.view().is_none());
}

#[test]
fn too_large_is_refused_unread_and_canceling_keeps_what_was_read() {
    let mut import = of(&[JOBS]);
    import.add(
        vec![InputFile::stored("huge", 257 << 20, 0.into()), InputFile::stored("large", 99 << 20, 1.into())],
        CLOCK,
    );
    let request = import.request().unwrap();
    assert_eq!(progress_label(&request), "Reading large…");
    import.cancel();
    assert!(import.request().is_none());
    assert!(import.finish().unwrap().0.starts_with("huge is 257 MB"));
    assert_eq!(standings(&import), [Used, Refused, Refused]);
}

#[test]
fn the_oldest_traces_make_room() {
    let mut import = of(&[GRES, JOBS]);
    import.add((1..MOST_FILES).map(|number| InputFile::new(&number.to_string(), b"")).collect(), CLOCK);
    assert_eq!(
        import.problems,
        ["jobs.csv was removed, because the page keeps at most 200 files and 512 MB."]
    );
}

#[test]
fn a_page_without_the_bytes_gets_the_same_jobs_in_chunks() {
    let rows: String = (0..2_500).map(|n| format!("{n},{},1,u{}\n", 1 + n % 50, n % 7)).collect();
    let import = of(&[("j.csv", &format!("submit,runtime,procs,user\n{rows}")), MAIN, NODES]);
    let unread = import.source(FleetChoice::Described, 1).unwrap();
    assert_matches!(unread.loaded_world(), Err(Error::NotLoaded));
    let request = Request::Prepare(unread.clone());
    let without_bytes = serde_json::from_str(&serde_json::to_string(&request).unwrap()).unwrap();
    let (mut receiver, mut shares) = (Receiver::new(without_bytes), Vec::new());
    let reply = Reader::default().handle(&request, &mut |output| {
        if let Output::Chunk(chunk) = output {
            shares.extend(receiver.take(chunk));
        }
    });
    // The last chunk has the table's extra columns.
    assert_eq!(shares, [0.4, 0.8, 1.0, 1.0]);
    let reply = serde_json::from_str(&serde_json::to_string(&reply.unwrap()).unwrap()).unwrap();
    let Ok(Answer::Prepared(source)) = receiver.finish(reply) else { panic!() };
    let [here, there] = [source.loaded_world().unwrap(), unread.world().unwrap()];
    assert!(
        here.jobs()
            .iter()
            .map(|job| (&job.spec, job.truth))
            .eq(there.jobs().iter().map(|job| (&job.spec, job.truth)))
    );
    assert_eq!((here.site(), here.site().partitions.len()), (there.site(), 1));
}

#[test]
fn a_snapshot_is_offered_first_and_begins_at_its_moment() {
    let history = "JobID|Submit|Start|Elapsed|Timelimit|State|NNodes|NCPUS\n1|2026-01-01T00:01:00|2026-01-01T01:00:00|00:30:00|01:00:00|COMPLETED|1|1\n";
    let import = of(&[("old.txt", &example()), ("sacct.txt", history), ("new.txt", &example())]);
    assert_eq!(
        (standings(&import), import.view.offers[0].choice),
        (vec![Unused, Used, Used], FleetChoice::Now)
    );
    assert!(import.rows()[1].role.starts_with("Job history for the snapshot"));
    let source = import.source(FleetChoice::Now, 1).unwrap();
    let (world, initial) = (source.world().unwrap(), &source.live().unwrap().initial);
    assert_eq!((world.now(), world.counts().running as usize), (initial.at, initial.running.len()));
}

#[test]
fn a_queue_may_come_in_several_files() {
    let mut import = of(&[MAIN, NODES, UNDATED]);
    add(
        &mut import,
        &[(
            "pending.txt",
            &UNDATED.1.replace("7 all a ann R 5:00 1 g1", "8 all a ann PD 0:00 4 (Resources)"),
        )],
    );
    assert!(import.view.offers[0].about.ends_with("1 job running, 1 pending"), "{:?}", import.view);
}

#[test]
fn the_offer_warns_of_work_that_the_partitions_time_limit_cuts_off() {
    let jobs = ("long.csv", "id,submit,runtime,gpus\n1,0,259200,4\n2,10,600,4\n");
    let conf =
        "GresTypes=gpu\nNodeName=g1 CPUs=8 Gres=gpu:8\nPartitionName=all Nodes=ALL Default=YES MaxTime=1-0\n";
    let view = of(&[jobs, ("slurm.conf", conf)]).view;
    let warnings: Vec<_> = view.offers.iter().map(|offer| offer.warning.as_deref()).collect();
    let warning = "1 job will hit its time limit; 67% of the GPU-hours will never run.";
    assert_eq!(warnings, [Some(warning), None, None]);
    let notes = view.sections.iter().flat_map(|section| &section.lines);
    let on_limits: Vec<_> = notes.filter(|line| line.contains("no time limit")).collect();
    assert!(on_limits[0].contains("unless the partition sets a limit"), "{on_limits:?}");
    insta::assert_snapshot!(on_limits[1], @"2 jobs have no time limit, so they get their partition's limit.");
}

#[test]
fn a_canceled_cluster_is_read_when_the_list_opens_again() {
    let mut import = of(&[JOBS, MAIN, NODES, GRES]);
    import.apply(&ImportIntent::Remove(GRES.0.into()));
    assert_matches!(import.request(), Some(Request::Sites(_)));
    import.cancel();
    assert!(import.finish().unwrap().0.starts_with("Reading was canceled"));
    assert!(import.source(FleetChoice::Described, 1).is_none());
    apply(&mut import, &ImportIntent::Show);
    assert!(import.is_clean() && machines(&import).starts_with("4 nodes"));
    import.apply(&ImportIntent::Show);
    assert!(import.request().is_none(), "unchanged files aren't read again");
}

#[test]
fn a_refusal_gives_a_remedy_that_works_on_the_page() {
    for (text, remedy) in [
        ("submit,procs,user\n0,1,ann\n", "rename the matching column"),
        ("1|ann|2024-01-01T00:00:00|00:10:00\n", "add a header line (JobID"),
        (r#"{"comment": "ours", "associations": []}"#, "unknown field `comment`"),
    ] {
        let (news, _) = add(&mut of(&[JOBS]), &[("other.txt", text)]);
        assert!(news.contains(remedy), "{news}");
    }
}

#[test]
fn the_sample_is_never_used_with_the_visitors_files() {
    let mut import = of(&[("own.swf", SWF)]);
    [JOBS.0, NODES.0].into_iter().for_each(|name| import.expect_sample(name));
    add(&mut import, &[JOBS, NODES]);
    assert_eq!((import.rows().len(), import.traces().len()), (3, 1), "the earlier trace is only set aside");
    add(&mut import, &[UNDATED]);
    assert_eq!(Vec::from_iter(import.rows().iter().map(|row| &*row.name)), ["own.swf", UNDATED.0]);
}
