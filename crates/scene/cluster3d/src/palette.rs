//! The scene's materials in both themes. Records refer to them by number, so a change of theme only rewrites one table.

use bevy::prelude::*;
use serde::Deserialize;
use switchyard_actions::accounts::{ADDED, INFERENCE};

use crate::colors::palette::{ACCENT, GOOD, INK, WARNING};
use crate::colors::{ACCOUNTS, TERM_COLORS, TERMS};

/// How a surface is lit. `crates/scene/cluster3d/shaders/solid.vert` has the formulas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Finish {
    Metal,
    /// An emissive surface.
    Tile,
    Flat,
    Job,
    Gold,
}

/// Declares [`MaterialId`] and the table of the materials that belong to no job or term.
macro_rules! materials {
    ($($(#[$doc:meta])* $name:ident: $finish:ident, $dark:expr, $light:expr;)*) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum MaterialId {
            $($(#[$doc])* $name,)*
            /// A working GPU, by the number of its job's color. Only working GPUs have this finish.
            Run(u8),
            /// A pending job, or a heat sink.
            Block(u8),
            /// Outlines and marks in a job's color.
            Mark(u8),
            /// A working GPU, while another job has the spotlight.
            Dimmed(u8),
            /// A pending job, while another job has the spotlight.
            DimmedBlock(u8),
            /// A working GPU, while the idle ones are the subject.
            Faded(u8),
            Term(u8),
        }

        const PLAIN: &[(Finish, u32, u32)] = &[$((Finish::$finish, $dark, $light)),*];

        impl MaterialId {
            /// The index in the material table.
            pub(crate) fn index(self) -> usize {
                enum Place { $($name),* }
                let of_job = |group: usize, color: u8| PLAIN.len() + group * ACCOUNTS + usize::from(color) % ACCOUNTS;
                match self {
                    $(Self::$name => Place::$name as usize,)*
                    Self::Run(INFERENCE | ADDED) | Self::Mark(INFERENCE | ADDED) => Place::Serving as usize,
                    Self::Block(INFERENCE) => Place::NvSwitch as usize,
                    Self::Block(ADDED) => Self::YourJob.index(),
                    Self::Run(color) => of_job(0, color),
                    Self::Block(color) => of_job(1, color),
                    Self::Mark(color) => of_job(2, color),
                    Self::Dimmed(color) => of_job(3, color),
                    Self::DimmedBlock(color) => of_job(4, color),
                    Self::Faded(color) => of_job(5, color),
                    Self::Term(term) => of_job(6, term),
                }
            }
        }
    };
}

// The finish, and the sRGB color in the dark and in the light theme.
materials! {
    /// The frames of racks, and the pallets of the queue.
    Rack: Metal, 0x24_2934, 0x30_3644;
    /// The front plates of nodes.
    Bezel: Metal, 0x19_1C24, 0x21_252E;
    /// Handles, rails and other bright hardware.
    Handle: Metal, 0x3D_4658, 0x52_5C74;
    /// The panels behind GPUs and log cells.
    Recess: Flat, 0x08_090C, 0x0B_0C10;
    /// Vents, screws and missing log entries.
    Vent: Flat, 0x17_1A21, 0x1E_222B;
    /// The case of a replica.
    Case: Metal, 0x35_3D4D, 0xB4_BDCD;
    CaseVent: Flat, 0x20_252E, 0x77_7D87;
    /// The walls and sockets of an open node.
    Chassis: Metal, 0x30_3A4E, 0x39_445A;
    /// The circuit board of an open node.
    Board: Metal, 0x10_161F, 0x14_1B27;
    /// Switches, storage and accounting.
    SwitchBox: Metal, 0x35_3F52, 0x46_5168;
    GpuIdle: Metal, 0x3A_4458, 0x46_5168;
    GpuDead: Metal, 0x14_181F, 0x17_1C25;
    IdleOutline: Flat, 0x4A_556A, 0x56_6178;
    /// The stripes on a GPU that backfill could use, and their background. They have the blue of what would have been.
    IdleStripe: Flat, 0x9C_CDFF, 0x9C_CDFF;
    IdleGround: Flat, 0x16_4A8C, 0x16_4A8C;
    NvSwitch: Metal, 0xB6_C2D8, 0xB6_C2D8;
    Copper: Metal, 0xC9_8554, 0xC9_8554;
    /// A model replica.
    Serving: Flat, INK.dark, INK.dark;
    /// The job that the visitor added, while it is pending.
    YourJob: Job, 0xFF_FFFF, 0xFF_FFFF;
    /// Lamps and timer rings, which are always on a dark surface.
    Lamp: Flat, 0xEE_F2F8, 0xEE_F2F8;
    StatusLight: Flat, 0xAE_BBD0, 0xAE_BBD0;
    Crown: Gold, 0xFF_D454, 0xFF_D454;
    CrownInner: Flat, 0xBD_801F, 0xBD_801F;
    Leader: Flat, ACCENT.dark, ACCENT.dark;
    /// The outline of a stale leader's crown.
    HollowCrown: Flat, ACCENT.dark, 0xB9_820A;
    Bad: Flat, 0xFF_6A55, 0xFF_6A55;
    /// The panel of a dead node.
    DeadPanel: Flat, 0x2E_1416, 0x2E_1416;
    Good: Flat, GOOD.dark, 0x4C_C78E;
    /// The cases and pipes of a chain of services.
    ServiceCase: Metal, 0x4A_5770, 0x7C_889E;
    Warn: Flat, WARNING.dark, WARNING.dark;
    /// A partition, and other faults that are seen against the background.
    CutWall: Flat, 0xFF_6A55, 0xE2_492F;
    Cone: Job, 0xFF_8A3D, 0xFF_8A3D;
    /// Messages, which are seen against the background.
    Message: Job, 0xEE_F2F8, 0x2B_303B;
    Selected: Flat, 0xFF_FFFF, 0x3D_8BFF;
    /// Lines on the floor.
    Track: Flat, 0x4D_5463, 0xA3_ACBC;
    /// The wires of the management network. During a partition, those of a side with a majority are green.
    Wire: Metal, 0x5A_6C8E, 0x7F_8DA8;
    MajorityWire: Flat, GOOD.dark, 0x1E_9E66;
    /// What is under the pointer.
    Hovered: Flat, ACCENT.dark, 0xE0_A010;
    Pulse: Flat, 0xD5_DEEE, 0x39_445A;
    Cable: Flat, 0x55_657F, 0x7C_889E;
    Traffic: Flat, 0x7D_BBFF, 0x3D_8BFF;
    Shadow: Flat, 0x01_0205, 0x1B_2540;
    /// The light on the floor of the dark theme.
    Pool: Flat, 0x2F_4678, 0xFF_FFFF;
    PodFloor: Flat, 0x33_415E, 0x7C_889E;
}

pub(crate) const MATERIAL_COUNT: usize = PLAIN.len() + 6 * ACCOUNTS + TERMS;

impl MaterialId {
    pub(crate) fn of_term(term: u64) -> Self {
        Self::Term((term % TERMS as u64) as u8)
    }
}

/// The colors that a host page gives its hero, in sRGB.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize)]
pub struct HostColors {
    jobs: [[f32; 3]; 3],
    /// Multiplies the color of every dark material.
    tint: [f32; 3],
}

impl HostColors {
    /// The job colors, derived from the host's. The still picture is recolored by adding up layers, so these must be linear mixes.
    /// Only their lightness varies, because a mix of two hues can be gray, which is the color of a stalled job.
    fn jobs(self) -> [Vec3; ACCOUNTS] {
        let [first, second, third] = self.jobs.map(Vec3::from);
        let lighter = |color: Vec3| color.lerp(Vec3::ONE, 0.25);
        [
            second,
            lighter(third),
            lighter(first),
            first,
            0.75 * third,
            third,
            0.75 * first,
            second.lerp(Vec3::ONE, 0.1),
        ]
    }
}

/// The finish and the sRGB color of every material, in the order of [`MaterialId::index`].
pub(crate) fn table(
    is_dark: bool,
    (jobs, tint): ([u32; ACCOUNTS], Vec3),
    host: Option<HostColors>,
) -> impl Iterator<Item = (Finish, Vec3)> {
    let tint = host.map_or(tint, |host| host.tint.into());
    let plain = PLAIN.iter().map(move |&(finish, dark, light)| {
        let color = rgb(if is_dark { dark } else { light });
        (finish, if color.max_element() < 0.5 { color * tint } else { color })
    });
    let job_colors = host.map_or(jobs.map(rgb), HostColors::jobs);
    let jobs = [Finish::Tile, Finish::Job, Finish::Flat]
        .into_iter()
        .flat_map(move |finish| job_colors.map(|color| (finish, color)));
    let dimmed = job_colors.map(|color| (Finish::Flat, 0.3 * color));
    let backdrop = if is_dark { 0.12 } else { 0.6 };
    let dimmed_blocks = job_colors.map(|color| (Finish::Job, color.lerp(Vec3::splat(backdrop), 0.6)));
    plain
        .chain(jobs)
        .chain(dimmed)
        .chain(dimmed_blocks)
        .chain(job_colors.map(|color| (Finish::Tile, 0.5 * color.lerp(Vec3::splat(0.5), 0.2))))
        .chain(TERM_COLORS.map(|color| (Finish::Flat, rgb(color))))
}

pub(crate) fn rgb(hex: u32) -> Vec3 {
    let [_, red, green, blue] = hex.to_be_bytes().map(f32::from);
    Vec3::new(red, green, blue) / 255.0
}
