//! The context menu, which lists only the actions currently available for an object.

use glam::Vec2;
use switchyard_actions::fault_display;
use switchyard_actions::resolve::{Action, IntentContext, has_power, side_of};
use switchyard_actions::slots::Slots;
use switchyard_actions::thing::Thing;
use switchyard_actions::wires::{Tap, Wire, racks_per_tap};
use switchyard_actions::words::{node_name, thing_name};
use switchyard_controls::intent::{CutDirection, Intent, MenuPlace, Tab};
use switchyard_controls::resolve::resolve;
use switchyard_controls::switch::SwitchView;
use switchyard_fabric::Part;
use switchyard_model::{GpuFault, JobId, NodeId, RackId, ReplicaId, SimDuration};
use switchyard_sim::faults::{Fault, Phase, Target};
use switchyard_sim::{Command, DiskFault, Order, World};

use crate::inspector::{Act, act, command_act, job_of, part, wire};
use crate::layout::pick::bounds_of;
use crate::layout::projection::Projection;
use crate::scene_state::SceneState;

/// How much longer a slow disk takes for a write.
const SLOW: SimDuration = SimDuration::from_millis(100);

/// Selecting a leaf brings up the view of the leaves and spines.
pub const SHOW_GPU_NETWORK: Intent = Intent::Select(Some(Thing::Part(Part::Leaf(0))));

/// The contents of a context menu.
#[derive(Clone, Debug, PartialEq)]
pub struct MenuView {
    /// Where the menu opens, in logical pixels.
    pub at: (f32, f32),
    /// The corners of what it is about, which it must not cover. The page fills them in.
    pub subject: Option<[Vec2; 2]>,
    /// Actions grouped by target. No group is empty.
    pub groups: Vec<MenuGroup>,
}

/// The actions for one object.
#[derive(Clone, Debug, PartialEq)]
pub struct MenuGroup {
    /// The object's name.
    pub title: String,
    pub acts: Vec<Act>,
}

impl MenuView {
    /// The menu for what lies at `place`.
    pub fn of(world: &World, place: MenuPlace) -> Self {
        let mut groups = match place.on {
            None | Some(Thing::Spine(_)) => vec![cluster(world)],
            Some(thing @ Thing::Slot(node, slot)) => {
                let job = job_of(world, thing).map(|job| of_job(world, job));
                let mut gpus =
                    of_gpus(world, node, thing_name(world, thing), &Slots::of(world, node).units(slot));
                gpus.acts.extend(thing.part().into_iter().flat_map(|gpu| of_part(world, gpu).acts));
                job.into_iter().chain([gpus, of_node(world, node)]).collect()
            }
            Some(thing @ Thing::Mig(node, unit)) => {
                let job = job_of(world, thing).map(|job| of_job(world, job));
                job.into_iter()
                    .chain([of_gpus(world, node, thing_name(world, thing), &[unit.into()])])
                    .collect()
            }
            Some(thing @ Thing::Part(part)) => [of_part(world, part)]
                .into_iter()
                .chain(thing.node().map(|node| of_node(world, node)))
                .collect(),
            Some(Thing::Node(node)) => {
                let title = format!("GPUs on {}", node_name(world.fleet(), node));
                let gpus: Vec<u32> =
                    (0..world.fleet().node(node).map_or(0, |node| node.capacity.gpus)).collect();
                vec![of_node(world, node), of_gpus(world, node, title, &gpus)]
            }
            Some(Thing::Job(job)) => vec![of_job(world, job)],
            Some(Thing::Rack(rack) | Thing::Leaf(rack)) => vec![of_hosts(world, Thing::Rack(rack), [])],
            Some(Thing::Replica(id)) => vec![of_replica(world, id), disk(world, id)],
            Some(thing @ Thing::Wire(wire)) => {
                vec![MenuGroup { title: thing_name(world, thing), acts: wire::acts(world, wire) }]
            }
            Some(Thing::Signal) => vec![signal(world)],
            Some(thing @ (Thing::Storage | Thing::Accounting)) => vec![service(world, thing)],
        };
        groups.extend(place.on.and_then(Thing::node).and_then(|node| rack_of(world, node)));
        groups.extend(place.on.map(|thing| {
            command_group(world, "Silent faults".to_owned(), fault_commands(world, thing, false))
        }));
        for group in &mut groups {
            group.acts.retain(|act| works(world, &act.intent));
        }
        groups.retain(|group| !group.acts.is_empty());
        MenuView { at: place.at, subject: None, groups }
    }
}

