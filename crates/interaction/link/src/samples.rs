//! The site's sample files. A link names them by checksum like any other file, but the page can fetch them.

use switchyard_controls::scenes::Scene;

use super::packing::repaired_pairs;
use super::{Base, Files, Link, LinkError, Machines, Moment, Origin};

pub const SAMPLE_SNAPSHOT: Base = Base::Trace(0xa703_79e0, Machines::Snapshot);
/// The checksums of the sample job history and of its `slurm.conf`.
const SAMPLE_HISTORY: [u32; 2] = [0x668e_f525, 0xa7ad_1951];

impl Origin {
    /// Whether the sample job history and its `slurm.conf` are the only files that the run needs.
    pub fn is_sample_history(&self) -> bool {
        let [jobs, configuration] = SAMPLE_HISTORY;
        let (trace, site) = match &self.base {
            Base::Trace(trace, Machines::Site(site) | Machines::SlurmConf(site)) => {
                (Some(*trace), Some(*site))
            }
            Base::Trace(
                trace,
                Machines::Derived | Machines::Guessed | Machines::Sized(_) | Machines::Yard,
            ) => (Some(*trace), None),
            Base::Plan(planned) if planned.files.snapshot.or(planned.files.queues).is_none() => {
                (planned.files.trace, planned.files.site)
            }
            _ => (None, None),
        };
        trace == Some(jobs) && site.is_none_or(|site| site == configuration) && self.queues.is_none()
    }

    pub fn is_sample(&self) -> bool {
        self.base == SAMPLE_SNAPSHOT || self.is_sample_history()
    }

    /// Whether the run comes from a user's files, whose contents must stay out of links.
    pub fn has_own_files(&self) -> bool {
        self.base.needs_files() && !self.is_sample()
    }
}

impl Files<'_> {
    /// Whether the only job history is the sample.
    pub fn has_sample_history(&self) -> bool {
        matches!(self.traces, [trace] if trace.checksums.contains(SAMPLE_HISTORY[0]))
    }
}

impl Link {
    /// Like [`Link::read`], except that the forecast's name stands for the sample snapshot, which only the page has.
    ///
    /// # Errors
    /// When the link is malformed, uses a newer format, or exceeds a limit.
    pub fn read_for_page(text: &str) -> Result<Link, LinkError> {
        let link = Link::read(text)?;
        let scene = repaired_pairs(text)?.into_iter().rfind(|(key, _)| key == "scene");
        let is_on_own_run = !matches!(link.origin.base, Base::Plan(_)) || link.origin.base.needs_files();
        if is_on_own_run || scene.is_none_or(|(_, name)| name != Scene::Forecast.name()) {
            return Ok(link);
        }
        let origin = Origin { base: SAMPLE_SNAPSHOT, ..Origin::default() };
        Ok(Link { origin, acts: None, moment: Moment::default(), paused: Some(true), ..link })
    }
}
