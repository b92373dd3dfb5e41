//! The New cluster form's fields for the scheduler, its policy, and its queues.

use switchyard_actions::kubernetes::{SCHEDULERS, scheduler_name};
use switchyard_actions::policy::policy_title;
use switchyard_queues::Kind;
use switchyard_runs::cluster_builder::{request, variant};
use switchyard_scheduler::{Policy, check_queues};
use switchyard_settings::table;

use super::rows::JobChanges;
use super::{Choice, FILES, Input, QUEUES_KEY, Row, TeamTable};

impl JobChanges<'_> {
    pub(super) fn scheduler_rows(&self) -> Vec<Row> {
        let plan = &self.builder.plan;
        let of_conf = self.given.site.as_ref().is_some_and(|site| site.policy.is_some());
        let is_implied = plan.spec.policy.is_none() && of_conf;
        let current = if is_implied {
            String::new()
        } else {
            request(plan, self.given).spec.get(&table::POLICY).unwrap_or_default()
        };
        let scheduler_of = |text: &str| {
            let name = text.split('+').next().unwrap_or_default();
            Policy::named(name).map_or("Slurm", |policy| scheduler_name(&policy))
        };
        let scheduler = scheduler_of(&current);
        let system = |(title, first, meaning)| match title {
            _ if title == scheduler => Choice::new(&current, title, meaning),
            "Slurm" if of_conf => Choice::new("", title, meaning),
            _ => Choice::new(first, title, meaning),
        };
        let named = Policy::all_names().filter(|name| scheduler_of(name) == scheduler);
        let own = (of_conf && scheduler == "Slurm").then(|| Choice::new("", "From slurm.conf", ""));
        let mut policies: Vec<_> =
            own.into_iter().chain(named.map(|name| Choice::new(name, policy_title(name), ""))).collect();
        if policies.iter().all(|choice| choice.value != current) {
            policies.push(Choice::new(&current, &current, ""));
        }
        let (about, systems) = ("What decides when and where jobs run", SCHEDULERS.map(system).to_vec());
        let mut rows =
            vec![self.row(&table::POLICY, "Scheduler", about, Input::Menu(systems), current.clone())];
        if policies.len() > 1 {
            rows[0].problem = None;
            let about = "How the queue is ordered, and which jobs may start early";
            rows.push(self.row(&table::POLICY, "Policy", about, Input::Menu(policies), current));
        }
        rows.extend(self.queue_rows());
        rows
    }

    /// Teams also name the jobs' accounts, so they stay visible under a scheduler that ignores their quotas.
    fn queue_rows(&self) -> Vec<Row> {
        let JobChanges { builder, given, .. } = *self;
        let kind =
            variant(&builder.plan, given).ok().and_then(|variant| variant.policy.discipline.queue_kind());
        let mut rows = Vec::new();
        if let Some(queues) = &builder.files.queues {
            let choices = vec![Choice::new(FILES, &*queues.name, ""), Choice::new("teams", "Teams", "")];
            let refused = self.refusal.filter(|refusal| *refusal.0 == table::TEAM && given.queues.is_some());
            rows.push(Row {
                key: QUEUES_KEY.to_owned(),
                label: "Queues",
                about: "Use the queues from your files, or list teams here",
                input: Input::Segments(choices),
                text: if given.queues.is_some() { FILES } else { "teams" }.to_owned(),
                problem: refused.map(|refusal| super::view::sentence(&refusal.1)),
            });
        }
        let has_teams = !builder.plan.teams().is_empty();
        if given.queues.is_none() && (kind.is_some() || has_teams || !rows.is_empty()) {
            let typed = builder.invalid.get(table::TEAM.key).map(|(text, _)| text.clone());
            let text = typed.unwrap_or_else(|| builder.plan.get(&table::TEAM));
            let mut teams = TeamTable::of(&text, builder.plan.teams(), &given.accounts, self.gpus);
            if kind.is_none() && has_teams {
                "Only Kueue, Volcano and KAI enforce quotas".clone_into(&mut teams.summary);
            }
            let about = "Each team has a queue with a quota, and may borrow GPUs that are idle";
            rows.push(self.row(&table::TEAM, "Teams", about, Input::Teams(teams), text));
        }
        if let Some(kind) = kind.filter(|_| has_teams || given.queues.is_some()) {
            let about = "Whether a team that needs its quota back evicts the jobs that borrowed it";
            let choices = vec![Choice::new("off", "Off", ""), Choice::new("on", "On", "")];
            let text = if self.reclaims(kind) { "on" } else { "off" }.to_owned();
            rows.push(self.row(&table::RECLAIM, "Reclaim", about, Input::Segments(choices), text));
        }
        rows
    }

    fn reclaims(&self, kind: Kind) -> bool {
        let of_files = || {
            let fleet = self.cluster?.build().ok()?;
            let scheduler = check_queues(kind, &self.given.queues.as_ref()?.queues, &fleet).ok()?;
            Some(scheduler.status().iter().any(|queue| queue.reclaims))
        };
        self.builder.plan.spec.reclaim.or_else(of_files).unwrap_or(kind == Kind::Kai)
    }
}
