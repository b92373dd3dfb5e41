//! Idle resources, and the choice of GPUs for a pod that shares them.

use std::collections::BTreeMap;

use super::config::Packing;
use super::options::SharedGpus;
use super::session::{Ghost, Session};
use crate::{Binding, PodKey, Subject, Usage};

impl Session<'_> {
    /// What a pod can use on a node right now.
    #[inline]
    pub(super) fn idle(&self, node: u32) -> Usage {
        let state = &self.transaction.nodes[node as usize];
        let mut idle = state.idle();
        if self.ghosts.is_empty() {
            return idle;
        }
        for ghost in self.ghosts_on(node) {
            idle -= ghost.requests * ghost.sign;
        }
        if self.ghosts_on(node).any(|ghost| !ghost.binding.shared_gpus.is_empty()) {
            idle.gpu_milli -=
                1000 * (self.occupied_mib(node).len() - state.occupied.shared_gpus.len()) as i64;
        }
        idle
    }

    /// The shared GPUs with `mib` free. One that only has terminating pods left counts as unused instead.
    pub(super) fn shared_gpus_with_room(&self, node: u32, mib: u32) -> impl Iterator<Item = u32> {
        let most = i64::from(self.nodes[node].gpu_mib()) - i64::from(mib);
        let held = &self.transaction.nodes[node as usize].held.shared_gpus;
        held.iter().filter(move |&(_, &used)| used <= most).map(|(&gpu, _)| gpu)
    }

    /// A binding on a node that has room for the request, and whether its GPUs have room right now.
    pub(super) fn choose_shared_gpus(
        &mut self,
        pod: PodKey,
        request: SharedGpus,
        node: u32,
    ) -> (Binding, bool) {
        let state = &self.transaction.nodes[node as usize];
        let (gpu_mib, packing) = (self.nodes[node].gpu_mib(), self.rules.config.shared_gpus);
        let (mib, devices) = (request.mib(gpu_mib), request.devices as usize);
        let occupied = self.occupied_mib(node);
        let mut open: Vec<(u32, i64)> = self
            .shared_gpus_with_room(node, mib)
            .map(|gpu| (gpu, occupied.get(&gpu).copied().unwrap_or(0) + self.pipelined_mib(node, gpu)))
            .collect();
        let unused = match packing {
            Packing::Binpack => devices.saturating_sub(open.len()),
            Packing::Spread => devices.min((state.future_idle().gpu_milli / 1000) as usize),
        };
        let is_new = |gpu: &u32| !occupied.contains_key(gpu) && !state.held.shared_gpus.contains_key(gpu);
        let mut gpus: Vec<u32> = (0..).filter(is_new).take(unused).collect();
        let mut is_idle = unused == 0 || self.idle(node).gpu_milli >= 1000 * unused as i64;
        while gpus.len() < devices && !open.is_empty() {
            let loads = open.iter().map(|&(_, load)| load);
            let best = if packing == Packing::Binpack { loads.max() } else { loads.min() };
            let tied: Vec<u32> =
                open.iter().filter(|(_, load)| Some(*load) == best).map(|(gpu, _)| *gpu).collect();
            let gpu = tied[self.draws.pick(Subject::SharedGpu(pod, node, &tied), tied.len())];
            is_idle &= occupied.get(&gpu).is_some_and(|used| used + i64::from(mib) <= gpu_mib.into());
            open.retain(|&(other, _)| other != gpu);
            gpus.push(gpu);
        }
        (request.binding(node, gpu_mib, self.now, gpus), is_idle)
    }

    fn ghosts_on(&self, node: u32) -> impl Iterator<Item = &Ghost> {
        self.ghosts.iter().filter(move |ghost| ghost.binding.node == node)
    }

    /// The MiB that running and terminating pods take on each shared GPU.
    fn occupied_mib(&self, node: u32) -> BTreeMap<u32, i64> {
        let mut occupied = self.transaction.nodes[node as usize].occupied.shared_gpus.clone();
        for Ghost { binding, sign, .. } in self.ghosts_on(node) {
            binding.count_shared(&mut occupied, *sign);
        }
        occupied
    }

    fn pipelined_mib(&self, node: u32, gpu: u32) -> i64 {
        let state = &self.transaction.nodes[node as usize];
        let pods = state.pods.iter().filter_map(|&key| self.transaction.pod(key));
        let running = pods.filter(|pod| pod.is_running()).filter_map(|pod| pod.bound.as_ref());
        let here = running.filter(|binding| binding.shared_gpus.contains(&gpu));
        let held = state.held.shared_gpus.get(&gpu).copied().unwrap_or(0);
        held - here.map(|binding| i64::from(binding.shared_gpu_mib)).sum::<i64>()
    }
}
