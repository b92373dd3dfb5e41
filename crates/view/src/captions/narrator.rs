//! Which captions are on screen: few at a time, each until it can have been read, however fast the world runs.

use switchyard_model::{SharedSort, SimDuration, SimTime};
use switchyard_sim::World;

use super::caption::{Caption, Lifetime, Topic};
use super::election::Phases;
use super::sources::{of_events, of_state};
use crate::quorum::Quorum;

/// Wall-clock seconds: a state that lasts is shown this long, and news waits this long for its turn.
const STATE_SECS: f64 = 16.0;
const NEWS_WAITS_SECS: f64 = 15.0;
/// Routine news is dropped sooner, and comes only after the scene was quiet for a while.
const ROUTINE_WAITS_SECS: f64 = 2.0;
const QUIET_SECS: f64 = 5.0;
/// The last phase of an election is shown this long.
const LAST_PHASE_SECS: f64 = 3.5;
/// After a jump in time, what happened this shortly before is told.
const RECENT: SimDuration = SimDuration::from_secs(2);

/// How the world is watched.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Viewing {
    /// Simulated seconds per second; nothing while time stands still.
    pub speed: Option<f64>,
    /// How many captions there is room for.
    pub most: usize,
    /// Something else has the visitor's attention.
    pub only_urgent: bool,
}

#[derive(Clone, Debug)]
struct Entry {
    caption: Caption,
    /// When it was last seen to be true.
    true_at: SimTime,
    is_shown: bool,
    was_shown: bool,
    shown_secs: f64,
    waited_secs: f64,
}

impl Entry {
    fn is_read(&self) -> bool {
        self.shown_secs >= self.caption.reading_secs()
    }

    fn is_over(&self) -> bool {
        let is_outdated = self.caption.as_of.is_some();
        let waits = if self.caption.topic.is_routine() { ROUTINE_WAITS_SECS } else { NEWS_WAITS_SECS };
        match self.caption.lifetime {
            Lifetime::Live => is_outdated,
            _ if is_outdated => !self.is_shown || self.is_read(),
            Lifetime::Event => {
                self.is_read() || (!self.is_shown && (self.was_shown || self.waited_secs > waits))
            }
            Lifetime::State | Lifetime::Lasting => false,
        }
    }

    /// The lower, the better its claim to a place.
    fn rank(&self, paused: bool) -> (u8, Topic) {
        let rank = match self.caption.lifetime {
            Lifetime::Live => 0,
            _ if paused && self.caption.as_of.is_some() => 5,
            _ if self.caption.topic.is_routine() => {
                if self.is_shown {
                    4
                } else {
                    6
                }
            }
            _ if self.is_shown && (paused || !self.is_read()) => 1,
            _ if !self.is_read() => 2,
            _ => 3,
        };
        (rank, self.caption.topic)
    }
}

/// Follows one course of events. A jump in time, or another run, takes a new one.
#[derive(Clone, Debug, Default)]
pub struct Narrator {
    entries: Vec<Entry>,
    events_seen: Option<u64>,
    quiet_secs: f64,
    phases: Option<Phases>,
}

impl Narrator {
    /// Catches up with `world`, `wall_secs` after the last time. `extra` tells of a state that the world doesn't know. Returns the
    /// captions that are shown for the first time.
    pub fn update(
        &mut self,
        world: &World,
        viewing: Viewing,
        extra: Option<Caption>,
        wall_secs: f64,
    ) -> Vec<Caption> {
        if viewing.speed.is_some() {
            self.count(wall_secs);
        }
        let speed = viewing.speed.unwrap_or(0.0);
        let (mut captions, phases) = of_state(world, speed);
        captions.extend(extra);
        captions.extend(of_events(world, self.fresh_events(world), speed));
        self.take(captions, world.now());
        self.choose(viewing);
        self.phases = phases.or_else(|| self.last_phase(world));
        let shown = self.entries.iter_mut().filter(|entry| entry.is_shown);
        shown
            .filter_map(|entry| {
                (!std::mem::replace(&mut entry.was_shown, true)).then(|| entry.caption.clone())
            })
            .collect()
    }

