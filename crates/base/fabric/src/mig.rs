//! Multi-Instance GPU: the profiles, where their instances may lie, and static layouts.
//!
//! # Placements
//!
//! | profile on an 80 GB GPU | compute slices | memory slots | may start at |
//! |---|---|---|---|
//! | `1g.10gb` | 1 | 1 | 0 to 6 |
//! | `1g.20gb` | 1 | 2 | 0, 2, 4, 6 |
//! | `2g.20gb` | 2 | 2 | 0, 2, 4 |
//! | `3g.40gb` | 3 | 4 | 0, 4 |
//! | `4g.40gb` | 4 | 4 | 0 |
//! | `7g.80gb` | 7 | 8 | 0 |
//!
//! These are the placements of the A100 and H100, and are assumed for every other `gpu.model` except two, which
//! have four compute slices:
//!
//! | GPU | profiles | memory slots | may start at |
//! |---|---|---|---|
//! | `rtx-pro-6000`, as in the `pcie` preset | `1g.24gb`, `2g.48gb`, `4g.96gb` | 3, 6, 12 | any multiple of the profile's slots |
//! | `a30` | `1g.6gb`, `2g.12gb`, `4g.24gb` | 1, 2, 4 | any multiple of the profile's slots |
//!
//! If you put another GPU model into the `pcie` preset, it has MIG only if you set `gpu.mig`.

use std::fmt;

use serde::{Serialize, Serializer};
use switchyard_model::SharedSort;

use crate::document::{Field, Invalid};
use crate::spec::HardwareSpec;

/// NVIDIA's profile ID, compute slices, memory slots, and first slots, from `nvidia-smi mig -lgipp`. The last profile
/// is the whole GPU.
type Profiles = &'static [(u32, u32, u32, &'static [u32])];

const A100: Profiles = &[
    (19, 1, 1, &[0, 1, 2, 3, 4, 5, 6]),
    (15, 1, 2, &[0, 2, 4, 6]),
    (14, 2, 2, &[0, 2, 4]),
    (9, 3, 4, &[0, 4]),
    (5, 4, 4, &[0]),
    (0, 7, 8, &[0]),
];
const A30: Profiles = &[(14, 1, 1, &[0, 1, 2, 3]), (5, 2, 2, &[0, 2]), (0, 4, 4, &[0])];
const RTX_PRO_6000: Profiles = &[(14, 1, 3, &[0, 3, 6, 9]), (5, 2, 6, &[0, 6]), (0, 4, 12, &[0])];

/// A size of MIG instance, such as `1g.10gb`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MigProfile {
    /// NVIDIA's profile ID.
    pub id: u32,
    /// Compute slices, out of [`HardwareSpec::mig_slices`].
    pub slices: u32,
    /// Memory slots, out of [`HardwareSpec::mig_slots`].
    pub slots: u32,
    /// The memory in its name.
    pub memory_gb: u32,
    starts: &'static [u32],
}

impl MigProfile {
    /// The slots at which an instance may start.
    pub const fn starts(self) -> &'static [u32] {
        self.starts
    }

    /// Its legal placements on an empty GPU.
    pub fn instances(self) -> impl Iterator<Item = MigInstance> {
        self.starts().iter().map(move |&start| MigInstance { profile: self, start })
    }
}

impl fmt::Display for MigProfile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}g.{}gb", self.slices, self.memory_gb)
    }
}

/// A MIG profile at its place on a GPU, written `3g.40gb@4`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MigInstance {
    /// Its size.
    pub profile: MigProfile,
    /// Its first memory slot.
    pub start: u32,
}

impl MigInstance {
    /// The memory slots that it occupies; bit 0 is slot 0.
    pub const fn slot_mask(self) -> u16 {
        (((1u32 << self.profile.slots) - 1) << self.start) as u16
    }
}

impl fmt::Display for MigInstance {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}@{}", self.profile, self.start)
    }
}

impl Serialize for MigInstance {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// What the scheduler counts as one GPU: a whole physical GPU, or a MIG instance on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Device {
    /// The physical GPU in its node.
    pub gpu: u32,
    /// The instance, if the GPU is divided.
    pub mig: Option<MigInstance>,
}

/// How some GPUs of some nodes are divided.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct MigLayout {
    /// The names of the nodes. Empty means all nodes.
    pub nodes: Vec<String>,
    /// The GPUs to divide on each of `nodes`. Empty means all GPUs.
    pub gpus: Vec<u32>,
    /// The MIG instances on each divided GPU, sorted by first slot.
    pub layout: Vec<MigInstance>,
}

