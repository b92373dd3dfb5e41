//! Recognizes the sample history, `traces/sample/jobs.txt`. Switchyard generated its start times, so a replay
//! that matches them proves nothing.

use switchyard_model::{Oracle, SimDuration};
use switchyard_workload::Workload;

/// The wait and the runtime, in seconds, of the job that waited longest in each group of ten. These survive when the sample is
/// renamed, converted, saved by a spreadsheet or cut short.
#[rustfmt::skip]
const MARKS: [(u32, u32); 60] = [
    (1723, 3236), (9718, 10664), (9339, 22524), (13630, 13222), (13834, 6877), (11086, 17370),
    (15878, 22061), (6675, 7567), (6946, 2755), (12515, 6972), (12671, 26960), (34734, 11121),
    (33586, 5416), (34300, 33293), (33627, 72000), (33324, 3472), (52282, 1854), (14370, 2117),
    (37529, 19577), (52012, 2733), (18902, 8880), (44397, 700), (33692, 25167), (34029, 10293),
    (50261, 6169), (53344, 463), (48976, 21379), (3018, 12593), (20997, 30449), (3539, 1391),
    (38695, 4396), (42556, 4573), (29517, 802), (28037, 7734), (31905, 5632), (25403, 10139),
    (16664, 58745), (20700, 14315), (11, 1809), (1232, 5346), (8039, 25211), (6078, 22681),
    (7790, 10187), (5558, 11378), (13080, 16290), (19930, 4009), (18289, 6954), (27, 3216),
    (250, 5843), (19, 4646), (826, 22829), (77, 7282), (12640, 6159), (5240, 13564),
    (12410, 13478), (8890, 6690), (12429, 57947), (15171, 4117), (403, 5844), (7020, 3660),
];

/// Whether the trace is the sample history, or a part of it.
pub fn is_sample(trace: &Workload) -> bool {
    let (oracle, secs) = (Oracle::new(), |secs: u32| SimDuration::from_secs(secs.into()));
    let has_job = |&&(wait, runtime): &&(u32, u32)| {
        trace.jobs.iter().zip(&trace.history).any(|(job, recorded)| {
            recorded.wait == Some(secs(wait)) && oracle.runtime(&job.truth) == secs(runtime)
        })
    };
    // A real history may match a few marks by chance, but not one for every 30 jobs.
    let needed = (trace.jobs.len() / 30).max(2);
    needed <= MARKS.len() && MARKS.iter().filter(has_job).count() >= needed
}
