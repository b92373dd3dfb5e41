//! Writes jobs to a file or standard output, and reports what the format can't represent.

use std::io::{self, BufWriter, ErrorKind, IsTerminal, Write};

use switchyard_runs::fleet;
use switchyard_traces::{WriteFormat, write};
use switchyard_workload::Workload;

use crate::failure::Failure;
use crate::options::formats::{OutputArgs, RewriteArgs};
use crate::output::Output;
use crate::show;

/// Applies the requested transformations and writes the jobs.
pub(crate) fn rewritten(
    mut workload: Workload,
    args: &RewriteArgs,
    file: Option<&Output>,
) -> Result<(), Failure> {
    let spec = args.settings.spec()?;
    spec.check_load().map_err(Failure::Question)?;
    args.selection.cut(&mut workload)?;
    let procs = fleet::procs_of(&workload);
    let gpus = fleet::gpus_of(&workload);
    spec.load.iter().try_for_each(|load| load.apply_on(&mut workload, procs, gpus))?;
    spec.shake.iter().for_each(|shake| shake.apply(&mut workload));
    spec.limits.iter().for_each(|limits| limits.apply(&mut workload));
    write_to(&args.output, file, &workload)
}

fn write_to(args: &OutputArgs, file: Option<&Output>, workload: &Workload) -> Result<(), Failure> {
    // Only JSON holds everything about the jobs and their cluster.
    let format = args.named_format().unwrap_or(WriteFormat::Json);
    let written = match file {
        Some(file) => {
            let path = file.path();
            if args.named_format().is_none()
                && let Some(ending) = path.extension()
            {
                show::say(&format!(
                    "Writing {} as JSON, because .{} is not a supported format. For a spreadsheet, use a .csv file name or --to csv.",
                    path.display(),
                    ending.display()
                ));
            }
            file.write(|out| write(workload, format, out))
        }
        _ if io::stdout().is_terminal() => {
            let mut page = Vec::new();
            let report = write(workload, format, &mut page)?;
            show::result(String::from_utf8_lossy(&page).trim_end_matches('\n')).map(|()| report)
        }
        _ => {
            let mut out = BufWriter::with_capacity(1 << 16, io::stdout().lock());
            match write(workload, format, &mut out).and_then(|report| out.flush().map(|()| report)) {
                // A broken pipe is not an error.
                Err(error) if error.kind() == ErrorKind::BrokenPipe => return Ok(()),
                written => written.map_err(Failure::Result),
            }
        }
    };
    show::say(&written?.to_string());
    Ok(())
}
