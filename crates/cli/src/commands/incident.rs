//! `switchyard incident`: list, show, run, score and check.

use switchyard_incident::{Answer, Component, Incident, baselines};
use switchyard_model::RunDigest;

use crate::args_incident::{
    Answerer, Config, IncidentArgs, IncidentCommand, RunArgs, ScoreArgs, SetArgs, ShowArgs,
};
use crate::exit::Exit;
use crate::failure::Failure;
use crate::incident::console::Console;
use crate::incident::{self, Task, answers, evidence, program, walk};
use crate::show::{self, incident_page, incident_scores};
use crate::{output, paths};

pub(crate) fn run(args: &IncidentArgs) -> Result<Exit, Failure> {
    let page = match &args.command {
        IncidentCommand::List(args) => incident_page::list(&incident::catalogue(&args.folder)?, args.json),
        IncidentCommand::Show(args) => show_one(args)?,
        IncidentCommand::Run(args) => benchmark(args)?,
        IncidentCommand::Score(args) => score(args)?,
        IncidentCommand::Check(args) => return check(args),
    };
    show::result(&page)?;
    Ok(Exit::Ok)
}

fn show_one(args: &ShowArgs) -> Result<String, Failure> {
    let case = incident::named(&incident::catalogue(&args.folder)?, &args.incident, args.seed)?;
    let world = incident::run_to(case.world(), args.until.unwrap_or(case.reported_at()))?;
    Ok(incident_page::case(&case, &world, args))
}

fn benchmark(args: &RunArgs) -> Result<String, Failure> {
    if args.abstain_below.is_some() && args.config != Config::E {
        return Err(Failure::Question("--abstain-below requires --config E".to_owned()));
    }
    if args.output.as_ref().is_some_and(|path| path.as_os_str() == "-") {
        return Err(Failure::OnlyFiles { option: "--output" });
    }
    paths::check(&[], &[("--output", args.output.as_deref())])?;
    let catalogue = incident::catalogue(&args.set.folder)?;
    let incidents = incident::chosen(&catalogue, &args.set)?;
    let tasks = incident::tasks(&incidents, args.set.seeds);
    let given = tasks.iter().map(|task| answer(args, &incidents, *task)).collect::<Result<Vec<_>, _>>()?;
    if let Some(path) = &args.output {
        output::replace(path, answers::write(&tasks, &given))?;
    }
    Ok(incident_scores::page(&incidents, Some((&tasks, &given)), args.json))
}

fn answer(args: &RunArgs, incidents: &[&Incident], task: Task<'_>) -> Result<Option<Answer>, Failure> {
    let blind = |always, component| {
        let row = baselines(incidents).into_iter().find(|row| row.always == always);
        Ok(row.map(|row| Answer::new(component, row.confidence)))
    };
    let reported = || {
        let case = incident::case_of(task)?;
        incident::run_to(case.world(), case.reported_at()).map(|world| (case, world))
    };
    match args.answerer {
        Some(Answerer::Always(component)) => blind(Some(component), component),
        Some(Answerer::Uniform) => {
            let (mut drawn, all) = (RunDigest(task.1), Component::all());
            drawn.absorb(task.0.task().as_bytes());
            blind(None, all[(drawn.0 % all.len() as u64) as usize])
        }
        Some(Answerer::Walk) => Ok(Some(walk::answer(&mut Console::new(reported()?.1), task.0.reported))),
        None => reported().and_then(|(case, world)| program::answer(args, &case, &world)),
    }
}

fn score(args: &ScoreArgs) -> Result<String, Failure> {
    let catalogue = incident::catalogue(&args.set.folder)?;
    let incidents = incident::chosen(&catalogue, &args.set)?;
    let tasks = incident::tasks(&incidents, args.set.seeds);
    let given = args.answers.as_ref().map(|path| answers::read(path, &catalogue, &tasks)).transpose()?;
    Ok(incident_scores::page(&incidents, given.as_ref().map(|given| (&*tasks, &**given)), args.json))
}

fn check(args: &SetArgs) -> Result<Exit, Failure> {
    let (catalogue, mut exit) = (incident::catalogue(&args.folder)?, Exit::Ok);
    for incident in incident::chosen(&catalogue, args)? {
        let mut line = format!(
            "{}: passed with {}",
            incident.id,
            switchyard_experiment::text::counted(args.seeds, "seed")
        );
        for seed in 0..args.seeds {
            let problems =
                evidence::problems(&incident::case_of((incident, seed))?).map_err(Failure::Incident)?;
            if !problems.is_empty() {
                (line, exit) =
                    (format!("{}, seed {seed}:\n  {}", incident.id, problems.join("\n  ")), Exit::Unmet);
                break;
            }
        }
        show::result(&line)?;
    }
    Ok(exit)
}
