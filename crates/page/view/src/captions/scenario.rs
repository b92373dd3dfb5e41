//! The caption of a scenario file.

use switchyard_actions::baseline::visitor_acts;
use switchyard_actions::words::clock;
use switchyard_runs::scenario_file::end;
use switchyard_sim::{Scenario, World};

use crate::captions::{Caption, Topic};

/// The scenario's own caption: what it is about before its first intervention, and at its end whether it met its expectations.
/// There is none in between, or once the visitor has acted.
pub fn scenario_caption(scenario: &Scenario, world: &World) -> Option<Caption> {
    if !visitor_acts(world, scenario).is_empty() {
        return None;
    }
    let is_over = end(scenario, world)
        .map_or(world.is_done() && world.now() >= scenario.last_moment(), |end| world.now() >= end);
    if is_over && !scenario.expect.is_empty() {
        let verdict = world.unmet().first().map_or("All expectations were met.".to_owned(), |unmet| {
            format!("At {}, the scenario expects that {}; {}.", clock(unmet.at), unmet.expected, unmet.seen)
        });
        return Some(Caption::new(Topic::Finished, &*scenario.name, verdict));
    }
    let is_ahead = !is_over && world.interventions().is_empty() && world.violations().is_empty();
    is_ahead.then(|| {
        Caption::new(Topic::Headline, &*scenario.name, scenario.about.as_deref().unwrap_or_default())
    })
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_model::SimTime;

    use super::*;

    /// A scenario of 20 s that turns backfill off at 5 s and expects this many voters, with its world.
    fn expecting(voters: u32) -> (Scenario, World) {
        let scenario = Scenario::from_json(&format!(
            r#"{{"version": 1, "name": "Größe", "about": "A short run.", "replicas": 3, "until": "20 s",
               "interventions": [{{"at": "5 s", "do": {{"set_backfill": false}}}}],
               "expect": [{{"by": "10 s", "that": {{"voters": {voters}}}}}]}}"#
        ))
        .unwrap();
        let world = World::from_scenario(&scenario, None).unwrap().0;
        (scenario, world)
    }

    #[test]
    fn a_scenario_has_the_caption_before_its_first_intervention_and_at_its_end() {
        for (voters, verdict) in
            [(3, "All expectations were met."), (5, "At 00:00:10, the scenario expects that")]
        {
            let (scenario, mut world) = expecting(voters);
            assert_eq!(
                scenario_caption(&scenario, &world),
                Some(Caption::new(Topic::Headline, "Größe", "A short run."))
            );
            world.run_until(SimTime::from_secs(19), u64::MAX);
            assert_eq!(scenario_caption(&scenario, &world), None);
            world.run_until(SimTime::from_secs(20), u64::MAX);
            let last = scenario_caption(&scenario, &world).unwrap();
            assert_eq!((last.topic, &*last.title), (Topic::Finished, "Größe"));
            assert!(last.body.starts_with(verdict), "{}", last.body);
        }
    }

    #[test]
    fn a_scenario_gives_no_verdict_on_a_run_that_the_visitor_changed() {
        let (scenario, mut world) = expecting(3);
        world.apply(switchyard_sim::Command::CrashReplica(switchyard_model::ReplicaId(0))).unwrap();
        world.run_until(SimTime::from_secs(20), u64::MAX);
        assert_eq!(scenario_caption(&scenario, &world), None);
    }
}
