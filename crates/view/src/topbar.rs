//! The top bar: time, speed, and the figures that matter.

use switchyard_model::{SimDuration, SimTime};
use switchyard_sim::World;

use crate::pace::{self, Pace};
use crate::quorum::Quorum;
use crate::words::{clock, clock_millis, counted, day, grouped, percent, span, unit};

/// From this share of the requested speed on, the reached one is not worth a word.
const KEEPS_UP: f64 = 0.85;
const LAST_KNOWN: &str = "last known";

/// A figure with its name and its definition, which is shown on hover.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Figure {
    /// The value with its unit.
    pub value: String,
    pub label: &'static str,
    /// How it is defined.
    pub about: String,
}

/// Who leads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leadership {
    /// The leader's letter and term, or that there is none.
    pub value: String,
    /// Whether someone leads.
    pub there: bool,
    /// How that is defined.
    pub about: String,
}

/// The top bar.
#[derive(Clone, Debug, PartialEq)]
pub struct TopbarView {
    /// Whether time passes, and how fast.
    pub pace: Pace,
    /// What the speed means, or the reached one if that falls short.
    pub reached: String,
    /// The time of day; with milliseconds while time is slow enough to read them.
    pub clock: String,
    pub day: String,
    /// The machines.
    pub fleet: String,
    /// Share of the GPUs on which a job runs.
    pub utilisation: Figure,
    /// Jobs that run, wait and have ended.
    pub jobs: Figure,
    /// How many jobs wait.
    pub pending: Figure,
    /// Who leads.
    pub leader: Leadership,
    /// How many invariants hold, or how many broke.
    pub invariants: Figure,
    pub all_hold: bool,
    /// Rules that are broken on purpose, in a few words and in sentences.
    pub sabotage: Option<(String, String)>,
    /// The run's seed.
    pub seed: String,
    /// Whether captions are on; the page fills it in, as it does `projector`.
    pub captions: bool,
    pub projector: bool,
    /// Whether the site has a manual.
    pub manual: bool,
}

impl TopbarView {
    /// What runs on with every frame: time, and the speed that is reached.
    pub fn follow(&mut self, world: &World, pace: Pace) {
        self.pace = pace;
        self.reached = reached(pace);
        self.clock = clock_at(world.now(), pace);
        self.day = format!("day {}", day(world.now()));
    }

    /// What the bar shows of a world.
    pub fn of(world: &World, pace: Pace) -> Self {
        let counts = world.counts();
        let (invariants, all_hold) = crate::invariants::figure(world);
        TopbarView {
            pace,
            reached: reached(pace),
            clock: clock_at(world.now(), pace),
            day: format!("day {}", day(world.now())),
            fleet: fleet(world),
            utilisation: utilisation(world),
            jobs: Figure {
                value: format!(
                    "{} / {} / {}",
                    grouped(counts.running.into()),
                    grouped(counts.pending.into()),
                    grouped(counts.finished.into())
                ),
                label: if world.leader().is_some() { "running / waiting / done" } else { LAST_KNOWN },
                about: "Jobs by what is committed: started and not ended; waiting; ended. Without a leader nothing is committed, \
                        whatever becomes of them."
                    .to_owned(),
            },
            pending: Figure {
                value: grouped(counts.pending.into()),
                label: "waiting",
                about: "Jobs that are accepted and wait to be started: pending, as Slurm says.".to_owned(),
            },
            leader: leadership(world),
            invariants,
            all_hold,
            sabotage: crate::invariants::sabotage(world),
            seed: format!("seed {}", world.seed()),
            captions: false,
            projector: false,
            manual: false,
        }
    }
}

/// A figure as it is read aloud: each number beside its name.
pub fn spoken(value: &str, label: &str) -> String {
    if !value.starts_with(|c: char| c.is_ascii_digit()) {
        return format!("{label}: {}", value.replace(" ·", ","));
    }
    match value.split(" / ").collect::<Vec<_>>()[..] {
        [running, waiting, done] => {
            let what = if label == LAST_KNOWN { "Jobs, last known" } else { "Jobs" };
            format!("{what}: {running} running, {waiting} waiting, {done} done")
        }
        _ => format!("{value} {label}"),
    }
}

fn clock_at(now: SimTime, pace: Pace) -> String {
    if pace.speed < 3.0 || !pace.playing { clock_millis(now) } else { clock(now) }
}

fn utilisation(world: &World) -> Figure {
    let (busy, all) = (world.busy_units(), world.units());
    let (label, noun) = if world.fleet().has_gpus() { ("GPUs busy", "GPUs") } else { ("CPUs busy", "CPUs") };
    Figure {
        value: percent(busy.into(), all.into()),
        label,
        about: format!(
            "Utilisation: {noun} on which a job runs now, of all {noun}, also those of dead nodes: {} of {}.",
            grouped(busy.into()),
            grouped(all.into())
        ),
    }
}

