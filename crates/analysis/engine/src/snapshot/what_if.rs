//! The changes that a forecast can try.

use switchyard_forecast::{Change, ChangeKind, LiveCluster};

#[derive(Clone, Debug, Default)]
#[cfg_attr(feature = "clap", derive(clap::Args))]
#[cfg_attr(
    feature = "clap",
    command(next_help_heading = "What if (simulated only; each option can be repeated)")
)]
pub struct WhatIfArgs {
    /// Drain these nodes, such as n[01-04,07]
    #[cfg_attr(feature = "clap", arg(long, value_name = "HOSTS"))]
    pub drain: Vec<String>,

    /// Return these nodes to service (use `all` for every node)
    #[cfg_attr(feature = "clap", arg(long, value_name = "HOSTS"))]
    pub resume: Vec<String>,

    /// Cancel these jobs, such as 4711,4712_3
    #[cfg_attr(feature = "clap", arg(long, value_name = "IDS"))]
    pub cancel: Vec<String>,

    /// Hold these jobs
    #[cfg_attr(feature = "clap", arg(long, value_name = "IDS"))]
    pub hold: Vec<String>,

    /// Release these held jobs
    #[cfg_attr(feature = "clap", arg(long, value_name = "IDS"))]
    pub release: Vec<String>,

    /// Give these jobs the highest priority
    #[cfg_attr(feature = "clap", arg(long, value_name = "IDS"))]
    pub top: Vec<String>,

    /// Change the time limit of these jobs, as in 4711=2h or 4711=2:00:00
    ///
    /// As in Slurm, a bare number means minutes.
    #[cfg_attr(feature = "clap", arg(long, value_name = "IDS=TIME"))]
    pub time_limit: Vec<String>,

    /// Move these jobs to another partition
    #[cfg_attr(feature = "clap", arg(long = "move", value_name = "IDS=PARTITION"))]
    pub moved: Vec<String>,

    /// Turn reclaim on or off in every Kueue, Volcano or KAI queue, and show what that costs each team
    #[cfg_attr(feature = "clap", arg(long, value_name = "on|off"))]
    pub reclaim: Vec<String>,

    /// Try another policy, such as easy, kai or slurm-conf+bf_window=2880
    ///
    /// Each policy is simulated separately, together with all other changes.
    #[cfg_attr(feature = "clap", arg(long, value_name = "POLICY", value_delimiter = ','))]
    pub policy: Vec<String>,
}

impl WhatIfArgs {
    /// The sets of changes to play, if they all apply to this cluster.
    pub fn checked_cases(&self, live: &LiveCluster) -> Result<Vec<Vec<Change>>, String> {
        let what_ifs = self.cases();
        for change in what_ifs.iter().flatten() {
            change.check(live).map_err(|error| format!("{}: {error}", change.0.flag()))?;
        }
        Ok(what_ifs)
    }

    fn cases(&self) -> Vec<Vec<Change>> {
        let given = [
            (ChangeKind::Resume, &self.resume),
            (ChangeKind::Drain, &self.drain),
            (ChangeKind::Cancel, &self.cancel),
            (ChangeKind::Release, &self.release),
            (ChangeKind::Hold, &self.hold),
            (ChangeKind::Top, &self.top),
            (ChangeKind::Limit, &self.time_limit),
            (ChangeKind::Move, &self.moved),
            (ChangeKind::Reclaim, &self.reclaim),
        ];
        let changes: Vec<Change> = given
            .iter()
            .flat_map(|(kind, texts)| texts.iter().map(|text| Change(*kind, text.clone())))
            .collect();
        if self.policy.is_empty() && !changes.is_empty() {
            return vec![changes];
        }
        self.policy
            .iter()
            .map(|name| [changes.clone(), vec![Change(ChangeKind::Policy, name.clone())]].concat())
            .collect()
    }
}
