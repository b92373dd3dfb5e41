//! The public names of `switchyard` at commit 913973ea that the earlier lists don't have.

use switchyard::*;

use switchyard::{ColumnValue as _, JobColumns as _, LOCAL_PAGE as _, Show as _};

types! {
    Chart: fields(title svg html) traits(Clone Debug Eq Serialize);
    Cluster: items(step scene to_text);
    Comparison: items(to_text);
    Forecast: items(to_text);
    Jobs: items(to_text);
    Replay: items(scene to_text to_html charts plot series report);
    Scene: items(link files) traits(Debug);
    WarningKind: variants(DroppedJobs, NeverStarted, PoorFit) traits(Copy Debug Eq);
    WhatIf: fields(headline change summary notes) items(to_text) traits(Clone Debug Serialize);
}

// The list can't name generic methods.
const _: fn(Simulation) -> Result<WhatIf, Error> =
    |simulation| simulation.on_warning(|_: WarningKind, _: &str| {}).what_if("nodes=+8");

const _: fn(&dyn CustomScheduler, &JobView) -> Result<Vec<f64>, CustomError> = |scheduler, job| {
    scheduler.begin_replay()?;
    scheduler.compound_priority(job)
};
