//! Fair share: keep usage divided by shares just below the other team's. Times are in minutes.

use super::picture::{BarKind, Lane, NodeGroup, Picture, Strip, clock, in_minutes, minutes};
use super::problem::{Dice, Handle, Positions, Problem};
use crate::lab::small_runs::{SmallJob, scenario, schedule};

const NODES: u32 = 12;
/// Both teams then submit a job that needs every node.
const MORNING: u32 = 540;
const NEXT_JOB_RUNS: u32 = 90;
const EXTRA_NODES: u32 = 2;
const LENGTH: Handle = Handle { name: "Run for", unit: "min", min: 10, max: 530, step: 10, start: 530 };

#[derive(Clone, Copy, Debug)]
pub(super) struct FairShare {
    shares: u32,
    nodes: u32,
    their_shares: u32,
    their_nodes: u32,
    their_length: u32,
    /// The length of a second job of the other team, or 0.
    their_extra: u32,
    /// The length of a teammate's job, or 0.
    extra: u32,
}

pub(super) const PRACTICE: FairShare = FairShare {
    shares: 2,
    nodes: 3,
    their_shares: 1,
    their_nodes: 4,
    their_length: 120,
    their_extra: 0,
    extra: 0,
};

pub(super) fn draw(dice: &mut Dice) -> FairShare {
    loop {
        let problem = FairShare {
            shares: dice.between(1, 3),
            nodes: dice.pick(&[2, 3, 4, 6]),
            their_shares: dice.between(1, 3),
            their_nodes: dice.pick(&[2, 3, 4, 6]),
            their_length: 60 * dice.between(2, 8),
            ..PRACTICE
        };
        // The arithmetic comes out even, and copying the other team's job doesn't win.
        let tie = problem.tie();
        if tie * problem.nodes == problem.their_usage() * problem.shares
            && tie.abs_diff(problem.their_length) >= 60
        {
            return problem;
        }
    }
}

pub(super) fn vary(situation: usize, dice: &mut Dice) -> FairShare {
    loop {
        let (plain, length) = (draw(dice), 60 * dice.between(2, 6));
        let problem = match situation {
            0 => plain,
            1 => FairShare { extra: length, ..plain },
            _ => FairShare { their_extra: length, ..plain },
        };
        let (tie, FairShare { nodes, their_nodes, shares, their_shares, .. }) = (problem.tie(), &problem);
        // Overlooking the shares, the nodes or the extra job must lose.
        let needs_every_number = shares != their_shares
            && nodes != their_nodes
            && (situation == 0 || 5 * tie.abs_diff(plain.tie()) > tie);
        if needs_every_number
            && tie >= 60
            && tie.is_multiple_of(LENGTH.step)
            && problem.usage(tie) == problem.their_usage()
        {
            return problem;
        }
    }
}

impl FairShare {
    /// In node-minutes per share.
    const fn usage(&self, length: u32) -> u32 {
        (self.nodes * length + EXTRA_NODES * self.extra) / self.shares
    }

    const fn their_usage(&self) -> u32 {
        (self.their_nodes * self.their_length + EXTRA_NODES * self.their_extra) / self.their_shares
    }

    /// The length at which both teams have the same priority. The other team then goes first, because it submits first.
    const fn tie(&self) -> u32 {
        (self.their_usage() * self.shares).saturating_sub(EXTRA_NODES * self.extra) / self.nodes
    }

    /// This is relative to the slider's last winning position, so that stored answers keep their grades.
    fn percent_of_most(&self, length: u32) -> u32 {
        (100 * length / self.solution()[0]).min(100)
    }
}

