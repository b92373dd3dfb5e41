//! Nodes that `slurm.conf` marks as out of service, with `State=` on their line or with `DownNodes`.

use std::collections::BTreeSet;

use crate::slurm_conf::error::SlurmConfError;
use crate::slurm_conf::nodes::expand;
use crate::slurm_conf::notes::some;
use crate::slurm_conf::pairs::last;
use crate::slurm_conf::{SlurmConf, Spot};

/// Each line that marks nodes, with their state and names.
#[derive(Default)]
pub(super) struct DownNodes(Vec<(Spot, String, Vec<String>)>);

impl DownNodes {
    /// Notes a line's nodes if its state, or else `default`, is one in which Slurm starts no jobs. Returns whether it is.
    pub(super) fn add(
        &mut self,
        at: &Spot,
        (key, list): (&str, &str),
        pairs: &[(String, String)],
        default: &str,
    ) -> Result<bool, SlurmConfError> {
        let state = last(pairs, &["State"]).unwrap_or(default).to_ascii_uppercase();
        // A `NodeName` line with `FUTURE` defines no nodes in the first place.
        let is_down = ["DOWN", "DRAIN", "FAIL", "FAILING"].contains(&state.as_str())
            || key == "DownNodes" && state == "FUTURE";
        if is_down {
            self.0.push((at.clone(), state, expand(at, key, list)?));
        }
        Ok(is_down)
    }

    /// Takes the nodes out of the configuration, unless that would leave none.
    pub(super) fn remove_from(&self, conf: &mut SlurmConf) {
        let down: BTreeSet<&str> = self.0.iter().flat_map(|(.., names)| names).map(String::as_str).collect();
        let leaves_some = conf.nodes.iter().flat_map(|line| &line.names).any(|name| !down.contains(&**name));
        for (at, state, names) in &self.0 {
            let names = some(names);
            let said = if leaves_some {
                format!("leaving out {names}, because nodes with State={state} run no jobs.")
            } else {
                format!("State={state} is ignored for {names}, because no node would be left in service.")
            };
            conf.notes.add(at, said);
        }
        if leaves_some {
            conf.nodes.iter_mut().for_each(|line| line.names.retain(|name| !down.contains(&**name)));
            conf.nodes.retain(|line| !line.names.is_empty());
        }
    }
}