    /// The visitor has acted and wants to see what follows: nothing is kept just to be read to its end.
    pub fn interrupt(&mut self) {
        self.entries.retain(|entry| entry.caption.lifetime != Lifetime::Event);
        self.entries.iter_mut().for_each(|entry| entry.is_shown = false);
    }

    /// Drops the captions of a topic, read or not.
    pub fn forget(&mut self, topic: Topic) {
        self.entries.retain(|entry| entry.caption.topic != topic);
    }

    pub fn shown(&self) -> impl Iterator<Item = &Caption> {
        self.entries.iter().filter(|entry| entry.is_shown).map(|entry| &entry.caption)
    }

    pub const fn phases(&self) -> Option<&Phases> {
        self.phases.as_ref()
    }

    fn count(&mut self, secs: f64) {
        let is_quiet = self.shown().all(|caption| caption.topic == Topic::Baseline);
        self.quiet_secs = if is_quiet { self.quiet_secs + secs } else { 0.0 };
        for entry in &mut self.entries {
            *(if entry.is_shown { &mut entry.shown_secs } else { &mut entry.waited_secs }) += secs;
        }
    }

    fn fresh_events(&mut self, world: &World) -> usize {
        let all = world.events_dropped() + world.events().len() as u64;
        match self.events_seen.replace(all) {
            Some(seen) => usize::try_from(all.saturating_sub(seen)).unwrap_or(usize::MAX),
            None => world
                .events()
                .iter()
                .rev()
                .take_while(|record| world.now().since(record.at) <= RECENT && record.at >= world.began())
                .count(),
        }
    }

    fn take(&mut self, captions: Vec<Caption>, now: SimTime) {
        for Entry { caption, true_at, is_shown, .. } in &mut self.entries {
            let has_successor = captions.iter().any(|new| new.topic == caption.topic);
            // What happened to one job stays true when the same happens to another.
            let stays_true = *is_shown && (caption.topic.is_routine() || caption.topic == Topic::Requeue);
            if caption.lifetime != Lifetime::Event || (has_successor && !stays_true) {
                caption.as_of = Some(*true_at);
            }
        }
        for caption in captions {
            let is_same = |entry: &&mut Entry| {
                (entry.caption.topic, &entry.caption.title) == (caption.topic, &caption.title)
            };
            match self.entries.iter_mut().find(is_same) {
                Some(entry) => (entry.caption, entry.true_at) = (caption, now),
                None => self.entries.push(Entry {
                    caption,
                    true_at: now,
                    is_shown: false,
                    was_shown: false,
                    shown_secs: 0.0,
                    waited_secs: 0.0,
                }),
            }
        }
        self.entries.retain(|entry| !entry.is_over());
    }

    fn choose(&mut self, viewing: Viewing) {
        let paused = viewing.speed.is_none();
        self.entries.shared_sort_by_key(|entry| entry.rank(paused));
        let mut topics: Vec<Topic> = Vec::new();
        for entry in &mut self.entries {
            let Caption { topic, lifetime, .. } = entry.caption;
            let is_worn = !paused && lifetime == Lifetime::State && entry.shown_secs >= STATE_SECS;
            let is_alone =
                topics.iter().all(|other| *other == Topic::Baseline || (paused && other.is_routine()));
            let suits_routine = is_alone && (paused || entry.is_shown || self.quiet_secs >= QUIET_SECS);
            entry.is_shown = topics.len() < viewing.most
                && !topics.contains(&topic)
                && !is_worn
                && (topic.is_urgent() || !viewing.only_urgent)
                && (suits_routine || !topic.is_routine());
            if entry.is_shown {
                topics.push(topic);
            }
        }
    }

    /// An election that was followed step by step shows its last phase beside its result.
    fn last_phase(&self, world: &World) -> Option<Phases> {
        self.phases.as_ref()?;
        let is_result = |entry: &&Entry| entry.is_shown && entry.caption.topic == Topic::Election;
        self.entries.iter().find(is_result).filter(|entry| entry.shown_secs < LAST_PHASE_SECS)?;
        let Quorum::Led(leader) = Quorum::of(world) else { return None };
        Some(Phases::new(world, Some(leader), 3))
    }
}
