//! Generates a Slurm job array script or a Kubernetes Indexed Job manifest that runs a sweep.

use std::path::{Path, PathBuf};

use switchyard_format::quoted;

use super::plan::Plan;
use crate::commands::sweep::{Submit, SweepArgs};
use crate::failure::{Failure, refuse};

/// Maximum number of shards unless `--shards` is given.
const SHARDS_USUAL: usize = 16;
/// The highest index of an array under Slurm's default `MaxArraySize`.
const ARRAY_INDEX_MAX: usize = 1000;
/// Options of `sweep` that aren't passed through to the shards.
const OWN: [&str; 7] = ["--submit", "--shards", "--image", "--claim", "--output", "--jobs", "--shard"];
/// The short forms of the options in `OWN`.
const OWN_SHORT: [&str; 2] = ["-o", "-j"];

/// Rejects arguments that can't work on other nodes.
pub(crate) fn check(args: &SweepArgs) -> Result<(), Failure> {
    if files(args).any(|file| file.as_os_str() == "-") {
        return refuse!("standard input is not available on other nodes; save the trace to a file first");
    }
    if let Some(argument) = std::env::args_os().find(|argument| argument.to_str().is_none()) {
        return refuse!(
            "an argument is not valid UTF-8, so it can't be written to a script: {}; rename the file",
            argument.to_string_lossy()
        );
    }
    let breaks_lines = |c: char| c.is_control() && c != '\t' || matches!(c, '\u{2028}' | '\u{2029}');
    if let Some(argument) = std::env::args().find(|argument| argument.contains(breaks_lines)) {
        return refuse!(
            "an argument contains a line break or another control character, so it can't be written to a script: {argument:?}; use a different name"
        );
    }
    let spread = &args.spread;
    match spread.submit {
        Some(Submit::Slurm) if spread.image.is_some() => refuse!("--image requires --submit k8s"),
        Some(Submit::Slurm) if spread.claim.is_some() => refuse!("--claim requires --submit k8s"),
        Some(Submit::K8s) if spread.claim.is_none() => match files(args).next() {
            Some(file) => refuse!(
                "the pods need the file {}; put it on a PersistentVolumeClaim and pass the claim's name with --claim",
                file.display()
            ),
            None => Ok(()),
        },
        Some(Submit::K8s) => match files(args).find(|file| file.is_absolute()) {
            Some(file) => refuse!(
                "the pods can't read {} because it is an absolute path; use a path relative to the root of the claim",
                file.display()
            ),
            None => Ok(()),
        },
        _ => Ok(()),
    }
}

/// The files that the runs read.
fn files(args: &SweepArgs) -> impl Iterator<Item = &Path> {
    let input = &args.input;
    let named = input.trace.iter().chain(&input.scheduler_config).chain(input.slurm.files());
    let named = named.chain(&input.scenario).chain(&input.events).chain(&input.reservations);
    named.map(PathBuf::as_path).chain(args.settings.files()).chain(args.varied_files())
}

pub(crate) fn page(args: &SweepArgs, submit: Submit, plan: &Plan<'_>) -> String {
    let shards = args.spread.shards.map_or_else(|| plan.runs().clamp(1, SHARDS_USUAL), |n| n as usize);
    let output = args.output.as_deref().filter(|path| path.as_os_str() != "-");
    let output = output.unwrap_or(Path::new("results.csv"));
    let output = &PathBuf::from(as_path(&output.to_string_lossy()));
    if matches!(submit, Submit::Slurm) && shards > ARRAY_INDEX_MAX {
        crate::show::say(&format!(
            "Slurm rejects an array of {shards} tasks unless MaxArraySize (1001 by default) is at least {}. Check `scontrol show config`, or use --shards {ARRAY_INDEX_MAX}.",
            shards + 1
        ));
    }
    let command = own_arguments(std::env::args().skip(1));
    let parts = Parts { command, shards, output: output.display().to_string(), stem: stem(output) };
    match submit {
        Submit::Slurm => slurm(&parts),
        Submit::K8s => k8s(&parts, args, plan),
    }
}

