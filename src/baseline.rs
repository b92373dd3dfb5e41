//! Uses a web worker to keep the baseline of the user's last action in sync with the scene.

use std::sync::Arc;

use bevy::prelude::*;
use switchyard_actions::baseline::{BaselineView, Replayer, Reply, Request, split_last_act};
use switchyard_model::Price;
use switchyard_sim::Intervention;

use crate::app::AppSystems;
use crate::browser::Browser;
use crate::driver::{Notice, Simulation};
use crate::hero::Hero;
use crate::open_scene::{self, SceneSlot};
use crate::redraw::RedrawState;
use crate::situation::{Observed, observe};
use crate::web::StateExtras;
use crate::worker::Worker;

/// Seconds between requests during playback. Faster updates would be unreadable.
const EVERY: f64 = 0.25;

#[derive(Message)]
pub(crate) enum BaselineMessage {
    Close,
    /// The scene and the baseline changed places, which reopens a closed comparison.
    Swapped,
}

#[derive(Resource, Default)]
pub(crate) struct Baseline {
    run: u64,
    worker: Option<Worker<Replayer>>,
    /// The actions that `view` and `progress` refer to.
    acts: Vec<Intervention>,
    /// The actions at the time the user closed the comparison. Only a new action reopens it.
    closed: Vec<Intervention>,
    /// The request that the worker is busy with.
    asked: Option<Request>,
    /// When the request was sent, in seconds since page load.
    asked_at: f64,
    view: Option<BaselineView>,
    progress: Option<u8>,
    /// The price that `view` shows.
    price: Option<Price>,
}

impl Baseline {
    pub(crate) const fn view(&self) -> Option<&BaselineView> {
        self.view.as_ref()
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
    fn follow(&mut self, browser: &Browser, simulation: &Simulation, now: f64) -> Result<bool, String> {
        if self.run != simulation.run {
            *self = Baseline { run: simulation.run, ..default() };
        }
        let (mut wanted, swapped) = simulation.baseline_request();
        if self.acts != wanted.acts {
            self.acts.clone_from(&wanted.acts);
            (self.view, self.progress) = (None, None);
        }
        if self.closed.starts_with(&self.acts) && self.asked.is_none() {
            return Ok(false);
        }
        let worker = self.worker.get_or_insert_with(|| Worker::start(browser, &simulation.source));
        let reply = worker.receive().transpose()?;
        let replied = reply.is_some();
        let answered = self.asked.take_if(|_| replied).filter(|asked| asked.acts == self.acts);
        let price = simulation.world().price();
        let is_repriced = std::mem::replace(&mut self.price, price) != price;
        let mut difference = self
            .view
            .as_ref()
            .filter(|view| view.swapped != swapped || is_repriced)
            .map(|view| Arc::clone(&view.difference));
        match reply.zip(answered) {
            Some((Reply::Done(done), _)) => (difference, self.progress) = (Some(done.into()), None),
            // Keep the same target time, or a worker that is slower than the scene would never catch up.
            Some((Reply::Progress(percent), asked)) => {
                (self.progress, wanted.at) = (Some(percent), wanted.at.min(asked.at));
            }
            None => {}
        }
        if let Some(difference) = difference {
            let act = split_last_act(&self.acts).1;
            self.view = Some(
                BaselineView::of(
                    simulation.world().fleet(),
                    simulation.world().names(),
                    act,
                    difference,
                    swapped,
                )
                .priced(price),
            );
        }
        let is_old = |view: &BaselineView| view.difference.at != wanted.at && now - self.asked_at >= EVERY;
        if self.asked.is_none()
            && !self.closed.starts_with(&self.acts)
            && (self.progress.is_some() || self.view.as_ref().is_none_or(is_old))
        {
            worker.send(&wanted);
            (self.asked, self.asked_at) = (Some(wanted), now);
        }
        Ok(replied)
    }
}

pub(crate) fn plugin(app: &mut App) {
    app.init_resource::<Baseline>()
        .init_resource::<Observed>()
        .init_non_send::<SceneSlot>()
        .add_message::<BaselineMessage>();
    app.add_systems(
        Update,
        (follow, open_scene::advance, observe)
            .chain()
            .after(AppSystems::Simulate)
            .before(AppSystems::Mirror)
            .run_if(not(resource_exists::<Hero>)),
    );
    app.add_systems(Update, publish.in_set(AppSystems::Publish));
}

fn follow(
    mut baseline: ResMut<Baseline>,
    simulation: Res<Simulation>,
    (time, browser): (Res<Time<Real>>, Res<Browser>),
    mut messages: MessageReader<BaselineMessage>,
    mut notices: MessageWriter<Notice>,
    mut redraw: ResMut<RedrawState>,
) {
    match baseline.follow(&browser, &simulation, time.elapsed_secs_f64()) {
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
            BaselineMessage::Swapped => baseline.closed.clear(),
        }
    }
}

fn publish(baseline: Res<Baseline>, mut extras: ResMut<StateExtras>) {
    extras.set("baseline", || baseline.view().map(BaselineView::json).unwrap_or_default());
}