impl MigLayout {
    pub(crate) fn read(entry: &Field<'_>, spec: &HardwareSpec) -> Result<Self, Invalid> {
        entry.object(&["nodes", "gpus", "layout"])?;
        if !spec.gpu.mig {
            return Err(entry.invalid("needs a GPU that supports MIG, but gpu.mig is false"));
        }
        let field = entry.get("layout");
        let choices = field.list(spec.mig_slices() as usize, |item| placements(&item, spec))?;
        if choices.is_empty() {
            return Err(field.expected("a list of MIG profiles, such as [\"3g.40gb\", \"1g.10gb@0\"]"));
        }
        let Some(mut layout) = arrange(&choices, 0) else {
            return Err(
                field.invalid("doesn't fit on one GPU: the instances overlap in every legal placement")
            );
        };
        layout.shared_sort_by_key(|instance| instance.start);
        Ok(MigLayout {
            nodes: entry.get("nodes").list(65_536, |node| node.text().map(str::to_owned))?,
            gpus: entry.get("gpus").list(64, |gpu| gpu.count(0..=spec.node.gpus - 1))?,
            layout,
        })
    }
}

/// Where one item of a layout may go: anywhere legal, or at the slot after its `@`.
fn placements(item: &Field<'_>, spec: &HardwareSpec) -> Result<Vec<MigInstance>, Invalid> {
    let text = item.text()?;
    let (name, start) = text.split_once('@').map_or((text, None), |(name, start)| (name, Some(start)));
    let profiles = spec.mig_profiles();
    let Some(profile) = profiles.iter().find(|profile| profile.to_string().eq_ignore_ascii_case(name.trim()))
    else {
        return Err(item.expected(format!("one of {}", list(&profiles))));
    };
    let wanted =
        |instance: &MigInstance| start.is_none_or(|start| start.trim().parse() == Ok(instance.start));
    let instances: Vec<_> = profile.instances().filter(wanted).collect();
    if instances.is_empty() {
        return Err(
            item.expected(format!("at a slot where {profile} may start ({})", list(profile.starts())))
        );
    }
    Ok(instances)
}

fn list(items: &[impl ToString]) -> String {
    items.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
}

/// Picks one placement from each list so that none overlap, preferring low slots for the earlier lists.
fn arrange(choices: &[Vec<MigInstance>], used: u16) -> Option<Vec<MigInstance>> {
    let Some((first, rest)) = choices.split_first() else { return Some(Vec::new()) };
    first.iter().filter(|instance| instance.slot_mask() & used == 0).find_map(|&instance| {
        let mut layout = arrange(rest, used | instance.slot_mask())?;
        layout.push(instance);
        Some(layout)
    })
}

impl HardwareSpec {
    /// Any GPU that isn't known to differ is assumed to divide like an A100.
    fn mig_table(&self) -> Profiles {
        match self.gpu.model_key() {
            key if key.contains("rtxpro6000") => RTX_PRO_6000,
            key if key.ends_with("a30") => A30,
            _ => A100,
        }
    }

    /// The MIG compute slices of a whole GPU.
    pub fn mig_slices(&self) -> u32 {
        self.mig_table().last().map_or(1, |&(_, slices, ..)| slices)
    }

    /// The MIG memory slots of a whole GPU.
    pub fn mig_slots(&self) -> u32 {
        self.mig_table().last().map_or(1, |&(_, _, slots, _)| slots)
    }

    /// The GPU's MIG profiles, smallest first. It is empty if the GPU doesn't support MIG.
    pub fn mig_profiles(&self) -> Vec<MigProfile> {
        let all_slots = self.mig_slots();
        let profile = |&(id, slices, slots, starts)| {
            let memory_gb = (self.gpu.memory_gb * slots + all_slots / 2) / all_slots;
            MigProfile { id, slices, slots, memory_gb, starts }
        };
        if self.gpu.mig { self.mig_table().iter().map(profile).collect() } else { Vec::new() }
    }

    /// Every instance that could still be created on a GPU whose `used` slots are taken; bit 0 is slot 0.
    pub fn mig_fits(&self, used: u16) -> Vec<MigInstance> {
        let all = self.mig_profiles().into_iter().flat_map(MigProfile::instances);
        all.filter(|instance| instance.slot_mask() & used == 0).collect()
    }
}
