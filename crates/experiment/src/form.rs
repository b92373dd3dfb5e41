//! What is made of a workload's jobs before they are replayed.

use switchyard_model::{Fleet, Job, Site};
use switchyard_workload::{
    LimitModel, LoadScale, Report, Shake, TransformError, Workload, fit_terms, limit_by_partition, scale_to,
};

use crate::text::described;

/// No option limits memory, so that it is more than any job asks for; a fleet's sum still fits in 64 bits.
pub const AMPLE_MEMORY_MIB: u64 = 1 << 40;

/// What is made of the jobs, once the machines are known.
#[derive(Clone, Debug, Default)]
pub struct Form {
    pub load: Option<LoadScale>,
    pub shake: Option<Shake>,
    /// Whether requests are fitted to the fleet.
    pub scale: bool,
    pub limits: LimitModel,
}

impl Form {
    /// The jobs in this form, and what there is to say about it.
    pub fn give(
        &self,
        mut workload: Workload,
        fleet: &Fleet,
        site: &Site,
    ) -> Result<(Workload, Vec<String>), TransformError> {
        let mut notes = Vec::new();
        if let Some(load) = &self.load {
            load.apply(&mut workload, fleet.capacity().cpus)?;
        }
        if let Some(shake) = &self.shake {
            shake.apply(&mut workload);
        }
        if self.scale {
            let (scaled, report) = scale_to(&workload, fleet);
            notes.push(format!("Fitted to {}: {report}", described(fleet)));
            workload = scaled;
        }
        let mut unknown = Report::default();
        fit_terms(&mut workload, fleet, site, &mut unknown);
        notes.extend(unknown.changes());
        match limit_by_partition(&mut workload, site) {
            0 => {}
            1 => notes.push("1 job without a limit gets that of its partition.".to_owned()),
            jobs => notes.push(format!("{jobs} jobs without a limit get that of their partition.")),
        }
        notes.extend(memory_note(&workload, fleet));
        self.limits.apply(&mut workload);
        Ok((workload, notes))
    }
}

/// What to say where jobs ask for memory that the machines are not described with.
fn memory_note(workload: &Workload, fleet: &Fleet) -> Option<String> {
    let asks = |job: &&Job| job.spec.shape.total().memory_mib > 0;
    let jobs = workload.jobs.iter().filter(asks).count();
    let any_amount = fleet.nodes().iter().all(|node| node.capacity.memory_mib >= AMPLE_MEMORY_MIB);
    (jobs > 0 && any_amount).then(|| {
        let ask = if jobs == 1 { "1 job asks".to_owned() } else { format!("{jobs} jobs ask") };
        format!("{ask} for memory, which limits nothing here: the machines are described without it; a --fleet file can say how much they have.")
    })
}
