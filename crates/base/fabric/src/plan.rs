//! Everything about a job's speed that follows from its placement and the faults, but not from other jobs.

use switchyard_model::{NodeId, Placement};

use crate::collective::{Cost, Group, Speeds};
use crate::layout::Layout;
use crate::links::{Link, Network, Tracking, fair_share};
use crate::routes::{Rank, by_domain, combine};
use crate::step::{Exchange, Step, Work};
use crate::{HardwareSpec, Health, Part};

/// The physical GPUs of a placement, in rank order.
pub(crate) fn ranks(layout: &Layout, placement: &Placement) -> Vec<Rank> {
    let mut ranks = Vec::with_capacity(placement.0.iter().map(|share| share.gpus.len() as usize).sum());
    for share in &placement.0 {
        let (node, devices) = (share.node, layout.devices(share.node));
        let Some(domain) = layout.node(node).map(|node| node.domain) else { continue };
        let held = share.gpus.slots().filter_map(|unit| devices.get(unit as usize));
        ranks.extend(held.map(|device| Rank { domain, node, gpu: device.gpu }));
    }
    ranks.sort_unstable();
    ranks.dedup();
    ranks
}

/// The lowest speed among some parts, and the part that has it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Slowest {
    pub(crate) speed: f64,
    pub(crate) part: Option<Part>,
}

impl Slowest {
    const NONE: Slowest = Slowest { speed: 1.0, part: None };

    fn include(&mut self, speed: f64, part: Part) {
        if speed < self.speed {
            *self = Slowest { speed, part: Some(part) };
        }
    }
}

/// An exchange on the GPUs of a placement.
#[derive(Clone, Debug)]
pub(crate) struct Phase {
    pub(crate) exchange: Exchange,
    /// The distinct ways in which its groups are spread. The slowest group sets the pace.
    groups: Vec<Group>,
    pub(crate) interconnect: Slowest,
    /// Its load on each tracked link, sorted by link.
    pub(crate) links: Vec<(Link, u64)>,
}

impl Exchange {
    /// Calls `visit` with the members of each group.
    pub(crate) fn for_each_group(&self, ranks: &[Rank], mut visit: impl FnMut(&[Rank])) {
        if self.stride == 1 {
            return ranks.chunks(self.size as usize).for_each(visit);
        }
        let mut members = Vec::with_capacity(self.size as usize);
        for first in 0..self.stride as usize {
            members.clear();
            members.extend(ranks.iter().skip(first).step_by(self.stride as usize));
            visit(&members);
        }
    }
}

impl Phase {
    pub(crate) fn new(network: Network<'_>, exchange: Exchange, ranks: &[Rank], tracking: Tracking) -> Phase {
        let mut phase =
            Phase { exchange, groups: Vec::new(), interconnect: Slowest::NONE, links: Vec::new() };
        exchange.for_each_group(ranks, |members| {
            let group = Group::of(members);
            if !phase.groups.contains(&group) {
                phase.groups.push(group);
            }
            if !network.faults.0.is_empty() {
                for domain in by_domain(members).filter(|domain| domain.len() > 1) {
                    network.find_slow_nvlinks(domain, &mut phase.interconnect);
                }
            }
            if group.domains > 1 && tracking.nics {
                network.route_nics(members, ranks, &mut phase.links);
            }
            if group.domains > 1 && tracking.uplinks {
                network.route_uplinks(exchange.collective, members, ranks, &mut phase.links);
            }
        });
        combine(&mut phase.links);
        phase
    }

    pub(crate) fn speeds(&self, network: Network<'_>, load: impl Fn(Link) -> u64) -> Speeds {
        let shares = self.links.iter().map(|&(link, _)| fair_share(network.capacity(link), load(link)));
        Speeds { interconnect: self.interconnect.speed, network: shares.fold(1.0, f64::min) }
    }

    /// The slowest group, and the cost of one collective in it.
    pub(crate) fn slowest(&self, spec: &HardwareSpec, speeds: Speeds) -> Option<(Group, Cost)> {
        let Exchange { collective, bytes, .. } = self.exchange;
        let costs =
            self.groups.iter().map(|&group| (group, Cost::new(spec, collective, bytes, group, speeds)));
        costs.max_by(|(_, a), (_, b)| a.seconds().total_cmp(&b.seconds()))
    }
}

