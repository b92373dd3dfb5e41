//! Colours of the scene for both themes: one numbered list, so that a record says "rack post" and not a colour.
//!
//! The shaders look the colour up in a table, so a change of theme rewrites that and nothing else.

use bevy::prelude::*;
use switchyard_actions::accounts::INFERENCE;
use switchyard_actions::intent::Palette;
use switchyard_panels::Theme;
use switchyard_panels::colours::{self, ACCOUNTS, TERMS};

/// Declares [`MaterialId`], each one's place in the table, and the materials that are neither of a job nor of a term.
macro_rules! materials {
    ($($(#[$doc:meta])* $name:ident: ($($dark:literal),*), ($($light:literal),*);)*) => {
        /// What a surface or a line is, which gives its colour.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub(crate) enum MaterialId {
            $($(#[$doc])* $name,)*
            /// A GPU on which a job runs, by the number of the job's colour.
            Run(u8),
            /// A job block in the lane.
            Block(u8),
            /// The outline of what is kept free for a job.
            Reserved(u8),
            /// What belongs to a term: slabs, beads, bands.
            Term(u8),
        }

        const PLAIN_MATERIALS: [(Material, Material); PLAIN] = [$((Material::new($($dark),*), Material::new($($light),*))),*];

        impl MaterialId {
            /// Its place in the table.
            pub(crate) fn index(self) -> usize {
                enum Place { $($name),* }
                let account = |account: u8| usize::from(account) % ACCOUNTS;
                match self {
                    $(Self::$name => Place::$name as usize,)*
                    Self::Run(INFERENCE) | Self::Block(INFERENCE) | Self::Reserved(INFERENCE) => Place::Serving as usize,
                    Self::Run(a) => PLAIN + account(a),
                    Self::Block(a) => PLAIN + ACCOUNTS + account(a),
                    Self::Reserved(a) => PLAIN + 2 * ACCOUNTS + account(a),
                    Self::Term(t) => PLAIN + 3 * ACCOUNTS + usize::from(t) % TERMS,
                }
            }
        }
    };
}

// The arguments of `Material::new` in the dark and in the light theme.
materials! {
    Floor: (0x22_2734, 1.0, 0.0, 1.0), (0xEF_EEEA, 1.0, 0.0, 1.0);
    /// Platforms under the control plane and the lane.
    Platform: (0x1F_2530, 1.0, 0.0, 1.0), (0xF6_F5F1, 1.0, 0.0, 1.0);
    RackPost: (0x56_657F, 1.0, 0.0, 1.0), (0xFF_FFFF, 1.0, 0.0, 1.0);
    /// Back panels of racks.
    RackBack: (0x22_2D3F, 1.0, 0.0, 1.0), (0xF7_F6F2, 1.0, 0.0, 1.0);
    /// The body of a rack that is drawn with tiles. It outlines them.
    Cabinet: (0x33_4059, 1.0, 0.0, 1.0), (0x8E_96A4, 1.0, 0.0, 1.0);
    RackPlinth: (0x2A_3548, 1.0, 0.0, 1.0), (0xDA_D8D1, 1.0, 0.0, 1.0);
    /// Leaf and spine switches.
    SwitchBox: (0x43_526D, 1.0, 0.0, 1.0), (0xC9_CBD0, 1.0, 0.0, 1.0);
    /// The bodies of nodes.
    Tray: (0x24_2F44, 1.0, 0.0, 1.0), (0xCF_D1D4, 1.0, 0.0, 1.0);
    /// The frames of racks, and the front plates of nodes.
    Chassis: (0x38_4762, 1.0, 0.0, 1.0), (0xB3_B8C2, 1.0, 0.0, 1.0);
    /// A node without power.
    TrayDown: (0x10_151D, 1.0, 0.0, 1.0), (0x8C_8B88, 1.0, 0.0, 1.0);
    GpuIdle: (0x4A_5770, 1.0, 0.0, 1.0), (0xCF_CDC6, 1.0, 0.0, 1.0);
    /// A GPU without power.
    GpuDead: (0x17_1D27, 1.0, 0.0, 1.0), (0x6C_6C6B, 1.0, 0.0, 1.0);
    /// The NVSwitch of a node.
    NvSwitch: (0xB6_C2D8, 0.7, 0.22, 1.0), (0xB4_C0D4, 0.9, 0.1, 1.0);
    /// A replica's head.
    Head: (0x5B_6880, 1.0, 0.05, 1.0), (0xB4_B8BF, 1.0, 0.02, 1.0);
    HeadLeader: (0xE9_EEF6, 1.0, 0.12, 1.0), (0x30_384A, 1.0, 0.05, 1.0);
    /// The head of a replica that crashed.
    HeadDown: (0x33_3E50, 1.0, 0.0, 1.0), (0x77_777A, 1.0, 0.0, 1.0);
    Crown: (0xF4_C550, 0.6, 0.62, 1.0), (0xE0_A310, 0.8, 0.3, 1.0);
    /// The crown's inner side.
    CrownInner: (0xDD_AE3E, 0.6, 0.4, 1.0), (0xC5_8C0C, 0.8, 0.2, 1.0);
    /// The signal's mast, and the gantry.
    Mast: (0x46_536A, 1.0, 0.0, 1.0), (0xB9_B8B3, 1.0, 0.0, 1.0);
    /// The signal's lantern box, and lamps that are out.
    Lantern: (0x1A_2231, 1.0, 0.0, 1.0), (0x3A_4048, 1.0, 0.0, 1.0);
    /// The short light on the lip of a node that is up.
    StatusLight: (0xBF_E3D2, 0.0, 1.0, 1.0), (0x2F_9E6E, 0.0, 1.0, 1.0);
    /// A switch port with traffic.
    PortLit: (0x9F_D0FF, 0.0, 1.0, 1.0), (0x2E_6FD0, 0.0, 1.0, 1.0);
    /// A switch port without traffic.
    PortDark: (0x23_2C3A, 1.0, 0.2, 1.0), (0xA9_ACB2, 1.0, 0.0, 1.0);
    /// A message that is of no term and no account.
    Heartbeat: (0xCF_E0F7, 0.3, 0.75, 1.0), (0x4A_5568, 0.6, 0.4, 1.0);
    /// The lamp that says go.
    SignalGo: (0x7F_E0B0, 0.0, 1.05, 1.0), (0x1F_9D66, 0.0, 1.0, 1.0);
    /// The lamp that says wait.
    SignalWait: (0xF4_C550, 0.0, 1.05, 1.0), (0xE0_A310, 0.0, 1.0, 1.0);
    /// Pips and grooves on coloured blocks.
    Pip: (0x0B_111B, 1.0, 0.0, 1.0), (0xFF_FFFF, 1.0, 0.3, 1.0);
    /// Faults.
    Bad: (0xFF_6A55, 0.2, 0.85, 1.0), (0xCF_3A24, 0.4, 0.65, 1.0);
    /// What is unknown.
    Warn: (0xFF_B65C, 0.2, 0.85, 1.0), (0xA8_5B00, 0.4, 0.65, 1.0);
    /// The curtain along a partition.
    CutWall: (0xFF_6A55, 0.0, 1.0, 1.0), (0xD8_402A, 0.0, 1.0, 1.0);
    /// Rays where a message was lost.
    Burst: (0xFF_9C88, 0.0, 1.0, 1.0), (0xB8_260F, 0.0, 1.0, 1.0);
    /// A drain cone.
    Cone: (0xFF_8A3D, 0.45, 0.6, 1.0), (0xF0_7A1D, 0.6, 0.4, 1.0);
    /// The band of a drain cone.
    ConeBand: (0xFF_F3E8, 0.45, 0.6, 1.0), (0xFF_FFFF, 0.7, 0.3, 1.0);
    /// The railing round a fenced node.
    Fence: (0xDC_E5F2, 0.4, 0.55, 1.0), (0x3A_4452, 0.7, 0.3, 1.0);
    /// The outline of what is selected.
    Selected: (0xFF_FFFF, 0.0, 1.0, 1.0), (0x14_1B27, 0.0, 1.0, 1.0);
    PlatformEdge: (0x46_546C, 0.0, 1.0, 1.0), (0xC4_C1B8, 0.0, 1.0, 1.0);
    /// Tracks on the floor.
    Track: (0x6C_7E9C, 0.0, 1.0, 0.6), (0xA2_9F95, 0.0, 1.0, 0.6);
    /// Cables from spine to leaf.
    Cable: (0x55_657F, 0.0, 1.0, 0.9), (0xA6_A59F, 0.0, 1.0, 0.9);
    /// A cable full of traffic.
    CableBusy: (0xA9_CDFF, 0.0, 1.0, 1.0), (0x2E_6FD0, 0.0, 1.0, 1.0);
    /// The way of a message.
    MessagePath: (0x7C_8FB0, 0.0, 1.0, 0.55), (0x8A_8C90, 0.0, 1.0, 0.55);
    /// The committed line.
    Waterline: (0xFF_FFFF, 0.0, 1.0, 1.0), (0x14_1B27, 0.0, 1.0, 1.0);
    /// What is left of an election timeout.
    TimerRing: (0xDD_E6F3, 0.0, 1.0, 1.0), (0x2A_3342, 0.0, 1.0, 1.0);
    /// The whole of an election timeout.
    TimerRingBack: (0x43_506A, 0.0, 1.0, 1.0), (0xBD_BAB1, 0.0, 1.0, 1.0);
    LeaderRing: (0xF4_C550, 0.0, 1.0, 1.0), (0xE0_A310, 0.0, 1.0, 1.0);
    /// The panel behind the GPUs on a node's face.
    FacePanel: (0x11_1825, 1.0, 0.0, 1.0), (0xF9_F8F5, 1.0, 0.12, 1.0);
    IdleOutline: (0x66_7692, 0.0, 1.0, 1.0), (0x8B_909A, 0.0, 1.0, 1.0);
    Copper: (0xC9_8554, 0.8, 0.3, 1.0), (0xC0_7440, 0.9, 0.1, 1.0);
    /// A job's traffic on a cable.
    Traffic: (0x7D_BBFF, 0.0, 1.0, 1.0), (0x1F_62C8, 0.0, 1.0, 1.0);
    /// The same at its bottleneck. The shader for lines expects it right after `Traffic`.
    Bottleneck: (0xFF_6A55, 0.0, 1.0, 1.0), (0xCF_3A24, 0.0, 1.0, 1.0);
    /// A model replica.
    Serving: (0xE9_EEF6, 0.25, 0.8, 1.0), (0x1A_2230, 0.6, 0.4, 1.0);
    /// The circuit board of an open node.
    Board: (0x16_2131, 1.0, 0.0, 1.0), (0xF1_F0EB, 1.0, 0.0, 1.0);
}

/// Materials that are neither of a job nor of a term.
const PLAIN: usize = 51;
/// Length of the table.
pub(crate) const MATERIAL_COUNT: usize = PLAIN + 3 * ACCOUNTS + TERMS;

impl MaterialId {
    pub(crate) fn of_term(term: u64) -> Self {
        Self::Term((term % TERMS as u64) as u8)
    }
}

/// A colour and how it takes light: `base x (lit x irradiance / pi + glow)`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Material {
    /// The colour, sRGB.
    pub rgb: u32,
    /// Share that the light reaches.
    pub lit: f32,
    /// Share that shines by itself.
    pub glow: f32,
    /// Opacity of lines.
    pub alpha: f32,
}

impl Material {
    const fn new(rgb: u32, lit: f32, glow: f32, alpha: f32) -> Self {
        Self { rgb, lit, glow, alpha }
    }

    /// The colour in linear light, with its opacity.
    pub(crate) fn linear(&self) -> Vec4 {
        let rgb = linear(self.rgb);
        rgb.extend(self.alpha)
    }
}

/// An sRGB colour in linear light.
pub(crate) fn linear(rgb: u32) -> Vec3 {
    let [_, r, g, b] = rgb.to_be_bytes();
    Vec3::from_array([r, g, b].map(egui::ecolor::linear_f32_from_gamma_u8))
}

/// The table of a theme, by [`MaterialId::index`].
pub(crate) fn table(theme: Theme, palette: Palette) -> [Material; MATERIAL_COUNT] {
    let (plain, reserved, [run, block, term]) = match theme {
        Theme::Dark => (PLAIN_MATERIALS.map(|(dark, _)| dark), &RESERVED_DARK, PARTS_DARK),
        Theme::Light => (PLAIN_MATERIALS.map(|(_, light)| light), &RESERVED_LIGHT, PARTS_LIGHT),
    };
    let (jobs, terms) = (colours::jobs(theme, palette), colours::terms(theme));
    // Outlines in the colours of accounts are made to stand out; those of other families do by themselves.
    let reserved = if palette == Palette::Kinds { *reserved } else { jobs };
    let mut table = [Material::new(0xFF_00FF, 1.0, 0.0, 1.0); MATERIAL_COUNT];
    table[..PLAIN].copy_from_slice(&plain);
    for i in 0..ACCOUNTS {
        table[PLAIN + i] = Material::new(jobs[i], run.0, run.1, 1.0);
        table[PLAIN + ACCOUNTS + i] = Material::new(jobs[i], block.0, block.1, 1.0);
        table[PLAIN + 2 * ACCOUNTS + i] = Material::new(reserved[i], 0.0, 1.0, 1.0);
    }
    for i in 0..TERMS {
        table[PLAIN + 3 * ACCOUNTS + i] = Material::new(terms[i], term.0, term.1, 1.0);
    }
    table
}

/// Lit and glowing share of running GPUs, job blocks and log slabs.
const PARTS_DARK: [(f32, f32); 3] = [(0.36, 0.7), (0.34, 0.7), (0.86, 0.2)];
const PARTS_LIGHT: [(f32, f32); 3] = [(0.58, 0.36), (0.62, 0.3), (0.92, 0.08)];

const RESERVED_DARK: [u32; 8] =
    [0xA1_D0FE, 0x55_DEFF, 0x62_E5C5, 0xCB_C1FE, 0xFE_B7A1, 0xC2_D675, 0xFE_B990, 0xFE_AFD6];
const RESERVED_LIGHT: [u32; 8] =
    [0x2D_488E, 0x06_556F, 0x07_5A4B, 0x5E_3880, 0x82_2E1A, 0x43_5505, 0x7E_3302, 0x7D_2B4F];

/// What of a theme is neither paint nor line: light, fog, floor.
pub(crate) struct Ambience {
    /// Background of the canvas, and what the fog fades to; sRGB.
    pub background: u32,
    /// Colour and irradiance of the light from everywhere.
    pub ambient: (u32, f32),
    /// Colour and irradiance of the one directional light.
    pub key: (u32, f32),
    /// How much of the directional light a shadow takes away.
    pub shadow: f32,
    /// Begin and end of the fog, beyond the camera's distance from its target, in metres.
    pub fog: (f32, f32),
    /// Colour and opacity of the floor's grid.
    pub grid: (u32, f32),
    /// Pools of light on the floor.
    pub pools: &'static [Pool],
    /// Whether halos and pools add light (on dark) or cover (on light).
    pub adds_light: bool,
}

/// A soft ellipse of light on the floor.
pub(crate) struct Pool {
    /// Its middle (x, z).
    pub at: (f32, f32),
    /// Its radii.
    pub radius: (f32, f32),
    /// Its colour, sRGB.
    pub rgb: u32,
    /// Its strength in the middle.
    pub alpha: f32,
}

/// The ambience of a theme.
pub(crate) fn ambience(theme: Theme) -> Ambience {
    match theme {
        Theme::Dark => Ambience {
            background: 0x0A_0F18,
            ambient: (0xB4_C6E6, 2.1),
            key: (0xFF_F6EA, 2.3),
            shadow: 0.72,
            fog: (2.5, 15.0),
            grid: (0x3B_4A63, 0.22),
            pools: &[
                Pool { at: (0.0, -1.0), radius: (9.5, 6.2), rgb: 0x35_589A, alpha: 0.15 },
                Pool { at: (0.0, -2.6), radius: (6.4, 2.6), rgb: 0x4A_78C8, alpha: 0.1 },
                Pool { at: (0.0, 0.5), radius: (4.4, 2.2), rgb: 0x4A_6FB4, alpha: 0.12 },
                Pool { at: (-2.2, 2.9), radius: (4.4, 1.7), rgb: 0x3F_5F96, alpha: 0.13 },
            ],
            adds_light: true,
        },
        Theme::Light => Ambience {
            background: 0xE9_E8E4,
            ambient: (0xF2_F4FA, 1.75),
            key: (0xFF_F6E6, 1.75),
            shadow: 0.5,
            fog: (1.5, 24.0),
            grid: (0xB9_B6AC, 0.28),
            pools: &[Pool { at: (0.0, -1.2), radius: (9.0, 5.5), rgb: 0xFF_FFFF, alpha: 0.55 }],
            adds_light: false,
        },
    }
}
