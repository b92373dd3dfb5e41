//! How a pending job's [`JobOptions`] affect scheduling, worked out once when it enters the queue.

use std::cmp::Reverse;
use std::sync::Arc;

use switchyard_model::{JobOptions, JobSpec, SharedSort, SimDuration};

use super::{Cluster, ClusterError, Pending};

/// How `--segment` divides a job among the blocks of `topology/block`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Segments {
    /// The number of nodes per segment, or 0 if the job has no segments.
    pub(crate) size: u32,
    pub(crate) spread: bool,
    pub(crate) consolidate: bool,
}

/// Which other jobs a job refuses to share with.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Exclusivity {
    /// Whether other users' jobs are kept off the job's nodes.
    pub(crate) user: bool,
    /// Whether other jobs are kept out of the job's base blocks or leaf switches.
    pub(crate) topology: bool,
}

impl Exclusivity {
    const NONE: Exclusivity = Exclusivity { user: false, topology: false };

    pub(crate) fn of(options: &JobOptions) -> Exclusivity {
        Exclusivity { user: options.exclusive_user, topology: options.exclusive_topology }
    }
}

/// The options of a pending job.
#[derive(Clone, Debug)]
pub(crate) struct Options {
    pub(crate) segments: Segments,
    /// The job's `--switches`: the most leaf switches that it wants to span, and optionally how long it waits for that.
    pub(crate) switches: Option<(u32, Option<SimDuration>)>,
    pub(crate) exclusivity: Exclusivity,
    /// The heterogeneous job that the job is a component of.
    pub(crate) heterogeneous: Option<Arc<str>>,
    /// A copy of the job for each combination of reservation and partition that it may use, in the order to try them.
    /// Empty if there is only one combination.
    alternatives: Vec<Pending>,
    /// A copy of the job whose time limit is lowered to its `--time-min`.
    shortest: Option<Pending>,
}

static NO_OPTIONS: Options = Options {
    segments: Segments { size: 0, spread: false, consolidate: false },
    switches: None,
    exclusivity: Exclusivity::NONE,
    heterogeneous: None,
    alternatives: Vec::new(),
    shortest: None,
};

/// The job options that have appeared so far. Scheduling passes skip the checks for options that no job has used.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct OptionsSeen {
    pub(crate) switches: bool,
    pub(crate) exclusivity: Exclusivity,
    /// Whether any job has had several partitions, a magnetic reservation or `--time-min`.
    pub(crate) variants: bool,
}

impl Pending {
    pub(crate) fn options(&self) -> &Options {
        self.options.as_deref().unwrap_or(&NO_OPTIONS)
    }

    /// A copy of the job for each combination of reservation and partition that it may use, in the order to try them.
    pub(crate) fn alternatives(&self) -> &[Pending] {
        match self.options().alternatives.as_slice() {
            [] => std::slice::from_ref(self),
            several => several,
        }
    }

    /// A copy of the job whose time limit is lowered to its `--time-min`, or the job itself if it has none.
    pub(crate) fn shortest(&self) -> &Pending {
        self.options().shortest.as_ref().unwrap_or(self)
    }

    /// Whether the job can start with a different partition, reservation or time limit than its `spec` has.
    pub(crate) fn has_variants(&self) -> bool {
        !self.options().alternatives.is_empty() || self.options().shortest.is_some()
    }
}

impl Cluster {
    /// Replaces the request of a pending job, which keeps its place in the queue. See [`Scheduler::revised`](crate::Scheduler::revised).
    ///
    /// # Errors
    /// When the job isn't pending.
    pub fn revise(&mut self, spec: Arc<JobSpec>) -> Result<(), ClusterError> {
        self.amend(spec.id, |pending| pending.spec = spec)
    }

    pub(crate) const fn options_seen(&self) -> OptionsSeen {
        self.options_seen
    }

    /// Works out the options of a job that is entering the queue. Returns `None` if it has none.
    pub(super) fn options_of(&mut self, job: &Pending) -> Option<Arc<Options>> {
        let requested = &job.spec.terms.options;
        if requested.is_empty() {
            return None;
        }
        let switches = requested.switches.filter(|most| *most > 0);
        let common = Options {
            segments: Segments {
                size: requested.segment.unwrap_or(0),
                spread: requested.spread_segments,
                consolidate: requested.consolidate_segments,
            },
            switches: switches.map(|most| (most, requested.switch_wait)),
            exclusivity: Exclusivity::of(requested),
            heterogeneous: requested.heterogeneous_job.clone(),
            ..NO_OPTIONS.clone()
        };
        let mut options = self.with_shortest(job, &job.spec, &common);
        for spec in self.alternative_specs(&job.spec, requested) {
            let own = self.with_shortest(job, &spec, &common);
            options.alternatives.push(self.variant(job, spec, own));
        }
        let seen = &mut self.options_seen;
        seen.switches |= options.switches.is_some();
        seen.exclusivity.user |= options.exclusivity.user;
        seen.exclusivity.topology |= options.exclusivity.topology;
        seen.variants |= options.shortest.is_some() || !options.alternatives.is_empty();
        Some(Arc::new(options))
    }

    fn with_shortest(&mut self, job: &Pending, spec: &JobSpec, common: &Options) -> Options {
        let time_min = job.spec.terms.options.time_min.filter(|min| !min.is_zero() && *min < spec.limit);
        let shortest =
            time_min.map(|limit| self.variant(job, JobSpec { limit, ..spec.clone() }, common.clone()));
        Options { shortest, ..common.clone() }
    }

    fn variant(&mut self, job: &Pending, spec: JobSpec, options: Options) -> Pending {
        let (request, machines, rules) = self.measure(&spec);
        Pending { spec: Arc::new(spec), request, machines, rules, options: Some(Arc::new(options)), ..*job }
    }

    /// The job's spec for each place where it may run: its magnetic reservation first, then partitions by descending
    /// tier. Empty if there is no choice.
    fn alternative_specs(&self, spec: &JobSpec, requested: &JobOptions) -> Vec<JobSpec> {
        let find = |name: &str| self.site.partitions.iter().find(|partition| *partition.name == *name);
        let mut partitions = vec![spec.terms.partition.clone()];
        for partition in requested.more_partitions.iter().filter_map(|name| find(name)) {
            let name = Some(Arc::clone(&partition.name));
            if !partitions.contains(&name) {
                partitions.push(name);
            }
        }
        partitions
            .shared_sort_by_key(|name| Reverse(name.as_deref().and_then(find).map_or(1, |known| known.tier)));
        let magnetic = requested.magnetic_reservation.clone().filter(|_| spec.terms.reservation.is_none());
        if partitions.len() == 1 && magnetic.is_none() {
            return Vec::new();
        }
        let mut specs = Vec::new();
        for reservation in magnetic.map(Some).into_iter().chain([spec.terms.reservation.clone()]) {
            for partition in &partitions {
                let mut spec = spec.clone();
                spec.terms.partition.clone_from(partition);
                spec.terms.reservation.clone_from(&reservation);
                specs.push(spec);
            }
        }
        specs
    }
}