/// The corners of the rectangle on the screen around the subject of a menu. A drop's subject includes its replica or its rack.
pub fn subject_of(scene: &SceneState, projection: &Projection, thing: Thing) -> Option<[Vec2; 2]> {
    let with = match thing {
        Thing::Wire(Wire::Drop(Tap::Replica(id))) => Some(Thing::Replica(id)),
        Thing::Wire(Wire::Drop(Tap::Racks(rack))) if racks_per_tap(scene.racks.len()) == 1 => {
            Some(Thing::Rack(RackId(rack.into())))
        }
        _ => thing.node().filter(|_| scene.hardware.open.is_none()).map(Thing::Node),
    };
    let boxes = [thing].into_iter().chain(with).filter_map(|thing| bounds_of(scene, thing));
    let points = boxes.flat_map(|bounds| bounds.corners()).filter_map(|corner| projection.point(corner));
    points.map(|at| [at, at]).reduce(|[low, high], [at, _]| [low.min(at), high.max(at)])
}

/// Whether an intent would succeed, tested on a copy of the world.
fn works(world: &World, intent: &Intent) -> bool {
    let now = IntentContext { world, selection: &[] };
    match resolve(intent, &now) {
        Ok(Some(Action::Apply(commands))) => {
            let mut copy = world.clone();
            commands.into_iter().all(|command| copy.apply(command).is_ok())
        }
        Ok(_) => true,
        Err(_) => false,
    }
}

/// The commands that start and repair the announced or the silent faults of `thing`.
fn fault_commands(world: &World, thing: Thing, announced: bool) -> impl Iterator<Item = Command> {
    let faults = fault_display::offered(world, thing, announced).into_iter();
    faults.flat_map(|fault| [fault.command(Phase::Begin), fault.command(Phase::End)]).flatten()
}

fn group(title: String, acts: Vec<(Intent, &str)>) -> MenuGroup {
    MenuGroup { title, acts: acts.into_iter().map(|(intent, words)| act(intent, words)).collect() }
}

fn command_group(world: &World, title: String, commands: impl IntoIterator<Item = Command>) -> MenuGroup {
    MenuGroup { title, acts: commands.into_iter().map(|command| command_act(world, command)).collect() }
}

/// Power and network of the hosts that belong to `thing`, then its announced faults and its own commands.
fn of_hosts(world: &World, thing: Thing, commands: impl IntoIterator<Item = Command>) -> MenuGroup {
    let is_leader = world.leader().is_some_and(|(leader, _)| thing == Thing::Replica(leader.id()));
    let mut acts = vec![
        act(Intent::Kill(thing), if is_leader { "Kill the leader" } else { "Kill" }),
        act(Intent::Restart(thing), "Repair"),
    ];
    if let Ok(side) = side_of(world, thing) {
        acts.push(act(Intent::Partition(side.iter().copied().collect()), "Isolate"));
        acts.push(command_act(world, Command::HealSide(side)));
    }
    acts.extend(
        fault_commands(world, thing, true).chain(commands).map(|command| command_act(world, command)),
    );
    acts.push(act(Intent::Show(thing), "Zoom in"));
    acts.extend(thing.node().map(|node| act(Intent::OpenNode(Some(node)), "Open node")));
    MenuGroup { title: thing_name(world, thing), acts }
}

