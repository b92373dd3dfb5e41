//! Sweeps and their sliders, and the pauses within a step.

use super::*;

/// The manual's sweep, in the manual's lab.
fn with_sweep() -> String {
    let manual = text_of("docs/reference/labs.md");
    let sweep = manual.split("```json\n").find(|block| block.starts_with("\"sweep\"")).unwrap();
    let sweep = sweep.split("```").next().unwrap();
    let lab = documented_lab().replace("\"steps\":", &format!("{sweep}, \"steps\":"));
    lab.replace("\"id\": \"guess\",", "\"id\": \"guess\", \"diagram\": \"slider\",")
}

/// A value of the slider, and its results.
type Point = (String, Vec<Option<u64>>);

/// The results of a built-in lab's sweep: each value's label and its series.
fn results(name: &str) -> (Vec<Point>, Option<String>) {
    let mut player = Player::new(lab(name), None).unwrap();
    player.index = player.lab.summary_index();
    let mut runs = SweepRuns::default();
    while !player.advance_sweep(&mut runs).unwrap() {}
    let view = player.sweep_view(&runs).unwrap();
    let rows =
        view.points.iter().map(|point| (point.label.clone(), point.result.as_ref().unwrap().values.clone()));
    (rows.collect(), view.best.map(|index| view.points[index].label.clone()))
}

fn labels_where(name: &str, holds: fn(&[Option<u64>]) -> bool) -> Vec<String> {
    results(name).0.into_iter().filter(|(_, values)| holds(values)).map(|(label, _)| label).collect()
}

#[test]
fn a_sweep_is_computed_in_slices_and_its_slider_leaves_the_run_alone() {
    let mut page = Page::of(Arc::new(Lab::read(&with_sweep()).unwrap()));
    assert!(page.view().sweep.unwrap().points.iter().any(|point| point.result.is_none()));
    let (sweep, digest) = (page.press("Show the answer").sweep(), page.time.world().digest());
    // The node last renewed its lease up to 5 s before it died, 20 s into the job.
    for (point, lease) in sweep.points.iter().zip([20, 60, 120]) {
        let delay = point.result.as_ref().unwrap().values[0].unwrap() / 1_000_000;
        assert!((lease + 14..=lease + 21).contains(&delay), "{}: {delay} s", point.label);
    }
    assert_eq!((sweep.chosen, sweep.best), (1, Some(0)));
    page.send(&Adjustment::Slide(0).intent()).send(&Adjustment::Slide(99).intent()).is_at("guess");
    assert_eq!((page.sweep().chosen, page.session.path().len(), page.time.world().digest()), (2, 3, digest));
}

#[test]
fn mistakes_in_a_sweep_are_explained() {
    for (old, new, message) in [
        ("\"$value\"", "30000000", "must contain \"$value\""),
        ("\"20 s\", \"1 min\"", "\"soon\", \"1 min\"", "expected a duration such as"),
        ("\"20 s\", \"1 min\"", "\"1 min\", \"20 s\"", "ascending order"),
        ("\"start\": \"1 min\"", "\"start\": \"9 min\"", "label of one of the values"),
        ("\"lease_micros\"", "\"lease\"", "sweep: with 20 s: unknown field `lease`"),
        ("\"delay\"]", "\"delay\"], [\"Pending\", \"waiting\"]", "the same unit"),
        ("\"best\"", "\"diagram\": \"slider\", \"best\"", "must be timelines"),
    ] {
        let error = Lab::read(&with_sweep().replace(old, new)).unwrap_err();
        assert!(error.contains(message), "{new}: {error}");
    }
    let without = documented_lab().replace("\"id\": \"act\"", "\"id\": \"act\", \"diagram\": {\"bars\": 2}");
    assert!(Lab::read(&without).unwrap_err().contains("add one"));
}

#[test]
fn the_checkpoint_curve_passes_through_the_lab_s_three_jobs() {
    let (rows, best) = results("checkpoints");
    let useful = |label: &str| rows.iter().find(|row| row.0 == label).unwrap().1[0].unwrap();
    assert_eq!((["5 min", "30 min", "3 h"].map(useful), best.as_deref()), ([43, 59, 31], Some("20 min")));
    for (label, shares) in &rows {
        assert!((99..=101).contains(&shares.iter().flatten().sum::<u64>()), "{label}");
    }
}

#[test]
fn scaling_up_early_trades_unserved_demand_for_idle_gpus() {
    let (rows, best) = results("inference");
    // Every 15 minutes on four nodes is 8 GPU-hours.
    let hours: Vec<Vec<u64>> =
        rows.into_iter().map(|(_, values)| values.into_iter().flatten().collect()).collect();
    assert_eq!(hours, [[24, 0], [16, 0], [8, 0], [0, 0], [0, 8], [0, 16], [0, 24]]);
    assert_eq!(best.as_deref(), Some("45 min"));
}

