//! Explains a job's speed: its traffic on each link, and what holds it back.

use std::collections::BTreeMap;

use switchyard_model::{JobId, NodeId, Profile};

use crate::collective::Speeds;
use crate::fabric::JobModel;
use crate::links::{FLOW, Link, Network, Tracking, fair_share};
use crate::part::Faults;
use crate::plan::{Phase, Plan, load_on};
use crate::routes::{Rank, by_domain};
use crate::{Fabric, Health, Part, Step};

/// A step has to be longer by this factor to be worth explaining.
const NOTICEABLE: f64 = 1.001;

/// A running job's use of the hardware. Rates are those while a collective is in progress, in one direction.
#[derive(Clone, Debug, PartialEq)]
pub struct Traffic {
    /// The job's profile.
    pub profile: Profile,
    /// Its GPUs that send over NVLink, or over PCIe on hardware without it.
    pub nvlinks: Vec<NvLinkTraffic>,
    /// Its NICs that send.
    pub nics: Vec<NicTraffic>,
    /// The links from leaves to spines that it uses.
    pub uplinks: Vec<UplinkTraffic>,
    /// The fault or neighbor that slows it down the most, or else its placement if that is not the best.
    pub bottleneck: Option<Bottleneck>,
    /// The job's training step under the current conditions.
    pub now: Step,
    /// Its step on the same GPUs, with all faults repaired and all other jobs gone.
    pub repaired: Step,
    /// Its step in the best placement.
    pub best: Step,
    /// Its physical GPUs.
    pub gpus: u32,
    /// The number of nodes that the job runs on.
    pub nodes: u32,
    /// The fewest nodes that could hold the job's GPUs.
    pub best_nodes: u32,
}

/// The traffic on all NVLinks of one GPU together.
#[derive(Clone, Copy, Debug, PartialEq)]
#[allow(missing_docs, reason = "the names say it")]
pub struct NvLinkTraffic {
    pub node: NodeId,
    pub gpu: u32,
    pub gb_per_s: f64,
}

/// The traffic between a NIC and its leaf.
#[derive(Clone, Copy, Debug, PartialEq)]
#[allow(missing_docs, reason = "the names say it")]
pub struct NicTraffic {
    pub node: NodeId,
    pub nic: u32,
    pub leaf: u32,
    pub gb_per_s: f64,
}

/// The traffic from a leaf to a spine.
#[derive(Clone, Copy, Debug, PartialEq)]
#[allow(missing_docs, reason = "the names say it")]
pub struct UplinkTraffic {
    pub leaf: u32,
    pub spine: u32,
    pub gb_per_s: f64,
}

/// Why a job is slower than it could be.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// A part runs below its full speed.
    Degraded,
    /// A part has failed, and the traffic takes other paths or none.
    Failed,
    /// Other jobs use the same NIC or uplinks.
    Shared,
    /// The job's own traffic exceeds the uplinks of a leaf.
    Oversubscribed,
    /// The job is spread over more domains than it needs or unevenly, or has only part of a GPU.
    Placement,
}

/// What slows a job down.
#[derive(Clone, Debug, PartialEq)]
pub struct Bottleneck {
    /// The part, unless the cause is the placement.
    pub part: Option<Part>,
    /// Why the job is slowed down.
    pub cause: Cause,
    /// A label, such as "NIC 5 on n23".
    pub title: String,
    /// One or two sentences with the figures.
    pub detail: String,
    /// Whether the rule behind it is an assumption.
    pub assumed: bool,
}

impl Fabric {
    /// The traffic and step time of a running job, or `None` if it has no profile or no GPUs.
    pub fn traffic(&self, id: JobId) -> Option<Traffic> {
        let job = self.jobs.get(&id)?;
        let model = job.model.as_deref()?;
        let healthy = Network { layout: &self.layout, faults: &Faults::default() };
        let alone = Plan::new(healthy, &model.work, &job.ranks, healthy.bottlenecks());
        let gpus = job.ranks.len() as u32;
        let repaired = alone
            .step(self.hardware(), 1.0, |phase| phase.speeds(healthy, |link| load_on(&alone.links, link)));
        let now = self.step(&model.plan);
        let mut traffic = Traffic {
            profile: model.profile,
            nvlinks: Vec::new(),
            nics: Vec::new(),
            uplinks: Vec::new(),
            bottleneck: None,
            now,
            repaired,
            best: if repaired.total() < model.best.total() { repaired } else { model.best },
            gpus,
            nodes: job.ranks.chunk_by(|a, b| a.node == b.node).count() as u32,
            best_nodes: gpus.div_ceil(model.gpus_per_node),
        };
        self.add_flows(model, &job.ranks, &mut traffic);
        traffic.bottleneck = self
            .slowest_part(model, &job.ranks, gpus)
            .or_else(|| self.poor_placement(model, &job.ranks, &traffic));
        Some(traffic)
    }