fn of_part(world: &World, part: Part) -> MenuGroup {
    command_group(world, thing_name(world, Thing::of_part(part)), part::fault_commands(world, part))
}

fn of_node(world: &World, node: NodeId) -> MenuGroup {
    of_hosts(world, Thing::Node(node), [Order::Drain(node), Order::Resume(node)].map(Command::Order))
}

/// Nodes cover most of their rack, so their menus offer its power too.
fn rack_of(world: &World, node: NodeId) -> Option<MenuGroup> {
    let rack = Thing::Rack(world.fleet().node(node)?.rack);
    let power = match has_power(world, rack) {
        true => (Intent::Kill(rack), "Kill rack"),
        false => (Intent::Restart(rack), "Repair rack"),
    };
    Some(group(thing_name(world, rack), vec![power]))
}

/// Fault actions for one of these GPUs, preferring the first busy one, and reset actions for faulty ones.
fn of_gpus(world: &World, node: NodeId, title: String, gpus: &[u32]) -> MenuGroup {
    let all = world.fleet().node(node).map_or(0, |node| node.capacity.gpus);
    let gpus = gpus.iter().copied().filter(move |gpu| *gpu < all);
    let Some(agent) = world.agents().get(node.index()) else { return MenuGroup { title, acts: Vec::new() } };
    let faults = agent.gpus();
    let is_busy = |gpu: &u32| agent.running().any(|part| part.share.gpus.contains(*gpu));
    let sound = || gpus.clone().filter(|gpu| faults.of(*gpu).is_none());
    let victim = sound().find(is_busy).or_else(|| sound().next());
    let victim = victim.or_else(|| gpus.clone().find(|gpu| faults.of(*gpu) == Some(GpuFault::MemoryError)));
    let (mut starts, mut repairs) = (Vec::new(), Vec::new());
    for Fault { kind, .. } in fault_display::offered(world, Thing::Slot(node, 0), true) {
        let on = |gpu| Fault { kind, target: Target::Gpu(node, gpu) };
        starts.extend(victim.and_then(|gpu| on(gpu).command(Phase::Begin)));
        let active = gpus.clone().map(on).find(|fault| world.visible_faults().has(fault));
        repairs.extend(active.and_then(|fault| fault.command(Phase::End)));
    }
    command_group(world, title, starts.into_iter().chain(repairs))
}

fn of_replica(world: &World, id: ReplicaId) -> MenuGroup {
    let mut commands = vec![Command::Transfer(id)];
    if world.leader().is_none_or(|(leader, _)| leader.id() != id) {
        commands.push(Command::Campaign(id));
    }
    commands.extend([Order::AddReplica(id), Order::RemoveReplica(id)].map(Command::Order));
    of_hosts(world, Thing::Replica(id), commands)
}

/// Fault actions for a replica's disk. A spare has none, because its disk is empty.
fn disk(world: &World, id: ReplicaId) -> MenuGroup {
    let replica = world.replicas().get(id.index()).filter(|replica| !replica.is_spare());
    let faults = replica.map_or(&[] as &[DiskFault], |replica| replica.disk().faults());
    let kinds = [DiskFault::Slow(SLOW), DiskFault::Hung, DiskFault::Full, DiskFault::Lies];
    let new = kinds.into_iter().filter(|fault| replica.is_some() && !faults.contains(fault));
    let breaks = new.map(|fault| Command::BreakDisk { replica: id, fault });
    let repairs = [Command::MendDisk(id), Command::Order(Order::ReplaceReplica(id))];
    command_group(world, format!("Disk on {}", id.letter()), breaks.chain(repairs))
}

fn of_job(world: &World, job: JobId) -> MenuGroup {
    let orders = [Order::Hold(job), Order::Release(job), Order::Requeue(job), Order::Cancel(job)];
    let commands = fault_commands(world, Thing::Job(job), true).chain(orders.map(Command::Order));
    command_group(world, thing_name(world, Thing::Job(job)), commands)
}

