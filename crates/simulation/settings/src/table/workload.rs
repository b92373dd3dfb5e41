//! The settings that generate jobs or change them.

use super::{SCENARIO_HAS_JOBS, setting};
use crate::Defaults::{Command, LinkV1};
use crate::Group::Workload;
use crate::mix::{Mix, MixKind};
use crate::{FrontEnd, JobOrigin, MOST_NODES, Setting, Usage, duration, values};

const NEEDS_THE_SAME_JOBS: (FrontEnd, &str) =
    (FrontEnd::WhatIf, "both sides need the same jobs; use `switchyard sweep --vary` to compare workloads");

pub static MIX: Setting = Setting {
    aliases: &["workload"],
    help: "Generate jobs to fit the cluster: research, training, distributed, small or level\n\n\
           These are the workloads in the web page's Build a cluster form. Set their load with --load, as in --load 90%gpu.",
    example: "small",
    defaults: &[(LinkV1, "research")],
    exceptions: &[SCENARIO_HAS_JOBS, NEEDS_THE_SAME_JOBS],
    ..setting(Workload, "mix", "NAME", field!(mix, values::from_str))
};

pub static LOAD: Setting = Setting {
    help: "Scale the arrival rate: 1.2, 90% (of CPUs) or 90%gpu\n\n\
           A plain number multiplies the arrival rate. A percentage sets the offered load, as a share of the cluster's CPUs or, \
           with the suffix gpu, of its GPUs.",
    example: "90%gpu",
    effect: effect!(Jobs, |load, jobs| jobs.load = Some(*load)),
    exceptions: &[SCENARIO_HAS_JOBS],
    ..setting(Workload, "load", "LOAD", field!(load, values::from_str))
};

pub static RUN_NODES: Setting = Setting {
    help: "Number of nodes for the large job in --mix training [default: three quarters of the cluster]",
    example: "2",
    exceptions: &[SCENARIO_HAS_JOBS, NEEDS_THE_SAME_JOBS],
    ignored: without_training_run,
    ..setting(Workload, "run-nodes", "N", field!(run_nodes, |text| values::whole(text, 1, MOST_NODES)))
};

pub static RUN_DAYS: Setting = Setting {
    help: "Days of compute time for the large job in --mix training [default: 30]",
    example: "2",
    defaults: &[(Command, "30")],
    exceptions: &[SCENARIO_HAS_JOBS, NEEDS_THE_SAME_JOBS],
    ignored: without_training_run,
    ..setting(
        Workload,
        "run-days",
        "DAYS",
        field!(run_days, |text| duration::parse_days(text, Mix::MOST_DAYS)),
    )
};

pub static LIMITS: Setting = Setting {
    help: "How to set time limits [default: as-given]\n\n\
           MODEL is as-given, exact, padded:F (F times the runtime), synthetic:SEED (random, about 3 times the runtime) or \
           f:F:SEED (random, up to F + 1 times the runtime).",
    example: "exact",
    effect: effect!(Jobs, |limits, jobs| jobs.limits = *limits),
    exceptions: &[SCENARIO_HAS_JOBS],
    ..setting(Workload, "limits", "MODEL", field!(limits, values::from_str))
};

pub static SHAKE: Setting = Setting {
    help: "Shift each submit time randomly by up to this long, to test how robust a result is\n\n\
           A bare number means seconds.",
    example: "600:1",
    effect: effect!(Jobs, |shake, jobs| jobs.shake = Some(*shake)),
    exceptions: &[SCENARIO_HAS_JOBS],
    ..setting(Workload, "shake", "DURATION[:SEED]", field!(shake, values::shake))
};

pub static SEED: Setting = Setting {
    help: "Random seed for failures and for the jobs of --mix [default: 0]",
    example: "7",
    defaults: &[(Command, "0"), (LinkV1, "56")],
    exceptions: &[
        (FrontEnd::Vary, "seeds have their own option, --seeds"),
        (FrontEnd::WhatIf, "both sides are averaged over the same seeds"),
    ],
    ignored: |run| match run.jobs {
        JobOrigin::Recipe => Some("--generate and --seeds have their own seeds"),
        JobOrigin::File if !run.has_failures() && !run.has_queues() => {
            Some("nothing in this run depends on it")
        }
        _ => None,
    },
    ..setting(Workload, "seed", "SEED", field!(seed, values::seed))
};

fn without_training_run(run: &Usage<'_>) -> Option<&'static str> {
    let is_training = run.jobs == JobOrigin::Mix && run.spec.mix == Some(MixKind::Training);
    (!is_training).then_some("the workload has no training run (--mix=training)")
}
