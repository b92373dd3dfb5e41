//! The fields of the New cluster form: their labels, choices and problems.

use switchyard_engine::what_if::words::{amount, rounded};
use switchyard_fabric::Hardware;
use switchyard_format::count;
use switchyard_model::{Reliability, Repair, SimDuration};
use switchyard_runs::cluster::Cluster;
use switchyard_runs::cluster_builder::{PlanFiles, Refusal, variant};
use switchyard_settings::cluster_plan::{DEFAULT_NODES, stored_key};
use switchyard_settings::mix::{Mix, MixKind};
use switchyard_settings::pool::Pool;
use switchyard_settings::{Setting, table, values};
use switchyard_workload::generate::MOST_NODES;

use super::view::sentence;
use super::{CLUSTER_KEY, Choice, ClusterBuilder, FILES, Input, Row};

/// The node counts that the slider stops at. The text field takes any number in between.
const NODE_STOPS: [u32; 24] = [
    1, 2, 3, 4, 6, 8, 12, 16, 18, 24, 32, 36, 40, 48, 64, 72, 96, 128, 192, 256, 384, 512, 1_024, MOST_NODES,
];

pub(super) struct JobChanges<'a> {
    pub(super) builder: &'a ClusterBuilder,
    pub(super) given: &'a PlanFiles,
    pub(super) cluster: Option<&'a Cluster>,
    pub(super) refusal: Option<&'a Refusal>,
    pub(super) gpus: u32,
    nodes: u32,
    pool: Option<Pool>,
}

/// The main rows in their groups, and the rows under More.
pub(super) fn all(
    builder: &ClusterBuilder,
    given: &PlanFiles,
    cluster: &Result<Cluster, Refusal>,
) -> (Vec<Vec<Row>>, Vec<Row>) {
    let listed =
        || given.fleet().map_or(DEFAULT_NODES, |fleet| fleet.classes.iter().map(|class| class.count).sum());
    let nodes =
        cluster.as_ref().map_or_else(|_| builder.plan.spec.nodes.unwrap_or_else(listed), Cluster::nodes);
    let pool = cluster.as_ref().ok().and_then(|cluster| cluster.pool().ok());
    let fleet = switchyard_runs::cluster_builder::sized_fleet(&builder.plan, given);
    let gpus = fleet.iter().flat_map(|fleet| &fleet.classes).map(|class| class.count * class.node.gpus).sum();
    let form = JobChanges {
        builder,
        given,
        gpus,
        cluster: cluster.as_ref().ok(),
        refusal: cluster.as_ref().err(),
        nodes,
        pool,
    };
    let more = [
        form.training_rows(),
        form.reliability_rows(),
        form.weight_rows(),
        vec![form.price_row(), form.speedup_row(), form.other_row()],
    ]
    .concat();
    (
        vec![
            form.hardware_rows(),
            form.scheduler_rows(),
            form.workload_rows(),
            form.failure_rows(),
            form.service_rows(),
        ],
        more,
    )
}

/// The settings whose own rows can be edited now.
pub(super) fn editable(builder: &ClusterBuilder) -> Vec<&'static Setting> {
    let (groups, more) = all(builder, &builder.given(), &builder.cluster());
    let rows = groups.iter().flatten().chain(&more).filter(|row| row.input != Input::Fixed);
    rows.filter_map(|row| Setting::named(&row.key)).collect()
}

pub(super) fn hardware_note(hardware: &Hardware) -> String {
    let (gpus, racks) = (count(hardware.node.gpus, "GPU"), count(hardware.node.per_rack, "node"));
    format!("{gpus} per node, {racks} per rack")
}

