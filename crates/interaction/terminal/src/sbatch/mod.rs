//! `sbatch`: submits a test job or a simulated training run.

mod resources;
mod terms;

use switchyard_actions::requests::VISITOR;
use switchyard_controls::intent::Intent;
use switchyard_fabric::Profile;
use switchyard_model::{SimDuration, slurm_time};
use switchyard_sim::{Command, ListedJob};

use super::context::Context;
use super::options::Options;
use super::{Complaint, Printed, refuse};

pub(super) const OPTIONS: &str = "-A --account=ACCOUNTS, -b --begin=TIME, -C --constraint=FEATURES, -c --cpus-per-task=COUNT, \
    -d --dependency=TYPE:JOB, -e --error=FILE, --exclusive, -G --gpus=[MODEL:]COUNT, --gpus-per-node=[MODEL:]COUNT, \
    --gpus-per-task=[MODEL:]COUNT, --gres=NAME[:MODEL][:COUNT], -J --job-name=NAME, --mem=SIZE, -N --nodes=COUNT, \
    -n --ntasks=COUNT, --nice=NUMBER, --ntasks-per-node=COUNT, -o --output=FILE, -p --partition=PARTITIONS, --parsable, \
    --profile=PROFILE, -q --qos=QOS, --reservation=RESERVATION, --segment=COUNT, --switches=COUNT[@TIME], -t --time=TIME, --wrap=COMMAND";
/// What every script accepts after its name.
pub(super) const SCRIPT_OPTIONS: &str = "--checkpoint=TIME, --duration=TIME, --profile=PROFILE";
pub(super) const PROFILES: &str = "data-parallel mixture-of-experts none tensor-parallel";

const FAILED: &str = "sbatch: error: Batch job submission failed";
const NO_SUCH_NODES: &str = "Requested node configuration is not available";
const DEFAULT_DURATION: SimDuration = SimDuration::from_secs(3_600);
const LIMITS: std::ops::RangeInclusive<SimDuration> =
    SimDuration::from_secs(1)..=SimDuration::from_secs(365 * 86_400);

pub(super) fn sbatch(context: &Context<'_>, words: &[&str]) -> Printed {
    let (world, options) = (context.world, Options::parse_leading("sbatch", OPTIONS, words)?);
    let mut job = ListedJob::default();
    terms::read(context, &options, &mut job)?;
    let is_training = read_program(context, &options, &mut job)?;
    context.controller(FAILED)?;
    resources::read(context, &options, &mut job)?;
    if !LIMITS.contains(&job.limit) {
        return refuse!("{FAILED}: Requested time limit is invalid (missing or exceeds some limit)");
    }
    if world.storage_is_read_only() {
        return refuse!("{FAILED}: I/O error writing script/environment to file");
    }
    // A test job keeps the plain command, so that the same line gives the same digest as in stored runs.
    let command = if !is_training && options.has_only(&["-N", "-t", "--wrap", "--parsable"]) {
        Command::Submit { nodes: job.nodes, runs: job.runs, limit: job.limit }
    } else {
        // From here on, `squeue --me` shows this job.
        let user = context.user.borrow().clone().filter(|user| context.has_user(user));
        job.user = user.unwrap_or_else(|| VISITOR.into());
        terms::check(context, &job)?;
        world
            .check_submit(&job)
            .map_err(|why| Complaint::new(format!("{FAILED}: {NO_SUCH_NODES}\n({why})")))?;
        context.user.replace(Some(job.user.clone()));
        Command::SubmitJob(Box::new(job))
    };
    context.send(Intent::Do(command));
    for (key, name) in [("-J", "--job-name"), ("-o", "--output"), ("-e", "--error")] {
        if options.has(key) {
            context.not_simulated(name);
        }
    }
    if world.jobs().last().is_some_and(|job| job.spec.submit > world.now()) {
        context.warn("(Lower job IDs are reserved for the simulated workload.)");
    }
    let prefix = if options.has("--parsable") { "" } else { "Submitted batch job " };
    Ok(format!("{prefix}{}\n", world.next_job_id()))
}

/// Sets the job's runtime, time limit and profile from what it runs. Returns whether that is a training script.
fn read_program(
    context: &Context<'_>,
    options: &Options<'_>,
    job: &mut ListedJob,
) -> Result<bool, Complaint> {
    let wrapped: Vec<&str> = options.value("--wrap").unwrap_or_default().split_whitespace().collect();
    let is_script = |word: &&str| matches!(word.rsplit_once('.'), Some((_, "sh" | "py")));
    let script = match (options.has("--wrap"), &*options.operands) {
        (true, []) => wrapped.iter().position(is_script).map(|place| &wrapped[place..]),
        (true, _) => return refuse!("sbatch: error: Script arguments not permitted with --wrap option"),
        (false, []) => {
            return refuse!(
                "sbatch: error: Batch script is empty!\nSpecify a script, as in \"sbatch --gpus=8 train.sh\", or use --wrap 'sleep 600'."
            );
        }
        (false, script) => Some(script),
    };
    let limit = options.parsed("-t", "time", slurm_time)?;
    let Some([name, arguments @ ..]) = script else {
        let secs = if let ["sleep", secs @ ..] = &*wrapped { options.number(&secs.join(" "))? } else { 1 };
        job.runs = SimDuration::from_secs(secs.clamp(1, 30 * 86_400) as u64);
        job.limit = limit.unwrap_or(job.runs + SimDuration::from_secs(60));
        set_profile(context, job, options.value("--profile"))?;
        return Ok(false);
    };
    let arguments = Options::parse(name, SCRIPT_OPTIONS, arguments).map_err(|Complaint(text, _)| {
        let problem = text.lines().next().unwrap_or_default();
        Complaint::new(format!(
            "{problem}\nOptions for sbatch go before the script's name. The script accepts {SCRIPT_OPTIONS}."
        ))
    })?;
    let positive = |key| match arguments.parsed(key, "time", slurm_time)? {
        Some(time) if !LIMITS.contains(&time) => {
            Err(arguments.invalid("time", arguments.value(key).unwrap_or(key)))
        }
        time => Ok(time),
    };
    let duration = positive("--duration")?;
    let partition = terms::partition(context, job);
    let default_limit = partition.default_time.or(partition.max_time.filter(|most| *most < DEFAULT_DURATION));
    job.limit = limit.or(duration).or(default_limit).unwrap_or(DEFAULT_DURATION);
    (job.runs, job.checkpoint) = (duration.unwrap_or(job.limit), positive("--checkpoint")?);
    let default_profile = context.world.fabric().map(|_| "data-parallel");
    set_profile(
        context,
        job,
        arguments.value("--profile").or(options.value("--profile")).or(default_profile),
    )?;
    Ok(true)
}

fn set_profile(context: &Context<'_>, job: &mut ListedJob, name: Option<&str>) -> Result<(), Complaint> {
    let Some(name) = name else { return Ok(()) };
    let profile: Profile =
        name.parse().map_err(|why| Complaint::new(format!("sbatch: error: Invalid --profile: {why}")))?;
    if context.world.fabric().is_some() {
        job.profile = Some(profile.to_string().into());
    } else {
        context.warn("(This cluster has no hardware model, so the profile has no effect.)");
    }
    Ok(())
}
