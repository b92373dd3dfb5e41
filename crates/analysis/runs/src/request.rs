//! What a front end asks for, and the same request as a command line.

use std::path::{Path, PathBuf};

use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use switchyard_format::quoted;
use switchyard_inputs::options::{InputArgs, ReplicateArgs, SlowdownArgs};
use switchyard_inputs::slurm_conf::SiteImport;
use switchyard_settings::{Defaults, FrontEnd, PolicySpec, RunSpec, Setting, table};

use crate::question::Question;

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
            "scenario" => &mut input.scenario,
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

    pub(crate) fn set_site_files(&mut self, site: &SiteImport) {
        site.flags().into_iter().for_each(|(flag, file)| self.set_file(flag, &file.name));
    }

    /// The input files that the page can name, by their flags.
    fn files(&self) -> impl Iterator<Item = (&'static str, &Path)> {
        let files = [
            ("scenario", &self.input.scenario),
            ("slurm-conf", &self.input.slurm.slurm_conf),
            ("gres-conf", &self.input.slurm.gres_conf),
            ("topology-conf", &self.input.slurm.topology_conf),
            ("events", &self.input.events),
            ("reservations", &self.input.reservations),
        ];
        files.into_iter().filter_map(|(key, path)| Some((key, path.as_deref()?)))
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
        self.files().for_each(|(key, path)| add(key, Some(argument(path))));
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
        if input.calibrates(spec) != input.has_own_configuration(spec) {
            words.push(if input.calibrates(spec) { "--calibrate" } else { "--calibrate=off" }.to_owned());
        }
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

/// The page's request on its way to a web worker. It has only the options that the page stores.
#[derive(Serialize, Deserialize)]
struct Message {
    settings: Vec<(String, String)>,
    files: Vec<(String, PathBuf)>,
    trace: Vec<PathBuf>,
    generate: Option<String>,
    resize: Option<u32>,
    scale: bool,
    skip_damaged: bool,
    has_link_defaults: bool,
    calibrate: Option<bool>,
}

pub(crate) fn serialize<S: Serializer>(request: &RunRequest, serializer: S) -> Result<S::Ok, S::Error> {
    let RunRequest { spec, input, .. } = request;
    let message = Message {
        settings: spec.given().filter_map(|one| Some((one.key.to_owned(), spec.get(one)?))).collect(),
        files: request.files().map(|(key, path)| (key.to_owned(), path.to_owned())).collect(),
        trace: input.trace.clone(),
        generate: input.generate.map(|recipe| recipe.to_string()),
        resize: input.resize,
        scale: input.scale,
        skip_damaged: input.format.skip_damaged,
        has_link_defaults: request.defaults == Defaults::LinkV1,
        calibrate: input.calibrate,
    };
    message.serialize(serializer)
}

pub(crate) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Box<RunRequest>, D::Error> {
    let (message, mut request) = (Message::deserialize(deserializer)?, Box::<RunRequest>::default());
    for (key, value) in &message.settings {
        let setting = Setting::named(key).ok_or_else(|| D::Error::unknown_field(key, &[]))?;
        request.spec.set(setting, value).map_err(D::Error::custom)?;
    }
    message.files.iter().for_each(|(key, path)| request.set_file(key, &path.to_string_lossy()));
    request.defaults = if message.has_link_defaults { Defaults::LinkV1 } else { Defaults::Command };
    let input = &mut request.input;
    // A scenario may generate more or fewer jobs than the flag accepts, and the resolver takes its recipe anyway.
    input.generate = message.generate.and_then(|recipe| recipe.parse().ok());
    (input.trace, input.resize, input.scale) = (message.trace, message.resize, message.scale);
    input.format.skip_damaged = message.skip_damaged;
    input.calibrate = message.calibrate;
    Ok(request)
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
