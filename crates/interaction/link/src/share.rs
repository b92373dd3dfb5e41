//! The Share dialog's description of a link, and its report. Neither names a trace or its users, accounts or
//! nodes.

use switchyard_actions::fragment::Spelling;
use switchyard_actions::words::{clock_millis, counted, day, percent, span, unit};
use switchyard_sim::{Command, World};

use super::{Base, Origin};

/// The maximum number of interventions listed in a report. The link still has all of them.
const MOST_LISTED: usize = 50;

impl Origin {
    /// Tells the sender what the link contains.
    pub fn about(&self) -> &'static str {
        match &self.base {
            Base::Plan(planned) if planned.plan.hardware().is_some_and(|hardware| !hardware.is_preset()) => {
                "The link contains your entire hardware file and all your changes. For other files, it only has checksums."
            }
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
            _ => {
                "Your files stay private. The link contains their checksums and your changes, but none of the names \
                 in them. The recipient needs the same files."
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
    // Without an origin, the files are gone, and their names can't be told from other text.
    let positions = origin.map(|origin| &origin.positions);
    let listed: Vec<_> =
        done.iter().take(MOST_LISTED).filter_map(|act| Some(positions?.hide_in(act))).collect();
    let policy =
        positions.map_or("not shared".to_owned(), |positions| positions.hide_policy(&world.policy().name));
    let when = |at| format!("day {}, {}", day(at), clock_millis(at));
    let mut lines = vec![
        format!(
            "Switchyard {}: {name}, {}, seed {}",
            switchyard_engine::VERSION,
            counted(world.fleet().nodes().len() as u64, "node"),
            world.seed()
        ),
        format!("Time: {}", when(world.now())),
        format!("Policy: {policy}"),
        format!("Jobs: {} pending, {} running, {} finished", counts.pending, counts.running, counts.finished),
        format!(
            "Utilization: {} of {}",
            percent(world.busy_units().into(), world.units().into()),
            counted(world.units().into(), unit(world.fleet()))
        ),
        format!("Mean wait per start: {}", world.mean_wait_per_start().map_or("none yet".to_owned(), span)),
        format!("Invariant violations: {}", world.violations().len()),
        format!("Interventions: {}", done.len()),
    ];
    let has_public_names = origin.is_some_and(|origin| !origin.has_own_files());
    let spelling = Spelling::Names(has_public_names.then_some(world.fleet()));
    let describe = |command: &Command| match command {
        Command::SetScript(_) => "set_script".to_owned(),
        _ => spelling.write(command),
    };
    lines.extend(listed.iter().map(|act| format!("  {}  {}", when(act.at), describe(&act.command))));
    lines.extend((done.len() > MOST_LISTED).then(|| format!("  and {} more", done.len() - MOST_LISTED)));
    lines.push(format!("Digest: {}", world.digest()));
    lines.join("\n")
}
