//! The quotas scene: can a team get back the GPUs that it lent, and what does that cost the borrowers?

mod chart;
mod loans;
mod words;

use std::sync::Arc;

use switchyard_actions::words::counted;
use switchyard_controls::intent::{Intent, JobIntent};
use switchyard_controls::switch::SwitchView;
use switchyard_sim::{Command, World};

use self::loans::Loans;
use super::cluster::Cluster;
use super::own_caption::unless_upstaged;
use super::{Button, Choice, Run, SceneControl, SceneModel, SceneView, Strip};
use crate::captions::Caption;
use crate::situation::Situation;

/// The teams that lend and borrow the most when the scene opens. The controls stay with them, so that they keep their meaning.
const LENDER: &str = "language";
const BORROWER: &str = "climate";
/// The step size of the quota control, in GPUs.
const QUOTA_STEP: u32 = 16;

#[derive(Debug)]
struct Quotas;

pub(super) fn model() -> impl SceneModel {
    Quotas
}

impl SceneModel for Quotas {
    fn view(&self, run: Run<'_>, now: &Situation, story: Option<&Caption>) -> SceneView {
        let world = run.world();
        // Other schedulers ignore the quotas.
        if world.policy().discipline.queue_kind().is_none() || world.queues().teams.is_empty() {
            return Cluster.view(run, now, story);
        }
        let switch = SwitchView::of(world);
        let mut view = SceneView {
            name: run.heading(),
            about: words::ABOUT.to_owned(),
            hides_scheduler: true,
            ..SceneView::default()
        };
        if let Some(loans) = Loans::of(world, run.colors.accounts()) {
            view.caption = unless_upstaged(words::caption(&loans, switch.on), world, now, story, |command| {
                matches!(
                    command,
                    Command::SetReclaim(_)
                        | Command::SetQueues(_)
                        | Command::SubmitJob(_)
                        | Command::Order(_)
                )
            });
            view.lead = Some(words::lead(&loans));
            let chart = Arc::new(chart::TeamChart(loans.teams));
            view.strip = Some(Strip { chart, height: 156.0, period: None, steppers: Vec::new() });
        }
        view.controls.push(SceneControl::Switch { switch, is_main: true });
        view.controls.extend(quota(world).map(SceneControl::Stepper));
        view.controls.push(SceneControl::Button(Button {
            about: "Submit a job for the Language team, and follow it through the queue",
            intent: Intent::YourJob(JobIntent::AddFor(LENDER.into())),
            ..Button::ADD_JOB
        }));
        view
    }
}

/// Moves quota between two teams, so that the quotas still add up to the cluster.
fn quota(world: &World) -> Option<Choice> {
    let queues = world.asked_queues();
    let index = |name| queues.teams.iter().position(|team| team.name == name);
    let (lender, borrower) = (index(LENDER)?, index(BORROWER)?);
    let current = queues.teams[lender].quota;
    let both = current.checked_add(queues.teams[borrower].quota).filter(|both| *both <= world.units())?;
    let values = (1..both / QUOTA_STEP).map(|step| step * QUOTA_STEP).collect();
    let about = "The GPUs that the Language team owns. Raising its quota lowers the Climate team's by the same amount.";
    Some(Choice::new("Language's quota", about, values, current, &|quota| {
        let mut changed = Arc::clone(&queues);
        let teams = &mut Arc::make_mut(&mut changed).teams;
        (teams[lender].quota, teams[borrower].quota) = (quota, both - quota);
        (counted(quota.into(), "GPU"), Intent::Do(Command::SetQueues(changed)))
    }))
}