impl JobChanges<'_> {
    pub(super) fn row(
        &self,
        setting: &'static Setting,
        label: &'static str,
        about: &'static str,
        input: Input,
        text: String,
    ) -> Row {
        let invalid = self.builder.invalid.get(setting.key);
        let is_typed = matches!(input, Input::Slider { .. } | Input::Text(_) | Input::WideText);
        // The failure rate and the interval have a menu as well as a text field, and only the text can be wrong.
        let has_twin = [&table::FAILURE_RATE, &table::CHECKPOINT].contains(&setting) && !is_typed;
        let refused = self.refusal.filter(|refusal| refusal.0 == setting).map(|refusal| &refusal.1);
        let problem = invalid
            .map(|invalid| &invalid.1)
            .or(refused)
            .filter(|_| !has_twin)
            .map(|problem| sentence(problem));
        let text = invalid.filter(|_| is_typed).map_or(text, |invalid| invalid.0.clone());
        Row { key: stored_key(setting), label, about, input, text, problem }
    }

    fn choice_row(
        &self,
        setting: &'static Setting,
        label: &'static str,
        about: &'static str,
        input: Input,
    ) -> Row {
        self.row(setting, label, about, input, self.builder.plan.get(setting))
    }

    fn hardware_rows(&self) -> Vec<Row> {
        let mut rows = Vec::new();
        if let Some(file) = self.builder.files.cluster_file() {
            rows.push(Row {
                key: CLUSTER_KEY.to_owned(),
                label: "Cluster",
                about: "Use the nodes and scheduler from your files, or generate them",
                input: Input::Segments(vec![
                    Choice::new(FILES, file, ""),
                    Choice::new("generated", "Generated", ""),
                ]),
                text: if self.builder.uses_cluster_files { FILES } else { "generated" }.to_owned(),
                problem: None,
            });
        }
        let known = Hardware::PRESETS
            .into_iter()
            .filter_map(Hardware::preset)
            .chain(self.builder.own_hardware.clone());
        let choice = |hardware: Hardware| {
            Choice::new(values::print_hardware(Some(&hardware)), &*hardware.title, hardware_note(&hardware))
        };
        let has_own_nodes = self.given.fleet().is_some() || self.given.trace.is_some();
        let is_guess = self.given.is_guess();
        let own = if is_guess { "Guessed from the trace" } else { "From your files" };
        let plain = Choice::new(
            "none",
            if has_own_nodes { own } else { "Generic" },
            "placement doesn't affect speed",
        );
        let about = "The GPUs and the network. They determine how a job's placement affects its speed.";
        rows.push(self.choice_row(
            &table::HARDWARE,
            "Hardware",
            about,
            Input::Menu(known.map(choice).chain([plain]).collect()),
        ));
        let slider = Input::Slider { stops: NODE_STOPS.to_vec(), value: self.nodes };
        rows.push(self.row(
            &table::NODES,
            "Nodes",
            "Any number from 1 to 2,048",
            slider,
            self.nodes.to_string(),
        ));
        // The row stays once it is answered, so that the fields below it don't move.
        rows.extend(is_guess.then(|| Row {
            key: "size".to_owned(),
            label: "Size",
            about: "The trace doesn't describe its cluster, and waits depend heavily on the size",
            input: Input::Fixed,
            text: match self.builder.plan.spec.nodes {
                Some(_) => "As you entered it".to_owned(),
                None => "A guess. Enter the real size above.".to_owned(),
            },
            problem: None,
        }));
        if self.builder.plan.hardware().is_some() {
            let about = "Whether other NICs take over when you fail a NIC or a leaf switch. Otherwise, its jobs abort, as in standard NCCL.";
            let choices = vec![Choice::new("off", "Off", ""), Choice::new("on", "On", "")];
            rows.push(self.choice_row(&table::NIC_FAILOVER, "NIC failover", about, Input::Segments(choices)));
        }
        rows
    }

    fn price_row(&self) -> Row {
        let about = "Optional. If you enter a price, results show dollars next to GPU-hours.";
        self.choice_row(&table::PRICE, "Price", about, Input::Text("dollars per GPU-hour"))
    }

    fn speedup_row(&self) -> Row {
        let about = "How many times faster you measured GPU jobs to run on some hardware, such as dgx-b200:1.8. \
                     What if needs it to compare different GPUs.";
        self.choice_row(&table::SPEEDUP, "Your speedup", about, Input::WideText)
    }

    fn workload_rows(&self) -> Vec<Row> {
        let mix = self.builder.plan.mix();
        let choice = |kind: MixKind| {
            let mix = if kind == mix.kind { mix } else { Mix { kind, ..mix } };
            let jobs = self.pool.as_ref().map_or("jobs".to_owned(), |pool| count(mix.job_count(pool), "job"));
            let (title, note) = match (kind, &self.pool) {
                (MixKind::Research, _) => ("Mixed research", format!("{jobs}, mostly small")),
                (MixKind::Training, Some(pool)) => {
                    let (nodes, days) = (count(mix.training_nodes(pool), "node"), count(mix.run_days, "day"));
                    ("Large training run", format!("{nodes} for {days}, and smaller jobs"))
                }
                (MixKind::Training, None) => ("Large training run", "and smaller jobs".to_owned()),
                (MixKind::Distributed, _) => ("Distributed jobs", format!("{jobs} of 8 to 128 GPUs")),
                (MixKind::Small, _) => ("Small jobs", format!("{jobs} of 1 to 4 GPUs")),
                (MixKind::Level, _) => ("Level queue", format!("{jobs} that arrive at an even pace")),
            };
            Choice::new(kind.name(), title, note)
        };
        let trace = self
            .builder
            .files
            .trace
            .iter()
            .map(|(file, _)| Choice::new(FILES, file.base_name(), "your trace"));
        let menu = Input::Menu(trace.chain(MixKind::ALL.map(choice)).collect());
        let about = "The GPU time that jobs request, as a share of what the cluster has. At 100% or more, the queue keeps growing.";
        let (workload, load) = if self.given.trace.is_some() {
            (
                FILES,
                self.row(
                    &table::LOAD,
                    "GPU load",
                    about,
                    Input::Fixed,
                    "As recorded in the trace".to_owned(),
                ),
            )
        } else {
            let slider =
                Input::Slider { stops: (Mix::LOADS.0..=Mix::LOADS.1).step_by(5).collect(), value: mix.load };
            (mix.kind.name(), self.row(&table::LOAD, "GPU load", about, slider, format!("{}%", mix.load)))
        };
        let workload =
            self.row(&table::MIX, "Workload", "The jobs that are submitted", menu, workload.to_owned());
        [workload, load].into_iter().chain(self.builder.calibrate_row()).collect()
    }

    fn failure_rows(&self) -> Vec<Row> {
        let reliability = self.builder.plan.reliability();
        let choice = |(rate, title): (f64, &str)| {
            let per_day = rate * f64::from(self.nodes) / 1_000.0;
            let note = match per_day {
                _ if rate <= 0.0 => String::new(),
                ..2.0 => format!("one every {} in this cluster", rounded(86_400.0 / per_day)),
                _ => format!("{} a day in this cluster", amount(per_day)),
            };
            Choice::new(rate.to_string(), title, note)
        };
        let rates = [
            (0.0, "No failures"),
            (Reliability::LLAMA3_RATE, "Llama 3 training rate"),
            (Reliability::RSC1_RATE, "Meta's RSC-1 rate"),
            (33.0, "Once a month per node"),
        ];
        let mut rates = rates.map(choice).to_vec();
        let rate = reliability.failure_rate;
        if rates.iter().all(|choice| choice.value != rate.to_string()) {
            rates.push(choice((rate, &format!("{rate} per 1,000 node-days"))));
        }
        let mut intervals =
            [None, Some(900), Some(3_600), Some(14_400)].map(|secs| secs.map(SimDuration::from_secs));
        if !intervals.contains(&reliability.checkpoint) {
            // A custom checkpoint interval replaces the next longer preset, or the longest preset, so the choices stay sorted.
            let place = intervals.iter().position(|usual| *usual > reliability.checkpoint).unwrap_or(3);
            intervals[place] = reliability.checkpoint;
        }
        let interval = |interval: Option<SimDuration>| match interval {
            Some(time) => Choice::new(values::print_interval(interval), time.to_string(), ""),
            None => Choice::new("off", "Off", ""),
        };
        vec![
            self.choice_row(
                &table::FAILURE_RATE,
                "Failure rate",
                "How often nodes fail. A failure interrupts every job on the node.",
                Input::Menu(rates),
            ),
            self.choice_row(
                &table::CHECKPOINT,
                "Checkpoints",
                "How long jobs run between checkpoints. An interrupted job resumes from its last one.",
                Input::Segments(intervals.map(interval).to_vec()),
            ),
        ]
    }

    fn training_rows(&self) -> Vec<Row> {
        let mix = self.builder.plan.mix();
        if mix.training_time().is_none() || self.given.trace.is_some() {
            return Vec::new();
        }
        let nodes = mix.run_nodes.or(self.pool.as_ref().map(|pool| mix.training_nodes(pool)));
        let nodes = nodes.map(|nodes| nodes.to_string()).unwrap_or_default();
        vec![
            self.row(
                &table::RUN_NODES,
                "Run size",
                "By default, three quarters of the nodes",
                Input::Text("nodes for the training run"),
                nodes,
            ),
            self.choice_row(
                &table::RUN_DAYS,
                "Run length",
                "Excludes time lost to failures and checkpoints",
                Input::Text("days of compute"),
            ),
        ]
    }

    fn reliability_rows(&self) -> Vec<Row> {
        let reliability = self.builder.plan.reliability();
        let time = |setting, label, about, after, time: Option<SimDuration>| {
            let text = time.map_or_else(
                || self.builder.plan.get(setting),
                |time| if time.is_zero() { "0 s".to_owned() } else { time.to_string() },
            );
            self.row(setting, label, about, Input::Text(after), text)
        };
        let repair = if let Repair::Fixed(time) = reliability.repair { Some(time) } else { None };
        vec![
            self.choice_row(
                &table::FAILURE_RATE,
                "Exact rate",
                "The rate was 3.79 for Llama 3 training and 6.5 for Meta's RSC-1",
                Input::Text("failures per 1,000 node-days"),
            ),
            time(
                &table::CHECKPOINT,
                "Exact interval",
                "A time such as 90 min, or off",
                "between checkpoints",
                reliability.checkpoint,
            ),
            time(
                &table::CHECKPOINT_WRITE,
                "Write time",
                "A job pauses while it writes a checkpoint",
                "per checkpoint",
                Some(reliability.checkpoint_write),
            ),
            time(
                &table::RESTART,
                "Restart time",
                "How long an interrupted job holds its new nodes before it resumes work",
                "after each interruption",
                Some(reliability.restart),
            ),
            time(
                &table::REPAIR,
                "Repair time",
                "Enter a fixed time, or \"typical\" for a median of 20 h with a long tail, as seen in production",
                "until a failed node is back",
                repair,
            ),
            self.choice_row(
                &table::SPARES,
                "Hot spares",
                "Nodes that stay idle until one takes the place of a failed node",
                Input::Text("of the nodes"),
            ),
            self.choice_row(
                &table::SEED,
                "Random seed",
                "A different seed generates different jobs and failures",
                Input::Text(""),
            ),
        ]
    }

    fn weight_rows(&self) -> Vec<Row> {
        let policy = variant(&self.builder.plan, self.given).ok().map(|variant| variant.policy);
        let Some(usual) =
            policy.as_ref().and_then(|policy| policy.order.multifactor()).map(|rules| rules.weights)
        else {
            let text = "Choose a Multifactor policy to set them".to_owned();
            return vec![self.row(
                &table::WEIGHT_AGE,
                "Priority weights",
                "What counts toward a job's priority",
                Input::Fixed,
                text,
            )];
        };
        let rows = [
            (&table::WEIGHT_AGE, "Age weight", "favors jobs that have waited", usual.age),
            (
                &table::WEIGHT_FAIRSHARE,
                "Fair-share weight",
                "favors teams below their share",
                usual.fairshare,
            ),
            (&table::WEIGHT_SIZE, "Size weight", "favors large jobs", usual.job_size),
        ];
        let row = |(setting, label, after, weight): (&'static Setting, _, _, u32)| {
            self.row(setting, label, setting.summary(), Input::Text(after), weight.to_string())
        };
        rows.map(row).into()
    }
}
