//! The table of commands and their options, and the code that dispatches them.

use super::context::Context;
use super::options::Options;
use super::{
    Printed, filters, help, inject, job_output, kubectl, launch, metrics, nccl, refuse, remote, sacct,
    sacctmgr, sbatch, scontrol, sdiag, sinfo, sprio, squeue, sreport, sshare,
};

#[derive(Clone, Copy)]
pub(super) enum Body {
    /// A command that queries the cluster.
    Source(fn(&Context<'_>, &Options<'_>) -> Printed),
    /// A command that passes some arguments to another host or program, and so parses them itself.
    Remote(fn(&Context<'_>, &[&str]) -> Printed),
    /// A command that processes the previous command's output.
    Filter(fn(&Options<'_>, &[&str]) -> Printed),
}
use Body::{Filter, Remote, Source};

pub(super) struct Program {
    pub(super) name: &'static str,
    /// The supported options, in the format of [`Options::parse`].
    pub(super) options: &'static str,
    /// The fields that its format options accept.
    pub(super) fields: &'static str,
    pub(super) body: Body,
    takes_operands: bool,
}

const fn program(name: &'static str, options: &'static str, body: Body) -> Program {
    Program { name, options, fields: "", body, takes_operands: false }
}

impl Program {
    const fn with_operands(self) -> Self {
        Program { takes_operands: true, ..self }
    }

    const fn with_fields(self, fields: &'static str) -> Self {
        Program { fields, ..self }
    }

    pub(super) fn named(name: &str) -> Option<&'static Program> {
        let name = match name {
            "egrep" => "grep",
            "less" | "more" => "cat",
            "man" => "help",
            "mpiexec" => "mpirun",
            _ if nccl::collective_of(name).is_some() => "all_reduce_perf",
            other => other,
        };
        PROGRAMS.iter().find(|program| program.name == name)
    }
}

const GREP: &str = "-A --after-context=LINES, -B --before-context=LINES, -C --context=LINES, -c --count, -E --extended-regexp, \
    -e --regexp=PATTERN, -F --fixed-strings, -i --ignore-case, -m --max-count=LINES, -n --line-number, -o --only-matching, \
    -v --invert-match, -w --word-regexp, -x --line-regexp";
const SORT: &str = "-b --ignore-leading-blanks, -h --human-numeric-sort, -k --key=FIELD[,FIELD], -n --numeric-sort, -r --reverse, \
    -s --stable, -t --field-separator=LETTER, -u --unique";
const CUT: &str = "-c --characters=LIST, -d --delimiter=LETTER, -f --fields=LIST, -s --only-delimited";

pub(super) static PROGRAMS: &[Program] = &[
    program("squeue", squeue::OPTIONS, Source(squeue::squeue)).with_fields(squeue::FIELDS.0),
    program("sinfo", sinfo::OPTIONS, Source(sinfo::sinfo)).with_fields(sinfo::FIELDS.0),
    program("sacct", sacct::OPTIONS, Source(sacct::sacct)).with_fields(sacct::FIELDS),
    program("sreport", sreport::OPTIONS, Source(sreport::sreport)).with_operands(),
    program("sprio", sprio::OPTIONS, Source(sprio::sprio)).with_fields(sprio::FIELDS.0),
    program("sshare", sshare::OPTIONS, Source(sshare::sshare)).with_fields(sshare::FIELDS),
    program("sdiag", "", Source(sdiag::sdiag)),
    program("scontrol", scontrol::OPTIONS, Source(scontrol::scontrol)).with_operands(),
    program("scancel", scontrol::CANCEL_OPTIONS, Source(scontrol::scancel)).with_operands(),
    program("sacctmgr", sacctmgr::OPTIONS, Source(sacctmgr::sacctmgr)).with_operands(),
    program("sbatch", sbatch::OPTIONS, Remote(sbatch::sbatch)),
    program("srun", launch::SRUN_OPTIONS, Remote(launch::srun)),
    program("mpirun", launch::MPIRUN_OPTIONS, Remote(launch::mpirun)),
    program("all_reduce_perf", nccl::OPTIONS, Source(nccl::on_login_host)),
    program("ssh", "", Remote(remote::ssh)),
    program("pdsh", "", Remote(remote::pdsh)),
    program("ping", "-c=COUNT", Source(remote::ping)).with_operands(),
    program("curl", "-f --fail, -m --max-time=SECONDS, -S --show-error, -s --silent", Source(metrics::curl))
        .with_operands(),
    program("inject", "", Source(inject::inject)).with_operands(),
    program("repair", "", Source(inject::repair)).with_operands(),
    program("daemon", "", Source(inject::daemon)).with_operands(),
    program("kubectl", kubectl::OPTIONS, Source(kubectl::kubectl)).with_operands(),
    program("whoami", "", Source(|context, _| Ok(context.me() + "\n"))),
    program("su", "", Source(su)).with_operands(),
    program("date", "", Source(|context, _| Ok(context.calendar.in_words(context.now) + "\n"))),
    program("clear", "", Source(clear)),
    program("help", "", Source(help::help)).with_operands(),
    program("grep", GREP, Filter(filters::grep)).with_operands(),
    program("head", "-n --lines=[-]LINES", Filter(filters::head_or_tail)),
    program("tail", "-n --lines=[+]LINES", Filter(filters::head_or_tail)),
    program("wc", "-c --bytes, -l --lines, -w --words", Filter(filters::wc)),
    program("sort", SORT, Filter(filters::sort)),
    program("uniq", "-c --count, -d --repeated, -u --unique", Filter(filters::uniq)),
    program("cut", CUT, Filter(filters::cut)),
    program("awk", "-F=LETTER", Filter(filters::awk)).with_operands(),
    program("cat", "", Filter(filters::cat)),
];

/// Runs one command of a pipeline. `piped` is the previous command's output.
pub(super) fn run(context: &Context<'_>, words: &[&str], piped: Option<&str>) -> Printed {
    // Ignore `sudo`, since the user is already an operator.
    let mut words = words.strip_prefix(&["sudo"]).unwrap_or(words).to_vec();
    if let (["xargs", rest @ ..], Some(piped)) = (&*words, piped) {
        let command = rest.strip_prefix(&["-r"]).unwrap_or(rest);
        if !matches!(command, ["scancel" | "scontrol", ..]) {
            return refuse!("xargs: this terminal only supports xargs [-r] scancel and xargs [-r] scontrol");
        }
        if command.len() < rest.len() && piped.trim().is_empty() {
            return Ok(String::new());
        }
        words = command.iter().copied().chain(piped.split_whitespace()).collect();
    }
    let Some((&name, rest)) = words.split_first() else { return crate::misuse!("usage: sudo COMMAND") };
    let Some(program) = Program::named(name) else {
        let hint = match context.world.fleet().nodes().iter().find(|node| node.capacity.gpus > 0) {
            Some(node) if name == "nvidia-smi" => {
                format!("The login host has no GPUs. Try: ssh {} nvidia-smi", node.name)
            }
            _ if remote::COMMANDS.iter().any(|command| command.0 == name) => {
                format!(
                    "It is available on other hosts. Run \"ssh HOST {name}\", where HOST is a node, ctl or dbd."
                )
            }
            _ => remote::instead(name)
                .unwrap_or_else(|| "Run \"help\" to list the available commands.".to_owned()),
        };
        return crate::misuse!("bash: {name}: command not found\n{hint}");
    };
    if rest.iter().take_while(|word| **word != "--").any(|word| matches!(*word, "--help" | "--usage")) {
        return Ok(help::about(program));
    }
    let options = |words| {
        let options = Options::parse(name, program.options, words)?;
        match options.operands.first().filter(|_| !program.takes_operands) {
            Some(word) => refuse!(
                "{name}: error: Unrecognized option: {word}\nRun \"{name} --help\" to list the supported options."
            ),
            None => Ok(options),
        }
    };
    let file = rest.split_last().and_then(|(last, others)| Some((job_output::job_of(last)?, others)));
    match (program.body, file, piped) {
        (Source(body), ..) => body(context, &options(rest)?),
        (Remote(body), ..) => body(context, rest),
        (Filter(body), Some((job, others)), None) => {
            body(&options(others)?, &job_output::read(context, name, job)?.lines().collect::<Vec<_>>())
        }
        (Filter(body), _, Some(piped)) => body(&options(rest)?, &piped.lines().collect::<Vec<_>>()),
        (Filter(_), None, None) => {
            refuse!(
                "{name}: the only files in this terminal are job outputs (slurm-JOB.out). To filter a command's output, use a pipe: squeue | {name}"
            )
        }
    }
}

fn su(context: &Context<'_>, options: &Options<'_>) -> Printed {
    let [name] = *options.operands.strip_prefix(&["-"]).unwrap_or(&options.operands) else {
        return crate::misuse!("usage: su NAME");
    };
    if !context.has_user(name) {
        return refuse!(
            "su: user {name} does not exist\nTo list the users that have jobs, run: squeue -h -o %u | sort -u"
        );
    }
    context.user.replace(Some(name.into()));
    Ok(String::new())
}

fn clear(context: &Context<'_>, _: &Options<'_>) -> Printed {
    context.aside.borrow_mut().clears_screen = true;
    Ok(String::new())
}
