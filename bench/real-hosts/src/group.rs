//! Five processes of one system, ours or etcd, on the five hosts.

use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Result, bail, ensure};
use tokio::time::{sleep, timeout};

use crate::client::{self, Connection, PORT};
use crate::hosts::{HOSTS, address, disk, namespace};
use crate::replica::Settings;
use crate::{etcd, sandbox};

#[derive(Clone, Debug)]
pub(crate) enum System {
    Switchyard,
    /// The path of the program.
    Etcd(PathBuf),
}

impl System {
    /// The systems to measure: ours, and etcd if its path is given.
    pub(crate) fn all(etcd: Option<&PathBuf>) -> Vec<System> {
        [System::Switchyard].into_iter().chain(etcd.cloned().map(System::Etcd)).collect()
    }

    pub(crate) fn name(&self) -> Result<String> {
        Ok(match self {
            System::Switchyard => "Switchyard".to_owned(),
            System::Etcd(program) => {
                let version = sandbox::run(&[&program.to_string_lossy(), "--version"])?;
                version.lines().next().unwrap_or("etcd").replace(" Version:", "")
            }
        })
    }

    pub(crate) async fn connect(&self, host: usize) -> Result<Writer> {
        Ok(match self {
            System::Switchyard => Writer::Switchyard(Connection::open(address(host, PORT)).await?),
            System::Etcd(_) => Writer::Etcd(etcd::Connection::open(host).await?),
        })
    }
}

/// A connection to one member of either system.
pub(crate) enum Writer {
    Switchyard(Connection),
    Etcd(etcd::Connection),
}

impl Writer {
    /// Submits a job, and returns once that is committed. etcd stores the same bytes under the job's ID.
    pub(crate) async fn write(&mut self, session: u64, seq: u64) -> Result<()> {
        let (job, request) = client::submission(session, seq);
        match self {
            Writer::Switchyard(connection) => match connection.write(request).await? {
                Ok(switchyard_sim::Reply::Accepted) => Ok(()),
                Ok(refusal) => bail!("job {job} was refused: {refusal:?}"),
                Err(_) => bail!("not the leader"),
            },
            Writer::Etcd(connection) => {
                connection.put(&job.0.to_be_bytes(), &postcard::to_vec(&request)?).await
            }
        }
    }

    pub(crate) async fn is_leader(&mut self) -> Result<bool> {
        match self {
            Writer::Switchyard(connection) => Ok(connection.status().await?.is_leader),
            Writer::Etcd(connection) => connection.is_leader().await,
        }
    }
}

pub(crate) struct Group {
    pub(crate) system: System,
    settings: Settings,
    processes: [Option<Child>; HOSTS],
}

impl Group {
    pub(crate) fn start(system: System, settings: Settings) -> Result<Self> {
        let mut group = Group { system, settings, processes: Default::default() };
        (0..HOSTS).try_for_each(|host| group.restart(host))?;
        Ok(group)
    }

    pub(crate) fn restart(&mut self, host: usize) -> Result<()> {
        self.kill(host)?;
        let mut command = Command::new("ip");
        command.args(["netns", "exec", &namespace(host)]).stdin(Stdio::null());
        match &self.system {
            System::Switchyard => {
                command.arg(std::env::current_exe()?).args(["replica", "--id", &host.to_string(), "--store"]);
                command
                    .arg(disk(host).join("log.redb"))
                    .args(["--settings", &serde_json::to_string(&self.settings)?]);
                command.args((0..HOSTS).map(|peer| address(peer, PORT).to_string()));
            }
            System::Etcd(program) => {
                command.arg(program).args(etcd::arguments(host, &self.settings)).stderr(Stdio::null());
            }
        }
        self.processes[host] = Some(command.spawn()?);
        Ok(())
    }

    /// Sends SIGKILL.
    pub(crate) fn kill(&mut self, host: usize) -> Result<()> {
        if let Some(mut process) = self.processes[host].take() {
            process.kill()?;
            process.wait()?;
        }
        Ok(())
    }

    /// Sends `STOP` or `CONT` to the host's process.
    pub(crate) fn signal(&self, host: usize, signal: &str) -> Result<()> {
        let Some(process) = &self.processes[host] else { bail!("replica {host} is not running") };
        sandbox::run(&["sh", "-c", &format!("kill -{signal} {}", process.id())]).map(drop)
    }

    /// The exit code of a process that has ended by itself. A signal counts as -1.
    pub(crate) fn exit_code(&mut self, host: usize) -> Result<Option<i32>> {
        let Some(process) = &mut self.processes[host] else { return Ok(None) };
        Ok(process.try_wait()?.map(|status| status.code().unwrap_or(-1)))
    }

    /// Waits until exactly one member says that it leads.
    pub(crate) async fn leader(&self) -> Result<usize> {
        let deadline = Instant::now() + Duration::from_secs(30);
        loop {
            let mut leaders = Vec::new();
            for host in (0..HOSTS).filter(|host| self.processes[*host].is_some()) {
                let asked = timeout(Duration::from_millis(500), async {
                    self.system.connect(host).await?.is_leader().await
                });
                leaders.extend(matches!(asked.await, Ok(Ok(true))).then_some(host));
            }
            if let [leader] = leaders[..] {
                return Ok(leader);
            }
            ensure!(Instant::now() < deadline, "no single leader after 30 seconds");
            sleep(Duration::from_millis(50)).await;
        }
    }
}

impl Drop for Group {
    fn drop(&mut self) {
        (0..HOSTS).for_each(|host| drop(self.kill(host)));
    }
}
