//! The Share dialog's description of a link, and its report. Neither names a trace or its users, accounts or
//! nodes.

use switchyard_actions::words::{clock_millis, counted, day, percent, span, unit};
use switchyard_sim::World;

use super::values::text_of;
use super::{Base, Machines, Origin};

/// The maximum number of interventions listed in a report. The link still has all of them.
const MOST_LISTED: usize = 50;

impl Origin {
    /// Tells the sender what the link contains.
    pub fn about(&self) -> &'static str {
        match &self.base {
            Base::Yard(_) | Base::Scene | Base::Plan(_) | Base::Trace(..)
                if !self.base.needs_files() || self.is_sample() =>
            {
                "The link opens this run as it was when you pressed Share, including all your changes."
            }
            Base::Lab(_) => {
                "The link opens this lab at your current step, including your answers and changes."
            }
            Base::Incident(_) => {
                "The link opens this incident from the start. It reveals neither the solution nor your answer."
            }
            Base::LabFile(_) => {
                "The link contains your entire lab file, including its jobs, and your answers and changes."
            }
            Base::Scenario(_) => "The link contains your entire scenario file and all your changes.",
            Base::Plan(planned) if !planned.plan.teams().is_empty() => {
                "Your files stay private. The link contains only their checksums, the names and quotas of your teams, \
                 and your changes, including any drain reasons you typed. The recipient needs the same files."
            }
            Base::Trace(_, Machines::Derived | Machines::Guessed | Machines::Sized(_) | Machines::Yard)
                if self.queues.is_none() =>
            {
                "Your trace stays private. The link contains only its checksum and your changes, including any drain \
                 reasons you typed. It has no file names, users or accounts. The recipient needs the same file."
            }
            Base::Trace(_, Machines::Snapshot) => {
                "Your snapshot stays private. The link contains only its checksum and your changes, including the \
                 names of the jobs and nodes in them. The recipient needs the same files."
            }
            _ => {
                "Your job and cluster files stay private. The link contains only their checksums and your changes, \
                 including any drain reasons you typed. It has no file names, users or accounts. The recipient needs \
                 the same files."
            }
        }
    }
}

/// The run at the moment that is shown, as text for an email or a bug report.
pub fn report(origin: Option<&Origin>, world: &World) -> String {
    let scene = origin.and_then(|origin| origin.scene.as_ref());
    let name = match origin.map(|origin| &origin.base) {
        Some(Base::Scene) => scene.map_or("scene", |scene| scene.id.title()).to_owned(),
        Some(Base::Yard(_)) => "built-in cluster".to_owned(),
        Some(Base::Plan(planned)) => format!(
            "new cluster ({})",
            planned.plan.hardware().map_or("no hardware model", |hardware| &hardware.title)
        ),
        Some(Base::Lab(name)) => format!("lab {name}"),
        Some(Base::Incident(ticket)) => format!("incident {ticket}"),
        Some(Base::LabFile(lab)) => format!("lab {}", lab.title),
        Some(Base::Scenario(scenario)) => format!("scenario {}", scenario.name),
        Some(Base::Trace(..)) | None => "a private trace".to_owned(),
    };
    let (counts, done) = (world.counts(), world.interventions());
    let when = |at| format!("day {}, {}", day(at), clock_millis(at));
    let mut lines = vec![
        format!(
            "Switchyard {}: {name}, {}, seed {}",
            switchyard_engine::VERSION,
            counted(world.fleet().nodes().len() as u64, "node"),
            world.seed()
        ),
        format!("Time: {}", when(world.now())),
        format!("Policy: {}", world.policy().name),
        format!("Jobs: {} pending, {} running, {} finished", counts.pending, counts.running, counts.finished),
        format!(
            "Utilization: {} of {}",
            percent(world.busy_units().into(), world.units().into()),
            counted(world.units().into(), unit(world.fleet()))
        ),
        format!("Mean wait: {}", world.mean_wait().map_or("none yet".to_owned(), span)),
        format!("Invariant violations: {}", world.violations().len()),
        format!("Interventions: {}", done.len()),
    ];
    lines.extend(
        done.iter().take(MOST_LISTED).map(|act| format!("  {}  {}", when(act.at), text_of(&act.command))),
    );
    lines.extend((done.len() > MOST_LISTED).then(|| format!("  and {} more", done.len() - MOST_LISTED)));
    lines.push(format!("Digest: {}", world.digest()));
    lines.join("\n")
}
