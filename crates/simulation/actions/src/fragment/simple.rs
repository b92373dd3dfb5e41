//! Links to the first screen's cluster, in which only nodes and replicas were killed and restarted.
//!
//! The hero reads and writes just these, because a full link would add the settings, labs and trace readers to its
//! download. `web/embed/hero.js` lists the same keys.

use switchyard_model::{FleetSpec, SimTime};
use switchyard_settings::cluster_plan::ClusterPlan;
use switchyard_sim::sizes::page_scenario;
use switchyard_sim::{Intervention, Scenario, World};

use super::{
    FORMAT, MOST_CHARS, SEED, SPEED, Spelling, YARD_OPENS_AT, act, act_text, items, moment, moment_text,
    number, pairs,
};
use crate::pace;

/// The latest time that a simple link can open. The run is computed in one go, so a later moment is left to the
/// page.
const LATEST: SimTime = SimTime::from_secs(12 * 3_600);

#[derive(Clone, Debug)]
pub struct SimpleLink {
    pub speed: f64,
    pub is_paused: bool,
    seed: u64,
    acts: Vec<Intervention>,
    at: SimTime,
}

impl SimpleLink {
    /// Parses a simple link. Returns `None` for any other fragment, whether it is valid or not.
    pub fn read(fragment: &str) -> Option<Self> {
        let mut link =
            SimpleLink { speed: SPEED, is_paused: false, seed: SEED, acts: Vec::new(), at: YARD_OPENS_AT };
        let (mut has_hardware, mut lacks_failover) = (false, false);
        let (fleet, mut spelling, mut acts) =
            (FleetSpec::yard().build().ok()?, Spelling::Stored, String::new());
        for (key, value) in pairs(fragment) {
            match (key.as_str(), value.as_str()) {
                ("v", "1") => spelling = Spelling::Stored,
                ("v", "2") => spelling = Spelling::Names(Some(&fleet)),
                ("scene", "cluster") => (has_hardware, lacks_failover) = (true, true),
                ("hardware", "dgx-h100") => has_hardware = true,
                ("nic_failover", "off") => lacks_failover = true,
                ("seed", seed) => link.seed = seed.parse().ok()?,
                ("i", _) => acts = value,
                ("t", at) => link.at = moment(at)?,
                ("speed", speed) => link.speed = pace::clamp(number(speed)?),
                ("paused", "0" | "1") => link.is_paused = value == "1",
                _ => return None,
            }
        }
        link.acts = items(&acts).into_iter().map(|text| act(text, spelling)).collect::<Option<_>>()?;
        let is_in_order = link.acts.iter().map(|act| act.at).chain([link.at, LATEST]).is_sorted();
        let is_simple = has_hardware && lacks_failover && link.acts.iter().all(switches_power);
        (is_simple && is_in_order && fragment.len() <= MOST_CHARS).then_some(link)
    }

    /// The run at the link's moment, unless it rejects an action.
    pub fn world(&self) -> Option<World> {
        let scenario = Scenario {
            hardware: ClusterPlan::small_cluster().spec.hardware().cloned(),
            ..page_scenario(self.seed)
        };
        let (mut world, _) =
            World::from_scenario(&Scenario { nic_failover: false, ..scenario }, None).ok()?;
        for act in &self.acts {
            world.run_until(act.at, u64::MAX);
            world.apply(act.command.clone()).ok()?;
        }
        world.run_until(self.at, u64::MAX);
        Some(world)
    }

    /// The fragment for a later moment of this link's world, or an empty string if it would be too long.
    pub fn write(&self, world: &World, speed: f64, is_playing: bool) -> String {
        let mut text = format!("v={FORMAT}&hardware=dgx-h100&nic_failover=off");
        let spelling = Spelling::Names(Some(world.fleet()));
        let acts: Vec<String> = world.interventions().iter().map(|act| act_text(act, spelling)).collect();
        let keys = [
            ("seed", (self.seed != SEED).then(|| self.seed.to_string())),
            ("i", (!acts.is_empty()).then(|| acts.join(","))),
            ("t", Some(moment_text(world.now()))),
            ("speed", speed.total_cmp(&SPEED).is_ne().then(|| speed.to_string())),
            ("paused", (!is_playing).then(|| "1".to_owned())),
        ];
        text.extend(keys.into_iter().filter_map(|(key, value)| Some(format!("&{key}={}", value?))));
        if text.len() > MOST_CHARS { String::new() } else { text }
    }
}

fn switches_power(act: &Intervention) -> bool {
    act.command.switched_host().is_some()
}
