//! Formats a link as readable keys, plus one compressed key for values that are long or need escaping.
//!
//! Besides the keys that people write by hand, the page writes these, which are just as stable:
//!
//! - **`event`:** The count of events and interventions, if paused between two in the same microsecond.
//! - **`path`:** Lab moves: `n` next, `a1` answer, `b0` button, `s0.2` setting and option, `x{"script":"…"}` script for
//!   a challenge, `t90` wait until, `e` end of step, `r` restart, or an intervention.
//! - **`from`, `from_limits`:** The start time and limit model of a run that skips its beginning, such as one opened from the replay check.
//! - **`compare_yard`:** 1 if only the comparison uses the built-in workload.
//! - **`check`:** 1 opens the replay check. With `what_if`, it opens What if.
//! - **`forecast_changes`:** The forecast's what-if, as JSON such as `[["drain","gpu[01-04]"]]`.
//! - **`forecast_find`:** The forecast's search. The page writes it only for the sample.
//! - **`draft`:** The text in the script editor, if it hasn't been run. Only Share writes it.
//! - **`script_omitted`:** 1 if the sender's run had a script that the link leaves out.
//! - **`entry`:** The index and term of the selected entry in the Raft log.
//! - **`jobs_filter`, `jobs_sort`:** The job list's filter and sort column. A leading `-` sorts in descending order.
//! - **`scenario`, `lab_file`:** File contents.
//! - **`trace`, `trace_conf`, `trace_scenario`, `trace_snapshot`, `trace_queues`:** File checksums.
//! - **`trace_calibrate`:** 1 adds the outages and holds that the recorded waits suggest.
//! - **`trace_exclude`:** The inferred outages to leave out, counted from 0.
//! - **`trace_guess`:** 1 to guess the cluster as the command does. Without it, the cluster is that of a scenario
//!   without a `fleet`.
//! - **`trace_nodes`:** The real number of nodes, for a trace whose cluster is guessed.
//! - **`trace_yard`:** 1 scales the trace to the built-in cluster.
//! - **`trace_now`:** With 1, `trace` covers all of a snapshot's files.
//! - **`trace_clock`:** The sender's Unix time and UTC offset in seconds, for a snapshot without them.
//! - **`trace_instant`:** With 1, jobs start as in `replay`, and `trace_conf` covers all cluster files. Otherwise,
//!   latency delays starts, and `slurm.conf` supplies only nodes and scheduler.
//! - **`z`:** Keys whose values exceed 200 characters or need escaping, as zlib in base64url. Keys outside `z` win.

use switchyard_actions::fragment::{FORMAT, MOST_CHARS, act_text, is_plain, moment_text, text_of};
use switchyard_runs::question::Question;

use super::limits::{self, MOST_INFLATED, MOST_SELECTED, TOO_LARGE, TOO_LONG};
use super::origin::NODES;
use super::packing::deflate;
use super::values::{camera_text, move_text};
use super::{Base, Compared, ForecastQuestion, Link, LinkError, Machines, Nodes};

/// A longer value is compressed.
const READABLE_CHARS: usize = 200;

/// Writes links. It caches the compressed part, because only the readable part changes during playback.
#[derive(Debug, Default)]
pub struct Writer {
    bulk: String,
    packed: String,
}

#[derive(Default)]
struct Parts {
    readable: String,
    bulk: String,
}

impl Parts {
    fn put(&mut self, key: &str, value: Option<String>) {
        let Some(value) = value else { return };
        if value.len() <= READABLE_CHARS && is_plain(&value) && value.ends_with(char::is_alphanumeric) {
            self.readable += &format!("&{key}={value}");
        } else {
            self.bulk +=
                &format!("&{key}={}", value.replace('%', "%25").replace('&', "%26").replace('+', "%2B"));
        }
    }

    fn number(&mut self, key: &str, number: Option<u64>) {
        self.put(key, number.map(|number| number.to_string()));
    }

    fn list(&mut self, key: &str, items: Option<Vec<String>>) {
        self.put(key, items.map(|items| if items.is_empty() { "none".to_owned() } else { items.join(",") }));
    }

