//! Builds the scene state from the world and from the events since the last frame.

mod control;
mod footprint;
mod hardware;
mod parted;
mod pulses;
mod queue;
mod slots;
mod traffic;

use std::sync::Arc;

use footprint::{footprint, slots_of};
pub use hardware::Subject;
use parted::{are_partitioned, passes, reference};
use switchyard_actions::accounts::Accounts;
use switchyard_actions::coloring::Coloring;
use switchyard_actions::operations::Failure;
use switchyard_actions::thing::{RACKS_IN_FIRST_ROW, SLOTS_PER_NODE};
use switchyard_actions::wires::Network;
use switchyard_actions::words::{rack_name, start_time};
use switchyard_model::{Job, JobId, NodeId, Rack as FleetRack, SharedSort};
use switchyard_scheduler::Reservation;
use switchyard_sim::{Endpoint, Event, Flight, JobRecord, JobState, MessageKind, NodeState, Stall, World};

use crate::gap::Gap;
use crate::glow::Glow;
use crate::job_colors::JobColors;
use crate::layout::control::line_up;
use crate::queries::has_new_term;
use crate::reservation::first_reservation;
use crate::scene_state::{
    Animation, Feed, HeadReservation, Health, Kind, Message, Node, Phase, Rack, SceneState, ServiceState,
    Signal, Slot, Tint,
};
use crate::services::services;
use crate::staging::Staging;

/// Maximum number of new animations per frame. More would be impossible to follow.
const ANIMATIONS_SHOWN: usize = 4;
/// The number of messages per node and frame at which a rack's link reaches full brightness.
const FULL_RACK: f32 = 6.0;
/// Maximum speed at which individual messages are drawn.
pub const MESSAGES_UP_TO: f64 = 0.35;

/// Builds scene states, and holds the data that persists between them.
#[derive(Clone, Debug, Default)]
pub struct SceneBuilder {
    /// The open node and the selection, whose hardware is drawn in more detail.
    pub subject: Subject,
    pub staging: Staging,
    /// The nodes to mark instead of the scheduler's reservation.
    pub awaited: Option<Reservation>,
    /// What backfill would do or has just done.
    pub gap: Option<Gap>,
    stalls: Vec<Stall>,
    job_colors: JobColors,
    traffic: traffic::TrafficCache,
    events_seen: u64,
    spotlight_seen: Option<JobId>,
    losses_seen: u64,
    racks: Glow,
    pulses: pulses::Sampler,
}

impl SceneBuilder {
    /// Creates a builder for a new run with these jobs.
    pub fn new(jobs: &[Job]) -> Self {
        SceneBuilder { job_colors: JobColors::for_jobs(jobs), ..SceneBuilder::default() }
    }

    /// Creates a builder for a new run, with its services if it has any.
    pub fn for_world(world: &World) -> Self {
        SceneBuilder { job_colors: JobColors::for_world(world), ..SceneBuilder::default() }
    }

    pub const fn accounts(&self) -> &Accounts {
        self.job_colors.accounts()
    }

    /// The current job coloring.
    pub const fn job_colors(&self) -> &JobColors {
        &self.job_colors
    }

    /// Sets what job colors represent.
    pub fn color_by(&mut self, by: Coloring) {
        self.job_colors.by = by;
    }

    /// Gives one of the workload's jobs the color of a job that the visitor added.
    pub fn color_as_added(&mut self, world: &World, job: JobId) {
        self.job_colors = JobColors::for_jobs(world.jobs());
        self.job_colors.added = Some(job);
    }

    /// Gives the jobs the colors of their rows in Jobs by hand.
    pub fn color_by_row(&mut self, world: &World) {
        let mut accounts = Accounts::of(world.jobs());
        accounts.are_rows = true;
        self.job_colors = JobColors::with_accounts(world.jobs(), accounts);
    }

