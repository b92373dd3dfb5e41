//! The timeline at the bottom of the page: its events and the displayed time.

use std::ops::RangeInclusive;

use switchyard_actions::events::{axis_mark, axis_words};
use switchyard_actions::mark::Mark;
use switchyard_actions::timeline::Timeline;
use switchyard_actions::words::{clock, day, span};
use switchyard_model::{SharedSort, SimTime};
use switchyard_sim::{Command, Event, World};

/// Number of buckets in the histogram of job starts.
const PARTS: usize = 240;
/// When markers are closer than this fraction of the timeline, only one is shown.
const CLOSE: f32 = 0.008;
/// The timeline ends at one of these times, in minutes, so that it doesn't creep while time passes. They are far apart because the
/// playhead jumps back at each.
const ENDS: [u64; 9] = [5, 10, 60, 180, 720, 1_440, 2_880, 5_760, 10_080];

/// The span of one Raft term on the timeline.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Band {
    /// `from` and `to` are the start and end, as fractions of the timeline.
    pub from: f32,
    /// The end of the term, as a fraction of the timeline.
    pub to: f32,
    /// The term, or `None` while there was no leader.
    pub term: Option<u64>,
}

/// An event marker on the timeline.
#[derive(Clone, Debug, PartialEq)]
pub struct TimelineMark {
    /// The position, as a fraction of the timeline.
    pub at: f32,
    pub mark: Mark,
    /// What happened, and when.
    pub words: String,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct TimelineView {
    /// Whether each second stands for a step, as in Raft by hand.
    pub counts_steps: bool,
    /// The time at the left end, in simulated seconds.
    pub begin_secs: f64,
    /// The time at the right end, in simulated seconds.
    pub end_secs: f64,
    /// The latest simulated time, as a fraction of the timeline.
    pub reached: f32,
    /// The displayed time, as a fraction of the timeline.
    pub shown: f32,
    /// Whether the latest time is displayed.
    pub live: bool,
    /// How far the displayed time is behind the latest, formatted.
    pub behind: String,
    /// The spans of the Raft terms, and of the times without a leader.
    pub bands: Vec<Band>,
    /// A histogram of job starts, normalized to a maximum of 1.
    pub starts: Vec<f32>,
    /// Markers for actions, failures and elections.
    pub marks: Vec<TimelineMark>,
    /// Where this branch forked from its parent, as a fraction of the timeline.
    pub left: Option<f32>,
    /// The names of all branches, in the order in which they began.
    pub branches: Vec<String>,
    /// The index of the displayed branch.
    pub branch: usize,
}

impl TimelineView {
    pub fn of(time: &Timeline) -> Self {
        let newest = time.history().world();
        let from = newest.environment().axis_begin();
        Self::over(time, from, from + end_of(SimTime::ZERO + newest.now().since(from)).since(SimTime::ZERO))
    }

    /// The part of the timeline that a strip spans.
    pub fn over(time: &Timeline, begin: SimTime, end: SimTime) -> Self {
        let newest = time.history().world();
        let length = end.since(begin);
        let share =
            |at: SimTime| (at.max(begin).since(begin).as_micros() as f64 / length.as_micros() as f64) as f32;
        let (branches, branch) = time.branches();
        let mut timeline = TimelineView {
            begin_secs: begin.as_secs_f64(),
            end_secs: end.as_micros() as f64 / 1e6,
            bands: bands(newest, share),
            starts: starts(newest, begin, end),
            marks: marks(newest, begin..=end, share),
            left: time.forked_at().filter(|at| (begin..=end).contains(at)).map(share),
            branches: branches.iter().map(ToString::to_string).collect(),
            branch,

            ..TimelineView::default()
        };
        timeline.follow(time);
        timeline
    }