fn signal(world: &World) -> MenuGroup {
    let backfill = SwitchView::of(world);
    let acts = vec![(backfill.intent, &*backfill.act), (Intent::ShowPolicies(true), "Change the policy")];
    let mut group = group("Scheduling".to_owned(), acts);
    group.acts.extend(fault_commands(world, Thing::Signal, true).map(|command| command_act(world, command)));
    group
}

fn service(world: &World, thing: Thing) -> MenuGroup {
    let mut group = command_group(world, thing_name(world, thing), fault_commands(world, thing, true));
    group.acts.push(act(Intent::Show(thing), "Zoom in"));
    group
}

fn cluster(world: &World) -> MenuGroup {
    let mut acts = vec![
        (Intent::Home, "Reset view"),
        (Intent::ExplainNext, "Guided tour"),
        (Intent::TakePen(Some(CutDirection::Both)), "Draw a partition"),
        (Intent::Heal, "Repair the network"),
        (Intent::ShowSubmitJob(true), "Add a job, with all fields"),
        (Intent::ShowNewReservation(true), "Reserve nodes"),
        (Intent::OpenTab(Tab::Policy), "Set up automation"),
        (Intent::ShowClusterBuilder(true), "Build a cluster"),
    ];
    if world.fabric().is_some() {
        acts.insert(2, (SHOW_GPU_NETWORK, "GPU network"));
    }
    group("Cluster".to_owned(), acts)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_actions::testing::{job, pass, world};
    use switchyard_sim::Endpoint;
    use switchyard_sim::faults::{Fault, FaultKind};

    use super::*;

    fn words(world: &World, thing: Thing) -> Vec<String> {
        let menu = MenuView::of(world, MenuPlace { on: Some(thing), at: (0.0, 0.0) });
        menu.groups.iter().flat_map(|group| &group.acts).map(|act| act.words.clone()).collect()
    }

    #[test]
    fn a_node_offers_kill_restart_drain_or_resume_by_state() {
        let mut world = world(4, vec![], 30);
        let node = Thing::Node(NodeId(1));
        let gpus = ["Inject memory error in GPU 0", "Disconnect GPU 0"];
        let usual = ["Kill", "Isolate", "Pause process", "Drain", "Zoom in", "Open node"];
        let silent = ["Hung driver", "Faulty fabric port", "Missing telemetry"];
        assert_eq!(words(&world, node), [&usual[..], &gpus, &["Kill rack"], &silent].concat());
        world.apply(Command::Order(Order::Drain(NodeId(1)))).unwrap();
        world.apply(Command::Partition([Endpoint::Node(NodeId(1))].into())).unwrap();
        pass(&mut world, 5);
        world.apply(Command::CrashNode(NodeId(1))).unwrap();
        assert_eq!(
            words(&world, node),
            [&["Repair", "Repair partition", "Resume", "Zoom in", "Open node", "Kill rack"][..], &silent]
                .concat()
        );
    }

    #[test]
    fn a_gpu_offers_what_can_be_done_to_its_job_and_to_its_node() {
        let world = world(4, vec![job(7, "a", 1, 600, 3), job(8, "b", 2, 600, 4)], 60);
        let menu = MenuView::of(&world, MenuPlace { on: Some(Thing::Slot(NodeId(0), 2)), at: (3.0, 4.0) });
        let titles: Vec<&str> = menu.groups.iter().map(|group| group.title.as_str()).collect();
        assert_eq!(titles, ["Job 7", "GPU 2 on n1", "Node n1", "Rack R1", "Silent faults"]);
        assert_eq!(
            words(&world, Thing::Job(JobId(7))),
            ["Requeue", "Cancel job", "Idle job", "Hung job", "Data-starved job", "One-job limit"]
        );
        assert_eq!(words(&world, Thing::Job(JobId(8)))[..2], ["Hold", "Cancel job"]);
        let idle = MenuView::of(&world, MenuPlace { on: Some(Thing::Slot(NodeId(3), 2)), at: (3.0, 4.0) });
        assert_eq!(idle.groups.len(), 4);
    }

    #[test]
    fn a_gpu_offers_faults_or_a_reset_by_state() {
        let mut world = world(4, vec![], 30);
        let (node, gpu) = (NodeId(1), 5);
        let offered = |world: &World| {
            let menu = MenuView::of(world, MenuPlace { on: Some(Thing::Slot(node, 5)), at: (3.0, 4.0) });
            let group = menu.groups.into_iter().find(|group| group.title == "GPU 5 on n2");
            group.map_or_else(Vec::new, |group| group.acts.into_iter().map(|act| act.words).collect())
        };
        assert_eq!(offered(&world), ["Inject memory error in GPU 5", "Disconnect GPU 5"]);
        world.apply(Command::BreakGpu { node, gpu, fault: GpuFault::MemoryError }).unwrap();
        assert_eq!(offered(&world), ["Disconnect GPU 5", "Reset GPU 5"]);
        world.apply(Command::BreakGpu { node, gpu, fault: GpuFault::OffBus }).unwrap();
        assert_eq!(offered(&world), Vec::<String>::new(), "only its node can bring it back");
    }

    #[test]
    fn a_rack_offers_its_leaf_switch_and_its_power_feed() {
        let mut world = world(4, vec![], 30);
        let rack = RackId(0);
        let ends_with = |world: &World, last: [&str; 3]| {
            words(world, Thing::Leaf(rack)).ends_with(&last.map(str::to_owned))
        };
        assert!(ends_with(&world, ["Fail leaf switch", "Cut power feed", "Zoom in"]));
        world.apply(Command::FailLeaf(rack)).unwrap();
        assert!(ends_with(&world, ["Restore leaf switch", "Cut power feed", "Zoom in"]));
    }

    #[test]
    fn a_service_offers_a_fault_or_a_repair_by_state() {
        let mut world = world(2, vec![], 30);
        assert_eq!(words(&world, Thing::Storage), ["Make read-only", "Zoom in", "Stalled volume"]);
        assert_eq!(words(&world, Thing::Accounting)[..3], ["Freeze database", "Kill daemon", "Zoom in"]);
        world.apply(Command::MakeStorageReadOnly).unwrap();
        world.apply(Command::FreezeDatabase).unwrap();
        world.apply(Command::CrashAccounting).unwrap();
        world.apply(Command::Inject(Fault::new(FaultKind::StorageStall))).unwrap();
        assert_eq!(words(&world, Thing::Storage), ["Make writable", "Zoom in", "Repair stalled volume"]);
        assert_eq!(words(&world, Thing::Accounting)[..3], ["Unfreeze database", "Restart daemon", "Zoom in"]);
    }

    #[test]
    fn the_leader_offers_no_transfer_and_a_broken_disk_offers_a_repair() {
        let mut world = world(2, vec![], 30);
        let leader = world.leader().unwrap().0.id();
        let other = ReplicaId((leader.0 + 1) % 5);
        assert_eq!(
            [leader, other].map(|id| words(&world, Thing::Replica(id)).remove(0)),
            ["Kill the leader", "Kill"]
        );
        let controller = "Make leader".to_owned();
        assert!(!words(&world, Thing::Replica(leader)).contains(&controller));
        assert!(words(&world, Thing::Replica(other)).contains(&controller));
        let mend = "Repair disk".to_owned();
        assert!(!words(&world, Thing::Replica(other)).contains(&mend));
        world.apply(Command::BreakDisk { replica: other, fault: DiskFault::Full }).unwrap();
        let now = words(&world, Thing::Replica(other));
        assert!(now.contains(&mend) && !now.contains(&"Full".to_owned()), "{now:?}");
    }
}
