//! Carries out the commands that change the run or replace it.

use bevy::prelude::*;
use switchyard_actions::baseline::act_name;
use switchyard_actions::intent_error::IntentError;
use switchyard_actions::resolve::{Act, Action, IntentContext, Pacing};
use switchyard_actions::thing::Thing;
use switchyard_actions::words::clock;
use switchyard_controls::intent::ImportIntent;
use switchyard_controls::location::Navigate;
use switchyard_controls::page_command::RunCommand;
use switchyard_link::LEASES;
use switchyard_model::SimDuration;
use switchyard_sim::{Command, Intervention, World as SimWorld};
use switchyard_view::embed::Controls;
use switchyard_view::node_timeout;

use super::new_run::{self, Start};
use super::{LastRestart, Simulation};
use crate::platform::browser::Browser;
use crate::state::link::Opener;
use crate::state::messages::{BaselineMessage, Notice, TimeJump};
use crate::state::page::{Navigator, Page};

pub(crate) fn change_run(world: &mut World, command: RunCommand) {
    let notice = apply(world, command).unwrap_or_else(|error| Some(error.to_string()));
    world.write_message_batch(notice.map(Notice));
}

/// Returns a sentence for the visitor, if the result needs one.
#[deny(clippy::wildcard_enum_match_arm)]
fn apply(world: &mut World, command: RunCommand) -> Result<Option<String>, IntentError> {
    let browser = world.resource::<Browser>().clone();
    let simulation = world.resource_mut::<Simulation>().into_inner();
    match command {
        RunCommand::Act(act) => return apply_act(world, &act),
        RunCommand::Undo => {
            let notice = simulation.undo_last_action()?;
            world.write_message(TimeJump::Undo);
            return Ok(Some(notice));
        }
        RunCommand::UndoRestart => {
            let request = world.resource_mut::<LastRestart>().undo().ok_or(IntentError::NothingToUndo)?;
            world.non_send_mut::<Opener>().start(request);
        }
        RunCommand::SwapBaseline => {
            simulation.swap_baseline()?;
            world.write_message(TimeJump::SwapBaseline);
            world.write_message(BaselineMessage::Swapped);
        }
        RunCommand::ReplayOutage => simulation.replay_outage()?,
        RunCommand::SetPrice(price) => {
            simulation.timeline.set_price(price);
            simulation.source.scenario.price = price;
        }
        RunCommand::Restart => return restart(world),
        RunCommand::Start(run) => {
            simulation.replace(new_run::requested(&run, simulation)?);
        }
        RunCommand::EditSetting { key, value } => {
            simulation.replace(new_run::with_setting(simulation, &key, &value)?);
        }
        RunCommand::SetNodeTimeout { secs } => {
            let (mut source, old) = (simulation.source.clone(), simulation.world().timing().lease());
            let new = SimDuration::from_secs(secs.clamp(*LEASES.start(), *LEASES.end()));
            source.scenario.timing.lease_micros = new.as_micros();
            simulation.replace(new_run::rerun(simulation, source)?);
            return Ok((new != old).then(|| node_timeout::trade_off(old, new).to_owned()));
        }
        // Its scene isn't open, or that would have carried it out.
        RunCommand::Scene(command) => {
            let refusal = command.link().and_then(|link| world.non_send_mut::<Opener>().open(&link).err());
            return Ok(refusal.map(|refusal| refusal.message));
        }
        RunCommand::RunImported(_) if !simulation.imports.import.is_on_offer() => {
            return Err(IntentError::NothingImported);
        }
        RunCommand::RunImported(fleet) => {
            new_run::imported(simulation, fleet, Start::Files { to_end: false, skips_ahead: false })?;
        }
        RunCommand::Import(ImportIntent::Run(fleet)) => {
            new_run::imported(simulation, fleet, Start::Files { to_end: false, skips_ahead: true })?;
        }
        RunCommand::Import(ImportIntent::ToEnd(fleet)) => {
            new_run::imported(simulation, fleet, Start::Files { to_end: true, skips_ahead: false })?;
        }
        RunCommand::Import(intent) => simulation.imports.apply(&browser, &intent),
        RunCommand::CloseImport => simulation.imports.close(),
    }
    Ok(None)
}

