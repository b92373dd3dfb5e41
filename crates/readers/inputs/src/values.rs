//! Parses the value of a setting, which may name a file that contains it.

use std::path::Path;

use switchyard_json as json;
use switchyard_scheduler::Script;
use switchyard_settings::{FrontEnd, RunSpec, Setting, Source, table};
use switchyard_traces::FileKind;

use crate::{Error, Session, open};

/// The file that a value names, unless it is the name of a preset or is no file at all.
pub fn file_named<'a>(setting: &Setting, value: &'a str, session: &Session) -> Option<&'a Path> {
    let path = Path::new(value);
    let is_file = match setting.source {
        Source::TextOrFile => session.is_file(path),
        Source::Path => *setting != table::FLEET || session.exists(path) || value == "-",
        Source::Contents => true,
        _ => false,
    };
    is_file.then_some(path)
}

/// Parses `value`, or the contents of the file that it names, with `parse`. An existing file wins over a preset's name.
pub fn parse_value<T>(
    setting: Option<&Setting>,
    value: &str,
    parse: impl FnOnce(&str) -> Result<T, String>,
    label: &str,
    session: &Session,
) -> Result<T, Error> {
    if setting.is_some_and(|setting| setting.source == Source::Contents) {
        let path = Path::new(value);
        let text = session.text_of(path)?;
        return check_script(&text)
            .and_then(|()| parse(&text))
            .map_err(|problem| Error::invalid(path, &problem));
    }
    let inlined = setting.filter(|setting| setting.source == Source::TextOrFile);
    if let Some(path) = inlined.and_then(|setting| file_named(setting, value, session)) {
        let text = session.text_of(path)?;
        // A hardware or profiles file that has only its version looks like a scenario.
        let wanted = &[FileKind::Hardware, FileKind::Scenario];
        return open::parse_as(&open::name_of(path), &text, wanted, || {
            let json = json::checked(&text).map_err(|error| Error::invalid(path, &error))?;
            parse(&json).map_err(|problem| Error::invalid(path, &problem))
        });
    }
    parse(value).map_err(|problem| {
        let hint = if inlined.is_some() { ", or use the path of a file" } else { "" };
        Error::Usage(format!("invalid value \"{value}\" for {label}: {problem}{hint}"))
    })
}

/// Refuses a script with code that can't work. The setting itself accepts those, because stored links use it too.
pub fn check_script(text: &str) -> Result<(), String> {
    Script::compile_strictly(text).map(drop).map_err(|error| error.to_string())
}

/// Applies one `KEY=VALUE` from a flag or from `--vary`.
pub fn assign(
    spec: &mut RunSpec,
    front_end: FrontEnd,
    key: &str,
    value: &str,
    session: &Session,
) -> Result<(), Error> {
    let (setting, _) = Setting::resolve(key).map_err(Error::Usage)?;
    setting.check_support(front_end).map_err(Error::Usage)?;
    let label = if front_end == FrontEnd::Vary { format!("--vary {key}") } else { format!("--{key}") };
    parse_value(Some(setting), value, |text| spec.assign(front_end, key, text).map(drop), &label, session)
}
