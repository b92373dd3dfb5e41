//! The site: from a file of its own, or from a `slurm.conf`.

use switchyard_experiment::site_files::site_of;
use switchyard_model::{Fleet, Site};
use switchyard_workload::SlurmConf;

use crate::args_input::MachineArgs;
use crate::failure::Failure;
use crate::open;
use crate::show::Once;

pub(crate) fn of(
    args: &MachineArgs,
    conf: Option<&SlurmConf>,
    fleet: &Fleet,
    said: &mut Once,
) -> Result<Site, Failure> {
    let own = match &args.site {
        Some(path) => Some((open::name_of(path), open::json_of(path)?)),
        None => None,
    };
    let derived = !args.describes_machines() && conf.is_none_or(|conf| conf.fleet().is_none());
    let (site, notes) = site_of(conf, own, fleet, derived)?;
    notes.into_iter().for_each(|note| said.say(note));
    Ok(site)
}
