//! The form that submits a job.

use std::sync::Arc;

use switchyard_actions::requests::{VISITOR, spread_gpus};
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{counted, span};
use switchyard_actions::your_job::{self, JobSize};
use switchyard_controls::intent::Intent;
use switchyard_model::{Destination, JobConstraints, JobId, Profile, SimDuration};
use switchyard_sim::{Command, ListedJob, Order, World};

use super::{Request, parse_count, parse_length, slurm_text};

/// What a job's size is counted in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SizeUnit {
    Gpus,
    Nodes,
}

/// A job profile that the form offers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProfileChoice {
    pub profile: Profile,
    pub label: &'static str,
    pub about: &'static str,
}

const PROFILES: [ProfileChoice; 4] = [
    ProfileChoice {
        profile: Profile::DATA_PARALLEL,
        label: "Data parallel",
        about: "Each GPU has a copy of the model, and they average their results once per step.",
    },
    ProfileChoice {
        profile: Profile::TENSOR_PARALLEL,
        label: "Tensor parallel",
        about: "Each layer of the model is split across a group of GPUs, which need NVLink between them.",
    },
    ProfileChoice {
        profile: Profile::MIXTURE_OF_EXPERTS,
        label: "Mixture of experts",
        about: "Every GPU sends data to every other one many times per step, so placement matters most.",
    },
    ProfileChoice {
        profile: Profile::NONE,
        label: "No communication",
        about: "The GPUs work independently, so placement doesn't affect the job's speed.",
    },
];

/// What the visitor has entered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct JobDraft {
    pub size: String,
    pub unit: SizeUnit,
    pub duration: String,
    pub profile: Profile,
    pub reservation: Option<Arc<str>>,
}

/// What is wrong with each field.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct JobProblems {
    pub size: Option<String>,
    pub duration: Option<String>,
}

/// What a job can ask for in the default partition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct JobForm {
    id: JobId,
    /// The job that the visitor has just added, with its size and time limit. The form starts from it, and replaces it.
    replaces: Option<(JobId, JobSize, SimDuration)>,
    nodes: u32,
    gpus_per_node: u32,
    /// The number of nodes with `gpus_per_node` GPUs that a job may use.
    gpu_nodes: u32,
    longest: Option<SimDuration>,
    /// The reservations that the visitor may use, each with its nodes and the time that it has left.
    reservations: Vec<(Arc<str>, u32, SimDuration)>,
    /// The job profiles to choose from. Empty without a hardware model, where all jobs run at the same speed.
    pub profiles: &'static [ProfileChoice],
}

impl JobForm {
    pub(super) fn of(world: &World) -> Self {
        let (site, now) = (world.site(), world.now());
        let partition = match site.destination(&JobConstraints::default()) {
            Destination::Partition(place) => site.partitions.get(place),
            _ => None,
        };
        let gpus_of = |node: &switchyard_model::Node| {
            world
                .fabric()
                .map_or(node.capacity.gpus, |fabric| node.capacity.gpus.min(fabric.hardware().node.gpus))
        };
        let gpus: Vec<u32> = match partition.and_then(|partition| partition.nodes.as_ref()) {
            Some(nodes) => nodes.iter().filter_map(|node| world.fleet().node(*node)).map(gpus_of).collect(),
            None => world.fleet().nodes().iter().map(gpus_of).collect(),
        };
        let gpus_per_node = gpus.iter().copied().max().unwrap_or(0);
        let most_nodes = partition.and_then(|partition| partition.max_nodes).unwrap_or(u32::MAX);
        let usable = site
            .reservations
            .iter()
            .filter(|one| one.end > now && one.users.iter().any(|user| **user == *VISITOR));
        JobForm {
            id: world.next_job_id(),
            replaces: your_job::just_added(world)
                .map(|job| (job.spec.id, JobSize::of(world, &job.spec), job.spec.limit)),
            nodes: most_nodes.min(gpus.len() as u32),
            gpus_per_node,
            gpu_nodes: most_nodes.min(gpus.iter().filter(|gpus| **gpus == gpus_per_node).count() as u32),
            longest: partition.and_then(|partition| partition.max_time),
            reservations: usable
                .map(|one| (Arc::clone(&one.name), one.nodes.len() as u32, one.end.since(one.start.max(now))))
                .collect(),
            profiles: if world.fabric().is_some() { &PROFILES } else { &[] },
        }
    }

    pub const fn has_gpus(&self) -> bool {
        self.gpus_per_node > 0
    }

    pub fn reservations(&self) -> impl Iterator<Item = &Arc<str>> {
        self.reservations.iter().map(|(name, ..)| name)
    }