impl Problem for FairShare {
    fn handles(&self) -> &'static [Handle] {
        &[LENGTH]
    }

    fn facts(&self) -> Vec<(&'static str, String)> {
        vec![
            ("Climate's shares", self.their_shares.to_string()),
            ("Your shares", self.shares.to_string()),
            ("Your job's nodes", self.nodes.to_string()),
            ("Climate's job runs", in_minutes(self.their_length)),
        ]
    }

    fn task(&self) -> String {
        let rival = format!("Climate's job has {} nodes, and Climate wins a tie.", self.their_nodes);
        match (self.extra, self.their_extra) {
            (0, 0) => rival,
            (0, length) => {
                format!("{rival} It also runs a second job, on {EXTRA_NODES} nodes for {length} minutes.")
            }
            (length, _) => {
                format!("{rival} Your teammate also runs a job, on {EXTRA_NODES} nodes for {length} minutes.")
            }
        }
    }

    fn mistake(&self, [length, _]: Positions) -> Option<&'static str> {
        if length >= self.tie() {
            return Some("used too much to go first");
        }
        (self.percent_of_most(length) < 90).then_some("used less than the shares allow")
    }

    fn solution(&self) -> Positions {
        [(self.tie() - 1) / LENGTH.step * LENGTH.step, 0]
    }

    fn exact_solution(&self) -> Positions {
        [self.tie() - 1, 0]
    }

    fn explanation(&self) -> String {
        let (usage, FairShare { shares, nodes, .. }) = (self.their_usage(), self);
        let allowance = match EXTRA_NODES * self.extra {
            0 => format!("{usage} × {shares}"),
            used => format!("({usage} × {shares} − your teammate's {used})"),
        };
        format!(
            "Climate used {usage} node-minutes per share, so you had to stay just under {allowance} ÷ {nodes} nodes = {} minutes.",
            self.tie()
        )
    }

    fn plan(&self, [length, _]: Positions) -> Picture {
        // With heights in proportion to the nodes, a job's area is its usage.
        let lane = |team: &str, nodes: u32, kind, length: u32| {
            Lane::new(&format!("{team}, on {nodes}\u{a0}nodes"), nodes)
                .with(kind, 0..length, &format!("{nodes} nodes × {length} min"))
                .with(BarKind::Hidden, MORNING..u32::MAX, "Next job")
        };
        let mut lanes = vec![
            lane("Climate", self.their_nodes, BarKind::Other, self.their_length),
            lane("You", self.nodes, BarKind::Planned, length).with_handle(0, 0),
        ];
        for (name, kind, length) in
            [("Climate again", BarKind::Other, self.their_extra), ("Your team", BarKind::Yours, self.extra)]
        {
            if length > 0 {
                lanes.push(Lane::new(name, EXTRA_NODES).with(
                    kind,
                    0..length,
                    &format!("{EXTRA_NODES} nodes × {length} min"),
                ));
            }
        }
        let night = Strip {
            guides: vec![MORNING],
            ..Strip::new("Time", MORNING + 2 * NEXT_JOB_RUNS, 180, clock, lanes)
        };
        let lanes = vec![Lane::hidden("Their usage", 1), Lane::hidden("Your usage", 1)];
        let usage = Strip {
            axis: "",
            span: self.usage(LENGTH.max),
            ticks: Vec::new(),
            lanes,
            guides: Vec::new(),
            deadline: None,
        };
        let nodes = vec![
            NodeGroup::new(BarKind::Other, self.their_nodes, "Climate"),
            NodeGroup::new(BarKind::Yours, self.nodes, "Your job"),
        ];
        Picture::new(
            nodes,
            vec![night, usage],
            ["Your next job waited", "min"],
            &["Go first at 09:00", "Use nearly all that you could"],
        )
    }

    fn key_lane(&self) -> Option<(usize, usize)> {
        Some((0, 1))
    }

    fn run(&self, answer @ [length, _]: Positions) -> Result<Picture, String> {
        let keys = format!(
            r#""policies": [{{"name": "shares", "discipline": "strict", "order": {{"multifactor": {{"integer": true,
            "weights": {{"fairshare": 10000}}, "max_age": 604800000000, "half_life": 0, "charge": "periodic",
            "shares": {{"yours": {}, "other": {}}}}}}}}}]"#,
            self.shares, self.their_shares
        );
        let next = SmallJob::new(MORNING, NODES, NEXT_JOB_RUNS);
        let mut jobs = vec![
            SmallJob::new(0, self.their_nodes, self.their_length),
            SmallJob { account: "yours", ..SmallJob::new(0, self.nodes, length) },
            next,
            SmallJob { account: "yours", ..next },
        ];
        for (account, length) in [("other", self.their_extra), ("yours", self.extra)] {
            if length > 0 {
                jobs.insert(0, SmallJob { account, ..SmallJob::new(0, EXTRA_NODES, length) });
            }
        }
        let spans = schedule(NODES, &scenario(NODES, &keys)?.policies[0], &jobs)?;
        let next_jobs = &spans[spans.len() - 2..];
        let mut picture = self.plan(answer);
        for (team, kind, usage) in
            [(0, BarKind::Other, self.their_usage()), (1, BarKind::Yours, self.usage(length))]
        {
            let (lane, start) = (&mut picture.strips[0].lanes[team], minutes(next_jobs[team].start));
            lane.bars.truncate(1);
            lane.bars[0].kind = kind;
            lane.add(BarKind::Waiting, MORNING..start, "Pending");
            lane.add(kind, start..minutes(next_jobs[team].end), "Next job");
            let lane = picture.redraw(1, team);
            lane.add(kind, 0..usage, &format!("{usage} node-minutes per share"));
        }
        picture.strips[1].span = self.usage(length).max(self.their_usage());
        let (is_first, percent) = (next_jobs[1].start < next_jobs[0].start, self.percent_of_most(length));
        picture.judge(0, is_first, &format!("Started at {}", clock(minutes(next_jobs[1].start))));
        picture.judge(1, percent >= 90, &format!("Your job ran {}", in_minutes(length)));
        picture.measure(is_first, &(minutes(next_jobs[1].start) - MORNING));
        let (headline, hint) = match (is_first, percent >= 90) {
            (false, _) if length == self.tie() => {
                ("It was a tie, and Climate submitted first.", "Use a little less.")
            }
            (false, _) => {
                ("Climate's next job went first.", "Compare the two teams' usage. What would put you ahead?")
            }
            (true, false) => (
                "You went first, but you could have used more.",
                "How close can you get to Climate's usage per share?",
            ),
            (true, true) => (
                "You went first, with little to spare.",
                "You used more than Climate in total, but less per share.",
            ),
        };
        picture.verdict = (headline.to_owned(), hint);
        Ok(picture)
    }
}