    /// Builds the current scene state. Set `messages` when playback is slow enough to show individual messages.
    pub fn scene(&mut self, world: &World, messages: bool) -> SceneState {
        self.follow_traffic(world);
        let reference = reference(world);
        let apart = |host: Endpoint| reference.is_some_and(|from| are_partitioned(world, from, host));
        let reservation = world.plan().and_then(|plan| plan.head_reservation());
        let glows = self.racks.lights().fold(0.0f32, f32::max);
        let mut animations = self.starts(world);
        animations.extend(self.losses(world, messages));
        let sent = self.pulses.sample(world);
        animations.extend(sent.into_iter().filter(|_| !messages).map(Animation::Sent));
        // A job that has ended is nowhere in the picture, so its selection would only dim everything.
        let selected_job = self.staging.selected_job.filter(|job| {
            !world.cluster_state().job(*job).is_some_and(|job| matches!(job.state, JobState::Finished(_)))
        });
        let (staging, first_index) =
            (Staging { selected_job, ..self.staging }, control::first_index(world, self.staging));
        self.stalls = world.stalls().collect();
        let of_gap =
            || self.gap.as_ref().map(|gap| gap.reservation.clone()).or_else(|| first_reservation(world));
        let awaited = self.awaited.clone().or_else(|| staging.shows_gap.then(of_gap)?);
        let mut services = services(world);
        if staging.chain.is_some()
            || !staging.shows_services && services.iter().all(|service| service.state == ServiceState::Up)
        {
            services.clear();
        }
        let mut scene = SceneState {
            staging,
            first_index,
            stalls: self.stalls.clone(),
            leases: if self.staging.hides_leases { Vec::new() } else { control::leases(world) },
            names: world.names().clone(),
            palette: self.job_colors.by.palette(),
            racks: self.racks(
                world,
                awaited.as_ref().or(reservation.filter(|_| !staging.hides_reservation)),
                &apart,
            ),
            hardware: hardware::hardware(world, &self.job_colors, self.subject, &mut self.traffic),
            node_names: world.fleet().nodes().iter().map(|node| Arc::clone(&node.name)).collect(),
            replicas: control::replicas(world, staging, first_index, &apart),
            services,
            chain: Default::default(),
            chain_slide: 0.0,
            has_gpus: world.fleet().has_gpus(),
            gpus_per_node: gpus_per_node(world),
            is_kubernetes: switchyard_actions::kubernetes::is_in_force(world),
            network: Network::of(world),
            dead_leaves: world.network().dead_leaves().iter().copied().collect(),
            feeds: feeds(world),
            passes: reference.and_then(|from| passes(world, from)),

            spines: Vec::new(),
            scores: Vec::new(),
            queue: self.queue(world),
            unsubmitted: self.unsubmitted(world),
            unsubmitted_count: world.unaccepted().count(),
            gap: self.gap.clone(),
            kept: reservation.map(|kept| HeadReservation {
                job: kept.job,
                from: start_time(world.names(), kept.at, world.now()),
                may_move: switchyard_actions::policy::reservations_may_move(world),
            }),
            pending: world.counts().pending as usize,
            signal: signal(world),
            messages: if messages { self.messages(world) } else { Vec::new() },
            animations,
        };
        line_up(&mut scene);
        self.pin_jobs(world, &mut scene);
        scene.scores = queue::scores(world, &scene.queue);
        for run in scene.hardware.instances.iter_mut().filter_map(|instance| instance.run.as_mut()) {
            if self.stalls.iter().any(|stall| stall.job == run.job) {
                run.phase = Phase::Stuck;
            }
        }
        // The management switches make way for close-ups, and a data hall has none.
        let has_room = scene.racks.len() <= RACKS_IN_FIRST_ROW
            && scene.hardware.network.is_none()
            && scene.hardware.open.is_none();
        if staging.shows_cables && has_room {
            scene.spines = vec![glows, glows * 0.8];
        }
        scene
    }

    /// A cluster that hasn't started yet, with these jobs in its queue.
    pub fn preview(&mut self, world: &World, jobs: &[Job]) -> SceneState {
        let mut scene = self.scene(world, false);
        scene.queue.extend(
            jobs.iter().map(|job| footprint::waiting(world, &job.spec, self.accounts().color_of(&job.spec))),
        );
        scene
    }

    /// Makes the pulses and the lights of the racks' switches independent of the scenes before.
    pub fn forget_traffic(&mut self) {
        (self.racks, self.pulses) = Default::default();
    }

    /// Updates the switches' traffic lights in a frame that builds no scene, because they show the traffic per frame.
    pub fn follow_traffic(&mut self, world: &World) {
        let carried = |node: &NodeId| world.traffic().get(node.index()).copied().unwrap_or(0);
        let rack = |rack: &FleetRack| (rack.nodes.iter().map(carried).sum(), rack.nodes.len());
        self.racks.follow(world.fleet().racks().iter().map(rack), FULL_RACK);
    }