fn restart(world: &mut World) -> Result<Option<String>, IntentError> {
    let drops_actions =
        world.resource_scope(|world, mut last: Mut<LastRestart>| last.remember(world.resource()));
    if !world.non_send_mut::<Opener>().restart_figure() {
        let simulation = world.resource_mut::<Simulation>().into_inner();
        simulation.replace(new_run::restart(simulation)?);
    }
    Ok(drops_actions.then(|| "The run has restarted without your changes.".to_owned()))
}

fn apply_act(world: &mut World, act: &Act) -> Result<Option<String>, IntentError> {
    let page = world.resource::<Page>();
    let (open_node, may_move_camera) =
        (page.open_node(), !page.is_in_lesson() && page.options.controls != Controls::None);
    // A click opens a node instead of selecting it, but it is still the one that the visitor means.
    if matches!(act, Act::Inject { .. } | Act::KillOrRestartSelected) && page.selection().is_empty() {
        world.navigate(Navigate::Preselect(open_node.map(Thing::Node)));
    }
    let selection = world.resource::<Page>().selection();
    let context = IntentContext { world: world.resource::<Simulation>().world(), selection };
    let action = act.resolve(&context)?;
    // A lesson goes on to explain its selection.
    let ends_selection = !world.resource::<Page>().is_in_lesson() && act.is_on_selection(&context);
    let mut simulation = world.resource_mut::<Simulation>();
    simulation.leave_excerpt();
    let notice = simulation.apply_action(action);
    simulation.pace(act.pacing());
    if ends_selection {
        world.navigate(Navigate::Preselect(None));
    }
    if may_move_camera && act.needs_overview(open_node.is_some()) {
        world.navigate(Navigate::RevealAction);
    }
    Ok(notice)
}

impl Simulation {
    fn apply_action(&mut self, action: Action) -> Option<String> {
        let (wait_until, commands) = match action {
            Action::Apply(commands) => (None, commands),
            Action::ApplyAt(at, commands) => (Some(at), commands),
        };
        // An action belongs to the visitor's moment, and not to whichever one the rerun is passing.
        if let Some(at) = self.catches_up_to.filter(|_| self.is_catching_up() && self.timeline.is_live()) {
            let earlier = self.timeline.upcoming().filter(|one| one.at <= at).cloned();
            let added = commands.into_iter().map(|command| Intervention { at, command });
            self.timeline.repeat(earlier.chain(added).collect());
            return Some(format!("That takes effect when the simulation is back at {}.", clock(at)));
        }
        if let Some(at) = wait_until {
            self.timeline.run_until(at, u64::MAX, self.playback.pace());
        }
        self.playback.pace_wait(None);
        let mut refusal = None;
        for command in commands {
            let name = branch_name(self.world(), &command);
            refusal = self.timeline.apply(command, &name).err().or(refusal);
        }
        refusal.map(|refusal| refusal.to_string())
    }

    fn pace(&mut self, pacing: Pacing) {
        match pacing {
            Pacing::Unchanged => {}
            Pacing::Skip(time) => _ = self.timeline.run_until(self.world().now() + time, u64::MAX, 0.0),
            Pacing::Election => _ = self.slow_down(),
            Pacing::ElectionOrLease if self.slow_down() => {}
            Pacing::Lease | Pacing::ElectionOrLease => self.playback.pace_the_lease(self.timeline.world()),
            Pacing::Failure => self.pace_failure(),
        }
    }

    fn undo_last_action(&mut self) -> Result<String, IntentError> {
        // The run is still catching up after a change to its settings.
        if self.timeline.upcoming().next().is_some() {
            self.timeline.drop_last_upcoming();
            return Ok("Your last action was undone.".to_owned());
        }
        if !self.undo() {
            return Err(IntentError::NothingToUndo);
        }
        self.playback.resume_normally();
        Ok(format!("Your last action was undone. The run went back to {}.", clock(self.world().now())))
    }
}

/// The name of a timeline branch that starts with this command.
pub(super) fn branch_name(world: &SimWorld, command: &Command) -> String {
    let [name, _] = act_name(world.fleet(), &[Intervention { at: world.now(), command: command.clone() }]);
    name
}