/// The values that the Slurm script and the Kubernetes manifest both need.
struct Parts {
    /// `sweep` and its options, for a shell.
    command: String,
    shards: usize,
    output: String,
    /// The output path without its extension.
    stem: String,
}

fn stem(output: &Path) -> String {
    output.with_extension("").display().to_string()
}

/// Prefixes a file name with `./` if it would look like an option.
fn as_path(name: &str) -> String {
    if name.starts_with('-') { format!("./{name}") } else { name.to_owned() }
}

/// The shell-quoted arguments to pass through to each shard.
fn own_arguments(mut arguments: impl Iterator<Item = String>) -> String {
    let mut kept = Vec::new();
    let mut skip = false;
    for argument in arguments.by_ref().take_while(|argument| argument != "--") {
        if std::mem::take(&mut skip) {
            continue;
        }
        let name = argument.split('=').next().unwrap_or_default();
        if OWN.contains(&name) || OWN_SHORT.contains(&argument.as_str()) {
            skip = !argument.contains('=');
        } else if !OWN_SHORT.iter().any(|short| argument.starts_with(short) && !argument.starts_with("--")) {
            kept.push(quoted(&argument));
        }
    }
    // Drop the `--`, because per-shard options are appended.
    kept.extend(arguments.map(|file| quoted(&as_path(&file))));
    kept.join(" ")
}

fn slurm(parts: &Parts) -> String {
    let Parts { command, shards, output, stem } = parts;
    let program =
        std::env::current_exe().map_or_else(|_| "switchyard".to_owned(), |path| path.display().to_string());
    let (program, stem, output) = (quoted(&program), quoted(stem), quoted(output));
    let merge = quoted(&format!("merge {stem}.shard-*-of-{shards}.csv --output {output}"));
    format!(
        r#"#!/bin/bash
# Runs a switchyard sweep as a job array of {shards} shards. Save this as sweep.sh on a shared file system, then run:
#   bash sweep.sh      to submit the array, plus a job that merges the shards into {output} once they all succeed
#   sbatch sweep.sh    to submit only the array
# To resume interrupted shards, submit the script again. Add any options that your site requires (partition, account,
# memory, time) as #SBATCH lines. Set SWITCHYARD=/path/to/switchyard to use a different copy of the program.
#SBATCH --job-name=switchyard-sweep
#SBATCH --array=1-{shards}
#SBATCH --nodes=1
#SBATCH --ntasks=1
#SBATCH --cpus-per-task=1
set -euo pipefail

switchyard=${{SWITCHYARD:-{program}}}
stem={stem}
output={output}

if [ -z "${{SLURM_ARRAY_TASK_ID:-}}" ]; then
  array=$(sbatch --parsable "$0")
  array=${{array%%;*}}
  # The merge needs the same account and partition. Slurm runs it with /bin/sh.
  site=()
  while IFS= read -r word; do site+=("$word"); done < <(sed -nE '/^#SBATCH +(--array|-a|--job-name)/d; s/[[:space:]]+#[^"]*$//; s/^#SBATCH//p' "$0" | xargs printf '%s\n')
  merge="'$(sed "s/'/'\"'\"'/g" <<< "$switchyard")' "{merge}
  job=$(sbatch --parsable --dependency="afterok:$array" --kill-on-invalid-dep=yes --job-name=switchyard-merge "${{site[@]}}" --ntasks=1 --wrap "$merge")
  echo "array $array, then merge ${{job%%;*}}: $output"
  exit
fi

exec "$switchyard" {command} \
  --shard "$SLURM_ARRAY_TASK_ID/{shards}" --jobs "${{SLURM_CPUS_PER_TASK:-1}}" \
  --output "$stem.shard-$SLURM_ARRAY_TASK_ID-of-{shards}.csv""#
    )
}

