//! Uses a web worker to keep the run that the page compares with in sync with the scene.

use std::sync::Arc;

use bevy::prelude::*;
use switchyard_actions::baseline::{
    BaselineView, Difference, Effect, Reference, Replayer, Reply, Request, run_names,
};
use switchyard_actions::switch::UsualLoad;
use switchyard_model::Price;
use switchyard_sim::Intervention;

use crate::app::AppSystems;
use crate::driver::Simulation;
use crate::features::hero::Hero;
use crate::platform::browser::Browser;
use crate::platform::worker::Worker;
use crate::state::extras::StateExtras;
use crate::state::messages::{BaselineMessage, Notice};
use crate::state::page::Page;
use crate::state::redraw::RedrawState;

/// Seconds between requests during playback. Faster updates would be unreadable.
const EVERY: f64 = 0.25;

#[derive(Resource, Default)]
pub(crate) struct Baseline {
    run: u64,
    worker: Option<Worker<Replayer>>,
    /// The actions that `views` and `progress` refer to.
    acts: Vec<Intervention>,
    /// The actions at the time the user closed the comparison. Only a new action reopens it.
    closed: Vec<Intervention>,
    /// The request that the worker is busy with.
    asked: Option<Request>,
    /// When the request was sent, in seconds since page load.
    asked_at: f64,
    /// The comparisons in the order of [`Reference::ALL`]. After a single action they are the same, so there is only one.
    views: Vec<BaselineView>,
    /// The comparison that the page shows.
    reference: Reference,
    effects: Vec<Effect>,
    progress: Option<u8>,
    /// The price that `views` show.
    price: Option<Price>,
}

impl Baseline {
    /// The one comparison that the headline, the charts and Details share.
    pub(crate) fn view(&self) -> Option<&BaselineView> {
        self.choices().get(self.reference as usize).or(self.views.first())
    }

    /// The comparisons that the visitor can choose from. While the scene shows the baseline, there is only one.
    pub(crate) fn choices(&self) -> &[BaselineView] {
        match self.views.first() {
            Some(first) if first.swapped => std::slice::from_ref(first),
            _ => &self.views,
        }
    }

    /// What single changes have cost. Those of earlier actions stay until the worker replies, so that they don't blink.
    pub(crate) fn effects(&self) -> &[Effect] {
        &self.effects
    }

    fn describe(&mut self, simulation: &Simulation, differences: Vec<Arc<Difference>>, swapped: bool) {
        let (world, load) = (simulation.world(), UsualLoad::of(simulation.source.generated_load()));
        let views = Reference::ALL.into_iter().zip(differences).map(|(reference, difference)| {
            let mut names = reference.names(world.fleet(), &self.acts, load);
            if reference == Reference::LastChange {
                names = run_names(names, &difference);
            }
            BaselineView::named(world.fleet(), world.names(), names, difference, swapped)
                .priced(world.price())
        });
        (self.views, self.price) = (views.collect(), world.price());
    }

    /// Percent complete, while the worker is far behind the scene.
    pub(crate) const fn progress(&self) -> Option<u8> {
        self.progress
    }

    pub(crate) const fn is_busy(&self) -> bool {
        self.asked.is_some()
    }

    fn close(&mut self) {
        *self = Baseline { run: self.run, closed: std::mem::take(&mut self.acts), ..default() };
    }

    /// Handles the worker's reply and sends the next request. Returns whether there was a reply.
    fn update(
        &mut self,
        browser: &Browser,
        simulation: &Simulation,
        is_lab: bool,
        now: f64,
    ) -> Result<bool, String> {
        if self.run != simulation.run_id {
            *self = Baseline { run: simulation.run_id, ..default() };
        }
        let (mut wanted, swapped) = simulation.baseline_request();
        if self.acts != wanted.acts {
            self.acts.clone_from(&wanted.acts);
            (self.views, self.progress) = (Vec::new(), None);
            // A lab's text is about the step that was just taken.
            self.reference = if is_lab { Reference::LastChange } else { Reference::AllChanges };
        }
        if self.closed.starts_with(&self.acts) && self.asked.is_none() {
            return Ok(false);
        }
        let worker = self.worker.get_or_insert_with(|| Worker::start(browser, &simulation.source));
        let reply = worker.receive().transpose()?;
        let replied = reply.is_some();
        let answered = self.asked.take_if(|_| replied).filter(|asked| asked.acts == self.acts);
        match reply.zip(answered) {
            Some((Reply::Done { last, all, effects }, _)) => {
                self.describe(simulation, [last].into_iter().chain(all).map(Arc::from).collect(), swapped);
                (self.effects, self.progress) = (effects, None);
            }
            // Keep the same target time, or a worker that is slower than the scene would never catch up.
            Some((Reply::Progress(percent), asked)) => {
                (self.progress, wanted.at) = (Some(percent), wanted.at.min(asked.at));
            }
            None => {}
        }
        if self.view().is_some_and(|view| view.swapped != swapped || self.price != simulation.world().price())
        {
            let differences = self.views.iter().map(|view| Arc::clone(&view.difference)).collect();
            self.describe(simulation, differences, swapped);
        }
        let is_old = |view: &BaselineView| view.difference.at != wanted.at && now - self.asked_at >= EVERY;
        if self.asked.is_none()
            && !self.closed.starts_with(&self.acts)
            && (self.progress.is_some() || self.view().is_none_or(is_old))
            && let Some(worker) = &mut self.worker
        {
            worker.send(&wanted);
            (self.asked, self.asked_at) = (Some(wanted), now);
        }
        Ok(replied)
    }
}

pub(crate) fn plugin(app: &mut App) {
    app.insert_resource(Baseline::default());
    // This isn't part of `AppSystems::Gather`, because a clip skips all stages while it waits for the baseline.
    app.add_systems(
        Update,
        update.after(AppSystems::Simulate).before(AppSystems::Gather).run_if(not(resource_exists::<Hero>)),
    );
    app.add_systems(Update, publish.in_set(AppSystems::Publish));
}

fn update(
    mut baseline: ResMut<Baseline>,
    simulation: Res<Simulation>,
    (time, browser, page): (Res<Time<Real>>, Res<Browser>, Res<Page>),
    mut messages: MessageReader<BaselineMessage>,
    mut notices: MessageWriter<Notice>,
    mut redraw: ResMut<RedrawState>,
) {
    match baseline.update(&browser, &simulation, page.is_in_lesson(), time.elapsed_secs_f64()) {
        Ok(true) => redraw.wake(),
        Ok(false) => {}
        Err(why) => {
            baseline.close();
            notices.write(Notice(format!("The baseline can't be computed: {why}.")));
        }
    }
    for message in messages.read() {
        match message {
            BaselineMessage::Close => baseline.close(),
            BaselineMessage::Choose(reference) => {
                baseline.reference = *reference;
                baseline.closed.clear();
            }
            BaselineMessage::Swapped => baseline.closed.clear(),
        }
    }
}

/// The exported `baseline` always leaves out only the last action, like `switchyard run --baseline`.
fn publish(baseline: Res<Baseline>, mut extras: ResMut<StateExtras>) {
    extras.set("baseline", || baseline.views.first().map(BaselineView::json).unwrap_or_default());
}
