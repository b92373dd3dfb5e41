//! What authors write, and what they are told when it is wrong.

use switchyard_figure::{ControlStyle, Figure, Theme, figures_in, findings, still};
use switchyard_settings::Setting;

use crate::{attributes, figure, labels, minute};

#[test]
fn a_mistake_names_its_field() {
    let cases = [
        (r#"figure="pie""#, "figure", "expected nodes, gantt, chart, raft, levers, operations or guesses"),
        (r#"figure="gantt""#, "jobs", "at least one job"),
        (r#"figure="gantt" plot="pending""#, "plot", "only figure=\"chart\""),
        (r#"figure="gantt" nodes="65""#, "nodes", "64"),
        (r#"figure="raft" replicas="8""#, "replicas", "from 1 to 7"),
        (r#"figure="raft" until="1h""#, "until", "at most 5min"),
        (r#"figure="raft" from="9s" until="5s""#, "until", "later than from"),
        (r#"figure="raft" until="5s" t="6""#, "t", "between"),
        (r#"figure="gantt" jobs="runs=1h; runs=20""#, "jobs, line 2, runs", "with a unit"),
        (r#"figure="gantt" jobs="runs=1h node=2""#, "jobs, line 1, node", "unknown key"),
        (r#"figure="gantt" jobs="nodes=2""#, "jobs, line 1, runs", "missing"),
        (r#"figure="gantt" jobs="runs=99d""#, "jobs, line 1, runs", "30 days"),
        (r#"figure="gantt" jobs="runs=1h nodes=9""#, "jobs, line 1, nodes", "the cluster has 8"),
        (r#"figure="gantt" gpus="4" jobs="runs=1h gpus=8""#, "jobs, line 1, gpus", "a node has 4"),
        (r#"figure="gantt" jobs="runs=1h name='Big""#, "jobs, line 1, name", "closing quote"),
        (r#"figure="gantt" jobs="runs=1h yours; runs=1h yours""#, "jobs, line 2, yours", "only one"),
        (r#"figure="gantt" jobs="runs=1h count=200; runs=1h""#, "jobs, line 2", "at most 200"),
        (r#"figure="chart" plot="progress" jobs="runs=1h""#, "jobs", "yours"),
        (r#"figure="raft" events="1s kill F""#, "events, line 1", "A to E"),
        (r#"figure="raft" events="1s heal; 2s explode A""#, "events, line 2", "kill, restart"),
        (r#"figure="raft" policy="best""#, "policy", "best"),
        (r#"figure="raft" settings="bakfill=off""#, "settings, bakfill", "unknown setting"),
        (r#"figure="raft" settings="hardware=dgx-h100""#, "settings, hardware", "doesn't support"),
        (r#"figure="raft" settings="placement=nice""#, "settings, placement", "best-fit"),
        (r#"figure="raft" controls="backfill placement""#, "controls, line 1, backfill", "semicolons"),
        (
            r#"figure="gantt" jobs="nodes=2 runs=60min nodes=4 runs=30min""#,
            "jobs, line 1, nodes",
            "semicolons",
        ),
        (r#"figure="raft" events="1s kill A 2s restart A""#, "events, line 1", "semicolons"),
        (r#"figure="raft" controls="backfill label=A label=B""#, "controls, line 1, label", "semicolons"),
        (r#"figure="raft" settings="backfill=on; backfill=off""#, "settings, backfill", "repeated"),
        (r#"figure="raft" controls="backfill; placement; seed=1..3""#, "controls, line 3, seed", "at most 2"),
        (r#"figure="raft" controls="checkpoint""#, "controls, line 1, checkpoint", "MIN..MAX"),
        (
            r#"figure="raft" controls="checkpoint=1h..2h step=1s""#,
            "controls, line 1, checkpoint",
            "larger step",
        ),
        (r#"figure="raft" controls="limit=1h..2h""#, "controls, line 1, limit", "yours"),
        (
            r#"figure="gantt" jobs="runs=3h yours" controls="limit=1h..2h""#,
            "controls, line 1, limit",
            "starts at 3h",
        ),
        (
            r#"figure="gantt" jobs="runs=1h nodes=6" controls="nodes=4..8""#,
            "controls, line 1, nodes",
            "needs 6 nodes",
        ),
    ];
    for (text, field, problem) in cases {
        let error = Figure::new(&attributes(text)).expect_err(text);
        assert!(error.field == field && error.problem.contains(problem), "{text} gave {error}");
    }
}

#[test]
fn the_manual_lists_the_settings_that_work() {
    let manual = include_str!("../../../../../docs/embed/figures.md");
    let listed = manual.lines().find(|line| line.starts_with("A figure supports these")).unwrap();
    for setting in Setting::all() {
        let text = format!(
            r#"figure="gantt" until="1min" jobs="runs=1h" settings="{}='{}'""#,
            setting.key,
            setting.example.replace('"', "")
        );
        let is_refused =
            Figure::new(&attributes(&text)).is_err_and(|error| error.problem.contains("doesn't support"));
        let is_listed = listed.contains(&format!("`{}`", setting.key)) || setting.key.starts_with("weight-");
        assert_eq!(is_listed, !is_refused, "{}", setting.key);
    }
}

#[test]
fn the_examples_in_the_manual_are_valid() {
    let examples = figures_in(include_str!("../../../../../docs/embed/figures.md"));
    let described: Vec<_> = examples.iter().filter(|example| !Figure::is_shared(example)).collect();
    assert_eq!(described.len(), 9);
    for example in described {
        if findings::open(example).unwrap().is_none() {
            Figure::new(example).unwrap();
        }
    }
}

#[test]
fn controls_start_at_the_described_values() {
    let figure = figure(
        r#"figure="gantt" until="1h" jobs="runs=1h" settings="backfill=off checkpoint=1:00:00" controls="backfill; checkpoint=30min..2h step=30min""#,
    );
    let [switch, slider] = figure.controls() else { panic!() };
    assert_eq!((switch.style, figure.chosen(0)), (ControlStyle::Switch, 0));
    assert_eq!(slider.options, ["0.5 hours", "1 hour", "1.5 hours", "2 hours"]);
    assert_eq!((slider.style, figure.chosen(1)), (ControlStyle::Slider, 1));
}

#[test]
fn figures_are_found_in_html_and_in_shortcodes() {
    let article = "<switch-yard lab=backfill></switch-yard> <!-- <switch-yard figure=nodes> -->
        <switch-yard figure=raft label='a > b &amp; c' hidden></switch-yard>
        {{< switchyard figure=\"gantt\" jobs=`runs=1h\nruns=2h name='x'` >}}";
    let figures = figures_in(article);
    assert_eq!(figures.len(), 2);
    assert_eq!(figures[0]["label"], "a > b & c");
    assert_eq!(figures[1]["jobs"], "runs=1h\nruns=2h name='x'");
    for end in 0..article.len() {
        figures_in(&article[..end]);
    }
}

#[test]
fn names_stay_text() {
    let mut figure = figure(r#"figure="gantt" nodes="1" jobs="runs=1h name='<b>&amp;'""#);
    assert!(labels(&mut figure, minute(30)).contains(&"<b>&".to_owned()));
    let svg = still(&mut figure, minute(30), 776, Theme::Light);
    assert!(svg.contains("&lt;b&gt;&amp;") && !svg.contains("<b>"));
}
