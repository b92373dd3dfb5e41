//! Checks what a frame shows: no text is clipped or overlaps other text or a control, and nothing covers a replica or a dead node.
//!
//! HTML has no layout here, so this only knows the labels on the scene. `tests/browser/text-fits.test.mjs` checks the rest.

use bevy_window::Window;
use egui::{Rect, Shape, pos2, vec2};
use rand::RngExt;
use rand::seq::IndexedRandom;
use serde_json::Value;
use switchyard_actions::thing::Thing;
use switchyard_cluster3d::camera::{Orbit, Projection};
use switchyard_cluster3d::shapes::CurrentScene;
use switchyard_controls::intent::{Intent, Tab};
use switchyard_model::NodeId;
use switchyard_sim::Command;
use switchyard_view::layout::pick::bounds_of;
use switchyard_view::scene_state::Health;

use super::Visit;
use crate::driver::Simulation;
use crate::platform::gui::{EguiContext, EguiOutput};
use crate::state::display::OnPage;

const SIZES: [(f32, f32); 6] =
    [(1_280.0, 720.0), (390.0, 844.0), (390.0, 664.0), (844.0, 390.0), (640.0, 480.0), (1_920.0, 1_080.0)];
/// The bounds of a glyph include its antialiased edge.
const TOLERANCE: f32 = 1.5;

/// A line of painted text, or a label with text.
struct Line {
    text: String,
    rect: Rect,
    clip: Rect,
}

fn collect(shape: &Shape, clip: Rect, lines: &mut Vec<Line>) {
    match shape {
        Shape::Vec(shapes) => shapes.iter().for_each(|shape| collect(shape, clip, lines)),
        Shape::Text(shape) => {
            for row in &shape.galley.rows {
                let rect = row.visuals.mesh_bounds.translate(shape.pos.to_vec2() + row.pos.to_vec2());
                // Lines that are scrolled out of sight are fine.
                if rect.is_positive() && rect.y_range().intersects(clip.y_range()) {
                    lines.push(Line { text: shape.galley.text().to_owned(), rect, clip });
                }
            }
        }
        _ => {}
    }
}

fn overlap(a: Rect, b: Rect) -> bool {
    a.intersect(b).size().min_elem() > TOLERANCE
}

/// The labels on the scene, each with whether it is a button.
fn labels(block: &Value, clip: Rect) -> impl Iterator<Item = (Line, bool)> {
    block["content"]["children"].as_array().unwrap().iter().map(move |label| {
        let attribute = |name: &str| {
            label["attributes"].as_array().unwrap().iter().find(|pair| pair[0] == name)?[1].as_str()
        };
        let [left, top, width, height] = ["--left", "--top", "--width", "--height"]
            .map(|name| attribute(name).unwrap().trim_end_matches("px").parse().unwrap());
        let rect = Rect::from_min_size(clip.min + vec2(left, top), vec2(width, height));
        let text = format!("{} {}", label["tag"], attribute("data-key").unwrap_or_default());
        (Line { text, rect, clip }, label["tag"].as_str().unwrap().starts_with("button"))
    })
}

fn text_defects(lines: &[Line], controls: &[Rect]) -> Vec<String> {
    let mut defects = Vec::new();
    for (index, Line { text, rect, clip }) in lines.iter().enumerate() {
        let seen = rect.intersect(*clip);
        if seen.width() < rect.width() - TOLERANCE {
            defects.push(format!("{text:?} is clipped"));
        }
        if let Some(other) =
            lines[..index].iter().find(|other| overlap(seen, other.rect.intersect(other.clip)))
        {
            defects.push(format!("{text:?} overlaps {:?}", other.text));
        }
        let crosses = |control: &&Rect| overlap(seen, **control) && !control.expand(3.0).contains_rect(seen);
        if let Some(control) = controls.iter().find(crosses) {
            defects.push(format!("{text:?} crosses the edge of the control at {control:?}"));
        }
    }
    defects
}

impl Visit {
    fn resize(&mut self, (width, height): (f32, f32)) {
        let world = self.app.app.world_mut();
        world.query::<&mut Window>().single_mut(world).unwrap().resolution.set(width, height);
        self.log.push(format!("resized to {width}x{height}"));
        self.wait(4);
    }

    /// Finds the defects at a random size, and sometimes with a tab of Details. The run stands still meanwhile.
    pub(super) fn look_around(&mut self, random: &mut impl RngExt) -> Vec<String> {
        let was_playing = self.set_playing(false);
        let tab = Tab::ROW.choose(random).filter(|_| random.random_bool(0.3));
        if let Some(tab) = tab {
            self.press(Intent::OpenTab(*tab));
        }
        self.resize(*SIZES.choose(random).unwrap());
        let defects = self.layout_defects();
        self.log.extend(defects.iter().map(|defect| format!("defect: {defect}")));
        if tab.is_some() {
            self.press(Intent::CloseDetails);
        }
        self.set_playing(was_playing);
        defects
    }

    /// Returns the previous value. Unlike the intents, this doesn't cancel a slow motion or a seek.
    fn set_playing(&mut self, is_playing: bool) -> bool {
        let playback = &mut self.app.app.world_mut().resource_mut::<Simulation>().into_inner().playback;
        let was_playing = playback.is_playing();
        playback.set_playing(is_playing);
        was_playing
    }

