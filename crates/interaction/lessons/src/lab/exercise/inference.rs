//! Inference: ask for nodes early by the eviction time plus the load time. Times are in minutes since 06:00.

use switchyard_model::{JobId, SimTime};

use super::picture::{BarKind, Lane, NodeGroup, Picture, Strip, clock, in_minutes, minutes};
use super::problem::{Dice, Handle, Positions, Problem, first_mistake};
use crate::lab::lookahead::run_to;
use crate::lab::small_runs::{duration, world};

const EARLY: Handle = Handle { name: "Ask early by", unit: "min", min: 0, max: 90, step: 5, start: 0 };
const MAX_IDLE: u32 = 5;
pub(super) const TOO_LATE: &str = "asked too late";
pub(super) const TOO_EARLY: &str = "asked too early";
pub(super) const SPAN: u32 = 220;

#[derive(Debug)]
pub(super) struct Inference {
    eviction: u32,
    load: u32,
    demand_rises: u32,
}

pub(super) const PRACTICE: Inference = Inference { eviction: 20, load: 25, demand_rises: 120 };

pub(super) fn draw(dice: &mut Dice) -> Inference {
    Inference {
        eviction: 5 * dice.between(1, 7),
        load: 5 * dice.between(1, 8),
        demand_rises: 10 * dice.between(10, 14),
    }
}

fn time_of_day(minutes: u32) -> String {
    clock(360 + minutes)
}

/// Simulates a service that asks for its nodes `early`. Returns when training had left, and when the model was ready.
pub(super) fn scale_up(eviction: u32, load: u32, rises: u32, early: u32) -> Result<[u32; 2], String> {
    let grace = 60 * eviction;
    let keys = format!(
        r#""timing": {{"tick_micros": 10000000, "report_micros": 60000000, "suspect_micros": 130000000, "lease_micros": 300000000}},
            "policy": "kai", "queues": {{"grace_secs": {grace}}}, "interventions": [{{"at": "0 s", "do": {{"campaign": "A"}}}}],
            "services": ["chat:gpus=8,min=2,max=6,load={load}min,early={early}min,demand=0h:2/{rises}min:6/20h:2"],
            "workload": {{"jobs": [{{"at": "0 s", "nodes": 4, "runs": "30 h", "limit": "36 h"}}]}}"#
    );
    let mut world = world(6, &keys)?;
    run_to(&mut world, SimTime::ZERO + duration(SPAN))?;
    let mut attempts = (0..world.attempts().len()).filter_map(|index| world.attempts().get(index));
    let evicted =
        attempts.find_map(|attempt| attempt.until.filter(|_| attempt.job == JobId(1))).map_or(SPAN, minutes);
    let serving = world.serving().ok_or("the service didn't start")?;
    let ready =
        serving.services[0].ready.iter().find(|(_, count)| *count == 6).map_or(SPAN, |(at, _)| minutes(*at));
    Ok([evicted, ready])
}

pub(super) fn node_groups() -> Vec<NodeGroup> {
    vec![
        NodeGroup::new(BarKind::Yours, 2, "Chat"),
        NodeGroup::new(BarKind::Other, 4, "Training").noting("4 borrowed nodes"),
    ]
}

impl Problem for Inference {
    fn handles(&self) -> &'static [Handle] {
        &[EARLY]
    }

    fn facts(&self) -> Vec<(&'static str, String)> {
        vec![
            ("Evicting training", in_minutes(self.eviction)),
            ("Loading the model", in_minutes(self.load)),
            ("Demand rises at", time_of_day(self.demand_rises)),
        ]
    }

    fn mistake(&self, [early, _]: Positions) -> Option<&'static str> {
        let lead = self.eviction + self.load;
        first_mistake(&[(early < lead, TOO_LATE), (early > lead + MAX_IDLE, TOO_EARLY)])
    }

    fn solution(&self) -> Positions {
        [self.eviction + self.load, 0]
    }

    fn explanation(&self) -> String {
        format!(
            "The nodes took {} + {} = {} minutes to get ready.",
            self.eviction,
            self.load,
            self.solution()[0]
        )
    }

    fn plan(&self, [early, _]: Positions) -> Picture {
        let (rises, asked) = (self.demand_rises, self.demand_rises - early);
        let nodes = Lane::new("The 4 borrowed nodes", 4)
            .with(BarKind::Other, 0..asked, "Training")
            .with(BarKind::Planned, asked..SPAN, "For chat")
            .with_handle(0, rises);
        let lanes = vec![
            Lane::new("Demand for chat", 2).with(BarKind::Waiting, 0..rises, "Needs 2 nodes").with(
                BarKind::Given,
                rises..SPAN,
                "Needs 6 nodes",
            ),
            Lane { is_reversed: true, ..nodes },
            Lane::hidden("Requests", 2),
        ];
        let strip = Strip { guides: vec![rises], ..Strip::new("Time", SPAN, 60, time_of_day, lanes) };
        Picture::new(
            node_groups(),
            vec![strip],
            ["Requests went unserved for", "min"],
            &["Serve every request", "Leave GPUs idle for at most 5 min"],
        )
    }

    fn key_lane(&self) -> Option<(usize, usize)> {
        Some((0, 1))
    }

    fn run(&self, answer @ [early, _]: Positions) -> Result<Picture, String> {
        let rises = self.demand_rises;
        let [evicted, ready] = scale_up(self.eviction, self.load, rises, early)?;
        let (short, idle) = (ready.saturating_sub(rises), rises.saturating_sub(ready));

        let mut picture = self.plan(answer);
        let nodes = picture.redraw(0, 1);
        nodes.add(BarKind::Other, 0..rises - early, "Training");
        nodes.add(BarKind::Overhead, rises - early..evicted, "Evicting");
        nodes.add(BarKind::Planned, evicted..ready, "Loading");
        nodes.add(if idle > MAX_IDLE { BarKind::Bad } else { BarKind::Waiting }, ready..rises, "Idle");
        nodes.add(BarKind::Yours, rises + short..SPAN, "Serving");
        let requests = picture.redraw(0, 2);
        requests.add(BarKind::Yours, 0..rises, "All served");
        requests.add(BarKind::Bad, rises..ready, "2 in 3 unserved");
        requests.add(BarKind::Yours, rises + short..SPAN, "All served");

        picture.judge(0, short == 0, &format!("Ready at {}", time_of_day(ready)));
        picture.judge(1, idle <= MAX_IDLE, &format!("Idle for {idle} min"));
        picture.measure(short == 0, &short);
        picture.verdict = if short > 0 {
            (
                format!("Requests went unserved for {short} minutes."),
                "What has to happen between asking for a node and serving from it?",
            )
        } else if idle > MAX_IDLE {
            (
                format!("32 GPUs sat idle for {idle} minutes."),
                "They could still have been training. How late can you ask?",
            )
        } else {
            (
                "The model replicas were ready just in time.".to_owned(),
                "Training kept the nodes for about as long as it could.",
            )
        };
        Ok(picture)
    }
}
