//! Tests for round trips through links, stored links, and damaged links.
#![allow(clippy::disallowed_methods)]
#![allow(clippy::unwrap_used)]

use std::assert_matches;

use proptest::prelude::*;
use switchyard_actions::coloring::Coloring;
use switchyard_actions::fragment::{LAST_MOMENT, moment, moment_text};
use switchyard_actions::timeline::{StopCondition, is_flooded};
use switchyard_controls::intent::FleetChoice;
use switchyard_engine::compare::Subject;
use switchyard_inputs::input_file::{Checksums, InputFile, checksum};
use switchyard_inputs::slurm_conf::SiteImport;
use switchyard_lessons::lab::Lab;
use switchyard_model::SimDuration;
use switchyard_runs::import::Import;
use switchyard_runs::run_source::{JobSource, RunSource};

use super::*;

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../..");

fn text_of(path: &str) -> String {
    std::fs::read_to_string(format!("{ROOT}/{path}")).unwrap()
}

fn kept_file(name: &str) -> String {
    text_of(&format!("tests/compatibility/files/{name}"))
}

/// Opens a link as the page would, with the built-in labs and an imported trace and `slurm.conf`.
pub(crate) fn open(text: &str) -> Result<Opening, LinkError> {
    let link = Link::read(text)?;
    let lab = match &link.origin.base {
        base @ Base::Lab(name) => {
            Some((base.clone(), Arc::new(Lab::read(&text_of(&format!("traces/labs/{name}.json")))?)))
        }
        _ => None,
    };
    let (traces, site) = ([trace("copy.txt")], [SiteImport::read(&[conf("copy.conf")]).unwrap()]);
    // A cluster can only be guessed from a trace that has been read.
    let import = matches!(link.origin.base, Base::Trace(_, Machines::Guessed)).then(|| {
        let mut import = Import::default();
        import.add(traces.to_vec());
        import.read_at_once();
        import
    });
    let files = Files {
        lab: lab.as_ref(),
        traces: &traces,
        lone_sites: &site,
        import: import.as_ref(),
        ..Files::default()
    };
    let source = link.origin.source(files).map_err(str::to_owned)?;
    let source = if source.is_loaded() { source } else { source.prepared()? };
    let mut opening = Opening::new(link, source, files)?;
    while !opening.advance()? {}
    Ok(opening)
}

fn trace(name: &str) -> InputFile {
    InputFile::new(name, kept_file("sacct.txt").as_bytes())
}

fn conf(name: &str) -> InputFile {
    InputFile::new(name, kept_file("slurm.conf").as_bytes())
}

fn written(source: &RunSource, files: Files<'_>, time: &Timeline, swap: Option<&Swap>) -> String {
    let mut link = Link { origin: Origin::of(source, files).unwrap(), ..Link::default() };
    link.set_course(time, &source.scenario, swap);
    link.finish(time, None, SPEED, false);
    Writer::default().write(&link).unwrap()
}

fn rewritten(text: &str) -> String {
    Writer::default().write(&Link::read(text).unwrap()).unwrap()
}

fn reach(time: &mut Timeline, at: SimTime) {
    while !time.approach(at, None) {}
}

/// Commands of nearly all kinds.
fn commands() -> Vec<Intervention> {
    let files = ["hosts.json", "network.json", "operator.json", "membership.json"];
    files.iter().flat_map(|name| Scenario::from_json(&kept_file(name)).unwrap().interventions).collect()
}

