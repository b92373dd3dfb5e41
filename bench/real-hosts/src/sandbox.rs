//! Runs the harness again in private mount, network and process namespaces.
//!
//! The kernel removes everything in them when the harness exits, however it exits. So nothing needs cleaning up, and nothing in them can
//! reach the machine's own network.

use std::io::Read as _;
use std::process::{Command, ExitCode, Stdio};

use anyhow::{Context as _, Result, ensure};

const INSIDE: &str = "REAL_HOSTS_INSIDE";
/// The exit code of a test that was skipped, by Automake's convention.
const SKIPPED: u8 = 77;
const UNSHARE: [&str; 6] = ["--mount", "--net", "--pid", "--fork", "--kill-child", "--mount-proc"];

pub(crate) fn is_inside() -> bool {
    std::env::var_os(INSIDE).is_some() && std::process::id() == 1
}

/// Runs a program to its end, and fails with its error output if it does.
pub(crate) fn run(line: &[&str]) -> Result<String> {
    let (program, arguments) = line.split_first().context("no program")?;
    let output = Command::new(program).args(arguments).stdin(Stdio::null()).output();
    let output = output.with_context(|| format!("can't run {program}"))?;
    ensure!(
        output.status.success(),
        "`{}` failed: {}",
        line.join(" "),
        String::from_utf8_lossy(&output.stderr).trim()
    );
    Ok(String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

pub(crate) fn commit() -> String {
    let describe = ["git", "-C", env!("CARGO_MANIFEST_DIR"), "describe", "--always", "--dirty"];
    run(&describe).unwrap_or_else(|_| "unknown".to_owned())
}

pub(crate) fn enter() -> Result<ExitCode> {
    let probe = "ip link add probe type veth peer name peer && ip link add bridge0 type bridge && nft add table inet probe";
    if let Err(error) = run(&[&["unshare"], &UNSHARE[..], &["sh", "-c", probe]].concat()) {
        println!("Skipped: this needs root on Linux, with util-linux, iproute2 and nftables ({error:#}).");
        return Ok(ExitCode::from(SKIPPED));
    }
    let mut command = Command::new("unshare");
    command.args(UNSHARE).arg(std::env::current_exe()?).args(std::env::args_os().skip(1));
    let mut child = command.env(INSIDE, "1").stdin(Stdio::piped()).spawn()?;
    // The harness exits when this pipe closes, which also happens if this process is interrupted or killed.
    let _lifeline = child.stdin.take();
    Ok(ExitCode::from(child.wait()?.code().map_or(1, |code| code as u8)))
}

/// Called first thing inside the namespaces.
pub(crate) fn prepare() -> Result<()> {
    std::thread::spawn(|| {
        drop(std::io::stdin().read_to_end(&mut Vec::new()));
        std::process::exit(130);
    });
    // `ip netns` keeps its files in /run, and so do the hosts' disks.
    run(&["mount", "-t", "tmpfs", "none", "/run"]).map(drop)
}
