//! Carries out the intents that concern world, playback, selection and camera.

use bevy::prelude::*;
use switchyard_actions::baseline::act_name;
use switchyard_actions::intent::{ImportIntent, Intent, JobIntent};
use switchyard_actions::intent_error::IntentError;
use switchyard_actions::resolve::{Action, IntentContext, known, resolve};
use switchyard_actions::scenes::{Response, Scene};
use switchyard_actions::selection;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::clock;
use switchyard_actions::your_job::REACTION;
use switchyard_model::{SimDuration, SimTime};
use switchyard_sim::{Command, Intervention, World as SimWorld};
use switchyard_view::embed::Controls;

use super::new_run::{self, Start};
use super::playback::run_to;
use super::{DriverMessage, Notice, Simulation};
use crate::navigation::link::Opener;
use crate::navigation::modes::Lesson;
use crate::output::camera::LookAt;
use crate::output::panels::{Page, PageMessage};
use crate::output::scene::Selected;
use crate::platform::browser::Browser;

/// Carries out this frame's intents, in their order.
pub(super) fn decide(
    mut intents: MessageReader<DriverMessage>,
    mut simulation: ResMut<Simulation>,
    mut selected: ResMut<Selected>,
    mut look: MessageWriter<LookAt>,
    mut notices: MessageWriter<Notice>,
    (lesson, browser): (Res<State<Lesson>>, Res<Browser>),
    mut opener: NonSendMut<Opener>,
    (page, mut page_messages): (Res<Page>, MessageWriter<PageMessage>),
) {
    simulation.playback.searching_since = None;
    let mut open_node = page.0.open_node;
    for DriverMessage(intent) in intents.read() {
        if *intent == Intent::SameStartAgain && opener.restart_figure() {
            continue;
        }
        // A lab decides how far its run goes.
        let intent = match *intent {
            Intent::GoTo { secs } if lesson.is_active() => &Intent::Seek { secs },
            // Waiting for a write would run past a lab's step, or into the later actions of a run that was rewound.
            Intent::PartitionDuringWrite
                if lesson.is_active()
                    || simulation.timeline.history().world().interventions().len()
                        > simulation.world().interventions().len() =>
            {
                &Intent::PartitionNetwork
            }
            _ => intent,
        };
        if *intent == Intent::Undo && lesson.is_active() {
            notices.write(Notice("Undo isn't available in a lab. Use Back or Restart instead.".to_owned()));
            continue;
        }
        if let Response::Handled(notice) = simulation.offer_to_scene(intent, &mut selected) {
            notices.write_batch(notice.map(Notice));
            continue;
        }
        if let Some(link) = Scene::ALL.iter().find_map(|scene| (scene.definition().link_for)(intent)) {
            notices.write_batch(opener.open(&link).err().map(|refusal| Notice(refusal.message)));
            continue;
        }
        match intent {
            // These belong to a scene that isn't open.
            Intent::Raft(_) | Intent::JobTable(_) => continue,
            Intent::OpenNode(node) => open_node = *node,
            // A click opens a node instead of selecting it, but it is still the one that the visitor means.
            Intent::KillNode | Intent::KillServingNode | Intent::KillOrRestartSelected
                if selected.0.is_empty() =>
            {
                selected.0.extend(open_node.map(Thing::Node));
            }
            _ => {}
        }
        if let Err(error) =
            carry_out(intent, &browser, &mut simulation, &mut selected, &mut look, &mut notices)
        {
            notices.write(Notice(error.to_string()));
        } else if moves_camera(intent, open_node.is_some())
            && !lesson.is_active()
            && page.0.controls != Controls::None
        {
            page_messages.write(PageMessage::NodeOpened(None));
            look.write(LookAt::Home);
            // A job or a part would keep the network in view instead.
            let closed = open_node.take().map(Thing::Node);
            selected
                .0
                .retain(|thing| !matches!(thing, Thing::Job(_) | Thing::Part(_)) && Some(*thing) != closed);
        }
    }
}