    fn racks(
        &self,
        world: &World,
        reservation: Option<&Reservation>,
        apart: &impl Fn(Endpoint) -> bool,
    ) -> Vec<Rack> {
        let head = reservation.and_then(|reserved| {
            let record = world.cluster_state().job(reserved.job)?;
            let slots = usize::from(footprint(world, &record.spec).1);
            Some((reserved, self.color_of(world, record), slots))
        });
        let mut last = None;
        let racks = world.fleet().racks().iter().zip(self.racks.lights());
        racks
            .map(|(rack, glow)| Rack {
                id: rack.id,
                name: rack_name(rack.id).into(),
                nodes: rack
                    .nodes
                    .iter()
                    .map(|id| {
                        let mut slots = self.slots(world, *id, &mut last);
                        self.mark_idle(*id, &mut slots);
                        let kept = head.filter(|(reserved, ..)| reserved.nodes.contains(id));
                        let reserved = kept.and_then(|(_, color, count)| reserve(&mut slots, color, count));
                        let apart = apart(Endpoint::Node(*id));
                        let cpu_jobs = footprint::cpu_jobs(world, *id, &self.job_colors);
                        Node { id: *id, health: health(world, *id), slots, cpu_jobs, reserved, apart }
                    })
                    .collect(),
                traffic: glow,
            })
            .collect()
    }

    /// A job's color index when it isn't drawn on a node.
    pub fn color_of(&self, world: &World, record: &JobRecord) -> u8 {
        let wants = || usize::from(footprint(world, &record.spec).1);
        let node = world.fleet().nodes().first().map_or(0, |node| node.capacity.gpus as usize);
        let fill = self
            .job_colors
            .of_fill(wants(), if node == 0 { SLOTS_PER_NODE } else { node.min(SLOTS_PER_NODE) });
        fill.filter(|_| !world.is_model_replica(record.spec.id))
            .unwrap_or_else(|| self.job_colors.in_world(world, record))
    }

    fn messages(&self, world: &World) -> Vec<Message> {
        let now = world.now();
        let progress = |flight: &Flight| {
            let whole = flight.arrives.since(flight.sent).as_micros().max(1);
            now.since(flight.sent).as_micros() as f32 / whole as f32
        };
        let shows_votes = self.staging.shows_pre_votes || has_new_term(world);
        world
            .flights()
            .iter()
            .filter(|flight| shows_votes || kind(flight.kind) != Kind::Vote)
            .map(|flight| self.message(world, flight, progress(flight).min(1.0)))
            .collect()
    }

    fn message(&self, world: &World, flight: &Flight, progress: f32) -> Message {
        let job = flight.job.and_then(|job| world.cluster_state().job(job));
        let tint = job.map_or(Tint::Plain, |record| Tint::Job(self.color_of(world, record)));
        let (from, to) = (flight.from, flight.to);
        Message {
            kind: kind(flight.kind),
            tint,
            from,
            to,
            progress,
            is_blocked: world.network().is_cut(from, to),
        }
    }

    fn losses(&mut self, world: &World, messages: bool) -> Vec<Animation> {
        let new = world
            .losses_total()
            .saturating_sub(std::mem::replace(&mut self.losses_seen, world.losses_total()));
        // Without a partition, lost messages are shown only in slow motion.
        let network = world.network();
        if !messages && !network.is_cut_anywhere() {
            return Vec::new();
        }
        let shown = usize::try_from(new).unwrap_or(usize::MAX).min(ANIMATIONS_SHOWN);
        let new = world.losses().iter().rev().take(shown);
        new.map(|loss| Animation::Lost(self.message(world, &loss.flight, 0.5))).collect()
    }