/// A job's work on the GPUs of a placement.
#[derive(Clone, Debug)]
pub(crate) struct Plan {
    compute: f64,
    pub(crate) gpu: Slowest,
    pub(crate) phases: [Option<Phase>; 2],
    /// The job's load on each tracked link. Its phases take turns, so the larger load counts.
    pub(crate) links: Vec<(Link, u64)>,
}

impl Plan {
    pub(crate) fn new(network: Network<'_>, work: &Work, ranks: &[Rank], tracking: Tracking) -> Plan {
        let mut gpu = Slowest::NONE;
        if !network.faults.0.is_empty() {
            for part in ranks.iter().map(|rank| Part::Gpu(rank.node, rank.gpu)) {
                gpu.include(network.degraded_speed(part), part);
            }
        }
        let phases = work.exchanges.map(|exchange| Some(Phase::new(network, exchange?, ranks, tracking)));
        let mut links: Vec<_> = phases.iter().flatten().flat_map(|phase| &phase.links).copied().collect();
        links.sort_by(|a, b| a.0.cmp(&b.0).then(b.1.cmp(&a.1)));
        links.dedup_by_key(|(link, _)| *link);
        Plan { compute: work.compute, gpu, phases, links }
    }

    /// The step with the slowest GPU at `gpu_speed`, and the links of each phase at the given speeds.
    pub(crate) fn step(
        &self,
        spec: &HardwareSpec,
        gpu_speed: f64,
        speeds: impl Fn(&Phase) -> Speeds,
    ) -> Step {
        let [blocking, overlapped] = self.phases.each_ref().map(|phase| {
            let Some(phase) = phase else { return 0.0 };
            phase.slowest(spec, speeds(phase)).map_or(0.0, |(_, cost)| phase.exchange.count * cost.seconds())
        });
        Step::new(self.compute / gpu_speed, blocking, overlapped)
    }
}

/// The load on one link, from a list that is sorted by link.
pub(crate) fn load_on(links: &[(Link, u64)], link: Link) -> u64 {
    links.binary_search_by_key(&link, |&(own, _)| own).map_or(0, |index| links[index].1)
}

impl Network<'_> {
    /// A failed part aborts its job instead of slowing it down, so it counts as full speed here.
    fn degraded_speed(&self, part: Part) -> f64 {
        Some(self.faults.speed(part)).filter(|&speed| speed > 0.0).unwrap_or(1.0)
    }

    fn nvswitch_faults(&self, node: NodeId) -> impl Iterator<Item = (Part, Health)> {
        self.faults.between(self.layout.nvswitch(node, 0), self.layout.nvswitch(node, u32::MAX))
    }

    pub(crate) fn failed_nvswitch(&self, node: NodeId) -> Option<Part> {
        self.nvswitch_faults(node).find(|&(_, health)| health == Health::Failed).map(|(part, _)| part)
    }

    fn find_slow_nvlinks(&self, domain: &[Rank], slowest: &mut Slowest) {
        let hardware = &self.layout.hardware;
        let (mut lost_links, mut worst) = (0.0, Slowest::NONE);
        for (part, _) in self.nvswitch_faults(domain[0].node) {
            if let Part::NvSwitch(_, chip) = part {
                let speed = self.degraded_speed(part);
                lost_links +=
                    f64::from(hardware.interconnect.links_per_switch[chip as usize]) * (1.0 - speed);
                worst.include(speed, part);
            }
        }
        if let Some(part) = worst.part {
            slowest.include(1.0 - lost_links / f64::from(hardware.nvlinks()), part);
        }
        for part in domain.iter().map(|rank| Part::NvLink(rank.node, rank.gpu)) {
            slowest.include(self.degraded_speed(part), part);
        }
    }

    /// The failed part that aborts a job on these GPUs. A job that communicates uses NVLink wherever it has two GPUs in a domain.
    pub(crate) fn fatal_part(&self, ranks: &[Rank], communicates: bool) -> Option<Part> {
        if self.faults.0.is_empty() {
            return None;
        }
        let failed = |part: &Part| self.faults.health(*part) == Health::Failed;
        ranks.iter().map(|rank| Part::Gpu(rank.node, rank.gpu)).find(failed).or_else(|| {
            by_domain(ranks).filter(|domain| communicates && domain.len() > 1).find_map(|domain| {
                let mut links = domain.iter().map(|rank| Part::NvLink(rank.node, rank.gpu));
                self.failed_nvswitch(domain[0].node).or_else(|| links.find(failed))
            })
        })
    }
}