    fn add_flows(&self, model: &JobModel, ranks: &[Rank], traffic: &mut Traffic) {
        let network = self.network();
        let (mut local, mut remote) = (BTreeMap::<Rank, f64>::new(), BTreeMap::<Link, f64>::new());
        let raise = |peak: &mut f64, rate: f64| *peak = peak.max(rate);
        for phase in model.plan.phases.iter().flatten() {
            let Some((_, cost)) = phase.slowest(self.hardware(), self.current_speeds(phase)) else {
                continue;
            };
            let gb_per_s = |bytes: f64| bytes / cost.transfer() / 1e9;
            phase.exchange.for_each_group(ranks, |members| {
                for &rank in by_domain(members).filter(|domain| domain.len() > 1).flatten() {
                    raise(local.entry(rank).or_default(), gb_per_s(cost.interconnect_bytes));
                }
            });
            for (link, load) in Phase::new(network, phase.exchange, ranks, Tracking::ALL).links {
                raise(
                    remote.entry(link).or_default(),
                    gb_per_s(cost.network_bytes) * load as f64 / FLOW as f64,
                );
            }
        }
        let nvlink = |(Rank { node, gpu, .. }, gb_per_s)| NvLinkTraffic { node, gpu, gb_per_s };
        traffic.nvlinks = local.into_iter().map(nvlink).collect();
        for (link, gb_per_s) in remote {
            match link {
                Link::Nic(node, nic) => {
                    traffic.nics.push(NicTraffic { node, nic, leaf: self.layout.leaf(node, nic), gb_per_s });
                }
                Link::Uplinks(leaf) => {
                    let speeds =
                        (0..self.spines()).map(|spine| (spine, network.faults.speed(Part::Spine(spine))));
                    traffic.uplinks.extend(speeds.filter(|&(_, speed)| speed > 0.0).map(|(spine, speed)| {
                        UplinkTraffic { leaf, spine, gb_per_s: gb_per_s * speed / network.working_spines() }
                    }));
                }
            }
        }
    }

    /// Tries the GPUs, NVLink, and the network one at a time, and blames the one that lengthens the step the most.
    fn slowest_part(&self, model: &JobModel, ranks: &[Rank], gpus: u32) -> Option<Bottleneck> {
        let (hardware, plan) = (self.hardware(), &model.plan);
        // GPUs of the job that share a NIC with each other are part of its placement, not a bottleneck.
        let healthy = Network { layout: &self.layout, faults: &Faults::default() };
        let nics_only = Tracking { nics: true, uplinks: false };
        let alone = Plan::new(healthy, &model.work, ranks, nics_only);
        let ideal = |phase: &Phase| {
            Phase::new(healthy, phase.exchange, ranks, nics_only)
                .speeds(healthy, |link| load_on(&alone.links, link))
        };
        let baseline = plan.step(hardware, 1.0, ideal).total();
        let by_gpu = plan.step(hardware, plan.gpu.speed, ideal).total();
        let by_nvlink = plan
            .step(hardware, 1.0, |phase| Speeds { interconnect: phase.interconnect.speed, ..ideal(phase) })
            .total();
        let by_network = plan
            .step(hardware, 1.0, |phase| Speeds { interconnect: 1.0, ..self.current_speeds(phase) })
            .total();
        let everyone = if gpus > 1 { format!(" All {gpus} GPUs wait for it.") } else { String::new() };
        let worst = by_gpu.max(by_nvlink).max(by_network);
        if worst < baseline * NOTICEABLE {
            None
        } else if by_gpu >= worst {
            let percent = plan.gpu.speed * 100.0;
            let detail = format!("Running at {percent:.0}% of full speed.{everyone}");
            Some(self.blame(plan.gpu.part?, Cause::Degraded, detail))
        } else if by_nvlink >= worst {
            let phases = plan.phases.iter().flatten();
            let slowest =
                phases.map(|phase| phase.interconnect).min_by(|a, b| a.speed.total_cmp(&b.speed))?;
            let nominal = f64::from(hardware.nvlinks()) * hardware.interconnect.link_gb_per_s;
            let available = nominal * slowest.speed;
            let detail = format!("NVLink is running at {available:.0} of {nominal:.0} GB/s.{everyone}");
            Some(self.blame(slowest.part?, Cause::Degraded, detail))
        } else {
            let share = plan.phases.iter().flatten().map(|phase| ideal(phase).network).fold(1.0, f64::min);
            self.slowest_link(plan, ranks, share, &everyone)
        }
    }