    fn starts(&mut self, world: &World) -> Vec<Animation> {
        let first_kept = world.events_dropped();
        let skip = usize::try_from(self.events_seen.saturating_sub(first_kept)).unwrap_or(usize::MAX);
        self.events_seen = first_kept + world.events().len() as u64;
        world.events().iter().skip(skip).for_each(|record| self.job_colors.hear(record));
        let placed = world.events().iter().skip(skip).filter_map(|record| match record.event {
            Event::JobPlaced { job, .. } => world.cluster_state().job(job),
            _ => None,
        });
        let running = self
            .staging
            .spotlight
            .filter(|job| world.cluster_state().job(*job).is_some_and(|job| job.state == JobState::Running));
        let is_new = std::mem::replace(&mut self.spotlight_seen, running) != running && running.is_some();
        let placed: Vec<_> = match self.staging.spotlight {
            // The caption names a job just after it has started, so that start is shown again, with those of its pass.
            Some(job) => {
                let others = self.gap.iter().flat_map(Gap::started).filter(|other| **other != job);
                [&job]
                    .into_iter()
                    .chain(others)
                    .filter(|_| is_new)
                    .filter_map(|job| world.cluster_state().job(*job))
                    .collect()
            }
            None => placed.take(ANIMATIONS_SHOWN + 1).collect(),
        };
        if placed.len() > ANIMATIONS_SHOWN {
            return Vec::new();
        }
        let started = |record: &&JobRecord| Animation::Started {
            job: record.spec.id,
            color: self.color_of(world, record),
            slots: slots_of(world, &record.placement),
        };
        placed.iter().map(started).collect()
    }
}

/// Reserves `count` slots, free ones first. Returns the color instead if the whole node is reserved.
fn reserve(slots: &mut [Slot], color: u8, count: usize) -> Option<u8> {
    if count >= slots.len() {
        return Some(color);
    }
    let mut places: Vec<&mut Slot> = slots.iter_mut().filter(|slot| slot.fault.is_none()).collect();
    places.shared_sort_by_key(|slot| slot.run.is_some());
    places.into_iter().take(count).for_each(|slot| slot.reserved = Some(color));
    None
}

fn gpus_per_node(world: &World) -> Option<u32> {
    let mut counts = world.fleet().nodes().iter().map(|node| node.capacity.gpus);
    counts.next().filter(|first| *first > 0 && counts.all(|count| count == *first))
}

/// The power feeds and the racks that each supplies.
fn feeds(world: &World) -> Vec<Feed> {
    let hosts = world.network().hosts();
    let racks: Vec<_> = world.fleet().racks().iter().map(|rack| hosts.feed_of(rack.id)).collect();
    let mut from = 0;
    let runs = racks.chunk_by(|one, next| one == next).map(|run| {
        let racks = from..from + run.len();
        from = racks.end;
        Feed { racks, is_live: run.first().is_none_or(|feed| !world.dark_feeds().contains(feed)) }
    });
    runs.collect()
}

fn health(world: &World, node: NodeId) -> Health {
    let Some(agent) = world.agents().get(node.index()) else { return Health::Down };
    match world.node_state(node) {
        _ if !agent.is_up() => Health::Down,
        // Real Slurm nodes don't stop their jobs when they are locked out, so that story shows them only as silent.
        _ if agent.is_fenced() && !Failure::Key.is_active(world) => Health::Fenced,
        // Declaring a node down doesn't stop its jobs.
        Some(NodeState::Suspect | NodeState::Down) => Health::Suspect,
        _ => match world.cluster_state().node(node) {
            Some(record) if record.drained && record.is_idle() => Health::Drained,
            Some(record) if record.drained => Health::Draining,
            _ => Health::Up,
        },
    }
}

fn signal(world: &World) -> Signal {
    match world.plan() {
        None => Signal::Dark,
        Some(plan) if plan.waiting.is_empty() => Signal::Go,
        Some(_) => Signal::Wait,
    }
}

fn kind(kind: MessageKind) -> Kind {
    match kind {
        MessageKind::Append(entries) => Kind::Append(u8::try_from(entries).unwrap_or(u8::MAX)),
        MessageKind::Snapshot => Kind::Snapshot,
        MessageKind::Heartbeat | MessageKind::Report => Kind::Heartbeat,
        MessageKind::VoteRequest | MessageKind::Vote => Kind::Vote,
        MessageKind::Lease => Kind::Lease,
        MessageKind::Launch | MessageKind::Request => Kind::Start,
        MessageKind::Answer
        | MessageKind::Reply
        | MessageKind::Stop
        | MessageKind::Ended
        | MessageKind::Notice => Kind::Answer,
    }
}

#[cfg(test)]
mod tests;
