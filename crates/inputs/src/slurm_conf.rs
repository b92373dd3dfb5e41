//! The dropped files that describe a cluster: a `slurm.conf` with those around it, a site, a fleet.

use switchyard_format::{count, unit, units_of};
use switchyard_model::{Fleet, FleetSpec};
use switchyard_workload::downtime::Table;
use switchyard_workload::{FileKind, kind_of, plain_json};

use crate::input_file::InputFile;
use crate::site_files::{Role, SiteFiles};

/// What they describe.
#[derive(Clone, Debug)]
pub struct SiteImport {
    /// Those of them that are used.
    pub files: Vec<InputFile>,
    /// The machines of the fleet file, else those of the `slurm.conf`; none if the trace has to tell.
    pub fleet: Option<FleetSpec>,
    /// The same in a few words.
    pub machines: String,
    pub fleet_file: Option<InputFile>,
    pub read: SiteFiles,
}

impl SiteImport {
    /// Of several files for one role the last counts.
    ///
    /// # Errors
    /// With the file and line of the first fault.
    pub fn read(files: &[InputFile]) -> Result<SiteImport, String> {
        let (mut fleet_file, mut texts) = (None, Vec::new());
        for file in files {
            match kind_of(&file.name, &file.bytes) {
                Ok(FileKind::FleetJson) => fleet_file = Some(file.clone()),
                _ => texts.push((&*file.name, file.text()?)),
            }
        }
        let texts: Vec<_> = texts.iter().map(|(name, text)| (*name, text.as_str())).collect();
        let read = SiteFiles::read(&texts).map_err(|error| error.to_string())?;
        let fleet = fleet_file.as_ref().map(fleet_of).transpose()?.or_else(|| read.fleet.clone());
        let built = fleet.as_ref().and_then(|fleet| fleet.build().ok());
        let machines = built.as_ref().map_or_else(|| "no nodes defined".to_owned(), about);
        let mut site = SiteImport { files: Vec::new(), fleet, machines, fleet_file, read };
        let is_used =
            |file: &&InputFile| site.fleet_file.as_ref() == Some(file) || site.role(file) != Role::Unused;
        site.files = files.iter().filter(is_used).cloned().collect();
        Ok(site)
    }

    pub fn role(&self, file: &InputFile) -> Role {
        self.read.roles.iter().find(|(name, _)| **name == *file.name).map_or(Role::Unused, |(_, role)| *role)
    }

    /// Whether a file has recorded node events or reservations.
    pub fn is_downtime(&self, file: &InputFile) -> bool {
        matches!(self.role(file), Role::Downtime(_))
    }

    /// The flags that give the command line these files.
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

pub fn fleet_of(file: &InputFile) -> Result<FleetSpec, String> {
    let text = file.text()?;
    let json = plain_json(&text);
    let fleet: FleetSpec = serde_json::from_str(&json)
        .map_err(|error| format!("{}: {}", file.name, switchyard_workload::json_message(&json, &error)))?;
    fleet.build().map_err(|error| format!("{}: {error}", file.name))?;
    Ok(fleet)
}

/// Machines in a few words.
pub fn about(fleet: &Fleet) -> String {
    let all = u64::from(units_of(fleet, &fleet.capacity()));
    format!(
        "{}, {}, {}",
        count(fleet.racks().len() as u64, "rack"),
        count(fleet.nodes().len() as u64, "node"),
        count(all, unit(fleet))
    )
}
