//! The CPUs and memory of a node that jobs can have (`_parse_nodename` in `read_config.c`, and `node_conf.c`).

use std::collections::BTreeSet;

use super::error::SlurmConfError;
use super::hosts::hosts;
use super::nodes::AMPLE_MIB;
use super::notes::LineReader;
use super::pairs::{last, whole};

impl LineReader<'_> {
    /// The CPUs that aren't reserved for the system, and the CPUs per core.
    pub(super) fn cpus(&mut self, pairs: &[(String, String)]) -> Result<(u32, u32), SlurmConfError> {
        let number = |key| {
            let text = last(pairs, &[key, if key == "CPUs" { "Procs" } else { key }]);
            let read = |text| {
                whole::<u32>(text)
                    .filter(|n| *n > 0)
                    .ok_or_else(|| self.at.wrong(key, "a positive whole number", text))
            };
            text.map(read).transpose()
        };
        let (boards, threads) = (number("Boards")?.unwrap_or(1), number("ThreadsPerCore")?.unwrap_or(1));
        let (per_socket, given) = (number("CoresPerSocket")?.unwrap_or(1), number("CPUs")?);
        let socket_cpus = per_socket.saturating_mul(threads);
        let inferred =
            given.filter(|cpus| cpus.is_multiple_of(socket_cpus)).map_or(boards, |cpus| cpus / socket_cpus);
        let sockets = number("SocketsPerBoard")?
            .map(|each| each.saturating_mul(boards))
            .or(number("Sockets")?)
            .unwrap_or(inferred);
        let (cores, all) = (sockets.saturating_mul(per_socket), sockets.saturating_mul(socket_cpus));
        let cpus = given.unwrap_or(all);
        if ![sockets, cores, all].contains(&cpus) {
            let said = format!(
                "CPUs={cpus} is used, but Slurm would use {all}, based on the sockets, cores and threads."
            );
            self.say(said);
        }
        let per_core = if cores >= cpus { 1 } else { threads };
        let kept = self.kept_cores(pairs, cpus, per_core)?.saturating_mul(per_core);
        if kept >= cpus {
            self.say(
                "the cores reserved for the system would leave none for jobs, so at most one is reserved.",
            );
            return Ok((cpus.saturating_sub(per_core).max(1), per_core));
        }
        Ok((cpus - kept, per_core))
    }

    /// The number of cores reserved for the system. `CpuSpecList` reserves whole cores, and overrides
    /// `CoreSpecCount`.
    fn kept_cores(
        &mut self,
        pairs: &[(String, String)],
        cpus: u32,
        per_core: u32,
    ) -> Result<u32, SlurmConfError> {
        if let Some(list) = last(pairs, &["CpuSpecList"]).filter(|list| !list.is_empty()) {
            let core = |id: &String| id.parse::<u32>().ok().filter(|id| *id < cpus).map(|id| id / per_core);
            let ids = hosts(&format!("[{list}]")).ok();
            if let Some(cores) = ids.and_then(|ids| ids.iter().map(core).collect::<Option<BTreeSet<u32>>>()) {
                return Ok(cores.len() as u32);
            }
            self.say(format!(
                "CpuSpecList={list} is not a list of CPU IDs below {cpus}. As in Slurm, it is ignored."
            ));
        }
        let count = last(pairs, &["CoreSpecCount"]).unwrap_or("0");
        whole(count).ok_or_else(|| self.at.wrong("CoreSpecCount", "a whole number", count))
    }

    /// The memory in MiB that is not kept for the system, if any is given.
    pub(super) fn memory(&mut self, pairs: &[(String, String)]) -> Result<Option<u64>, SlurmConfError> {
        let megabytes = |key| {
            let read = |text| {
                whole::<u64>(text)
                    .filter(|n| *n <= AMPLE_MIB)
                    .ok_or_else(|| self.at.wrong(key, "a number of megabytes", text))
            };
            last(pairs, &[key]).map(read).transpose()
        };
        let (all, kept) = (megabytes("RealMemory")?, megabytes("MemSpecLimit")?.unwrap_or(0));
        if kept > 0 && all.is_none_or(|all| kept >= all) {
            self.say(format!("MemSpecLimit={kept} is not less than RealMemory. As in Slurm, it is ignored."));
            return Ok(all);
        }
        Ok(all.map(|all| all - kept))
    }
}
