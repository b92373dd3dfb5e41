//! Drives the script editor on a real world, with a worker that answers at once.
#![allow(clippy::unwrap_used)]

use std::assert_matches;

use switchyard_actions::testing::pass;
use switchyard_engine::compare::Subject;
use switchyard_engine::compare::scoreboard::{LongestWait, Scorer};
use switchyard_model::{JobId, SimTime};
use switchyard_runs::run_source::JobSource;

use super::*;
use crate::layout::labels::labels;
use crate::scene_builder::SceneBuilder;

/// One node. Job 1 holds it for an hour, and jobs 2 and 3 arrive a minute and two minutes later.
const SCENARIO: &str = r#"{"version": 1, "name": "One node", "policy": "fcfs",
 "fleet": {"name": "one", "classes": [{"name": "n", "count": 1, "node": {"cpus": 8, "gpus": 8, "memory_mib": 1024}, "nodes_per_rack": 1}]},
 "timing": {"tick_micros": 2000000, "report_micros": 60000000, "suspect_micros": 130000000, "lease_micros": 300000000},
 "workload": {"jobs": [{"at": "0 s", "nodes": 1, "runs": "60 min", "limit": "61 min"},
  {"at": "1 min", "nodes": 1, "runs": "60 min", "limit": "90 min"},
  {"at": "2 min", "nodes": 1, "runs": "6 min", "limit": "10 min"}]}}"#;
const SHORTEST: &str = "fn priority(job) {\n    -job.limit_minutes\n}";

struct Page {
    state: ScriptState,
    source: RunSource,
    world: World,
    task: Option<Task>,
}

impl Page {
    fn open() -> Page {
        let source = RunSource::new(serde_json::from_str(SCENARIO).unwrap(), JobSource::Scenario);
        let mut page =
            Page { state: ScriptState::default(), world: source.world().unwrap(), source, task: None };
        page.wait(300);
        page
    }

    fn send(&mut self, intent: Option<&ScriptIntent>) {
        let setting = Setting {
            run: 0,
            source: &self.source,
            world: &self.world,
            task: self.task.as_ref(),
            position: (1, 1),
            is_open: true,
        };
        let mut effects = match intent {
            Some(intent) => self.state.apply(intent, setting),
            None => self.state.follow(setting),
        };
        while let Some(effect) = effects.pop() {
            match effect {
                Effect::Score(entry) => {
                    effects.extend(self.state.receive(Scorer::new(Subject::of(&self.source)).score(&entry)));
                }
                Effect::Send(Intent::Do(command)) => self.world.apply(command).unwrap(),
                Effect::Send(_) | Effect::Cancel | Effect::Follow(_) => {}
            }
        }
    }

    fn wait(&mut self, secs: u64) {
        pass(&mut self.world, secs);
        self.send(None);
    }

    fn run(&mut self, script: &str) {
        self.send(Some(&ScriptIntent::Run(script.into())));
        self.wait(10);
    }

    fn row(&self, index: usize) -> String {
        let row = &self.state.view()["board"]["rows"][index];
        let cells = row["cells"].as_array().unwrap().iter().flat_map(|cell| [&cell["text"], &cell["tone"]]);
        let words = [&row["name"], &row["note"]].into_iter().chain(cells).filter_map(|word| word.as_str());
        words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" | ")
    }

    fn caption(&self) -> String {
        self.state.caption(&self.world, true, true).unwrap().text()
    }
}

#[test]
fn a_script_is_scored_and_then_schedules_the_cluster() {
    let mut page = Page::open();
    // The waits are 0, 59 and 118 minutes in order of arrival, and 0, 65 and 58 with the short job first.
    assert_eq!(page.row(1), "FCFS | 59 min | 2 h | 100%");
    assert_eq!(page.row(0), "Yours | Not run yet | – | – | –");
    page.run(SHORTEST);
    assert_eq!(page.row(0), "Yours | 41 min | best | 1.1 h | best | 100%");
    assert!(
        page.caption().starts_with("Your scheduler meets the goal. Your mean wait is 41 min."),
        "{}",
        page.caption()
    );
    assert_eq!(page.state.view()["footer"]["is_met"], true);

    let scene = SceneBuilder::new(page.world.jobs()).scene(&page.world, false);
    assert_eq!(scene.scores, [(JobId(3), -10.0), (JobId(2), -90.0)]);
    assert!(labels(&scene).iter().any(|label| label.text == "-90"));
    assert_eq!(sample(&scene, None).unwrap(), "-10 for job 3");
    assert_eq!(page.state.view()["given"]["serial"], 0, "the editor already has this script");
}