/// Whether the action's subject may be out of view. A killed object is already visible, but an open node hides the rest of its job.
const fn moves_camera(intent: &Intent, is_in_node: bool) -> bool {
    match intent {
        Intent::KillNode
        | Intent::KillServingNode
        | Intent::KillLeader
        | Intent::PartitionNetwork
        | Intent::PartitionDuringWrite
        | Intent::Heal
        | Intent::RepairAll
        | Intent::ToggleFailure(_)
        | Intent::YourJob(_)
        | Intent::ToggleBackfill => true,
        Intent::Kill(Thing::Node(_)) | Intent::KillOrRestartSelected => is_in_node,
        _ => false,
    }
}

fn carry_out(
    intent: &Intent,
    browser: &Browser,
    simulation: &mut Simulation,
    selected: &mut ResMut<Selected>,
    look: &mut MessageWriter<LookAt>,
    notices: &mut MessageWriter<Notice>,
) -> Result<(), IntentError> {
    if let Some(next) = new_run::requested(intent, simulation)? {
        new_run::replace(simulation, next, selected);
        if matches!(intent, Intent::Llama3Cluster | Intent::InferenceExample) {
            // At this speed, one of Llama 3's nodes fails about every 20 seconds, and a morning takes half a minute.
            simulation.playback.set_speed(600.0);
            look.write(LookAt::Home);
        }
        return Ok(());
    }
    // A user's seek or pause cancels the host's seek.
    if matches!(intent, Intent::PlayPause | Intent::Seek { .. } | Intent::RunTo(_) | Intent::GoLive) {
        simulation.playback.goal = None;
    }
    let world = simulation.world();
    match intent {
        Intent::Select(thing) => selected.0 = selection::only(world, *thing)?,
        Intent::SelectAlso(thing) => selected.0 = selection::toggled(world, &selected.0, *thing)?,
        Intent::Frame => {
            look.write(LookAt::Thing(selection::visible(world, selection::last(&selected.0)?)?));
        }
        Intent::ShowPod(pod) => drop(look.write(LookAt::Pod(*pod))),
        Intent::ShowNextDown => {
            if let Some(node) = selection::next_down(world, selected.thing()) {
                selected.0 = vec![node];
                look.write(LookAt::Thing(node));
            }
        }
        Intent::Show(thing) => drop(look.write(LookAt::Thing(selection::visible(world, *thing)?))),
        Intent::OpenNode(Some(node)) => {
            known(world, Thing::Node(*node))?;
            // The first look is at the whole node, unless the visitor came for one of its jobs or parts.
            let is_on_node = |job| {
                world
                    .cluster_state()
                    .job(job)
                    .is_some_and(|record| record.placement.nodes().any(|own| own == *node))
            };
            selected.0.retain(|thing| match *thing {
                Thing::Job(job) => is_on_node(job),
                Thing::Part(_) => thing.node() == Some(*node),
                _ => false,
            });
        }
        // The page closes the node, and the selection stays.
        Intent::OpenNode(None) => {}
        Intent::Home => {
            selected.0.retain(|thing| !matches!(thing, Thing::Part(_)));
            look.write(LookAt::Home);
        }
        Intent::ColourBy(by) => simulation.scene_builder.color_by(*by),
        Intent::SetPrice(price) => {
            simulation.timeline.set_price(*price);
            simulation.source.scenario = simulation.source.scenario.clone().with_price(*price);
        }
        Intent::ReplayOutage => simulation.replay_outage()?,
        Intent::SwapBaseline => simulation.swap_baseline()?,
        // The run is still catching up after a change to its settings.
        Intent::Undo if simulation.timeline.upcoming().next().is_some() => {
            simulation.timeline.drop_last_upcoming();
            notices.write(Notice("Your last action was undone.".to_owned()));
        }
        Intent::Undo => {
            if !simulation.undo() {
                return Err(IntentError::NothingToUndo);
            }
            simulation.playback.resume_normally();
            let now = clock(simulation.world().now());
            notices.write(Notice(format!("Your last action was undone. The run went back to {now}.")));
        }
        Intent::CloseImport => simulation.imports.close(),
        Intent::RunImported { .. } if !simulation.imports.import.is_on_offer() => {
            return Err(IntentError::NothingImported);
        }
        Intent::RunImported { fleet } | Intent::Import(ImportIntent::Run(fleet)) => {
            let start = Start::Files { to_end: false, skips_ahead: matches!(intent, Intent::Import(_)) };
            new_run::imported(simulation, *fleet, start, selected)?;
        }
        Intent::Import(ImportIntent::ToEnd(fleet)) => {
            new_run::imported(
                simulation,
                *fleet,
                Start::Files { to_end: true, skips_ahead: false },
                selected,
            )?;
        }
        Intent::GoTo { secs } => {
            simulation.go_to(SimTime::ZERO + SimDuration::from_secs_f64(*secs).unwrap_or_default());
        }
        Intent::GoToBusiest => simulation.go_to_busiest(),
        Intent::Import(intent) => simulation.imports.apply(browser, intent),
        _ => {
            let (playing, speed) = (simulation.playback.playing, simulation.playback.speed);
            let action = resolve(intent, &IntentContext { world, selection: &selected.0, playing, speed })?;
            debug_assert!(action.is_some(), "{intent:?} was routed to the driver, which doesn't handle it");
            if let Some(action) = action {
                act(simulation, action, notices);
            }
            if matches!(intent, Intent::YourJob(change) if *change != JobIntent::Follow) {
                // The scheduler's answer shows at once, even while the run is paused.
                simulation.timeline.run_until(simulation.world().now() + REACTION, u64::MAX, 0.0);
            }
            if matches!(intent, Intent::ToggleFailure(_)) {
                simulation.pace_failure();
            }
            let may_elect = matches!(
                intent,
                Intent::KillLeader
                    | Intent::Kill(_)
                    | Intent::KillOrRestartSelected
                    | Intent::Partition(_)
                    | Intent::CutSelected
                    | Intent::PartitionNetwork
                    | Intent::PartitionDuringWrite
                    | Intent::Heal
                    | Intent::RepairAll
                    | Intent::Restart(Thing::Replica(_))
            );
            let is_slowed = may_elect && simulation.slow_down();
            let is_main_action = matches!(
                intent,
                Intent::KillNode
                    | Intent::KillServingNode
                    | Intent::PartitionNetwork
                    | Intent::PartitionDuringWrite
            );
            if !is_slowed && is_main_action {
                simulation.playback.pace_the_lease(simulation.timeline.world());
            }
        }
    }
    Ok(())
}

