//! Checks that the views fit the Details panel on a desktop and on a phone.
#![allow(clippy::unwrap_used)]

use egui::{Context, Pos2, RawInput, Rect, Shape, Theme, Ui, UiBuilder, pos2, vec2};
use switchyard_actions::accounts::Accounts;
use switchyard_actions::testing::scenario;
use switchyard_actions::thing::Thing;
use switchyard_controls::intent::LaneOf;
use switchyard_model::{FleetSpec, JobId, NodeId, SimDuration};
use switchyard_sim::{Command, Sabotage, Scenario, World};
use switchyard_terminal::Session;
use switchyard_view::gantt::GanttView;
use switchyard_view::inference::{InferenceView, Outlook};
use switchyard_view::invariants::InvariantsView;
use switchyard_view::queues::QueuesView;
use switchyard_view::raft::LogTable;

use crate::outbox::Outbox;
use crate::{fonts, gantt, inference, invariants, queues, raft, style, terminal};

fn pass(world: &mut World, secs: u64) {
    world.run_until(world.now() + SimDuration::from_secs(secs), u64::MAX);
}

/// A busy cluster that has lost a node and its first leader, and has a disabled rule.
fn troubled_world() -> World {
    let mut world = World::from_scenario(&Scenario::yard(5), None).unwrap().0;
    pass(&mut world, 900);
    world.apply(Command::CrashReplica(world.leader().unwrap().0.id())).unwrap();
    world.apply(Command::CrashNode(NodeId(3))).unwrap();
    world.apply(Command::BreakRule(Sabotage::DurableAcks)).unwrap();
    pass(&mut world, 600);
    world
}

/// Draws a view at both widths, checks all visible text, and returns that text for the narrower one.
fn check(name: &str, draw: impl Fn(&mut Ui, &mut Outbox)) -> Vec<String> {
    let mut seen: Vec<(Rect, String)> = Vec::new();
    for (width, is_phone) in [(548.0, false), (328.0, true)] {
        let panel = Rect::from_min_size(pos2(16.0, 16.0), vec2(width, 400.0));
        let ctx = Context::default();
        ctx.set_fonts(fonts::definitions());
        ctx.set_style_of(Theme::Dark, style::style(Theme::Dark, is_phone, true));
        let screen_rect = Some(Rect::from_min_max(Pos2::ZERO, panel.max + vec2(16.0, 16.0)));
        let mut shapes = Vec::new();
        for _ in 0..4 {
            let mut output = ctx.run_ui(RawInput { screen_rect, ..RawInput::default() }, |ui| {
                let mut ui = ui.new_child(UiBuilder::new().max_rect(panel));
                draw(&mut ui, &mut Outbox::default());
                assert!(
                    panel.expand(1.0).contains_rect(ui.min_rect()),
                    "{name} at {width}: {:?}",
                    ui.min_rect()
                );
            });
            output.textures_delta.clear();
            shapes = output.shapes;
        }
        seen.clear();
        for clipped in &shapes {
            let Shape::Text(text) = &clipped.shape else { continue };
            let words = text.galley.text();
            let context = format!("{name} at {width}: {words}");
            assert!(
                text.galley.job.sections.iter().all(|part| part.format.font_id.size >= 12.0),
                "{context}"
            );
            let room = clipped.clip_rect.x_range().intersection(panel.x_range()).expand(1.0);
            for row in text.galley.rows.iter().filter(|row| !row.glyphs.is_empty()) {
                let ink = row.visuals.mesh_bounds.translate(text.pos.to_vec2() + row.pos.to_vec2());
                if !ink.is_positive() || !clipped.clip_rect.y_range().intersects(ink.y_range()) {
                    continue;
                }
                assert!(room.contains(ink.left()) && room.contains(ink.right()), "clipped: {context}");
                let other = seen.iter().find(|(other, _)| other.intersects(ink.shrink(1.0)));
                assert!(other.is_none(), "{context} overlaps {other:?}");
                seen.push((ink, words.to_owned()));
            }
        }
    }
    seen.into_iter().map(|(_, words)| words).collect()
}

#[test]
fn the_views_fit_the_side_panel() {
    let mut world = troubled_world();
    let has = |seen: &[String], part: &str| {
        assert!(seen.iter().any(|words| words.contains(part)), "{part}: {seen:?}");
    };

    let view = LogTable::of(&world, None, None);
    let seen = check("raft", |ui, out| raft::raft_ui(ui, &view, out));
    for part in ["Submit job ", "Committed"] {
        has(&seen, part);
    }
    let view = InvariantsView::of(&world);
    has(&check("invariants", |ui, out| invariants::invariants_ui(ui, &view, out)), "Violated at");
    for lanes in LaneOf::ALL {
        let view = GanttView::of(&world, &Accounts::of(world.jobs()), lanes);
        has(&check(lanes.name(), |ui, out| gantt::gantt_ui(ui, &view, None, out)), "Backfilled");
    }
    let mut view = Session::default().view();
    (view.transcript, view.is_waiting) = ("one line of output\n".repeat(100), true);
    has(&check("busy terminal", |ui, out| terminal::terminal_ui(ui, &view, &[], out)), "waiting");

    while world.raft_flights().is_empty() {
        world.step();
    }
    let view = LogTable::of(&world, None, Some(world.raft_flights()[0].0.number));
    has(&check("message", |ui, out| raft::raft_ui(ui, &view, out)), "Arrives");
}

#[test]
fn the_inference_view_fits_the_side_panel() {
    let services = ["chat:gpus=8,max=4,load=25min,demand=0h:1/8h:4/20h:1", "search:gpus=1,max=2,demand=0h:1"];
    let scenario = Scenario { price: "3".parse().ok(), ..scenario() };
    let scenario = Scenario { services: services.map(|text| text.parse().unwrap()).into(), ..scenario };
    let mut world = World::new(&scenario, FleetSpec::yard().build().unwrap(), Vec::new()).unwrap();
    pass(&mut world, 10);
    let mut outlook = Outlook::new(&scenario, &world, &[]);
    while outlook.advance(&world) {}
    let view = InferenceView::of(&world, &world, Some(&outlook));
    let seen = check("inference", |ui, out| inference::inference_ui(ui, view.as_ref(), true, false, out));
    for part in ["search", "Scale up early by", "Short by up to 3", "Now, 00:00", "25 min"] {
        assert!(seen.iter().any(|words| words == part), "{part}: {seen:?}");
    }
}

#[test]
fn queues_explains_the_job_that_was_selected_elsewhere() {
    let mut world = World::from_scenario(&Scenario::yard(5), None).unwrap().0;
    pass(&mut world, 10);
    world.apply(Command::SetPolicy("kueue".into())).unwrap();
    pass(&mut world, 3600);
    let view = QueuesView::of(&world, &Accounts::of(world.jobs())).unwrap();
    let ctx = Context::default();
    ctx.set_fonts(fonts::definitions());
    let pending = view.rows.iter().flat_map(|row| &row.pending).filter_map(|block| block.job);
    let pending: Vec<JobId> = pending.take(2).collect();
    assert_eq!(pending.len(), 2);
    for job in pending {
        let mut output = ctx.run_ui(RawInput::default(), |ui| {
            queues::tab_ui(ui, Some(&view), true, Some(Thing::Job(job)), &mut Outbox::default());
        });
        output.textures_delta.clear();
        let title = &view.explanations(Some(job))[0].title;
        let is_title = |shape: &Shape| matches!(shape, Shape::Text(text) if text.galley.text() == title);
        assert!(output.shapes.iter().any(|clipped| is_title(&clipped.shape)), "{title}");
    }
}