    /// The form's initial values. A new job has two nodes, so that it has traffic to show.
    pub fn draft(&self) -> JobDraft {
        let (size, unit) = match self.replaces {
            Some((_, JobSize::Gpus(gpus), _)) => (gpus, SizeUnit::Gpus),
            Some((_, JobSize::Nodes(nodes), _)) => (nodes, SizeUnit::Nodes),
            None if self.has_gpus() => (self.gpus_per_node * self.gpu_nodes.min(2), SizeUnit::Gpus),
            None => (self.nodes.min(2), SizeUnit::Nodes),
        };
        let minutes = self.longest.map_or(30, |longest| (longest.as_micros() / 60_000_000).clamp(1, 30));
        let minutes = self.replaces.map_or(minutes, |(_, _, limit)| limit.as_micros().div_ceil(60_000_000));
        JobDraft {
            size: size.to_string(),
            unit,
            duration: format!("{minutes} min"),
            profile: Profile::DATA_PARALLEL,
            reservation: None,
        }
    }

    /// # Errors
    /// With an explanation for each field that is impossible.
    pub fn request(&self, draft: &JobDraft) -> Result<Request, JobProblems> {
        let reservation =
            self.reservations.iter().find(|(name, ..)| Some(name) == draft.reservation.as_ref());
        let (size, duration) = match (
            self.size(draft, reservation.map(|one| one.1)),
            self.duration(draft, reservation.map(|one| one.2)),
        ) {
            (Ok(size), Ok(duration)) => (size, duration),
            (size, duration) => return Err(JobProblems { size: size.err(), duration: duration.err() }),
        };
        let mut job = ListedJob::default();
        (job.user, job.runs, job.limit) = (VISITOR.into(), duration, duration);
        let option = match draft.unit {
            SizeUnit::Gpus => {
                spread_gpus(&mut job, size, self.gpus_per_node);
                "gpus"
            }
            SizeUnit::Nodes => {
                job.nodes = size;
                "nodes"
            }
        };
        let mut command_line = format!("sbatch --{option}={size} --time={}", slurm_text(duration));
        if let Some((name, ..)) = reservation {
            command_line += &format!(" --reservation={}", super::quoted(name));
            job.reservation = Some(Arc::clone(name));
        }
        command_line += " train.sh";
        if !self.profiles.is_empty() {
            command_line += &format!(" --profile={}", draft.profile);
            job.profile = Some(draft.profile.to_string().into());
        }
        let shape = match (job.nodes, job.gpus) {
            (0, _) => format!("{} on any nodes", counted(size.into(), "GPU")),
            (1, Some(gpus)) => format!("{} on one node", counted(gpus.into(), "GPU")),
            (nodes, Some(gpus)) => {
                format!("{} with {} each", counted(nodes.into(), "node"), counted(gpus.into(), "GPU"))
            }
            (nodes, None) => counted(nodes.into(), "whole node"),
        };
        let mut request = Request {
            summary: format!("Job {} will request {shape} for {}.", self.id, span(duration)),
            command_line,
            intents: vec![
                Intent::Do(Command::SubmitJob(Box::new(job))),
                Intent::Select(Some(Thing::Job(self.id))),
                Intent::OpenTab(switchyard_controls::intent::Tab::Selected),
                Intent::ShowSubmitJob(false),
            ],
        };
        if let Some((old, ..)) = self.replaces {
            request.summary += " It replaces the job that you just added.";
            request.intents.insert(0, Intent::Order(Order::Cancel(old)));
        }
        Ok(request)
    }

    fn size(&self, draft: &JobDraft, reserved_nodes: Option<u32>) -> Result<u32, String> {
        let size = parse_count(&draft.size)?;
        let within = |nodes: u32| reserved_nodes.map_or(nodes, |reserved| reserved.min(nodes));
        let (most, noun) = match draft.unit {
            SizeUnit::Gpus => (within(self.gpu_nodes).saturating_mul(self.gpus_per_node), "GPU"),
            SizeUnit::Nodes => (within(self.nodes), "node"),
        };
        let place = if reserved_nodes.is_some() { "in this reservation" } else { "on this cluster" };
        if size > most {
            Err(format!("A job can have at most {} {place}.", counted(most.into(), noun)))
        } else {
            Ok(size)
        }
    }

    fn duration(&self, draft: &JobDraft, reserved_for: Option<SimDuration>) -> Result<SimDuration, String> {
        let duration = parse_length(&draft.duration)?;
        match (self.longest, reserved_for) {
            (Some(longest), _) if duration > longest => {
                Err(format!("The partition's time limit is {}.", span(longest)))
            }
            (_, Some(left)) if duration > left => {
                Err(format!("The reservation has only {} left.", span(left)))
            }
            _ => Ok(duration),
        }
    }
}
