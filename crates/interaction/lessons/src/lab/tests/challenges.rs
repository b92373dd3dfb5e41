//! The challenges of "Write a scheduler" can be met by following their hints, and not by the obvious shortcuts.

use super::*;

const SHORTEST: &str = "fn priority(job) { -job.limit_minutes }";
const DEADLINE: &str =
    "fn priority(job) { if job.pending_minutes > 120 { job.pending_minutes } else { -job.limit_minutes } }";
const WHATEVER_FITS: &str =
    "fn schedule(cluster) { for job in cluster.pending { if cluster.fits(job) { cluster.start(job); } } }";

#[test]
fn the_hints_lead_to_scripts_that_pass_on_the_labs_jobs_and_on_others() {
    let (lab, mut page) = (lab("own-scheduler.2"), Page::open("own-scheduler.2"));
    for (step, shortcut) in [
        ("mean-wait", None),
        // It starts with the solution of the first challenge.
        ("starvation", None),
        ("backfill", Some(WHATEVER_FITS)),
    ] {
        let start = page.send(&LabIntent::Next).is_at(step).session.task().unwrap();
        assert!(!start.is_own && !start.grade(&lab).is_met, "{step}");
        let mut task_with =
            |script: &str| page.send(&LabIntent::Script(script.into())).session.task().unwrap();
        assert!(shortcut.is_none_or(|script| !task_with(script).grade(&lab).is_met), "{step}");
        let code = start.challenge.hints.last().unwrap().split('`').nth(1).unwrap();
        let task = task_with(&if code.contains("fn ") {
            code.to_owned()
        } else {
            format!("fn priority(job) {{ {code} }}")
        });
        for grade in [task.grade(&lab), task.grade_on_hidden_seeds(&lab)] {
            assert!(grade.is_met, "{step}: {}", grade.text);
        }
    }
    let finished = finish(page.clone(), true).session;
    assert!(finished.is_complete(&|_| true) && !finished.is_complete(&|step| step != "starvation"));
    let task = Task { script: DEADLINE.into(), ..page.session.task().unwrap() };
    assert!(task.grade(&lab).text.ends_with("no schedule function") && !task.grade(&lab).is_met);
}

#[test]
fn aging_passes_for_backfill_only_in_the_first_edition() {
    let aging =
        WHATEVER_FITS.replace("start(job); }", "start(job); } else if job.pending_minutes > 120 { break; }");
    for (name, is_met) in [("own-scheduler", true), ("own-scheduler.2", false)] {
        let mut page = Page::open(name);
        page.press("Next").press("Skip the challenge").press("Skip the challenge");
        let task = page.send(&LabIntent::Script(aging.as_str().into())).session.task().unwrap();
        let grade = task.grade(&lab(name));
        assert_eq!((grade.is_met, grade.text.contains("delay the first")), (is_met, !is_met), "{name}");
    }
}

#[test]
fn the_scene_is_free_during_a_challenge() {
    let mut page = Page::open("own-scheduler");
    page.press("Next").act(r#"{"crash_node":"n0"}"#).is_at("mean-wait");
    page.send(&LabIntent::Script(SHORTEST.into())).press("Skip the challenge").is_at("starvation");
    assert_eq!(&*page.session.task().unwrap().script, SHORTEST);
    assert!(page.time.world().agents()[0].is_up());
    assert!(page.send(&LabIntent::Back).session.task().unwrap().is_own);
}

#[test]
fn mistakes_in_a_challenge_are_explained() {
    for (old, new, message) in [
        ("\"against\": \"fcfs\"", "\"against\": \"sjf\"", "must be one of fcfs, "),
        ("\"mean_wait\": 0.5,", "", "needs \"mean_wait\" or \"max_wait\""),
        ("\"    job.pending_minutes\"", "\"    let\"", "the script has an error: line "),
        (
            r#"{"generate": {"name": "yard", "jobs": 600, "seed": 56}}"#,
            r#"{"jobs": []}"#,
            "must generate its jobs",
        ),
    ] {
        let error = Lab::read(&text_of("traces/labs/own-scheduler.json").replace(old, new)).unwrap_err();
        assert!(error.contains(message), "{new}: {error}");
    }
}