proptest! {
    #![proptest_config(ProptestConfig { cases: switchyard_test_data::scaled(200), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn user_actions_round_trip_with_the_same_digest_and_future(
        seed: u64,
        nodes in 1..9_u32,
        steps in prop::collection::vec((0..7_u8, 0..150_000_000_u64), 0..12),
    ) {
        let (source, commands) = (RunSource::yard(Some(nodes), seed), commands());
        let (mut time, mut swap) = (Timeline::new(source.world().unwrap()), None);
        for (kind, number) in steps {
            let now = time.world().now();
            match kind {
                0 | 1 => reach(&mut time, SimTime::from_micros(number)),
                2 => (0..number % 30).for_each(|_| assert!(time.run_to(StopCondition::Event) || now > SimTime::ZERO)),
                3 => {
                    swap = Swap::toggle(swap.as_ref(), &mut time, &source.scenario, now).or(swap);
                    reach(&mut time, now);
                }
                _ => drop(time.apply(commands[number as usize % commands.len()].command.clone(), "")),
            }
        }
        prop_assume!(!is_flooded(time.history().world()));
        let swap = swap.filter(|swap| swap.shows_baseline(&time, &source.scenario));
        let text = written(&source, Files::default(), &time, swap.as_ref());
        let mut opened = open(&text).unwrap();
        prop_assert_eq!(opened.time.world().digest(), time.world().digest(), "{}", text);
        prop_assert_eq!(opened.swap.is_some(), swap.is_some());
        let later = time.history().world().now() + SimDuration::from_secs(5);
        reach(&mut time, later);
        reach(&mut opened.time, later);
        prop_assert_eq!(opened.time.world().digest(), time.world().digest(), "later, {}", text);
    }

    #[test]
    fn every_moment_is_exact(micros in 0..=LAST_MOMENT.as_micros()) {
        let at = SimTime::from_micros(micros);
        prop_assert_eq!(moment(&moment_text(at)), Some(at));
    }

    #[test]
    fn any_text_gives_a_writable_link_or_a_one_line_error(
        text in r"((v|t|i|z|path|step|sel|cam|tab|seed|nodes|lab|speed|compare|trace)=([0-9.,:e-]{0,9}|\PC{0,9}|1:heal|job:3)&){0,4}",
    ) {
        match Link::read(&text) {
            Ok(_) => prop_assert_eq!(rewritten(&rewritten(&text)), rewritten(&text)),
            Err(error) => prop_assert!(error.to_string().len() < 400 && !error.to_string().contains('\n')),
        }
    }
}

#[test]
fn a_link_can_pause_between_two_events_in_one_microsecond() {
    let scenario = r#"{"version":1,"name":"a","timing":{"jitter_micros":0},"interventions":[{"at":0,"do":{"campaign":"A"}}]}"#;
    let Opening { source, mut time, .. } = open(&format!("scenario={scenario}")).unwrap();
    let mut amid = 0;
    for _ in 0..40 {
        time.run_to(StopCondition::Event);
        let text = written(&source, Files::default(), &time, None);
        amid += usize::from(text.contains("&event="));
        assert_eq!(open(&text).unwrap().time.world().digest(), time.world().digest(), "{text}");
    }
    assert!(amid > 5);
}

#[test]
fn stored_links_open_with_their_digests() {
    let mut count = 0;
    for file in switchyard_test_data::files_in(format!("{ROOT}/tests/compatibility/links")) {
        let text = std::fs::read_to_string(file).unwrap();
        for (digest, link) in
            text.lines().filter(|line| !line.starts_with("//")).filter_map(|line| line.split_once(' '))
        {
            assert_eq!(open(link).unwrap().time.world().digest().to_string(), digest, "{link}");
            count += 1;
        }
    }
    assert!(count >= 20);
}

#[test]
fn the_links_of_the_manual_open() {
    let manual = text_of("docs/embed/links.md") + &text_of("docs/reference/links.md");
    let links: Vec<_> = manual.split('`').filter(|code| code.starts_with("#v=")).collect();
    assert!(links.len() >= 6);
    for link in links {
        assert_eq!(open(link).err(), None, "{link}");
    }
}

