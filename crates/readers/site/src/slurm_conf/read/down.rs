//! Nodes that `slurm.conf` marks as out of service, with `State=` on their line or with `DownNodes`.

use std::collections::BTreeSet;

use switchyard_model::CollectTree;

use crate::slurm_conf::error::SlurmConfError;
use crate::slurm_conf::nodes::expand;
use crate::slurm_conf::notes::some;
use crate::slurm_conf::pairs::last;
use crate::slurm_conf::{SlurmConf, Spot};

#[derive(Default)]
pub(super) struct DownNodes {
    /// Each line that marks nodes, with their state and names.
    lines: Vec<(Spot, String, Vec<String>)>,
    /// `ReturnToService=2`: a node that is `DOWN` for any reason takes jobs once its `slurmd` registers. With 1, that only
    /// applies to nodes that had stopped responding.
    pub(super) returns: bool,
}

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
            self.lines.push((at.clone(), state, expand(at, key, list)?));
        }
        Ok(is_down)
    }

    /// Takes the nodes out of the configuration, unless that would leave none.
    pub(super) fn remove_from(&mut self, conf: &mut SlurmConf) {
        for (at, _, names) in self.lines.extract_if(.., |(_, state, _)| self.returns && state == "DOWN") {
            let said = format!(
                "State=DOWN is ignored for {}, because with ReturnToService=2, nodes return to service as soon as \
                 their slurmd registers. To leave them out, use State=DRAIN.",
                some(&names)
            );
            conf.notes.add(&at, said);
            conf.notes.matters_after_all("ReturnToService");
        }
        let down: BTreeSet<&str> =
            self.lines.iter().flat_map(|(.., names)| names).map(String::as_str).collect_tree();
        let leaves_some = conf.nodes.iter().flat_map(|line| &line.names).any(|name| !down.contains(&**name));
        for (at, state, names) in &self.lines {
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
            conf.leave_out(down.into_iter().map(str::to_owned).collect());
        }
    }
}