    fn base(&mut self, base: &Base) {
        let hex = |checksum: &u32| Some(format!("{checksum:08x}"));
        match base {
            Base::Yard(nodes) => self.number("nodes", (*nodes != NODES).then_some(u64::from(*nodes))),
            Base::Plan(planned) => {
                planned.plan.entries().for_each(|(key, value)| self.put(&key, Some(value)));
                self.put("trace", planned.files.trace.as_ref().and_then(hex));
                self.put("trace_conf", planned.files.site.as_ref().and_then(hex));
                self.put("trace_snapshot", planned.files.snapshot.as_ref().and_then(hex));
                self.put("trace_queues", planned.files.queues.as_ref().and_then(hex));
            }
            Base::Scene => {}
            Base::Lab(name) => self.put("lab", Some(name.to_string())),
            Base::Incident(ticket) => self.put("incident", Some(ticket.to_string())),
            Base::LabFile(lab) => self.put("lab_file", Some(lab.text.clone())),
            Base::Scenario(scenario) => self.put("scenario", Some(scenario.to_json())),
            Base::Trace(trace, machines) => {
                self.put("trace", hex(trace));
                match machines {
                    Machines::Derived => {}
                    Machines::Sized(nodes) => self.number("trace_nodes", Some((*nodes).into())),
                    Machines::Guessed => self.number("trace_guess", Some(1)),
                    Machines::Yard => self.number("trace_yard", Some(1)),
                    Machines::SlurmConf(file) | Machines::Site(file) => self.put("trace_conf", hex(file)),
                    Machines::Snapshot => self.number("trace_now", Some(1)),
                    Machines::Scenario(file) => self.put("trace_scenario", hex(file)),
                }
            }
        }
    }

    fn commands(&mut self, link: &Link) {
        if let Nodes::Unresolved { acts, path } = &link.nodes {
            self.put("path", path.clone().filter(|_| !link.path.is_empty()));
            return self.put("i", acts.clone().filter(|_| link.acts.is_some()));
        }
        let spelling = link.spelling();
        let moves = link.path.iter().map(|one| move_text(one, spelling));
        self.list("path", (!link.path.is_empty()).then(|| moves.collect()));
        self.list(
            "i",
            link.acts.as_ref().map(|acts| acts.iter().map(|act| act_text(act, spelling)).collect()),
        );
    }