fn k8s(parts: &Parts, args: &SweepArgs, plan: &Plan<'_>) -> String {
    let Parts { command, shards, output, stem } = parts;
    let name = format!("switchyard-sweep-{}", plan.digest.get(..8).unwrap_or("0"));
    let image =
        args.spread.image.clone().unwrap_or_else(|| format!("switchyard:{}", env!("CARGO_PKG_VERSION")));
    // Kubernetes expands `$$` and `$(NAME)` in arguments. A user's `$` is always quoted, so close and reopen
    // the quotes after it.
    let literal = |quoted: &str| quoted.replace('$', "$''");
    let command = literal(command);
    let shard = format!("--shard \"$((JOB_COMPLETION_INDEX + 1))/{shards}\" --jobs 1");
    let (script, volume, mount, collect) = match &args.spread.claim {
        Some(claim) => (
            format!(
                "exec switchyard {command} {shard} --output {}.shard-\"$((JOB_COMPLETION_INDEX + 1))\"-of-{shards}.csv",
                literal(&quoted(stem))
            ),
            format!(
                "\n      volumes:\n        - name: data\n          persistentVolumeClaim:\n            claimName: {}",
                yaml(claim)
            ),
            "\n          workingDir: /data\n          volumeMounts:\n            - name: data\n              mountPath: /data".to_owned(),
            format!("#   switchyard merge {}.shard-*-of-{shards}.csv -o {}     (run this where the claim is mounted)", quoted(stem), quoted(output)),
        ),
        None => (
            format!(
                "cd \"$(mktemp -d)\"\nswitchyard {command} {shard} --output shard.csv 2> notes || {{ cat notes >&2; exit 1; }}\ncat shard.csv"
            ),
            String::new(),
            String::new(),
            format!(
                "#   for i in $(seq 0 {}); do\n\
                 #     kubectl logs --tail=-1 $(kubectl get pods -o name --field-selector=status.phase=Succeeded \\\n\
                 #       -l batch.kubernetes.io/job-name={name},batch.kubernetes.io/job-completion-index=$i) > {}.shard-$((i + 1))-of-{shards}.csv\n\
                 #   done\n\
                 #   switchyard merge {}.shard-*-of-{shards}.csv -o {}",
                shards - 1, quoted(stem), quoted(stem), quoted(output)
            ),
        ),
    };
    let script = script.lines().map(|line| format!("\n              {line}")).collect::<String>();
    format!(
        "# Runs a switchyard sweep as an Indexed Job of {shards} shards.\n\
         #   kubectl apply -f sweep.yaml\n\
         #   kubectl wait --for=condition=complete --timeout=-1s job/{name}\n\
         {collect}\n\
         # The image needs a shell, and switchyard on its PATH.\n\
         apiVersion: batch/v1\n\
         kind: Job\n\
         metadata:\n\
        \x20 name: {name}\n\
         spec:\n\
        \x20 completionMode: Indexed\n\
        \x20 completions: {shards}\n\
        \x20 parallelism: {shards}\n\
        \x20 backoffLimit: 6\n\
        \x20 template:\n\
        \x20   spec:\n\
        \x20     restartPolicy: Never\n\
        \x20     containers:\n\
        \x20       - name: sweep\n\
        \x20         image: {image}\n\
        \x20         command: [\"/bin/sh\", \"-c\"]\n\
        \x20         args:\n\
        \x20           - |{script}\n\
        \x20         resources:\n\
        \x20           requests:\n\
        \x20             cpu: \"1\"\n\
        \x20             memory: 512Mi{mount}{volume}",
        image = yaml(&image),
    )
}

/// Quotes a string for YAML, which accepts JSON strings.
fn yaml(text: &str) -> String {
    serde_json::to_string(text).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shard_arguments_omit_submission_and_output_options() {
        let arguments = "sweep --generate yard:50:1 --policy easy --submit slurm --shards=4 -o out.csv -j2 --jobs 3 \
                         --vary order=fifo,shortest -oother.csv --output=third.csv --metrics";
        let kept = own_arguments(arguments.split_whitespace().map(str::to_owned));
        assert_eq!(kept, "sweep --generate yard:50:1 --policy easy --vary order=fifo,shortest --metrics");
    }

    #[test]
    fn shell_metacharacters_are_quoted() {
        assert_eq!(quoted("poisson:9:1:95%"), "'poisson:9:1:95%'");
        assert_eq!(quoted("it's"), "'it'\\''s'");
        assert_eq!(quoted(""), "''");
        assert_eq!(quoted("load=0.8..1.2:0.1"), "load=0.8..1.2:0.1");
    }
}