#[test]
fn a_script_with_an_error_changes_neither_the_cluster_nor_the_scores() {
    let mut page = Page::open();
    page.run(SHORTEST);
    for (script, line, words) in [
        ("fn priority(job) {\n    1 +\n}", 3, ""),
        ("fn priority(job) {\n    loop {}\n}", 2, "endless loop"),
        ("fn priority(job) {\n    0.0 / 0.0\n}", 2, "NaN"),
        (
            "fn schedule(cluster) {\n    for job in cluster.pending {\n        cluster.start(job);\n    }\n}",
            3,
            "fit",
        ),
    ] {
        page.run(script);
        let error = &page.state.view()["error"];
        assert!(error["line"] == line && error["message"].as_str().unwrap().contains(words), "{error}");
        assert!(
            page.caption().contains(&format!("Your script didn't run because of an error on line {line}."))
        );
        assert_eq!(page.row(0), "Yours | Previous run | 41 min | 1.1 h | 100%");
        assert_eq!(page.world.policy().script().unwrap().text(), SHORTEST);
    }
    page.send(Some(&ScriptIntent::Revert));
    assert!(page.state.view()["error"].is_null());
}

#[test]
fn a_script_that_starts_nothing_has_no_score() {
    let mut page = Page::open();
    page.run("fn schedule(cluster) {}");
    assert!(page.state.view()["error"].is_object() && page.world.policy().script().is_none());
}

#[test]
fn a_script_from_elsewhere_is_shown_with_its_error_in_the_live_cluster() {
    let mut page = Page::open();
    let script = "fn priority(job) {\n    job.limit_mins\n}";
    page.world.apply(Command::SetScript(script.into())).unwrap();
    page.wait(10);
    let view = page.state.view();
    assert_eq!(view["given"]["text"], script);
    assert_eq!(
        [&view["error"]["message"], &view["error"]["hint"]],
        ["A job has no field named `limit_mins`.", "Did you mean `limit_minutes`?"]
    );
    assert_eq!(
        (&view["error"]["column"], &view["error"]["replacement"]),
        (&9.into(), &"limit_minutes".into())
    );
    assert!(page.caption().contains("Your script stopped because of an error on line 2."));
    page.run(SHORTEST);
    assert!(page.state.view()["error"].is_null() && page.world.script_error().is_none());
}

#[test]
fn the_backfill_switch_scores_the_script_again() {
    let mut page = Page::open();
    page.run(SHORTEST);
    page.world.apply(Command::SetBackfill(true)).unwrap();
    let setting = Setting {
        run: 0,
        source: &page.source,
        world: &page.world,
        task: None,
        position: (0, 0),
        is_open: true,
    };
    let effects = page.state.follow(setting);
    let has_both = |policy: &Policy| policy.has_backfill() && policy.script().is_some();
    assert_matches!(&effects[..], [Effect::Score(entry)] if entry.policy.as_ref().is_some_and(has_both));
}

#[test]
fn the_verdict_names_the_part_of_the_goal_that_is_missed() {
    let world = Page::open().world;
    let title = |mean: f64, longest: f64| {
        let (own, rivals) = (Some([mean, longest, 0.9]), vec![[1_000.0, 7_200.0, 0.9]; 3]);
        let job =
            LongestWait { job: JobId(121), submit: SimTime::ZERO, start: SimTime::ZERO, baseline_wait: 60.0 };
        let scores = Scores { jobs: 600, own, rivals, longest: Some(job), ..Scores::default() };
        caption::verdict(&scores, [800.0, 9_000.0], &world).unwrap()
    };
    assert_eq!(title(720.0, 18_000.0), "Your mean wait is low enough, but job 121 still waits 5 h.");
    assert_eq!(title(1_200.0, 7_200.0), "Your mean wait is still 20 min, but no job waits too long.");
    assert_eq!(title(1_200.0, 18_000.0), "Your mean wait is still 20 min, and job 121 waits 5 h.");
    assert_eq!(title(720.0, 7_200.0), "Your mean wait is 12 min. With Slurm backfill, it is 17 min.");
}