    fn of(link: &Link) -> Parts {
        let (Link { origin, moment, display, .. }, mut parts) = (link, Parts::default());
        if let Some(scene) = &origin.scene {
            scene.pairs().iter().for_each(|(key, value)| parts.put(key, Some(value.clone())));
            if scene.covers_cluster {
                return parts;
            }
        }
        parts.base(&origin.base);
        parts.put("trace_queues", origin.queues.map(|checksum| format!("{checksum:08x}")));
        parts.put("trace_clock", origin.clock.map(|(time, offset)| format!("{time},{offset}")));
        parts.number("trace_instant", origin.instant.then_some(1));
        if let Some(choice) = &origin.calibration {
            parts.number("trace_calibrate", Some(1));
            let excluded: Vec<String> = choice.excluded.iter().map(u32::to_string).collect();
            parts.list("trace_exclude", (!excluded.is_empty()).then_some(excluded));
        }
        let is_lab = matches!(origin.base, Base::Lab(_) | Base::LabFile(_));
        let is_implied = link.questions && link.step.is_some() && origin.policy.is_none();
        parts.number("questions", (is_lab && !is_implied).then_some(link.questions.into()));
        parts.number("seed", origin.seed);
        parts.put("policy", origin.policy.as_deref().map(str::to_owned));
        parts.number("lease", origin.lease_secs);
        parts.list("price", origin.price.map(|price| price.iter().map(ToString::to_string).collect()));
        parts.put("from", origin.from.map(moment_text));
        parts.put("from_limits", origin.limits.map(|limits| limits.to_string()));
        parts.put("step", link.step.clone());
        parts.commands(link);
        parts.number("baseline", link.baseline.then_some(1));
        parts.put("t", moment.at.map(moment_text));
        parts.number("event", moment.event);
        parts.put("end", moment.end.map(moment_text));
        parts.put("speed", link.speed.map(|speed| ((speed * 1e5).round() / 1e5).to_string()));
        parts.number("paused", link.paused.map(u64::from));
        parts.number("replay", link.replay.then_some(1));
        if let Some(Compared { plan, on_yard, has_results }) = &link.compared {
            parts.put("compare", Some(plan.policies.join(",")));
            parts.put("compare_limits", Some(plan.limits.join(",")).filter(|limits| limits != "as-given"));
            parts.number("compare_seeds", (plan.workloads != 1).then_some(plan.workloads.into()));
            parts.number("compare_calibrate", plan.calibrate.then_some(1));
            parts.number("compare_reseed", plan.reseeds_mix.then_some(1));
            parts.number("compare_yard", on_yard.then_some(1));
            parts.number("results", (!has_results).then_some(0));
        }
        parts.put("what_if", link.what_if.as_ref().map(Question::for_link));
        let ForecastQuestion { find, changes } = &link.forecast;
        parts.put("forecast_find", (!find.is_empty()).then(|| find.clone()));
        parts.put("forecast_changes", serde_json::to_string(changes).ok().filter(|_| !changes.is_empty()));
        parts.put("draft", link.draft.clone());
        parts.number("script_omitted", link.omits_script.then_some(1));
        parts.number("check", display.has_replay_check.then_some(1));
        parts.list("tab", display.tab.map(|tab| tab.iter().map(text_of).collect()));
        parts.put("behind", display.behind.as_ref().map(text_of));
        parts.put("lanes", display.lanes.as_ref().map(text_of));
        parts.put("events", display.events.as_ref().map(text_of));
        parts.put("jobs_filter", display.jobs.as_ref().map(text_of));
        let sign = |is_descending| if is_descending { "-" } else { "" };
        parts.put(
            "jobs_sort",
            display.sort.map(|(by, is_descending)| sign(is_descending).to_owned() + &text_of(&by)),
        );
        parts.put("entry", display.entry.map(|entry| format!("{},{}", entry.index, entry.term)));
        parts.put("colour", display.colors.as_ref().map(text_of));
        parts.list(
            "sel",
            display.selection.as_ref().map(|all| all.iter().take(MOST_SELECTED).map(text_of).collect()),
        );
        parts.put("open", display.open.as_ref().map(text_of));
        parts.put("cam", display.camera.map(camera_text));
        parts
    }
}

impl Writer {
    /// The fragment, without `#`. For a run from the user's files, it has no script.
    ///
    /// # Errors
    /// When the link exceeds a limit, so that the recipient couldn't open it.
    pub fn write(&mut self, link: &Link) -> Result<String, LinkError> {
        match link.origin.has_own_files() {
            true => self.write_with_scripts(&link.without_scripts().0),
            false => self.write_with_scripts(link),
        }
    }

    /// For a link that stays in the browser's tab, or whose scripts the user has seen and chosen to share.
    ///
    /// # Errors
    /// As for [`write`](Self::write).
    pub fn write_with_scripts(&mut self, link: &Link) -> Result<String, LinkError> {
        limits::check(link)?;
        let Parts { readable, bulk } = Parts::of(&link.origin.positions.hide(link));
        if bulk.len() > MOST_INFLATED {
            return Err(TOO_LARGE);
        }
        if bulk != self.bulk {
            self.packed =
                bulk.strip_prefix('&').map(|bulk| format!("&z={}", deflate(bulk))).unwrap_or_default();
            self.bulk = bulk;
        }
        // The compressed key must not come last, because chat apps treat a trailing - or _ as punctuation.
        let text = format!("v={FORMAT}{}{readable}", self.packed);
        if text.len() > MOST_CHARS { Err(TOO_LONG) } else { Ok(text) }
    }
}
