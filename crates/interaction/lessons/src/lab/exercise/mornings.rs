//! Inference when demand rises at a different time each morning, so that one schedule has to trade unserved requests
//! against idle GPUs. Times are in minutes since 06:00.

use std::cmp::Ordering;

use super::inference::{SPAN, TOO_EARLY, TOO_LATE, node_groups, scale_up};
use super::picture::{BarKind, Lane, Picture, Strip, in_minutes};
use super::problem::{Dice, Handle, Positions, Problem, first_mistake};

const ASK: Handle = Handle { name: "Ask after", unit: "min", min: 10, max: 150, step: 5, start: 150 };
const DAYS: [&str; 4] = ["Mon", "Tue", "Wed", "Thu"];

#[derive(Debug)]
pub(super) struct Mornings {
    eviction: u32,
    load: u32,
    /// When demand rises on each day.
    rises: [u32; 4],
    objective: Objective,
}

#[derive(Clone, Copy, Debug)]
enum Objective {
    /// Be ready on this many days, with the least idle time.
    ReadyOn(u32),
    /// Serve the most requests with at most this much idle time in total.
    IdleBudget(u32),
    /// Pay the least, at these prices per minute.
    Cost { late: u32, idle: u32 },
}

pub(super) fn vary(situation: usize, dice: &mut Dice) -> Mornings {
    let mut rises = [10 * dice.between(7, 11); 4];
    for day in 1..rises.len() {
        rises[day] = rises[day - 1] + 10 * dice.between(1, 3);
    }
    let objective = match situation {
        0 => Objective::ReadyOn(dice.between(2, 3)),
        // The budget runs out between the second and the third rise, when two days have idle time.
        1 => Objective::IdleBudget(rises[2] + rises[3] - 2 * (rises[1] + ASK.step)),
        _ => {
            // None of these ratios makes a tie between two answers.
            let (late, idle) = [(5, 1), (2, 1), (1, 2), (1, 5)][dice.between(0, 3) as usize];
            Objective::Cost { late, idle }
        }
    };
    for day in 1..rises.len() {
        rises.swap(day, dice.between(0, day as u32) as usize);
    }
    Mornings { eviction: 5 * dice.between(2, 6), load: 5 * dice.between(2, 6), rises, objective }
}

impl Mornings {
    const fn lead_time(&self) -> u32 {
        self.eviction + self.load
    }

    /// If the model is ready at this time: the minutes late, the minutes idle, and the days on time.
    fn totals(&self, ready: u32) -> [u32; 3] {
        self.rises.iter().fold([0; 3], |[late, idle, days], &rise| {
            [
                late + ready.saturating_sub(rise),
                idle + rise.saturating_sub(ready),
                days + u32::from(ready <= rise),
            ]
        })
    }

    /// Whether this time breaks the objective's constraint, and the number to minimize.
    fn penalty(&self, ready: u32) -> (bool, u32) {
        let [minutes_late, minutes_idle, days] = self.totals(ready);
        match self.objective {
            Objective::ReadyOn(wanted) => (days < wanted, minutes_idle),
            Objective::IdleBudget(budget) => (minutes_idle > budget, minutes_late),
            Objective::Cost { late, idle } => (false, late * minutes_late + idle * minutes_idle),
        }
    }

    fn best_time(&self) -> u32 {
        (0..SPAN).step_by(ASK.step as usize).min_by_key(|ready| self.penalty(*ready)).unwrap_or(SPAN)
    }
}

