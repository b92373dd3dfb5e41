//! Reads the files that describe a cluster (`slurm.conf`, its includes, `gres.conf`, topology and a JSON site
//! file) and applies them to a replay. The command finds them on disk and the page among picked files, but
//! both share the rest.

mod downtime;
mod error;
mod fit;
mod folder;
mod picked;
#[cfg(test)]
mod tests;
#[cfg(test)]
mod tests_schedules;
#[cfg(test)]
mod tests_slurm_nodes;

pub use downtime::{add_downtime, shift_downtime};
pub use error::SiteError;
pub use fit::{Fitted, dated, fit, give_rights, qos_note, weighs_qos};
pub use folder::{Beside, Folder, matches, read_conf, read_gres, read_topology};
pub use picked::Role;
use switchyard_model::{Fleet, FleetSpec, Site, check_site};
use switchyard_scheduler::{PlacementRule, Policy, Preempt, SlurmSettings};
use switchyard_settings::OF_CONF;
use switchyard_site::slurm_conf::{NodeChoice, Setting, SlurmConf};
use switchyard_traces::downtime::Downtime;

/// A cluster's configuration, as read from a set of files.
#[derive(Clone, Debug, Default)]
pub struct SiteFiles {
    /// The `slurm.conf` with its includes, GPUs and switches.
    pub conf: Option<SlurmConf>,
    /// The nodes in the `slurm.conf`, if any. The spec has been validated.
    pub fleet: Option<FleetSpec>,
    /// The scheduling policy from the `slurm.conf`.
    pub policy: Option<Policy>,
    /// The name and contents of the JSON site file.
    pub own: Option<(String, Site)>,
    /// Its recorded node events and reservations; see [`add_downtime`].
    pub downtime: Vec<Downtime>,
    /// The name and role of each file, in the order given.
    pub roles: Vec<(String, Role)>,
    /// The name of each ignored file, and the reason, unless the notes of the `slurm.conf` give it.
    pub unused: Vec<(String, Option<String>)>,
    /// Notes on what was ignored or changed: whole files first, then scheduler settings, then the rest.
    pub notes: Vec<String>,
}

impl SiteFiles {
    /// Reads pairs of a file name or relative path and its text. If several files have the same role, the
    /// last wins.
    pub fn read(files: &[(&str, &str)]) -> Result<SiteFiles, SiteError> {
        let mut read = picked::read(files)?;
        if let Some(conf) = &read.conf {
            read.fleet = conf.fleet();
            if let Some(Err(source)) = read.fleet.as_ref().map(FleetSpec::build) {
                return Err(SiteError::new(&conf.name, &source));
            }
            let (policy, notes) = policy_of(conf)?;
            read.policy = Some(policy);
            read.notes.extend(notes);
            read.notes.extend(conf.notes().iter().map(ToString::to_string));
        }
        Ok(read)
    }

    /// Builds the site for this cluster, with notes on any mismatches. See [`site_of`].
    pub fn site(&self, fleet: &Fleet, derived: bool) -> Result<(Site, Vec<String>), SiteError> {
        site_of(self.conf.as_ref(), self.own.clone(), fleet, derived)
    }
}

/// The policy that a `slurm.conf` describes, with notes on the settings that aren't modeled.
pub fn policy_of(conf: &SlurmConf) -> Result<(Policy, Vec<String>), SiteError> {
    let mut settings = SlurmSettings::default();
    let mut notes = Vec::new();
    let billing = conf.billing_weights().map(|(partition, one)| (format!("{}.{partition}", one.key), one));
    for (key, Setting { value, at, .. }) in
        conf.settings.iter().map(|one| (one.key.to_owned(), one)).chain(billing)
    {
        let said = settings.set(&key, value).map_err(|source| SiteError::new(at, &source))?;
        notes.extend(said.iter().map(|note| format!("{at}: {note}.")));
    }
    let policy = settings.policy().map_err(|source| SiteError::new(&conf.name, &source))?;
    let placement = match conf.node_choice() {
        NodeChoice::BySwitches => PlacementRule::Tree,
        NodeChoice::ByBlocks => PlacementRule::Block,
        NodeChoice::LeastLoaded => PlacementRule::WorstFit,
        _ => policy.placement,
    };
    Ok((Policy { name: OF_CONF.into(), placement, ..policy }, notes))
}

/// The site from a `slurm.conf`, overlaid with a JSON site file. A cluster that is `derived` from jobs has
/// made-up node names, so every partition gets all of its nodes.
pub fn site_of(
    conf: Option<&SlurmConf>,
    own: Option<(String, Site)>,
    fleet: &Fleet,
    derived: bool,
) -> Result<(Site, Vec<String>), SiteError> {
    let (site, notes) = match conf {
        Some(conf) if derived => (conf.site_on_all(), Vec::new()),
        Some(conf) => conf.site(fleet),
        None => Default::default(),
    };
    let notes = notes.iter().map(ToString::to_string).collect();
    Ok((overlay(site, own, fleet)?, notes))
}

/// Lays the site of a JSON file over that of a `slurm.conf`, after checking it against the fleet.
pub(crate) fn overlay(site: Site, own: Option<(String, Site)>, fleet: &Fleet) -> Result<Site, SiteError> {
    let Some((file, mut own)) = own else { return Ok(site) };
    check_site(&own, fleet).map_err(|source| SiteError::new(&file, &source))?;
    Preempt::check(&own.qos).map_err(|source| SiteError::new(&file, &source))?;
    if own.partitions.is_empty() {
        own.partitions = site.partitions;
    }
    if own.licences.is_empty() {
        own.licences = site.licences;
    }
    Ok(own)
}
