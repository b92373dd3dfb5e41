//! The imported files that describe a cluster: a `slurm.conf` and its related files, a site file, or a
//! cluster description.

use serde::{Deserialize, Serialize};
use switchyard_format::{count, unit, units_of};
use switchyard_model::{Fleet, FleetSpec, Site};
use switchyard_scheduler::Policy;
use switchyard_traces::downtime::Table;
use switchyard_traces::{FileKind, kind_of};

use crate::Error;
use crate::input_file::InputFile;
use crate::site_files::{Role, SiteError, SiteFiles, overlay};

/// What the files describe, as plain data that a worker can send to the page.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SiteImport {
    /// The files that are used.
    pub files: Vec<InputFile>,
    /// The nodes of the fleet file, or else those of the `slurm.conf`. Without either, they are derived from the trace.
    pub fleet: Option<FleetSpec>,
    /// A summary of the cluster's nodes.
    pub machines: String,
    pub fleet_file: Option<InputFile>,
    /// The scheduler of the `slurm.conf`.
    pub policy: Option<Policy>,
    /// See [`SiteFiles::notes`].
    pub notes: Vec<String>,
    /// See [`SiteFiles::unused`].
    pub unused: Vec<(String, Option<String>)>,
    roles: Vec<(String, Role)>,
    /// The partitions and licenses of the `slurm.conf`, on `fleet`.
    conf_site: Site,
    /// The site file's name and contents.
    site_file: Option<(String, Site)>,
}

fn is_fleet(file: &InputFile) -> bool {
    matches!(kind_of(&file.name, &file.bytes), Ok(FileKind::FleetJson))
}

/// Parses all of the files except fleet files.
///
/// # Errors
/// With the file and line of the first mistake.
pub fn read_site_files(files: &[InputFile]) -> Result<SiteFiles, Error> {
    let files = files.iter().filter(|file| !is_fleet(file));
    let texts = files.clone().map(InputFile::text).collect::<Result<Vec<_>, _>>()?;
    let named: Vec<_> = files.zip(&texts).map(|(file, text)| (&*file.name, text.as_str())).collect();
    Ok(SiteFiles::read(&named)?)
}

impl SiteImport {
    /// If several files have the same role, the last one is used.
    ///
    /// # Errors
    /// With the file and line of the first mistake.
    pub fn read(files: &[InputFile]) -> Result<SiteImport, Error> {
        let SiteFiles { conf, fleet, policy, own, roles, notes, unused, .. } = read_site_files(files)?;
        let fleet_file = files.iter().rfind(|file| is_fleet(file)).cloned();
        let fleet = fleet_file.as_ref().map(fleet_of).transpose()?.or(fleet);
        let built = fleet.as_ref().and_then(|fleet| fleet.build().ok());
        let machines = built.as_ref().map_or_else(|| "no nodes defined".to_owned(), about);
        let conf_site = match (conf, built) {
            (Some(conf), Some(fleet)) => conf.site(&fleet).0,
            (Some(conf), None) => conf.site_on_all(),
            (None, _) => Site::default(),
        };
        let mut site = SiteImport {
            files: Vec::new(),
            fleet,
            machines,
            fleet_file,
            policy,
            notes,
            unused,
            roles,
            conf_site,
            site_file: own,
        };
        let is_used =
            |file: &&InputFile| site.fleet_file.as_ref() == Some(file) || site.role(file) != Role::Unused;
        site.files = files.iter().filter(is_used).cloned().collect();
        Ok(site)
    }

    /// The site on `fleet`. If the files list nodes, `fleet` must have those nodes, in the same order.
    ///
    /// # Errors
    /// When the site file doesn't fit the fleet.
    pub fn site(&self, fleet: &Fleet) -> Result<Site, SiteError> {
        overlay(self.conf_site.clone(), self.site_file.clone(), fleet)
    }

    /// A copy that keeps only the files with recorded downtime.
    pub fn only_downtime(&self) -> SiteImport {
        let files = self.files.iter().filter(|file| self.is_downtime(file)).cloned().collect();
        SiteImport {
            files,
            fleet_file: None,
            fleet: None,
            policy: None,
            conf_site: Site::default(),
            site_file: None,
            ..self.clone()
        }
    }

    pub fn role(&self, file: &InputFile) -> Role {
        self.roles.iter().find(|(name, _)| **name == *file.name).map_or(Role::Unused, |(_, role)| *role)
    }

    /// Whether a file has recorded node events or reservations.
    pub fn is_downtime(&self, file: &InputFile) -> bool {
        matches!(self.role(file), Role::Downtime(_))
    }

    /// The command-line flags for passing these files.
    pub fn flags(&self) -> Vec<(&'static str, &InputFile)> {
        let flag = |file| match self.role(file) {
            Role::Main => Some(("--slurm-conf", file)),
            Role::Gres => Some(("--gres-conf", file)),
            Role::Topology => Some(("--topology-conf", file)),
            Role::Site => Some(("--site", file)),
            Role::Downtime(Table::Events) => Some(("--events", file)),
            Role::Downtime(Table::Reservations) => Some(("--reservations", file)),
            Role::Included | Role::Unused => None,
        };
        self.files
            .iter()
            .filter_map(flag)
            .chain(self.fleet_file.iter().map(|file| ("--fleet", file)))
            .collect()
    }
}

pub fn fleet_of(file: &InputFile) -> Result<FleetSpec, Error> {
    let fleet: FleetSpec = switchyard_json::read(&file.text()?).map_err(|error| file.invalid(&error))?;
    fleet.build().map_err(|error| file.invalid(&error))?;
    Ok(fleet)
}

/// A short summary of the cluster's size.
pub fn about(fleet: &Fleet) -> String {
    let all = u64::from(units_of(fleet, &fleet.capacity()));
    format!(
        "{}, {}, {}",
        count(fleet.racks().len() as u64, "rack"),
        count(fleet.nodes().len() as u64, "node"),
        count(all, unit(fleet))
    )
}