fn fleet(world: &World) -> String {
    let racks = counted(world.fleet().racks().len() as u64, "rack");
    format!("{racks}, {}", counted(world.units().into(), unit(world.fleet())))
}

fn reached(pace: Pace) -> String {
    match pace.playing {
        true if pace.reached > 0.0 && pace.reached < pace.speed * KEEPS_UP => {
            format!("this computer manages {}", pace::words(pace.reached))
        }
        true if (pace.speed - 1.0).abs() < 0.01 => "real time".to_owned(),
        true if pace.speed < 1.0 => "slow motion".to_owned(),
        true => format!("{} per second", span(SimDuration::from_secs(pace.speed.round() as u64))),
        false => "paused".to_owned(),
    }
}

fn leadership(world: &World) -> Leadership {
    let about = "The control computer (Raft replica) that leads; only it starts jobs. Terms count the elections: term 2 is the second.";
    if let Some((leader, term)) = world.leader() {
        let value = format!("{} · term {term}", leader.id().letter());
        return Leadership { value, there: true, about: about.to_owned() };
    }
    let about = match Quorum::of(world).obstacle() {
        Some(obstacle) => format!("{about} There is none: {obstacle}."),
        None => format!("{about} There is none now: the replicas wait out their election timers and vote."),
    };
    Leadership { value: format!("none · term {}", highest_term(world)), there: false, about }
}

/// The highest term that any running replica has seen.
pub fn highest_term(world: &World) -> u64 {
    let term = |replica: &switchyard_sim::Replica| {
        replica.raft().map_or_else(|| replica.disk().term(), switchyard_raft::RawNode::term)
    };
    world.replicas().iter().map(term).max().unwrap_or(0)
}

/// How long ago something was, or how long it is until then: `in 55 min`, `3 s ago`.
pub fn relative(now: SimTime, at: SimTime) -> String {
    if at > now { format!("in {}", span(at.since(now))) } else { format!("{} ago", span(now.since(at))) }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use crate::testing::{job, pass, world};
    use switchyard_sim::Command;

    const PACE: Pace = Pace { playing: true, speed: 60.0, reached: 59.7 };

    #[test]
    fn figures_are_those_of_the_world() {
        let mut world = world(4, vec![job(1, "a", 1, 600, 3), job(2, "a", 2, 600, 2)], 60);
        let view = TopbarView::of(&world, PACE);
        assert_eq!(view.utilisation.value, "75.0 %");
        assert!(view.utilisation.about.ends_with("24 of 32."));
        assert_eq!(view.jobs.value, "1 / 1 / 0");
        assert_eq!(spoken(&view.jobs.value, view.jobs.label), "Jobs: 1 running, 1 waiting, 0 done");
        assert_eq!((view.clock.as_str(), view.day.as_str()), ("00:01:00", "day 1"));
        assert_eq!(view.fleet, "2 racks, 32 GPUs");
        assert_eq!(view.reached, "1 min per second");
        assert_eq!(reached(Pace { reached: 5.0, ..PACE }), "this computer manages 5×");
        pass(&mut world, 1_300);
        assert_eq!(TopbarView::of(&world, PACE).jobs.value, "0 / 0 / 2");
    }

    #[test]
    fn the_leader_is_named_with_its_term_and_its_absence_too() {
        let mut world = world(2, vec![], 30);
        let (leader, term) = world.leader().map(|(leader, term)| (leader.id(), term)).unwrap();
        let view = TopbarView::of(&world, PACE);
        assert_eq!(view.leader.value, format!("{} · term {term}", leader.letter()));
        world.apply(Command::CrashReplica(leader)).unwrap();
        let view = TopbarView::of(&world, PACE);
        assert!(!view.leader.there);
        assert_eq!(view.leader.value, format!("none · term {term}"));
    }

    #[test]
    fn between_two_looks_only_time_runs_on() {
        let mut world = world(2, vec![], 30);
        let mut view = TopbarView::of(&world, PACE);
        pass(&mut world, 30);
        let pace = Pace { reached: 30.0, ..PACE };
        view.follow(&world, pace);
        assert_eq!(view, TopbarView::of(&world, pace));
    }

    #[test]
    fn slow_or_paused_time_shows_milliseconds() {
        let world = world(2, vec![], 1);
        let clock = |pace| TopbarView::of(&world, pace).clock;
        assert_eq!(clock(Pace { speed: 0.1, ..PACE }), "00:00:01.000");
        assert_eq!(clock(Pace { playing: false, ..PACE }), "00:00:01.000");
        assert_eq!(TopbarView::of(&world, Pace { playing: false, ..PACE }).reached, "paused");
    }
}