    fn layout_defects(&mut self) -> Vec<String> {
        let world = self.app.app.world_mut();
        let (mut context, output) =
            world.query::<(&mut EguiContext, &EguiOutput)>().single_mut(world).unwrap();
        let mut controls: Vec<Rect> = context.get_mut().viewport(|viewport| {
            let widgets = viewport.prev_pass.widgets.layers().flat_map(|(_, widgets)| widgets);
            let controls =
                widgets.filter(|widget| widget.sense.senses_click() && widget.sense.is_focusable());
            // The timeline takes clicks just above its line, but shows nothing there.
            let shown = |widget: &egui::WidgetRect| {
                let rect = widget.interact_rect;
                let is_timeline = widget.layer_id.id == egui::Id::new("timeline");
                if is_timeline { rect.with_min_y(rect.center().y) } else { rect }
            };
            controls.map(shown).collect()
        });
        let (mut lines, window) = (Vec::new(), context.get_mut().content_rect());
        for clipped in &output.shapes {
            collect(&clipped.shape, clipped.clip_rect.intersect(window), &mut lines);
        }
        for (label, is_button) in self
            .app
            .browser
            .contents()
            .blocks
            .get("scene")
            .into_iter()
            .flat_map(|scene| labels(scene, window))
        {
            if is_button { controls.push(label.rect) } else { lines.push(label) }
        }
        let mut defects = text_defects(&lines, &controls);
        defects.extend(self.covered_subjects(&controls));
        defects
    }

    fn covered_subjects(&self, controls: &[Rect]) -> Vec<String> {
        let world = self.app.app.world();
        let (scene, projection, orbit) =
            (&world.resource::<CurrentScene>().0, world.resource::<Projection>(), world.resource::<Orbit>());
        // On its way and in a close-up, the camera may put anything behind a panel.
        if orbit.is_zoomed()
            || orbit.now.target.distance(orbit.goal.target) > 0.01
            || (orbit.now.distance - orbit.goal.distance).abs() > 0.1
        {
            return Vec::new();
        }
        let state = self.app.state();
        let placed = |label: &Value| {
            let [left, top, right, bottom] =
                [0, 1, 2, 3].map(|edge| label["rect"][edge].as_f64().unwrap() as f32);
            (label["text"].to_string(), Rect::from_min_max(pos2(left, top), pos2(right, bottom)))
        };
        let labels =
            ["notes", "placed_labels"].into_iter().flat_map(|key| state["captions"][key].as_array().unwrap());
        let covers: Vec<_> = labels
            .map(placed)
            .chain(controls.iter().map(|rect| (format!("the control at {rect:?}"), *rect)))
            .collect();
        // In a hall, a dead node is the foot of its pin.
        let nodes = scene.racks.iter().filter(|_| scene.racks.len() <= 8).flat_map(|rack| &rack.nodes);
        let dead = nodes.filter(|node| node.health == Health::Down).map(|node| Thing::Node(node.id));
        let mut defects = Vec::new();
        for thing in dead.chain(scene.replicas.iter().map(|replica| Thing::Replica(replica.id))) {
            let corners =
                bounds_of(scene, thing).unwrap().corners().map(|corner| projection.on_page(corner).unwrap());
            let mut seen = Rect::from_points(&corners);
            if matches!(thing, Thing::Replica(_)) {
                // Its role is written next to its crown, above its front.
                seen.min.y = seen.lerp_inside(vec2(0.0, 0.6)).y;
            }
            let covering = covers.iter().filter(|(_, rect)| overlap(*rect, seen));
            defects.extend(covering.map(|(name, _)| format!("{name} covers {thing:?}")));
        }
        defects
    }

    pub(super) fn check_every_size(&mut self) {
        let mut defects = Vec::new();
        for size in SIZES {
            self.resize(size);
            self.wait(10);
            defects.extend(self.layout_defects().iter().map(|defect| format!("{size:?}: {defect}")));
        }
        assert!(defects.is_empty(), "{defects:#?}");
    }
}

#[test]
fn add_a_job_leaves_the_replicas_of_a_small_hall_in_view() {
    Visit::open("v=1&nodes=96&t=10min").check_every_size();
}

#[test]
fn the_label_of_a_draining_node_keeps_off_the_dead_ones_around_it() {
    let mut visit = Visit::open("v=1&scene=cluster");
    for node in [9, 11, 13, 15, 17, 19] {
        visit.press(Intent::Do(Command::CrashNode(NodeId(node))));
    }
    visit.press(serde_json::from_str(r#"{"order": {"drain": "n15"}}"#).unwrap());
    visit.wait(5);
    visit.press(Intent::Pause);
    visit.check_every_size();
}

#[test]
fn frames_that_run_out_of_time_are_the_same_in_every_visit() {
    let steps = || {
        let mut visit = Visit::open("v=1&scene=cluster");
        visit.press(Intent::GoTo { secs: 86_400.0 });
        visit.wait(3);
        assert!(visit.app.simulation().playback.goal().is_some());
        visit.app.simulation().world().steps()
    };
    assert_eq!(steps(), steps());
}
