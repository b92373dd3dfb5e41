//! One random case: its settings, its files, and the commands that run on them.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::process::Command;
use std::{env, fs, thread};

use rand::RngExt;
use serde_json::Value;
use switchyard_fabric::Hardware;
use switchyard_model::{Stream, stream};
use switchyard_scheduler::NamedPolicy;
use switchyard_settings::{Effect, FrontEnd, Setting, Source, table};

use crate::common::{Said, scratch};

/// Values to try besides those that the table has for each setting.
const MORE_VALUES: [(&str, &[&str]); 12] = [
    ("profiles", &["mixed", "tp", "moe"]),
    ("speedup", &["0.5", "2"]),
    ("load", &["60%gpu", "50%"]),
    ("limits", &["padded:3", "synthetic:1"]),
    ("failure-rate", &["300", "3000"]),
    ("checkpoint", &["1h"]),
    ("checkpoint-write", &["5min"]),
    ("repair", &["0", "2h"]),
    ("spares", &["3"]),
    ("stop-after", &["1min"]),
    ("team", &["a=16,b=32"]),
    ("service", &["chat:gpus=4,min=1,max=6,load=10min"]),
];

/// Settings that only matter together with another one, which is then set too.
const PREREQUISITES: [(&[&str], &str, &str); 4] = [
    (&["checkpoint-write"], "checkpoint", "10min"),
    (&["checkpoint", "restart", "repair", "lemons", "spares", "failure-seed"], "failure-rate", "900"),
    (&["quota", "borrow", "reclaim", "grace"], "team", "a=16,b=32"),
    (&["team", "quota", "borrow", "reclaim"], "policy", "kai"),
];

pub(super) struct Case {
    pub(super) random: Stream,
    settings: BTreeMap<&'static str, String>,
    folder: PathBuf,
    commands: RefCell<Vec<String>>,
}

impl Case {
    pub(super) fn new(law: &str, seed: u64) -> Case {
        let folder = scratch(&format!("laws/{law}-{seed}"));
        fs::create_dir_all(&folder).unwrap();
        Case { random: stream(seed, law), settings: BTreeMap::new(), folder, commands: RefCell::default() }
    }

    pub(super) fn between(&mut self, range: RangeInclusive<u32>) -> u32 {
        self.random.random_range(range)
    }

    pub(super) fn one_of<T: Clone>(&mut self, all: &[T]) -> T {
        all[self.between(0..=all.len() as u32 - 1) as usize].clone()
    }

    #[allow(clippy::needless_pass_by_value, reason = "most values are literals")]
    pub(super) fn set(&mut self, key: &'static str, value: impl ToString) -> &mut Case {
        self.settings.insert(key, value.to_string());
        self
    }

    pub(super) fn get(&self, key: &str) -> Option<&str> {
        self.settings.get(key).map(String::as_str)
    }

    pub(super) fn unset(&mut self, key: &str) {
        self.settings.remove(key);
    }

    pub(super) fn write(&self, name: &str, text: &str) {
        fs::write(self.folder.join(name), text).unwrap();
    }

    pub(super) fn read(&self, name: &str) -> String {
        fs::read_to_string(self.folder.join(name)).unwrap()
    }

    /// NVL72 is the only preset whose NVLink domains span nodes, so it is drawn more often.
    pub(super) fn draw_hardware(&mut self) -> Hardware {
        let name = self.one_of(&[&Hardware::PRESETS[..], &["gb200-nvl72"; 2]].concat());
        self.set("hardware", name);
        Hardware::preset(name).unwrap()
    }

    pub(super) fn draw_policy(&mut self) {
        let policy = self.one_of(&NamedPolicy::all().collect::<Vec<_>>());
        self.set("policy", policy.name);
    }

