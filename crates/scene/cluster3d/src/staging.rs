//! Which parts of the scene are on show, how they are arranged, and what the camera frames.

use switchyard_actions::operations::Failure;
use switchyard_actions::thing::Thing;
use switchyard_model::{JobId, NodeId, RackId};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Formation {
    #[default]
    Row,
    /// The close-up: one column for each side of a partition, so that the logs line up.
    Columns,
}

/// Which parts of the scene are shown, and how they are arranged. The default is the first screen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Staging {
    pub formation: Formation,
    /// Whether the scene is too narrow for the logs in a row to be read.
    pub is_narrow: bool,
    /// Whether the scene is wide but low, as on a phone in landscape.
    pub is_low: bool,
    /// Whether the queue is enlarged, because the scene is small and has room to spare at its sides, as in an embed.
    pub has_large_queue: bool,
    /// Whether the page is taller than it is wide, so that a hall stacks its pods.
    pub is_portrait: bool,
    /// Whether the scene is narrow and tall enough for a small cluster's racks to stand in two rows.
    pub stacks_racks: bool,
    /// Whether even three or four racks are stacked, although they would fit in one row.
    pub stacks_few_racks: bool,
    /// Whether Add a job may be in the bottom left corner, so that the replicas and the queue keep out of it.
    pub has_corner_button: bool,
    /// Whether the leases' countdowns are hidden, because the headline is about something else.
    pub hides_leases: bool,
    /// The selected job. The others are dimmed.
    pub selected_job: Option<JobId>,
    pub hides_replicas: bool,
    pub hides_queue: bool,
    /// Whether a hall's largest job keeps its label although the queue is hidden.
    pub labels_main_job: bool,
    /// Whether the camera leaves room below the queue for a script's scores.
    pub has_score_room: bool,
    /// Whether storage and accounting are shown. They also appear by themselves when they fail.
    pub shows_services: bool,
    /// The failure whose chain of services stands in front of the racks, in place of the replicas and the queue.
    pub chain: Option<Failure>,
    /// Whether the management network and the power feeds are shown.
    pub shows_cables: bool,
    pub shows_pre_votes: bool,
    /// Whether the log cells stay on an entry that the replicas disagree on, instead of following the newest entries.
    pub holds_conflict: bool,
    /// Whether to mark the nodes that the first job waits for, even if the policy doesn't reserve them.
    pub shows_gap: bool,
    /// Whether reserved nodes have no outlines, because nothing on the page says what those would mean.
    pub hides_reservation: bool,
    pub pinned_job: Option<JobId>,
    pub spotlight: Option<JobId>,
    /// Whether the jobs on reserved nodes share the spotlight.
    pub lights_reserved_nodes: bool,
    /// Whether one thing fills the picture.
    pub is_close_up: bool,
    /// Whether the queue leads up to a single rack from the left, as in Jobs by hand.
    pub has_queue_beside: bool,
    /// Whether the scene is a hero, which decorates a host page. A hero has no labels to leave room for, so its queue is larger and
    /// its jobs fly higher.
    pub is_hero: bool,
    /// Set if the cluster is one of two on the page. Its queue is then closer, and the pinned job is outlined.
    pub pane: Option<Pane>,
    /// The floor has places for at least this many racks, so that two clusters of different sizes get one layout and one camera.
    pub least_racks: usize,
}

/// Where the racks stand in their half of the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pane {
    Centered,
    /// The controls are to the right of the racks, above the front of the queue.
    BesideControls,
}

/// What the camera frames, unless the visitor has moved it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Shot {
    #[default]
    Cluster,
    /// The close-up of the replicas.
    ControlPlane,
    /// The racks from the first to the last of these, and nothing else.
    Racks(RackId, RackId),
    /// The whole cluster. A phone shows only this job, and the racks around this node.
    Job(JobId, NodeId),
    /// One thing, from the front.
    Close(Thing),
    /// The inside of the open node.
    Node(NodeId),
    /// The racks with the leaves and spines above them, for this job's traffic.
    Network(Option<JobId>),
}