impl Problem for Mornings {
    fn handles(&self) -> &'static [Handle] {
        &[ASK]
    }

    fn facts(&self) -> Vec<(&'static str, String)> {
        let [a, b, c, d] = self.rises;
        vec![
            ("Evicting training", in_minutes(self.eviction)),
            ("Loading the model", in_minutes(self.load)),
            ("Demand rises after", format!("{a}, {b}, {c}, {d} min")),
        ]
    }

    fn task(&self) -> String {
        match self.objective {
            Objective::ReadyOn(days) => format!(
                "The service must be ready in time on {days} of these 4 days. Leave the GPUs idle as little as you can."
            ),
            Objective::IdleBudget(budget) => format!(
                "The GPUs may sit idle for {budget} minutes in total over these 4 days. Serve as many requests as you can."
            ),
            Objective::Cost { late, idle } => format!(
                "Each minute late costs ${late}, and each idle minute costs ${idle}. Pay as little as you can over these 4 days."
            ),
        }
    }

    fn mistake(&self, [asked, _]: Positions) -> Option<&'static str> {
        let [best, _] = self.solution();
        first_mistake(&[(asked > best, TOO_LATE), (asked < best, TOO_EARLY)])
    }

    fn solution(&self) -> Positions {
        [self.best_time() - self.lead_time(), 0]
    }

    fn explanation(&self) -> String {
        let (best, Mornings { eviction, load, .. }) = (self.best_time(), self);
        let reason = match self.objective {
            Objective::ReadyOn(days) => format!("Being ready at {best} minutes just covers {days} days"),
            Objective::IdleBudget(budget) => {
                format!("Being ready at {best} minutes uses all {budget} idle minutes")
            }
            Objective::Cost { late, idle } => {
                let early = self.totals(best)[2] - 1;
                format!(
                    "Waiting pays until {best} minutes. One more would cost {} × ${late} on late days and save {early} × ${idle} on idle ones",
                    4 - early
                )
            }
        };
        format!("{reason}, so ask after {best} − {eviction} − {load} = {}.", best - self.lead_time())
    }

    fn plan(&self, [asked, _]: Positions) -> Picture {
        let nodes = Lane::new("The 4 nodes", 4).with(BarKind::Other, 0..asked, "Training").with(
            BarKind::Planned,
            asked..SPAN,
            "For chat",
        );
        let mut lanes = vec![nodes.with_handle(0, 0)];
        for (day, rise) in DAYS.into_iter().zip(self.rises) {
            lanes.push(Lane::new(day, 2).with(BarKind::Waiting, 0..rise, "Low demand").with(
                BarKind::Given,
                rise..SPAN,
                "High",
            ));
        }
        let strips = vec![Strip::new("Since 06:00", SPAN, 60, in_minutes, lanes)];
        let picture = |score, goals: &[&str]| Picture::new(node_groups(), strips, score, goals);
        match self.objective {
            Objective::ReadyOn(days) => picture(
                ["GPUs sat idle for", "min"],
                &["Least idle time", &format!("On time on {days} days")],
            ),
            Objective::IdleBudget(budget) => picture(
                ["The service was late by", "min"],
                &["Least time late", &format!("At most {budget} min idle")],
            ),
            Objective::Cost { late, idle } => picture(
                ["Total cost", "dollars"],
                &[&format!("Lowest cost, at ${late} a minute late and ${idle} idle")],
            ),
        }
    }

    fn run(&self, answer @ [asked, _]: Positions) -> Result<Picture, String> {
        // The request is at the same time every day, so one run covers all four.
        let [evicted, ready] = scale_up(self.eviction, self.load, asked, 0)?;
        let mut picture = self.plan(answer);
        picture.strips[0].guides.push(ready);
        let nodes = picture.redraw(0, 0);
        nodes.add(BarKind::Other, 0..asked, "Training");
        nodes.add(BarKind::Overhead, asked..evicted, "Evicting");
        nodes.add(BarKind::Planned, evicted..ready, "Loading");
        nodes.add(BarKind::Yours, ready..SPAN, "Ready");
        for (rise, lane) in self.rises.into_iter().zip(1..) {
            let (day, apart) = (picture.redraw(0, lane), rise.abs_diff(ready));
            day.add(BarKind::Waiting, 0..rise.min(ready), "Low demand");
            day.add(BarKind::Overhead, ready..rise, &format!("{apart} idle"));
            day.add(BarKind::Bad, rise..ready, &format!("{apart} late"));
            day.add(BarKind::Yours, rise.max(ready)..SPAN, "Served");
        }

        let ([late, idle, days], best) = (self.totals(ready), self.best_time());
        let ((is_broken, score), (_, lowest)) = (self.penalty(ready), self.penalty(best));
        picture.judge(0, score <= lowest, &format!("{score}, and the goal is {lowest}"));
        picture.measure(score <= lowest, &score);
        let hint = match self.objective {
            Objective::ReadyOn(_) => {
                picture.judge(1, !is_broken, &format!("On time on {days} of 4"));
                "Which days can you afford to miss?"
            }
            Objective::IdleBudget(_) => {
                picture.judge(1, !is_broken, &format!("Idle for {idle} min"));
                "Idle time only adds up on the days when you are early."
            }
            Objective::Cost { .. } => {
                "What would one more minute cost on the late days, and save on the idle ones?"
            }
        };
        let verdict = match ready.cmp(&best) {
            Ordering::Less => "Too early",
            Ordering::Equal => "Best trade-off",
            Ordering::Greater => "Too late",
        };
        picture.verdict = (format!("{verdict}: {late} min late and {idle} min idle in all."), hint);
        Ok(picture)
    }
}
