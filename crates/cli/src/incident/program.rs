//! Runs an external program as the answerer. Tasks, calls, replies and the answer are exchanged as JSON lines.

use std::io::{BufRead, BufReader, Read, Write};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::thread;
use std::time::{Duration, Instant};

use serde::Deserialize;
use serde_json::{Map, Value, json};
use switchyard_incident::{Answer, Case, Component, graph};
use switchyard_sim::World;

use super::console::{Console, Reply, Status};
use super::{answers, guard, tools};
use crate::commands::incident::{Config, RunArgs};
use crate::failure::Failure;
use crate::show;

/// Maximum number of calls that a program may make before answering.
const MOST_CALLS: u32 = 60;
const MOST_LINE_BYTES: u64 = 1 << 16;
/// How long a program has to exit after answering.
const GRACE: Duration = Duration::from_secs(2);
const ABSTAIN_BELOW: f64 = 0.5;
/// What the investigators of configuration D look at.
const AREAS: [&str; 3] =
    ["storage and accounting", "controller, scheduler and configuration", "nodes, GPUs and networks"];

#[derive(Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
enum Message {
    Run(String),
    Tool {
        name: String,
        #[serde(default)]
        arguments: Map<String, Value>,
    },
    Finding(String),
    Answer(Value),
}

/// How a conversation ends.
enum Outcome {
    Finding(String),
    Answer(Answer),
}

/// A running program. Its I/O is on separate threads, so an unresponsive program can't block this process.
struct Process {
    child: Child,
    input: Option<Sender<Value>>,
    output: Receiver<String>,
}

impl Process {
    fn start(args: &RunArgs) -> Result<Process, Failure> {
        let (name, arguments) = args
            .program
            .split_first()
            .ok_or_else(|| Failure::Question("specify a program after --".to_owned()))?;
        let started = Command::new(name).args(arguments).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn();
        let mut child =
            started.map_err(|error| Failure::Question(format!("can't start {}: {error}", name.display())))?;
        let ((input, to_write), (was_read, output)) = (mpsc::channel::<Value>(), mpsc::sync_channel(1));
        if let (Some(mut stdin), Some(stdout)) = (child.stdin.take(), child.stdout.take()) {
            thread::spawn(move || {
                to_write.iter().try_for_each(|value| stdin.write_all(format!("{value}\n").as_bytes()))
            });
            thread::spawn(move || {
                let (mut stdout, mut line) = (BufReader::new(stdout), Vec::new());
                while stdout
                    .by_ref()
                    .take(MOST_LINE_BYTES)
                    .read_until(b'\n', &mut line)
                    .is_ok_and(|bytes| bytes > 0)
                    && was_read.send(String::from_utf8_lossy(&line).into_owned()).is_ok()
                {
                    line.clear();
                }
            });
        }
        Ok(Process { child, input: Some(input), output })
    }

    fn send(&self, value: Value) {
        // Ignore errors, since a program that closed its input may still answer.
        drop(self.input.as_ref().map(|input| input.send(value)));
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.input = None;
        let began = Instant::now();
        while matches!(self.child.try_wait(), Ok(None)) && began.elapsed() < GRACE {
            thread::sleep(Duration::from_millis(2));
        }
        drop(self.child.kill());
        drop(self.child.wait());
    }
}

/// Gets the program's answer, or prints why there is none. `world` must be at the time of the report.
pub(crate) fn answer(args: &RunArgs, case: &Case, world: &World) -> Result<Option<Answer>, Failure> {
    let converse = |task: Value| -> Result<_, Failure> {
        let outcome = converse(&Process::start(args)?, args, &task, Console::new(world.clone()));
        Ok(outcome
            .inspect_err(|why| {
                show::say(&format!(
                    "{}, seed {}: the program {why}.",
                    case.incident.task(),
                    case.ticket.seed
                ));
            })
            .ok())
    };
    let mut task = task(args, case);
    if args.config >= Config::D {
        let mut findings = Map::new();
        for area in AREAS {
            let mut own = task.clone();
            (own["role"], own["area"]) = (json!("investigator"), json!(area));
            if let Some(Outcome::Finding(text)) = converse(own)? {
                findings.insert(area.to_owned(), text.into());
            }
        }
        (task["role"], task["findings"]) = (json!("coordinator"), findings.into());
    }
    let is_unsure = |answer: &Answer| {
        answer.component != Component::Unknown
            && threshold(args).is_some_and(|least| answer.confidence < least)
    };
    Ok(match converse(task)? {
        Some(Outcome::Answer(answer)) if is_unsure(&answer) => {
            Some(Answer::new(Component::Unknown, 1.0 - answer.confidence))
        }
        Some(Outcome::Answer(answer)) => Some(answer),
        _ => None,
    })
}

