//! The app as its worker sees it. The worker decides when a frame runs. `web/shell/hero/types.d.ts` repeats these signatures.

use std::time::Duration;

use bevy::prelude::*;
use switchyard_actions::fragment::SimpleLink;
use switchyard_actions::resolve::node_to_kill;
use switchyard_actions::thing::Thing;
use switchyard_cluster3d::camera::Projection;
use switchyard_cluster3d::cues::Cues;
use switchyard_cluster3d::hero::{Hero, Message, victim_at, within_margins};
use switchyard_cluster3d::render::quality::{Governor, Quality};
use switchyard_cluster3d::render::{Gl, Picture, ScenePainter};
use switchyard_cluster3d::shapes::{CurrentScene, Flights, ReducedMotion, Style};
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::WebGl2RenderingContext;

use crate::run::Run;
use crate::systems::{self, Player};

#[wasm_bindgen]
pub struct HeroApp {
    app: App,
    painter: Option<(Gl, ScenePainter)>,
    governor: Governor,
    /// Device pixels per logical pixel.
    density: f32,
}

#[wasm_bindgen]
impl HeroApp {
    /// Opens `link`, and will start over from `start`. Returns nothing if either needs the page.
    pub fn open(link: &str, start: &str) -> Option<HeroApp> {
        let start = SimpleLink::read(start)?;
        let player = Player::new(Run::open(SimpleLink::read(link)?)?, start);
        // `App::new` would link reflection, and schedules that stay empty.
        let mut app = App::empty();
        app.add_plugins(systems::plugin).insert_resource(player);
        // The first update only starts the clock.
        app.world_mut().resource_mut::<Time<Real>>().update_with_duration(Duration::ZERO);
        Some(HeroApp { app, painter: None, governor: Governor::default(), density: 1.0 })
    }

    /// Draws with this context from now on.
    ///
    /// # Errors
    /// When the context is lost, or rejects a shader.
    pub fn attach(&mut self, context: WebGl2RenderingContext) -> Result<(), String> {
        let gl = Gl::new(context);
        let painter = ScenePainter::new(&gl)?;
        self.painter = Some((gl, painter));
        Ok(())
    }

    pub fn set_view(&mut self, width: f32, height: f32, density: f32, is_dark: bool, reduces_motion: bool) {
        let (world, canvas) = (self.app.world_mut(), Vec2::new(width, height));
        self.density = density;
        world.resource_mut::<Cues>().canvas = canvas;
        let host = world.resource::<Style>().host;
        world.insert_resource(Style { host, is_transparent: true, ..Style::of_theme(is_dark) });
        world.resource_mut::<ReducedMotion>().0 = reduces_motion;
        world.insert_resource(within_margins(canvas));
    }

    pub fn set_playing(&mut self, is_playing: bool) {
        self.player().change().is_playing = is_playing;
    }

    pub fn set_speed(&mut self, speed: f64) {
        self.player().run.set_speed(speed);
    }

    /// Takes a [`Message`] as JSON.
    pub fn receive(&mut self, json: &str) {
        let Ok(message) = serde_json::from_str(json) else { return };
        let world = self.app.world_mut();
        match message {
            Message::Colors(colors) => world.resource_mut::<Style>().host = Some(colors),
            Message::Pins(pins) => world.resource_mut::<Hero>().set_pins(pins),
            Message::Start => world.resource_mut::<Hero>().has_started = true,
            Message::Click(at) => {
                let victim = match at {
                    Some(at) => victim_at(&world.resource::<CurrentScene>().0, world.resource(), at),
                    None => node_to_kill(&world.resource::<Player>().run.world).map(Thing::Node),
                };
                if let Some(victim) = victim {
                    self.player().change().set_power(victim, false);
                }
            }
        }
    }

    /// Lets `secs` pass. Returns whether the run or a flight is going on.
    pub fn update(&mut self, secs: f64) -> bool {
        let (world, step) = (self.app.world_mut(), Duration::try_from_secs_f64(secs).unwrap_or_default());
        world.resource_mut::<Time<Real>>().update_with_duration(step);
        world.run_schedule(Update);
        world.resource::<Player>().run.is_playing && world.resource::<Hero>().has_started
            || world.resource::<Flights>().are_in_air()
    }

    /// Draws a frame that took `secs`, of which `busy_secs` were spent computing. A `level` overrides the automatic quality.
    pub fn paint(&mut self, secs: f64, busy_secs: f64, level: Option<usize>) {
        let Some((gl, painter)) = &mut self.painter else { return };
        let quality = level.and_then(|level| Quality::ALL.get(level).copied()).unwrap_or_else(|| {
            self.governor.count(secs, busy_secs);
            self.governor.quality
        });
        let world = self.app.world_mut();
        let projection = *world.resource::<Projection>();
        let size = gl.fit(Gl::scene_size(
            (projection.canvas * self.density.min(quality.density())).round().as_uvec2(),
        ));
        painter.paint(gl, &mut world.resource_mut::<Picture>(), &projection, size, quality);
    }

    /// The places of the pins as JSON, if any has moved.
    pub fn moved_pins(&mut self) -> Option<String> {
        self.app.world_mut().resource_scope(|world, mut hero: Mut<Hero>| {
            serde_json::to_string(hero.moved_pins(&world.resource::<CurrentScene>().0, world.resource())?)
                .ok()
        })
    }

    /// The state and the new events, as a JSON pair.
    pub fn report(&mut self) -> String {
        self.player().run.report()
    }

    fn player(&mut self) -> &mut Player {
        self.app.world_mut().resource_mut::<Player>().into_inner()
    }
}