#[test]
fn the_other_curves_show_what_their_captions_say() {
    assert_eq!(results("partition").1.as_deref(), Some("90 s"), "the first lease that outlasts the glitch");
    let is_early = |values: &[Option<u64>]| values[0].is_some_and(|micros| micros < 3_600_000_000);
    assert_eq!(labels_where("backfill", is_early), ["20 min", "25 min", "30 min", "35 min"]);
    assert_eq!(labels_where("start-now-or-run-fast", |ends| ends[0] < ends[1])[0], "4 h");
    assert_eq!(labels_where("time-limits", |waits| waits[2] < waits[1])[0], "75 min");
    assert_eq!(labels_where("fair-share", |waits| waits[0] < waits[1])[0], "288 GPU-hours");
    let useful: Vec<_> = results("scale").0.into_iter().map(|(_, shares)| shares[0]).collect();
    assert!(useful.is_sorted_by(|a, b| a >= b) && useful.last() < Some(&Some(85)), "{useful:?}");
}

#[test]
fn no_scheduler_is_best_for_all_three_teams() {
    let waits: Vec<Vec<u64>> =
        results("five-schedulers").0.into_iter().map(|row| row.1.into_iter().flatten().collect()).collect();
    let is_best = |own: &Vec<u64>| waits.iter().all(|other| (0..3).all(|team| own[team] <= other[team]));
    assert!(!waits.iter().any(is_best));
    assert!(
        waits[2..].iter().all(|with_quotas| with_quotas[2] > 5 * waits[0][2]),
        "vision waits five times as long"
    );
}

#[test]
fn an_election_pauses_at_each_phase_without_adding_moves() {
    let mut page = Page::open("leader-lost");
    page.press("Next").press("They stop").press("Kill the leader");
    let moves = page.session.path().len();
    for words in ["The first timer has run out.", "A majority agreed", "The candidate now has 2 votes"] {
        page.frame(15.0).is_at("election");
        let view = page.session.view(page.time.world(), false);
        assert!(view.text.starts_with(words), "{}", view.text);
        assert_eq!((&*view.buttons[0].text, page.session.path().len()), ("Continue", moves));
    }
    page.frame(15.0).is_at("elected");
}

#[test]
fn a_curve_grows_from_tries_and_each_try_gets_a_verdict() {
    for (name, winners) in [
        ("time-limits.2", &["20 min", "25 min", "30 min"][..]),
        ("fair-share.2", &["224 GPU-hours"]),
        ("checkpoints.2", &["20 min", "30 min", "45 min"]),
        ("inference.2", &["45 min"]),
    ] {
        let mut page = Page::open(name);
        if page.view().step == "look" {
            page.send(&LabIntent::Press(0));
        }
        let points = page.sweep().points;
        assert_eq!(points.iter().filter(|point| point.result.is_some()).count(), 1, "{name}");
        assert_eq!(page.view().buttons[0].text, "Skip the challenge");
        for (index, point) in points.iter().enumerate() {
            let view = page.send(&Adjustment::Slide(index).intent()).view();
            assert_fits(&view);
            let verdict = if winners.contains(&&*point.label) { "Goal met" } else { "Not yet" };
            assert!(view.text.starts_with(verdict), "{name}, {}: {}", point.label, view.text);
            let sweep = view.sweep.unwrap();
            assert!(
                sweep.best.is_none() && sweep.points[..=index].iter().all(|point| point.result.is_some())
            );
        }
        assert_eq!(page.view().buttons[0].text, "Next");
        let tries = page.session.path().to_vec();
        page.press("Next").send(&Adjustment::Slide(0).intent()).send(&Adjustment::Slide(0).intent());
        assert_eq!(
            page.session.path().strip_prefix(&tries[..]).map(<[Move]>::len),
            Some(2),
            "a later step keeps the tries"
        );
    }
}

#[test]
fn a_slider_and_a_tuning_exercise_can_share_a_step() {
    let step = r#""id": "guess", "tuning": {
        "generator": "yard", "jobs": 5, "seed": 1, "policy": "easy", "mean_wait_under": "1 h",
        "large_from_nodes": 2, "settings": [["Order", [["First", ""], ["Second", ""]]]]
    },"#;
    let file = with_sweep().replace(r#""id": "guess","#, step);
    let mut page = Page::of(Arc::new(Lab::read(&file).unwrap()));
    let view = page.send(&Adjustment::Tune(0, 1).intent()).send(&Adjustment::Slide(2).intent()).view();
    let sweep = view.sweep.unwrap();
    assert_eq!((view.settings[0].1[1].is_main, view.goals.len(), sweep.chosen), (true, 1, 2));
    assert!(sweep.points.iter().any(|point| point.is_hidden));
}
