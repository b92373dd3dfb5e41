//! The time limit of a job, as a field to edit.

use switchyard_actions::thing::Thing;
use switchyard_controls::intent::Intent;
use switchyard_model::{JobId, SimDuration};
use switchyard_settings::duration::parse_time_limit;
use switchyard_sim::{JobState, Op, Order, World};

/// The preset limits, in minutes, that the field's buttons step through.
const STEPS: [u64; 19] =
    [1, 2, 5, 10, 15, 20, 25, 30, 40, 50, 60, 90, 120, 180, 240, 480, 1_440, 2_880, 10_080];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LimitView {
    pub job: JobId,
    /// The current limit, or the most recently requested one.
    pub limit: SimDuration,
    is_committed: bool,
    /// How long the job has run.
    elapsed: SimDuration,
}

impl LimitView {
    /// Returns `None` unless `thing` is a pending or running job.
    pub fn of(world: &World, thing: Thing) -> Option<Self> {
        let Thing::Job(job) = thing else { return None };
        let record = world.cluster_state().job(job).filter(|_| !world.is_model_replica(job))?;
        let elapsed = match record.state {
            JobState::Pending => SimDuration::ZERO,
            JobState::Running => world.now().since(record.started_at),
            JobState::Finished(_) => return None,
        };
        let asked = world.login().asked().filter_map(|op| match *op {
            Op::Order { order: Order::SetLimit { job: of, limit }, .. } if of == job => Some(limit),
            _ => None,
        });
        let limit = asked.last().unwrap_or(record.spec.limit);
        Some(LimitView { job, limit, is_committed: limit == record.spec.limit, elapsed })
    }

    /// What the field holds before it is edited: minutes, with seconds if there are any.
    pub fn text(&self) -> String {
        match self.limit.as_micros() / 1_000_000 {
            secs if secs.is_multiple_of(60) => (secs / 60).to_string(),
            secs => format!("{}:{:02}", secs / 60, secs % 60),
        }
    }

    /// The next preset limit above or below the field's value.
    pub fn step(&self, text: &str, longer: bool) -> Option<String> {
        let from = parse(text).unwrap_or(self.limit);
        let length = |minutes: &&u64| SimDuration::from_secs(*minutes * 60);
        let next = match longer {
            true => STEPS.iter().find(|step| length(step) > from),
            false => STEPS.iter().rfind(|step| length(step) < from),
        };
        next.map(u64::to_string)
    }

    /// The intent to set the limit, if the field has a new, valid value.
    pub fn intent(&self, text: &str) -> Option<Intent> {
        let limit = parse(text).filter(|limit| *limit != self.limit && text != self.text())?;
        Some(Intent::Order(Order::SetLimit { job: self.job, limit }))
    }

    /// The hint shown below the field.
    pub fn note(&self, text: &str) -> Option<&'static str> {
        match parse(text) {
            _ if text == self.text() => {
                (!self.is_committed).then_some("Requested. It takes effect once the leader commits it.")
            }
            None => Some("Enter minutes (30) or a duration (1:30:00)."),
            Some(limit) => (limit <= self.elapsed)
                .then_some("The job has already run this long, so this limit stops it immediately."),
        }
    }
}

fn parse(text: &str) -> Option<SimDuration> {
    let limit = parse_time_limit(text).ok();
    limit.filter(|limit| ![SimDuration::ZERO, SimDuration::MAX].contains(limit))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_actions::testing::{pass, world};
    use switchyard_sim::Command;

    use super::*;

    #[test]
    fn the_field_takes_minutes_warns_before_a_stop_and_shows_what_was_asked() {
        let mut world = world(2, vec![], 30);
        let [runs, limit] = [600, 3_630].map(SimDuration::from_secs);
        world.apply(Command::Submit { nodes: 1, runs, limit }).unwrap();
        pass(&mut world, 200);
        let of = |world: &World| LimitView::of(world, Thing::Job(JobId(1)));
        let view = of(&world).unwrap();
        assert_eq!((&*view.text(), view.note("60:30"), view.note("4")), ("60:30", None, None));
        assert_eq!([view.step("x", false).unwrap(), view.step("30", true).unwrap()], ["60", "40"]);
        assert!(["", "0", "-1", "soon", "1:00:30"].iter().all(|text| view.intent(text).is_none()));
        assert!(view.note("3").unwrap().contains("stops it"));
        let Some(Intent::Order(order)) = view.intent(" 3 min") else { unreachable!() };
        world.apply(Command::Order(order)).unwrap();
        assert!(of(&world).unwrap().note("3").unwrap().starts_with("Requested."));
        pass(&mut world, 1);
        assert_eq!(of(&world), None);
    }
}