#[test]
fn common_links_are_readable_and_long_ones_compressed() {
    let plain = "v=2&nodes=8&seed=5&policy=fcfs&i=1.5:crash_replica:C,2:partition:A.n4,3:order:hold:7,4:heal&baseline=1&t=5.000001\
                 &speed=0.3&paused=1&compare=fcfs,easy&compare_limits=exact,padded:3&compare_seeds=5&compare_yard=1&results=0\
                 &tab=none&lanes=job&events=raft&colour=wait&sel=slot:3.2,part:nvswitch:3.1,storage&open=3&cam=-10,30,12.5,0,1,-2";
    assert_eq!(rewritten(plain), plain);
    let mut acts = commands();
    acts.sort_by_key(|act| act.at);
    let link = Link { acts: Some(acts.into()), step: Some("a&b+c %41#ü.".to_owned()), ..Link::default() };
    let text = Writer::default().write(&link).unwrap();
    assert!(text.starts_with("v=2&z=") && text.len() < 2_000, "{text}");
    assert_eq!(Link::read(&text), Ok(link));
    for end in "v=2&z=".len()..text.len() {
        assert_eq!(Link::read(&text[..end]), Err(LinkError::Damaged), "{end}");
    }
}

#[test]
fn both_spellings_of_color_are_one_key() {
    let read = |text| Link::read(text).unwrap().display.colors;
    let utilization = Some(Coloring::Utilisation);
    for text in [
        "color=utilization",
        "colour=utilisation",
        "colour=wait&color=utilisation",
        "color=wait&colour=utilization",
    ] {
        assert_eq!(read(text), utilization, "{text}");
    }
}

#[test]
fn links_survive_mail_and_chat() {
    let plain = "v=2&seed=5&i=10:crash_node:n04,20:set_backfill:false&t=30.5";
    let encoded = |text: &str| form_urlencoded::byte_serialize(text.as_bytes()).collect::<String>();
    for text in [
        format!("(https://example.org/yard/?a=b#{plain})."),
        format!("{plain}%3E"),
        format!("{plain}?utm_source=x&utm_medium=y"),
        format!("t=1&{plain}&later=key&tab=later"),
        plain.replace('&', "&amp;"),
        plain.replace('&', "&amp;amp;"),
        plain.replace(':', "%3A").replace(',', "%2c"),
        plain.replace("_node", "_no%0D%0A%20de"),
        encoded(plain),
        encoded(&encoded(plain)),
    ] {
        assert_eq!(rewritten(&text), plain, "{text}");
    }
}

#[test]
fn numbers_are_clamped() {
    assert_eq!(
        rewritten("nodes=1e9&seed=-1&t=inf&speed=0&compare=easy,easy&compare_seeds=99&cam=1e99,0,0,0,0,0"),
        "v=2&nodes=2048&seed=0&t=315360000&speed=0.001&compare=easy&compare_seeds=30&cam=1000,0,1,0,0,0"
    );
}