    /// Updates only the time positions, which is cheaper than rebuilding the markers.
    pub fn follow(&mut self, time: &Timeline) {
        let (now, head) = (time.world().now(), time.history().world().now());
        let length = self.end_secs - self.begin_secs;
        let share = |at: SimTime| (((at.as_secs_f64() - self.begin_secs) / length) as f32).min(1.0);
        (self.reached, self.shown, self.live) = (share(head), share(now), time.is_live());
        self.behind = if self.live { String::new() } else { format!("{} ago", span(head.since(now))) };
    }

    /// The time at a fraction of the timeline, in simulated seconds.
    pub fn secs_at(&self, share: f32) -> f64 {
        self.begin_secs + f64::from(share.min(self.reached).max(0.0)) * (self.end_secs - self.begin_secs)
    }

    /// The formatted day and time at a fraction of the timeline.
    pub fn clock_at(&self, share: f32) -> String {
        if self.counts_steps {
            return format!("Step {:.0}", self.secs_at(share));
        }
        let at = SimTime::from_micros((self.secs_at(share) * 1e6) as u64);
        format!("day {}, {}", day(at), clock(at))
    }
}

fn end_of(now: SimTime) -> SimTime {
    const MINUTE: u64 = 60;
    let ends = ENDS.iter().map(|minutes| SimTime::from_secs(minutes * MINUTE));
    let weeks = now.as_micros() / SimTime::from_secs(10_080 * MINUTE).as_micros() + 1;
    ends.into_iter().find(|end| *end > now).unwrap_or(SimTime::from_secs(weeks * 10_080 * MINUTE))
}

/// When each leader's term began, and when the cluster was left without a leader.
pub(crate) fn leader_changes(world: &World) -> impl Iterator<Item = (SimTime, Option<u64>)> {
    let mut leads = None;
    world.landmarks().iter().filter_map(move |record| {
        let begun = leads.map_or(0, |(term, _)| term);
        leads = match &record.event {
            Event::LeaderElected { term, replica } if *term > begun => Some((*term, *replica)),
            Event::LeaderStoodDown { term, .. } if *term == begun => None,
            // A leader that is killed has no chance to step down.
            Event::Intervened(Command::CrashReplica(dead)) if leads.is_some_and(|(_, led)| led == *dead) => {
                None
            }
            _ => return None,
        };
        Some((record.at, leads.map(|(term, _)| term)))
    })
}

fn bands(world: &World, share: impl Fn(SimTime) -> f32) -> Vec<Band> {
    let mut bands = vec![Band { from: share(world.began()), to: 0.0, term: None }];
    let mut turn = |at: SimTime, term: Option<u64>| {
        let at = share(at);
        if let Some(last) = bands.last_mut() {
            last.to = at;
        }
        bands.push(Band { from: at, to: at, term });
    };
    leader_changes(world).for_each(|(at, term)| turn(at, term));
    turn(world.now(), None);
    bands.retain(|band| band.to > band.from);
    bands
}

fn starts(world: &World, begin: SimTime, end: SimTime) -> Vec<f32> {
    let edge = |part: usize| {
        SimTime::from_micros(begin.as_micros() + end.since(begin).as_micros() / PARTS as u64 * part as u64)
    };
    let mut before = world.attempts().begun_before(begin);
    let mut begun_in = |part: usize| {
        let until = world.attempts().begun_before(edge(part));
        until.saturating_sub(std::mem::replace(&mut before, until)) as f32
    };
    let parts: Vec<f32> = (1..=PARTS).map(&mut begun_in).collect();
    let most = parts.iter().copied().fold(1.0, f32::max);
    parts.iter().map(|part| part / most).collect()
}

fn marks(
    world: &World,
    period: RangeInclusive<SimTime>,
    share: impl Fn(SimTime) -> f32,
) -> Vec<TimelineMark> {
    let happened = world.landmarks().iter().filter_map(|record| {
        let mark = axis_mark(world, &record.event)?;
        Some((record.at, mark, axis_words(world, &record.event)))
    });
    let broke = world.violations().iter();
    let broke = broke.map(|broke| (broke.at, Mark::Broken, format!("{}.", broke.invariant.violation())));
    let mut all: Vec<_> = happened.chain(broke).filter(|(at, ..)| period.contains(at)).collect();
    // Of marks at the same time, a violation comes first, and the heal before a new partition comes last.
    all.shared_sort_by_key(|(at, mark, _)| (*at, *mark != Mark::Broken, *mark == Mark::Mended));
    let mut marks: Vec<TimelineMark> = Vec::new();
    for (time, mark, words) in all {
        let at = share(time);
        let words = format!("{} {words}", clock(time));
        match marks.last_mut().filter(|last| at - last.at < CLOSE) {
            Some(last) if mark == Mark::Broken && last.mark != mark => {
                *last = TimelineMark { at, mark, words }
            }
            Some(last) if last.words.lines().count() < 5 => last.words += &format!("\n{words}"),
            Some(_) => {}
            None => marks.push(TimelineMark { at, mark, words }),
        }
    }
    marks
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_actions::testing::{job, world};
    use switchyard_model::ReplicaId;

    use super::*;

    fn timeline() -> Timeline {
        let mut time = Timeline::new(world(4, vec![job(1, "a", 100, 600, 3)], 0));
        time.run_until(SimTime::from_secs(200), u64::MAX, 60.0);
        time
    }

    #[test]
    fn terms_are_bands_and_a_time_without_a_leader_is_a_gap() {
        let mut time = timeline();
        let leader = time.world().leader().unwrap().0.id();
        time.apply(Command::CrashReplica(leader), "").unwrap();
        time.run_until(SimTime::from_secs(240), u64::MAX, 60.0);
        let timeline = TimelineView::of(&time);
        let terms: Vec<_> = timeline.bands.iter().map(|band| band.term.is_some()).collect();
        assert_eq!(terms, [false, true, false, true]);
        assert!((timeline.reached - 240.0 / 300.0).abs() < 1e-6 && timeline.live);
        assert!(timeline.bands.windows(2).all(|pair| (pair[0].to - pair[1].from).abs() < 1e-6));
        assert!(timeline.marks.iter().any(|mark| mark.words.contains("killed") || mark.mark == Mark::Cross));
    }

    #[test]
    fn the_shown_moment_and_the_newest_one_are_both_there() {
        let mut time = timeline();
        time.seek(SimTime::from_secs(50));
        let timeline = TimelineView::of(&time);
        assert!(!timeline.live && timeline.shown < timeline.reached);
        assert_eq!(timeline.behind, "2 min 30 s ago");
        assert!((timeline.secs_at(1.0) - 200.0).abs() < 1e-3, "nobody can go where the run has not been");
        assert_eq!(timeline.starts.iter().filter(|part| **part > 0.0).count(), 1);
        time.apply(Command::CrashReplica(ReplicaId(0)), "without A").unwrap();
        let timeline = TimelineView::of(&time);
        assert!((timeline.left.unwrap() - 50.0 / 300.0).abs() < 1e-6);
        assert_eq!((timeline.branches.len(), timeline.branch), (2, 1));
    }

    #[test]
    fn the_timeline_ends_after_now_and_stays_put_for_a_while() {
        for secs in [0, 299, 300, 86_400, 604_800, 5_000_000] {
            let now = SimTime::from_secs(secs);
            assert!(end_of(now) > now);
        }
        assert_eq!(end_of(SimTime::from_secs(301)), end_of(SimTime::from_secs(599)));
    }

    #[test]
    fn the_timeline_begins_at_a_snapshot() {
        let timeline = TimelineView::of(&Timeline::new(switchyard_actions::testing::snapshot_world(36_000)));
        assert_eq!(timeline.clock_at(0.0), "day 1, 10:00:00");
        assert!((timeline.reached - 0.2).abs() < 1e-6 && (timeline.secs_at(1.0) - 36_060.0).abs() < 1e-3);
    }
}