fn act(simulation: &mut Simulation, action: Action, notices: &mut MessageWriter<Notice>) {
    match action {
        // An action belongs to the visitor's moment, and not to whichever one the rerun is passing.
        Action::Apply(commands) | Action::ApplyAt(_, commands)
            if let Some(at) = simulation.catches_up_to
                && simulation.playback.goal == Some(at)
                && simulation.timeline.is_live() =>
        {
            let earlier = simulation.timeline.upcoming().filter(|one| one.at <= at).cloned();
            simulation.timeline.repeat(
                earlier.chain(commands.into_iter().map(|command| Intervention { at, command })).collect(),
            );
            notices.write(Notice(format!("That takes effect when the simulation is back at {}.", clock(at))));
        }
        Action::Apply(commands) => {
            simulation.playback.paced_wait = None;
            for command in commands {
                let name = branch_name(simulation.world(), &command);
                if let Err(refusal) = simulation.timeline.apply(command, &name) {
                    notices.write(Notice(refusal.to_string()));
                }
            }
        }
        Action::ApplyAt(at, commands) => {
            simulation.timeline.run_until(at, u64::MAX, simulation.playback.pace);
            act(simulation, Action::Apply(commands), notices);
        }
        Action::Seek(at) => {
            simulation.timeline.seek(at);
            (simulation.playback.ended, simulation.playback.seek) = (false, None);
        }
        Action::GoLive => simulation.timeline.go_live(),
        Action::SwitchBranch(branch) => simulation.timeline.switch_to(branch),
        Action::SetPlaying(playing) => simulation.playback.playing = playing,
        Action::SetSpeed(speed) => simulation.playback.set_speed(speed),
        Action::BoundHistory(mb) => simulation.timeline.set_bound(mb),
        Action::RunTo(moment) => {
            if let Some(why) = run_to(simulation, moment) {
                notices.write(Notice(why));
            }
        }
    }
}

/// The name of a timeline branch that starts with this command.
pub(super) fn branch_name(world: &SimWorld, command: &Command) -> String {
    let [name, _] = act_name(world.fleet(), &[Intervention { at: world.now(), command: command.clone() }]);
    name
}