fn threshold(args: &RunArgs) -> Option<f64> {
    (args.config == Config::E).then_some(args.abstain_below.unwrap_or(ABSTAIN_BELOW))
}

fn task(args: &RunArgs, case: &Case) -> Value {
    let (allowed, examples): (Vec<_>, Vec<_>) = guard::allowed().into_iter().unzip();
    let mut task = json!({
        "simulated": true,
        "task": case.incident.task(),
        "seed": case.ticket.seed,
        "role": "answerer",
        "symptom": case.incident.symptom,
        "reported": case.incident.reported,
        "components": Component::all(),
        "hosts": super::HOSTS,
        "shell": allowed,
        "examples": examples,
        "calls": MOST_CALLS,
    });
    if args.config >= Config::B {
        task["tools"] = tools::all()
            .map(|tool| json!({ "name": tool.name, "description": tool.about, "input_schema": tool.schema }))
            .to_vec()
            .into();
    }
    if args.config >= Config::C {
        task["graph"] = json!(graph::EDGES);
    }
    if let Some(least) = threshold(args) {
        task["abstain_below"] = least.into();
    }
    task
}

/// Exchanges messages with the program. An error is a phrase that follows "the program".
fn converse(
    process: &Process,
    args: &RunArgs,
    task: &Value,
    mut console: Console,
) -> Result<Outcome, String> {
    let (deadline, investigates) =
        (Instant::now() + Duration::from_secs(args.timeout), task["role"] == "investigator");
    let mut last_mistake = String::new();
    process.send(task.clone());
    for _ in 0..=MOST_CALLS {
        let line = process.output.recv_timeout(deadline.saturating_duration_since(Instant::now())).map_err(
            |error| match error {
                RecvTimeoutError::Timeout => {
                    format!(
                        "did not answer within {} s (make sure that it flushes each line){last_mistake}",
                        args.timeout
                    )
                }
                RecvTimeoutError::Disconnected => format!("exited without an answer{last_mistake}"),
            },
        )?;
        let now = console.clock();
        let reply = match serde_json::from_str(&line) {
            Ok(Message::Run(line)) => Ok(json!(console.run(&line, now))),
            Ok(Message::Tool { .. }) if args.config < Config::B => {
                Err("configuration A has no tools; use \"run\"".to_owned())
            }
            Ok(Message::Tool { name, arguments }) => {
                Ok(tools::call(&mut console, task["symptom"].as_str(), (&name, &arguments), now).0)
            }
            Ok(Message::Finding(text)) if investigates => return Ok(Outcome::Finding(text)),
            Ok(Message::Finding(_)) => {
                Err("only an investigator can end with \"finding\"; send an \"answer\"".to_owned())
            }
            Ok(Message::Answer(_)) if investigates => {
                Err("an investigator must end with \"finding\"".to_owned())
            }
            Ok(Message::Answer(value)) => match answers::parse(value) {
                Ok(answer) => return Ok(Outcome::Answer(answer)),
                Err(problem) => Err(problem),
            },
            Err(error) => Err(format!(
                "each line must be a JSON object with exactly one key: run, tool, finding or answer ({error})"
            )),
        };
        process.send(reply.unwrap_or_else(|problem| {
            last_mistake = format!("; last error: {problem}");
            json!(Reply::new(Status::Refused, problem))
        }));
    }
    Err(format!("wrote more than {MOST_CALLS} lines without an answer{last_mistake}"))
}
