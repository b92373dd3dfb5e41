//! The numbered slots of GPUs that are divided with MIG, and whether another instance would fit.

use std::ops::Range;

use switchyard_actions::words::listed;
use switchyard_fabric::MigProfile;
use switchyard_lessons::lab::Mig;
use switchyard_model::JobId;
use switchyard_sim::{JobState, World};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Instance {
    pub profile: String,
    pub slots: Range<u32>,
    pub job: Option<JobId>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MigView {
    /// The slots that are drawn. Where a GPU has one more memory slot than compute slices, that one is left out.
    pub slots: u32,
    /// Each GPU's number and instances.
    pub gpus: Vec<(u32, Vec<Instance>)>,
    /// The instance that the visitor can drag.
    pub drag: Option<MigProfile>,
    /// The first pending job, as a sentence.
    pub pending: Option<String>,
}

impl MigView {
    pub(super) fn of(mig: &Mig, world: &World) -> Self {
        let Some(fabric) = world.fabric() else { return MigView::default() };
        let hardware = fabric.hardware();
        let slots = hardware.mig_slots() / hardware.mig_slices() * hardware.mig_slices();
        let job_on = |unit: u32| {
            let mut running =
                world.cluster_state().jobs().values().filter(|job| job.state == JobState::Running);
            let job = running.find(|job| {
                job.placement.share_of(mig.node).is_some_and(|share| share.gpus.contains(unit))
            })?;
            Some(job.spec.id)
        };
        let instances = |gpu: u32| {
            let devices = fabric.devices(mig.node).iter().zip(0..).filter(|(device, _)| device.gpu == gpu);
            let instances = devices.map(|(device, unit)| Instance {
                profile: device.mig.map_or_else(|| "Whole GPU".to_owned(), |own| own.profile.to_string()),
                slots: device
                    .mig
                    .map_or(0..slots, |own| own.start..(own.start + own.profile.slots).min(slots)),
                job: job_on(unit),
            });
            // While the student looks for a place, an idle instance would give it away.
            (gpu, instances.filter(|instance| mig.drag.is_none() || instance.job.is_some()).collect())
        };
        let pending = super::pending(world)
            .first()
            .map(|job| format!("Job {} is pending, because no suitable instance is idle.", job.spec.id));
        MigView {
            slots,
            gpus: mig.gpus.iter().copied().map(instances).collect(),
            drag: hardware.mig_profiles().into_iter().find(|profile| mig.drag == Some(profile.to_string())),
            pending,
        }
    }

    /// How many slots the dragged instance covers in the drawing.
    pub fn drag_width(&self) -> u32 {
        self.drag.map_or(1, |profile| profile.slots.min(self.slots))
    }

    /// Whether the dragged instance fits on a row's GPU at this slot, and why.
    pub fn verdict(&self, row: usize, start: u32) -> (bool, String) {
        let (Some(profile), Some((gpu, instances))) = (self.drag, self.gpus.get(row)) else {
            return (false, String::new());
        };
        let is_busy = |slot: &u32| instances.iter().any(|one| one.job.is_some() && one.slots.contains(slot));
        let busy: Vec<String> =
            (start..start + profile.slots).filter(is_busy).map(|slot| slot.to_string()).collect();
        let starts: Vec<String> = profile.starts().iter().map(ToString::to_string).collect();
        let mut problems = Vec::new();
        if !profile.starts().contains(&start) {
            problems.push(format!("It must start at slot {}.", starts.join(" or ")));
        }
        match &busy[..] {
            [] => {}
            [slot] => problems.push(format!("Slot {slot} is in use.")),
            _ => problems.push(format!("Slots {} are in use.", listed(&busy))),
        }
        if problems.is_empty() {
            (true, format!("It fits on GPU {gpu}, starting at slot {start}."))
        } else {
            (false, format!("It doesn't fit at slot {start} of GPU {gpu}. {}", problems.join(" ")))
        }
    }

    /// A text description for screen readers.
    pub fn description(&self) -> String {
        let mut text = format!("Each GPU has {} slots, numbered from 0.", self.slots);
        for (gpu, instances) in &self.gpus {
            text += &format!(" GPU {gpu}:");
            for Instance { profile, slots, job } in instances {
                let job = job.map_or_else(|| "idle".to_owned(), |job| format!("job {job}"));
                text += &format!(" {profile} at slot {}, {job}.", slots.start);
            }
        }
        format!("{text} {}", self.pending.as_deref().unwrap_or_default())
    }
}