#[test]
fn the_engine_has_every_name_that_the_editor_offers() {
    let all = |index: usize, owner: &str| -> String {
        let names = fields::BY_FUNCTION[index].2.iter().filter(|(name, _)| !name.contains('('));
        names.map(|(name, _)| format!("let value = {owner}.{name}; ")).collect::<Vec<_>>().concat()
    };
    let mut page = Page::open();
    page.run(&format!(
        "fn priority(job) {{ {} 0 }} fn node_score(job, node) {{ {} 0 }} fn schedule(cluster) {{ {}
         for job in cluster.pending {{ if cluster.fits(job) {{ cluster.start(job); }} }} }}",
        all(0, "job"),
        all(1, "node"),
        all(2, "cluster")
    ));
    assert_eq!(page.state.view()["error"], serde_json::Value::Null);
}

#[test]
fn the_title_of_a_challenge_gives_the_goal_and_then_the_verdict() {
    // With the short job first, the waits are 0, 65 and 58 minutes. Under FCFS, the mean is 59 and the longest is 118.
    for (mean_wait, max_wait, needs_schedule, verdict, late) in [
        (
            0.8,
            0.6,
            false,
            "Goal met: the mean wait is 41 minutes, and the longest is 1.1 hours.",
            "no job waits",
        ),
        (
            0.8,
            0.5,
            false,
            "Not yet: job 2 waits 1.1 hours, and the goal is 59 minutes or less.",
            "1 job waits",
        ),
        (0.8, 0.548, false, "Not yet: job 2 waits 21 seconds too long.", "1 job waits"),
        (
            0.6,
            0.6,
            false,
            "Not yet: the mean wait is 41 minutes, and the goal is 35 minutes or less.",
            "no job waits",
        ),
        (0.8, 0.6, true, "Not yet: this challenge needs a schedule function.", "no job waits"),
    ] {
        let (mut page, mean_wait, max_wait) = (Page::open(), Some(mean_wait), Some(max_wait));
        let challenge = Arc::new(Challenge {
            against: "fcfs".into(),
            mean_wait,
            max_wait,
            needs_schedule,
            ..Challenge::default()
        });
        page.task = Some(Task { step: "one".into(), challenge, script: SHORTEST.into(), is_own: false });
        page.wait(10);
        let title = |page: &Page| page.state.challenge_caption("", &page.world, true).unwrap().title;
        assert!(title(&page).starts_with("Goal: keep the longest wait within "));
        page.run(SHORTEST);
        assert_eq!(title(&page), verdict);
        let histogram = &page.state.view()["challenge"]["result"]["histogram"];
        assert_eq!(histogram["summary"], format!("{late} too long"));
        assert_eq!(
            histogram["counts"].as_array().unwrap().iter().filter_map(serde_json::Value::as_u64).sum::<u64>(),
            3
        );
    }
}

#[test]
fn a_followed_job_starts_when_it_did_in_the_replay() {
    let mut page = Page::open();
    page.run(SHORTEST);
    let follow = page.state.replay.unwrap();
    let mut world = follow.start(&page.source).unwrap().finish().unwrap();
    assert_eq!(follow.caption(&world).unwrap().title, "Job 2 is pending under your scheduler.");
    world.run_until(follow.end(), u64::MAX);
    assert_eq!(world.cluster_state().job(JobId(2)).unwrap().started_at, follow.longest.start);
    assert_eq!(follow.caption(&world).unwrap().title, "Job 2 started after 1.1 hours.");
}

#[test]
fn a_followed_job_that_takes_turns_is_followed_to_its_last_start() {
    let mut page = Page::open();
    page.run(Script::PREEMPTIVE_EXAMPLES[0].text);
    let follow = page.state.replay.unwrap();
    let mut world = follow.start(&page.source).unwrap().finish().unwrap();
    world.run_until(follow.end(), u64::MAX);
    assert_eq!(world.cluster_state().job(follow.longest.job).unwrap().started_at, follow.longest.start);
    assert!(follow.caption(&world).unwrap().title.ends_with("takes turns with other jobs."));
}

#[test]
fn the_editor_shows_what_a_script_printed() {
    let mut page = Page::open();
    page.run("fn priority(job) { print(7); 0 }");
    assert!(page.state.view()["output"].as_str().unwrap().starts_with("Your script printed:\n7\n"));
    page.run("fn priority(job) { print(8); throw 0 }");
    assert_eq!(page.state.view()["output"], "8");
    page.run("fn priority(job) { sqr(2) }");
    let view = page.state.view();
    assert_eq!(view["error"]["message"], "Unknown function sqr; did you mean sqrt?");
    assert_eq!(view["error"]["hint"], "This happened for job 1.");
    assert_eq!(view["output"], "");
}
