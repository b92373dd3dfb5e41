//! What a front end asks the engine for, and the same as a command line.

use std::path::Path;

use switchyard_format::quoted;
use switchyard_inputs::options::{InputArgs, ReplicateArgs, SlowdownArgs};
use switchyard_settings::{Defaults, FrontEnd, PolicySpec, RunSpec, Setting, table};

use crate::what_if::Question;

const HARDWARE_FILE: &str = "switchyard-hardware.json";
const SCRIPT_FILE: &str = "switchyard-scheduler.rhai";

/// The settings and files of a run. Flags, the library, the form, links and figures each make one, and
/// [`ResolvedRun`](crate::ResolvedRun) does the rest.
#[derive(Clone, Debug, Default)]
pub struct RunRequest {
    pub spec: RunSpec,
    pub input: InputArgs,
    pub defaults: Defaults,
    /// The policies of a comparison, with the baseline first.
    pub policies: Vec<PolicySpec>,
    pub replicates: ReplicateArgs,
    pub slowdown: SlowdownArgs,
    /// The inferred outages that a calibration leaves out, counted from 0.
    pub excluded_outages: Vec<u32>,
}

impl RunRequest {
    pub fn new(spec: RunSpec, input: InputArgs) -> RunRequest {
        RunRequest { spec, input, ..RunRequest::default() }
    }

    /// Gives the generator the first of the seeds, whose jobs size a cluster that nothing else describes.
    #[must_use]
    pub fn with_first_seed(mut self) -> RunRequest {
        let first = self.replicates.seeds.as_ref().and_then(|seeds| seeds.0.first());
        if let Some((recipe, seed)) = self.input.generate.as_mut().zip(first) {
            recipe.seed = *seed;
        }
        self
    }

    /// Names an input file by its flag, with or without the dashes.
    pub fn set_file(&mut self, key: &str, path: &str) {
        let (key, input) = (key.trim_start_matches('-'), &mut self.input);
        let field = match key {
            "slurm-conf" => &mut input.slurm.slurm_conf,
            "gres-conf" => &mut input.slurm.gres_conf,
            "topology-conf" => &mut input.slurm.topology_conf,
            "events" => &mut input.events,
            "reservations" => &mut input.reservations,
            _ => {
                let result = self.spec.assign(FrontEnd::Replay, key, path);
                debug_assert!(result.is_ok(), "{key} doesn't name a file: {result:?}");
                return;
            }
        };
        *field = Some(path.into());
    }

    /// The command line that makes this request. It has every setting, and those input options that the page can set.
    pub fn command(&self, subcommand: &str, what_if: Option<&Question>) -> String {
        let RunRequest { spec, input, replicates, .. } = self;
        let mut words = vec!["switchyard".to_owned(), subcommand.to_owned()];
        words.extend(input.trace.iter().map(|path| argument(path)));
        words.extend(input.format.skip_damaged.then(|| "--skip-damaged".to_owned()));
        let mut add = |key: &str, value: Option<String>| {
            words.extend(value.into_iter().flat_map(|value| [format!("--{key}"), value]));
        };
        add("generate", input.generate.map(|recipe| recipe.to_string()));
        for (key, path) in [
            ("scenario", &input.scenario),
            ("slurm-conf", &input.slurm.slurm_conf),
            ("gres-conf", &input.slurm.gres_conf),
            ("topology-conf", &input.slurm.topology_conf),
            ("events", &input.events),
            ("reservations", &input.reservations),
        ] {
            add(key, path.as_deref().map(argument));
        }
        add("resize", input.resize.map(|nodes| nodes.to_string()));
        for setting in spec.given().filter(|setting| setting.supports(FrontEnd::Replay)) {
            let value =
                self.file_for(setting).map(str::to_owned).or_else(|| spec.get(setting)).unwrap_or_default();
            for item in value.split(|letter| Some(letter) == setting.separator) {
                add(setting.key, Some(argument(Path::new(item))));
            }
        }
        add("seeds", replicates.seeds.as_ref().map(|seeds| seed_list(&seeds.0)));
        add("slices", replicates.slices.map(|slices| slices.to_string()));
        let policies: Vec<String> = self.policies.iter().map(ToString::to_string).collect();
        add("policies", (!policies.is_empty()).then(|| policies.join(",")));
        add("what-if", what_if.map(ToString::to_string));
        words.extend(input.scale.then(|| "--scale".to_owned()));
        words.extend(input.calibrate.then(|| "--calibrate".to_owned()));
        words.iter().map(|word| quoted(word)).collect::<Vec<_>>().join(" ")
    }

    /// The names and contents of the files that the [command](Self::command) reads long values from.
    pub fn value_files(&self) -> Vec<(&'static str, String)> {
        self.spec.given().filter_map(|setting| self.file_for(setting).zip(self.spec.get(setting))).collect()
    }

    fn file_for(&self, setting: &Setting) -> Option<&'static str> {
        if *setting == table::HARDWARE {
            return self.spec.hardware().filter(|hardware| !hardware.is_preset()).map(|_| HARDWARE_FILE);
        }
        (*setting == table::SCRIPT).then_some(SCRIPT_FILE)
    }
}

/// A path that can't be mistaken for a flag.
fn argument(path: &Path) -> String {
    let text = path.to_string_lossy();
    format!("{}{text}", if text.starts_with('-') { "./" } else { "" })
}

fn seed_list(seeds: &[u64]) -> String {
    match seeds {
        [first, .., last] if seeds.iter().copied().eq(*first..=*last) => format!("{first}..{last}"),
        _ => seeds.iter().map(u64::to_string).collect::<Vec<_>>().join(","),
    }
}