#[test]
fn a_refusal_names_its_cause() {
    let scenario = |rest: &str| format!(r#"scenario={{"version":1,"name":"a",{rest}}}"#);
    for (text, cause) in [
        ("v=3&z=other".to_owned(), "newer version of Switchyard (format 3)"),
        ("v=2&i=1:crash_node:n3".to_owned(), "no node \"n3\"; its nodes are n01 to n32"),
        ("top".to_owned(), "doesn't describe a run"),
        ("t=NaN".to_owned(), "t is \"NaN\""),
        ("i=1:heal,2:crash_no".to_owned(), "incomplete: an item in i is \"2:crash_no\""),
        ("i=1:crash_node:n32".to_owned(), "action at 1 s was rejected (Node index 32 is out of range"),
        (r#"i=1:{"set_clock":{"of":"A","drift_ppm":-2147483648}}"#.to_owned(), "cannot exceed 50%"),
        ("lab=../index".to_owned(), "a name containing only letters"),
        ("lab=backfill&step=none".to_owned(), "choose one of look, guess"),
        ("lab=backfill&step=act&path=n".to_owned(), "the lab has changed"),
        ("policy=best".to_owned(), "unknown policy \"best\""),
        ("compare=best".to_owned(), "unknown policy \"best\""),
        ("trace=00000000".to_owned(), "a different trace"),
        ("t=1&".repeat(8_001), "32,000 characters"),
        (format!("z={}", deflate(&"0".repeat(5_000_000))), "256 KiB"),
        (format!("i={}", "1:heal,".repeat(2_001)), "2,000 interventions"),
        (format!("nodes=2048&i={}", "1:mute:A,".repeat(33)), "this many network partitions"),
        ("nodes=257&i=1:cut_link:*-*&t=2".to_owned(), "every network link"),
        (r#"i=1:{"weather":{"on":"*-*","set":{"latency_micros":0}}}"#.to_owned(), "zero latency"),
        (r#"t=1e6&i=9:{"hold":{"on":"*-*"}}"#.to_owned(), "50,000 messages"),
        (scenario(r#""workload":{"generate":{"name":"yard","jobs":5001,"seed":1}}"#), "5,000 jobs"),
        (scenario(r#""workload":{"jobs":[{"at":0,"nodes":2049,"runs":1,"limit":1}]}"#), "2,048 nodes"),
        (scenario(r#""workload":{"trace":{"file":"a.swf"}}"#), "was not loaded"),
        (
            scenario(
                r#""fleet":null,"workload":{"generate":{"name":"yard","jobs":1,"seed":1}},"timing":{"report_micros":31000}"#,
            ),
            "1,000 node heartbeats",
        ),
        (scenario(r#""timing":{"tick_micros":1}"#), "10 ms"),
    ] {
        let said = open(&text).err().map(|error| error.to_string()).unwrap_or_default();
        assert!(said.contains(cause), "{cause}: {said}");
    }
}

#[test]
fn an_error_identifies_the_action_that_caused_it() {
    for (action, is_rejected) in [("explode", false), ("crash_node:n99", true)] {
        let error = open(&format!("v=1&t=3&i=1:crash_node:n1,2:{action}")).err();
        assert_matches!(&error, Some(LinkError::Action { at, reason, .. }) if *at == SimTime::from_secs(2) && reason.is_some() == is_rejected);
    }
}

#[test]
fn a_lab_keeps_its_questions_unless_the_link_invalidates_them() {
    for (rest, step, secs, seed, policy) in [
        ("", Some("look"), 600, 1, "fcfs"),
        ("&seed=5", Some("look"), 600, 5, "fcfs"),
        ("&step=act", Some("act"), 600, 1, "fcfs"),
        ("&questions=0", None, 600, 1, "fcfs"),
        ("&seed=5&t=120&policy=easy", None, 120, 5, "easy"),
        ("&t=120", None, 120, 1, "fcfs"),
    ] {
        let opened = open(&format!("lab=backfill{rest}")).unwrap();
        let world = opened.time.world();
        assert_eq!(opened.session.as_ref().map(Session::step_id), step, "{rest}");
        assert_eq!(
            (world.now(), world.seed(), &*world.policy().name),
            (SimTime::from_secs(secs), seed, policy)
        );
    }
}

#[test]
fn links_identify_traces_by_checksum_so_a_renamed_copy_works() {
    let (file, site, files) = (trace("secret.txt"), [conf("secret.conf")], Files::default());
    let conf = SiteImport::read(&site).unwrap();
    let described = format!("&trace_conf={:08x}", checksum(&site[0].bytes));
    for (fleet, key) in [
        (FleetChoice::Derived, ""),
        (FleetChoice::Yard, "&trace_yard=1"),
        (FleetChoice::Described, &described),
    ] {
        let whole = RunSource::imported(file.clone(), fleet, Some(&conf), 3);
        let late = Subject::of(&whole).opened_at("fcfs", "exact".parse().unwrap(), SimTime::from_secs(100));
        for (source, more) in [(whole, ""), (late, "&policy=fcfs&from=100&from_limits=exact")] {
            let mut time = Timeline::new(source.world().unwrap());
            reach(&mut time, SimTime::from_secs(300));
            let text = written(&source, files, &time, None);
            assert_eq!(
                text,
                format!(
                    "v=2&trace={:08x}{key}&trace_instant=1&seed=3{more}&t=300&paused=1",
                    checksum(&file.bytes)
                )
            );
            assert_eq!(open(&text).unwrap().time.world().digest(), time.world().digest());
            assert!(!report(Origin::of(&source, files).as_ref(), time.world()).contains("secret"));
        }
    }
}

#[test]
fn a_scenario_that_names_a_trace_is_a_checksum_too() {
    let with = |exact| InputFile {
        checksums: Checksums { exact, ..Checksums::default() },
        ..InputFile::new("a.json", b"")
    };
    let scenario = (with(0xabc), Scenario::from_json(&kept_file("trace.json")).unwrap());
    let file = InputFile::new("jobs.swf", kept_file("jobs.swf").as_bytes());
    let files = Files { traces: std::slice::from_ref(&file), scenario: Some(&scenario), ..Files::default() };
    let source = RunSource::new(scenario.1.clone(), JobSource::File(file.clone()));
    let text = written(&source, files, &Timeline::new(source.world().unwrap()), None);
    assert!(
        text.starts_with(&format!("v=2&trace={:08x}&trace_scenario=00000abc&", checksum(&file.bytes))),
        "{text}"
    );
    let origin = Link::read(&text).unwrap().origin;
    assert_eq!(origin.source(files).unwrap().scenario, scenario.1);
    let other = (with(0xabd), scenario.1.clone());
    assert!(origin.source(Files { scenario: Some(&other), ..files }).unwrap_err().contains("scenario file"));
}

#[test]
fn the_past_of_a_late_start_is_computed_in_slices() {
    let link = Link::read("from=20000").unwrap();
    let source = link.origin.source(Files::default()).unwrap();
    let whole = source.world().unwrap();
    let (mut opening, mut shares) = (Opening::new(link, source, Files::default()).unwrap(), Vec::new());
    while !opening.can_stop() {
        shares.push(opening.progress().0);
        assert!(!opening.advance().unwrap());
    }
    assert!(shares.len() > 100 && shares[0] < 0.1);
    assert!(shares.array_windows().all(|[before, after]| after - before < 0.1));
    assert_eq!(opening.time.world().digest(), whole.digest());
}

#[test]
fn the_nvl72_scene_rejects_a_job_that_it_does_not_offer() {
    for keys in ["job_racks=0", "job_racks=3", "job_nodes=19", "job_nodes=x"] {
        let error = Link::read(&format!("v=1&scene=nvl72&{keys}")).unwrap_err().to_string();
        assert!(error.contains("job_nodes must be from 2 to 18"), "{error}");
    }
}

#[test]
fn a_table_of_jobs_keeps_its_keys() {
    let text = "v=2&scene=jobs&nodes=2&jobs=0:1:4.5,1:2:3:9,2:1:1:1:7&policy=rr&quantum=0.5&first=highest&preemptive=1&answers=0&paused=1";
    let link = Link::read(text).unwrap();
    assert_eq!(Writer::default().write(&link).unwrap(), text);
    let source = link.origin.source(Files::default()).unwrap();
    let scene = link.origin.scene.as_ref().unwrap().open();
    assert_eq!(Origin::in_scene(scene.as_ref(), &source, Files::default()), Some(link.origin));
    for keys in ["jobs=0:5:1", "jobs=", "jobs=0:1:9:8", "policy=kai", "nodes=0"] {
        assert!(Link::read(&format!("v=1&scene=jobs&{keys}")).is_err(), "{keys}");
    }
}
