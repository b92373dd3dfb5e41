//! Five hosts on one bridge. Each has a network namespace, a firewall and a file system of its own.

use std::fs::{self, File};
use std::io::Write as _;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::PathBuf;

use anyhow::Result;

use crate::sandbox::run;

pub(crate) const HOSTS: usize = 5;
const EXT4: &str = "ext4 on a loop device";

pub(crate) fn address(host: usize, port: u16) -> SocketAddr {
    (Ipv4Addr::new(10, 77, 0, host as u8 + 1), port).into()
}

pub(crate) fn namespace(host: usize) -> String {
    format!("host{host}")
}

pub(crate) fn disk(host: usize) -> PathBuf {
    format!("/run/disk{host}").into()
}

#[derive(Debug)]
pub(crate) struct Hosts {
    disk_mib: u64,
    /// If the first disks were ext4, all later ones must be, or measurements couldn't be compared.
    needs_ext4: bool,
}

impl Hosts {
    /// Creates the hosts. The clients are on the bridge itself, so they can reach both sides of any partition.
    pub(crate) fn create(disk_mib: u64) -> Result<Self> {
        script("ip link add hub type bridge && ip address add 10.77.0.100/24 dev hub && ip link set hub up")?;
        for host in 0..HOSTS {
            let (name, ip) = (namespace(host), address(host, 0).ip());
            script(&format!(
                "ip netns add {name} && ip link add {name} type veth peer name eth0 netns {name} && ip link set {name} master hub up && \
                 ip -n {name} address add {ip}/24 dev eth0 && ip -n {name} link set eth0 up && ip -n {name} link set lo up"
            ))?;
            nft(
                host,
                "add table inet faults; add chain inet faults input { type filter hook input priority 0; }",
            )?;
        }
        let kind = Hosts { disk_mib, needs_ext4: false }.format_disks()?;
        println!("Hosts: {HOSTS} network namespaces, each with {disk_mib} MiB of {kind}");
        Ok(Hosts { disk_mib, needs_ext4: kind == EXT4 })
    }

    /// Gives every host an empty disk, and says what kind.
    pub(crate) fn format_disks(&self) -> Result<&'static str> {
        let mut kind = EXT4;
        for host in 0..HOSTS {
            let path = disk(host).display().to_string();
            if disk(host).exists() {
                run(&["umount", &path])?;
            }
            fs::create_dir_all(&path)?;
            if let Err(error) = self.mount_image(&path) {
                if self.needs_ext4 {
                    return Err(error);
                }
                kind = "tmpfs, where fsync does nothing (ext4 needs mkfs.ext4 and loop devices)";
                run(&["mount", "-t", "tmpfs", "-o", &format!("size={}m", self.disk_mib), "none", &path])?;
            }
        }
        Ok(kind)
    }

    /// The image is deleted while it is still empty, so that its space returns when the harness exits.
    fn mount_image(&self, path: &str) -> Result<()> {
        let script = "image=$(mktemp) && exec 3<>\"$image\" && rm \"$image\" && \
            mkfs.ext4 -q -m 0 -E lazy_itable_init=0 /proc/$$/fd/3 \"$1\"m && \
            mount --no-canonicalize -o loop /proc/$$/fd/3 \"$2\"";
        run(&["sh", "-c", script, "sh", &self.disk_mib.to_string(), path]).map(drop)
    }
}

/// `to` drops every packet from `from`. TCP needs its acknowledgments, so for one direction only, see [`block_messages`].
pub(crate) fn block_packets(from: usize, to: usize) -> Result<()> {
    nft(to, &format!("add rule inet faults input ip saddr {} drop", address(from, 0).ip()))
}

/// Each replica sends on a connection that it opened itself. Blocking that one leaves the other direction working.
pub(crate) fn block_messages(from: usize, to: usize, port: u16) -> Result<()> {
    nft(to, &format!("add rule inet faults input ip saddr {} tcp dport {port} drop", address(from, 0).ip()))
}

pub(crate) fn heal_network() -> Result<()> {
    (0..HOSTS).try_for_each(|host| nft(host, "flush chain inet faults input"))
}

pub(crate) fn fill_disk(host: usize) -> Result<()> {
    let mut filler = File::create(disk(host).join("filler"))?;
    for size in [1 << 20, 1 << 10] {
        while filler.write_all(&vec![0; size]).is_ok() {}
    }
    Ok(())
}

pub(crate) fn free_disk(host: usize) -> Result<()> {
    Ok(fs::remove_file(disk(host).join("filler"))?)
}

fn nft(host: usize, rules: &str) -> Result<()> {
    run(&["ip", "netns", "exec", &namespace(host), "nft", rules]).map(drop)
}

fn script(text: &str) -> Result<()> {
    run(&["sh", "-c", text]).map(drop)
}