    fn slowest_link(&self, plan: &Plan, ranks: &[Rank], ideal: f64, everyone: &str) -> Option<Bottleneck> {
        let network = self.network();
        let share = |link| fair_share(network.capacity(link), self.loads.load(link));
        let &(link, own_load) = plan.links.iter().min_by(|a, b| share(a.0).total_cmp(&share(b.0)))?;
        let line_rate = self.hardware().network.nic_gbit_per_s;
        let (available, nominal) = (line_rate * share(link), line_rate * ideal);
        let gets = format!("Each GPU gets {available:.0} of {nominal:.0} Gb/s.");
        let is_shared = self.loads.load(link) > own_load;
        let hangs = "There is no other path, so the job hangs until it is repaired.";
        let (part, cause, detail) = match link {
            Link::Nic(node, nic) => {
                let domain = self.layout.node(node)?.domain;
                let dead = ranks.iter().find(|rank| rank.domain == domain && network.has_dead_nic(rank));
                if let Some(rank) = dead.filter(|_| network.capacity(link) >= 1.0 || available <= 0.0) {
                    let part = self.weaker_end(rank.node, self.hardware().nic_of(rank.gpu));
                    let rest = if available > 0.0 {
                        format!("Other NICs carry its traffic. {gets}")
                    } else {
                        hangs.into()
                    };
                    (part, Cause::Failed, format!("Down. {rest}"))
                } else if network.capacity(link) < 1.0 {
                    let speed = line_rate * network.capacity(link);
                    let detail = format!("Running at {speed:.0} of {line_rate:.0} Gb/s.{everyone}");
                    (self.weaker_end(node, nic), Cause::Degraded, detail)
                } else {
                    (Part::Nic(node, nic), Cause::Shared, format!("Shared with another job. {gets}"))
                }
            }
            Link::Uplinks(leaf) => {
                match network.faults.spines().min_by(|a, b| a.1.speed().total_cmp(&b.1.speed())) {
                    Some((spine, _)) if available <= 0.0 => (spine, Cause::Failed, format!("Down. {hangs}")),
                    Some((spine, health)) => {
                        let (cause, state) = if health == Health::Failed {
                            (Cause::Failed, "Down")
                        } else {
                            (Cause::Degraded, "Slow")
                        };
                        (
                            spine,
                            cause,
                            format!("{state}, so the uplinks of leaf {leaf} are saturated. {gets}"),
                        )
                    }
                    None if is_shared => (
                        Part::Leaf(leaf),
                        Cause::Shared,
                        format!("Its uplinks are shared with other jobs. {gets}"),
                    ),
                    None => {
                        let ratio = self.hardware().network.oversubscription;
                        let detail = format!("Its uplinks are oversubscribed {ratio}:1. {gets}");
                        (Part::Leaf(leaf), Cause::Oversubscribed, detail)
                    }
                }
            }
        };
        Some(self.blame(part, cause, detail))
    }

    /// A NIC, or its leaf if that is slower.
    fn weaker_end(&self, node: NodeId, nic: u32) -> Part {
        let (nic, leaf) = (Part::Nic(node, nic), Part::Leaf(self.layout.leaf(node, nic)));
        if self.health(leaf).speed() < self.health(nic).speed() { leaf } else { nic }
    }

    fn blame(&self, part: Part, cause: Cause, detail: String) -> Bottleneck {
        let title = self.part_name(part);
        Bottleneck { part: Some(part), cause, title, detail, assumed: true }
    }

    fn poor_placement(&self, model: &JobModel, ranks: &[Rank], traffic: &Traffic) -> Option<Bottleneck> {
        if traffic.repaired.total() < traffic.best.total() * NOTICEABLE {
            return None;
        }
        let nodes_per_domain = self.hardware().interconnect.nodes;
        let (domains, fewest) =
            (by_domain(ranks).count() as u32, traffic.best_nodes.div_ceil(nodes_per_domain));
        let kind = if nodes_per_domain > 1 { "NVLink domains" } else { "nodes" };
        let is_instance = traffic.repaired.compute > traffic.best.compute;
        let detail = if is_instance {
            "It has a MIG instance instead of a whole GPU.".to_owned()
        } else if domains > fewest {
            format!(
                "It is spread over {domains} {kind} but would fit in {fewest}, so more traffic crosses the network."
            )
        } else {
            let gpus = model.work.exchanges[0].map_or(0, |exchange| exchange.size);
            let groups = if gpus > 0 {
                format!(", which splits its {gpus}-GPU communication groups")
            } else {
                String::new()
            };
            format!("Its GPUs are spread unevenly over {domains} {kind}{groups}.")
        };
        Some(Bottleneck {
            part: None,
            cause: Cause::Placement,
            title: "Placement".to_owned(),
            detail,
            assumed: is_instance,
        })
    }
}