    /// Draws a cluster, a policy, and `jobs` jobs that fit on the nodes that can't become spares. They are in `jobs.csv`.
    pub(super) fn draw_run(&mut self, jobs: u32) -> Hardware {
        let (hardware, nodes) = (self.draw_hardware(), self.between(6..=40));
        self.set("nodes", nodes).draw_policy();
        let (mut table, mut submit) =
            ("submit,runtime,limit,nodes,gpus_per_node,cpus_per_node,account\n".to_owned(), 0);
        for _ in 0..jobs {
            let largest = self.one_of(&[1, 3, nodes - 3]);
            let (size, runtime) = (self.between(1..=largest), self.between(300..=7_200));
            let (gpus, cpus) = (self.one_of(&[1, 3, 4, hardware.node.gpus]), self.one_of(&[1, 8, 60]));
            table += &format!(
                "{submit},{runtime},{},{size},{gpus},{cpus},{}\n",
                2 * runtime,
                self.one_of(&["a", "b"])
            );
            submit += self.between(0..=1_200);
        }
        self.write("jobs.csv", &table);
        hardware
    }

    /// Gives two of the table's settings a value, and returns them. The laws choose the nodes and the jobs themselves.
    pub(super) fn draw_pair(&mut self, is_allowed: impl Fn(&Setting) -> bool) -> [&'static Setting; 2] {
        let is_free = |setting: &Setting| {
            !matches!(setting.effect, Effect::Nodes)
                && (setting.source != Source::Path || *setting == table::FAULT_TRACE)
                && ![&table::HARDWARE, &table::MIX, &table::RUN_NODES, &table::RUN_DAYS].contains(&setting)
        };
        let all: Vec<_> = Setting::all()
            .filter(|one| one.supports(FrontEnd::Replay) && is_free(one) && is_allowed(one))
            .collect();
        self.write(table::FAULT_TRACE.example, "node,start_day,end_day\n0,0.02,0.1\n3,0.05,0.06\n");
        let pair = [(); 2].map(|()| self.one_of(&all));
        for (needy, key, value) in PREREQUISITES {
            if pair.iter().any(|setting| needy.contains(&setting.key))
                && is_allowed(Setting::named(key).unwrap())
            {
                self.set(key, value);
            }
        }
        for setting in pair {
            let more =
                MORE_VALUES.iter().filter(|(key, _)| *key == setting.key).flat_map(|(_, values)| *values);
            let values: Vec<&str> =
                more.copied().chain((setting.choices)()).chain([setting.example]).collect();
            let mut value = self.one_of(&values);
            if setting.source == Source::Contents {
                self.write(setting.key, value);
                value = setting.key;
            }
            self.set(setting.key, value);
        }
        pair
    }

    /// Runs the command with these arguments and the case's settings. Returns `None` if it refuses them.
    pub(super) fn run(&self, arguments: &[&str]) -> Option<Said> {
        let flags: Vec<String> =
            self.settings.iter().map(|(key, value)| format!("--{key}={value}")).collect();
        self.commands.borrow_mut().push(format!("switchyard {} {}", arguments.join(" "), flags.join(" ")));
        let program = env::var_os("SWITCHYARD").unwrap_or(env!("CARGO_BIN_EXE_switchyard").into());
        let output =
            Command::new(program).args(arguments).args(flags).current_dir(&self.folder).output().unwrap();
        let [out, err] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
        match output.status.code().unwrap() {
            // 5 means that the run made no progress, and 2 and 3 that the settings or files were refused.
            code @ (0 | 5) => Some(Said { out, err, code }),
            2 | 3 => None,
            code => panic!("exit code {code}: {err}"),
        }
    }

    pub(super) fn json(&self, arguments: &[&str]) -> Option<Value> {
        Some(serde_json::from_str(&self.run(&[arguments, &["--json"]].concat())?.out).unwrap())
    }

    pub(super) fn replay(&self) -> Option<Value> {
        self.json(&["replay", "jobs.csv"])
    }

    pub(super) fn ask(&self, question: &str) -> Option<Value> {
        self.json(&["compare", "jobs.csv", "--seeds=0", "--what-if", question])
    }
}

impl Drop for Case {
    /// A case that breaks a law keeps its files, and says how to repeat it.
    #[allow(clippy::print_stderr)]
    fn drop(&mut self) {
        if thread::panicking() {
            eprintln!("cd {}\n{}", self.folder.display(), self.commands.borrow().join("\n"));
        } else {
            fs::remove_dir_all(&self.folder).unwrap();
        }
    }
}
