//! The card below the cluster: the chart of start times, the reasons for them, or the forecast's assumptions.

use egui::Context;
use switchyard_view::forecast::{Answer, TeamCost};
use switchyard_view::scenes::forecast::ForecastScene;

use super::with_code;
use crate::html::{self, Element, group, text};
use crate::scene_panel::command;
use crate::snapshot_help;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Section {
    Costs,
    Timeline,
    Reasons,
    Assumptions,
}

pub(super) fn card(ctx: &Context, scene: &ForecastScene) -> Element {
    let Some((answer, summary)) = scene.forecast.answer.as_deref().zip(scene.summary.as_ref()) else {
        return group("div.tile.forecast-card", []);
    };
    let has_costs = answer.team_costs(0).is_some();
    let mut sections = Vec::from_iter(has_costs.then_some((Section::Costs, "Cost")));
    sections.extend(scene.chart.as_ref().map(|_| (Section::Timeline, "Timeline")));
    sections.extend([(Section::Reasons, "Why"), (Section::Assumptions, "Assumptions")]);
    let default = if summary.leads_with_reason && !has_costs { Section::Reasons } else { sections[0].0 };
    let id = html::ControlId::ForecastSection { default: default as usize };
    let chosen = html::number(ctx, id);
    let open = sections
        .iter()
        .map(|section| section.0)
        .find(|section| chosen == Some(*section as usize))
        .unwrap_or(default);
    let prose = |parts: Vec<Element>| {
        group("div.padded.scroller", parts).set("tabindex", 0).set("data-key", open as usize)
    };
    let body = match (open, &scene.chart) {
        (Section::Timeline, Some(chart)) => html::chart(ctx, "start times", &|mut canvas| {
            chart.draw(&mut canvas, &scene.live);
            vec![html::svg(ctx, canvas)]
        })
        .described(&chart.description(&scene.live)),
        (Section::Costs, _) => prose(costs(answer)),
        (Section::Timeline | Section::Reasons, _) => prose(reasons(answer)),
        (Section::Assumptions, _) => prose(assumptions(scene, answer)),
    };
    let buttons = sections.iter().map(|&(section, label)| {
        text("button", label).sets(id, section as usize).set("aria-pressed", section == open)
    });
    let [warning, reason] = summary.caveat;
    let caveat = group("p", [text("b", warning), text("span.muted", format!(" {reason}"))]);
    group("div.tile.forecast-card", [body, group("div.foot", [caveat, group("div.segments", buttons)])])
}

fn reasons(answer: &Answer) -> Vec<Element> {
    let mut parts = vec![with_code("p", &answer.headline), with_code("p.muted", &answer.why)];
    let missing = answer.unknowns.iter().find_map(|unknown| unknown.command.as_ref());
    parts.extend(missing.map(|line| command("Copy the command for the missing input", line)));
    if let Some(report) = &answer.queues
        && let Some(steps) = answer.job.and_then(|job| report.now.steps.get(&job))
    {
        let steps = steps.iter().map(|step| {
            group("li", [text("span", &step.text), text("span.muted", format!(" {}", step.detail))])
        });
        parts.extend([
            text("h3", format!("How {} decided", report.now.scheduler.project())),
            group("ol", steps),
        ]);
    }
    parts
}

fn costs(answer: &Answer) -> Vec<Element> {
    let headings =
        TeamCost::COLUMNS.map(|(name, meaning)| text("th", name).set("scope", "col").set("title", meaning));
    let rows = answer
        .team_costs(0)
        .into_iter()
        .flat_map(|costs| &costs.teams)
        .map(|team| html::table_row(&team.cells()));
    vec![
        text("h3", "Cost to each team"),
        group("table", [group("thead", [group("tr", headings)]), group("tbody", rows)]),
        text(
            "p.muted",
            "Mean wait times include running jobs, which add wait time only if they are preempted.",
        ),
    ]
}

fn assumptions(scene: &ForecastScene, answer: &Answer) -> Vec<Element> {
    let live = &scene.live;
    let mut parts = vec![text("p", format!("{}, {}.", live.name, live.summary()))];
    parts.extend(
        [&answer.spread, &answer.calibration]
            .into_iter()
            .chain(&scene.reservation_note)
            .chain(&live.assumptions)
            .map(|sentence| with_code("p.muted", sentence)),
    );
    parts.extend([
        text("h3", "The same forecast on the command line"),
        command("Copy command", &scene.forecast.command),
    ]);
    [parts, snapshot_help::slurm(), snapshot_help::kubernetes()].concat()
}
