//! The licenses that a cycle reserves for pending jobs (`bf_licenses`).

use switchyard_model::{SharedSort, SimDuration, SimTime};

use super::timeline::stay;
use crate::cluster::Pending;
use crate::consumables::LicenseNeed;
use crate::pass::Pass;
use crate::releases::Releases;

/// The license reservations of one cycle.
#[derive(Clone, Debug, Default)]
pub(super) struct Licenses {
    kept: Vec<Keep>,
}

#[derive(Clone, Copy, Debug)]
struct Keep {
    need: LicenseNeed,
    from: SimTime,
    to: SimTime,
}

impl Licenses {
    /// Reserves licenses from `from` to `to`.
    pub(super) fn keep(&mut self, needs: &[LicenseNeed], from: SimTime, to: SimTime) {
        self.kept.extend(needs.iter().map(|&need| Keep { need, from, to }));
    }

    /// The earliest time from `from` on when the job's licenses are free for its whole limit.
    pub(super) fn earliest(&self, pass: &Pass<'_>, job: &Pending, from: SimTime) -> Option<SimTime> {
        let releases = Releases::of(pass);
        let wanted = |kind| job.licenses().iter().any(|need| need.kind == kind);
        let back = |at, needs: &[LicenseNeed]| -> Vec<(SimTime, LicenseNeed)> {
            needs.iter().filter(|need| wanted(need.kind)).map(|&need| (at, need)).collect()
        };
        let returns: Vec<_> =
            releases.iter().flat_map(|release| back(release.at, release.licenses)).collect();
        let ends = self.kept.iter().filter(|keep| wanted(keep.need.kind)).map(|keep| keep.to);
        let mut times: Vec<SimTime> = returns.iter().map(|(at, _)| *at).chain(ends).collect();
        times.retain(|at| *at > from);
        times.push(from);
        times.shared_sort();
        times.into_iter().find(|&at| self.covers(pass, job, at, stay(job), &returns))
    }

    fn covers(
        &self,
        pass: &Pass<'_>,
        job: &Pending,
        at: SimTime,
        stay: SimDuration,
        returns: &[(SimTime, LicenseNeed)],
    ) -> bool {
        // The free count only drops when another reservation begins.
        let begins = self.kept.iter().map(|keep| keep.from).filter(|from| (at..at + stay).contains(from));
        begins.chain([at]).all(|at| {
            let mut free = pass.licenses();
            returns.iter().filter(|(back, _)| *back <= at).for_each(|(_, need)| free.give(&[*need]));
            let held = self.kept.iter().filter(|keep| keep.from <= at && at < keep.to);
            let held: Vec<LicenseNeed> = held.map(|keep| keep.need).collect();
            free.take(&held);
            free.covers(job.licenses())
        })
    }
}
