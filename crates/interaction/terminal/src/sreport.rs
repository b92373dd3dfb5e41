//! `sreport cluster utilization`: the usage ledger in the layout of Slurm's `src/sreport/cluster_reports.c`.
//!
//! Down and Idle are the ledger's `down` and `idle`, Allocated is the rest, and Reported is the capacity. Planned and
//! PLND Down are always 0.

use switchyard_sim::ResourceTime;

use super::context::Context;
use super::options::Options;
use super::report::{right_aligned, shortened, table};
use super::scontrol::keyword;
use super::times::second;
use super::{Printed, refuse, sacct};

pub(super) const OPTIONS: &str = "-n --noheader, -P --parsable2, -p --parsable, -T --tres=TRES, -t=UNIT";
const USAGE: &str =
    "usage: sreport cluster utilization [-t seconds|minutes|hours|percent|secper|minper|hourper]";

/// How `-t` asks for times to be printed.
#[derive(Clone, Copy)]
struct TimeFormat {
    /// The name and the length in seconds of the unit, unless only percentages are printed.
    unit: Option<(&'static str, f64)>,
    has_percent: bool,
}

impl TimeFormat {
    fn parse(word: &str) -> Option<Self> {
        let name = keyword("seconds minutes hours percent secper minper hourper", word)?;
        let unit = match name {
            "seconds" | "secper" => Some(("Seconds", 1.0)),
            "minutes" | "minper" => Some(("Minutes", 60.0)),
            "hours" | "hourper" => Some(("Hours", 3_600.0)),
            _ => None,
        };
        Some(TimeFormat { unit, has_percent: name.contains("per") })
    }

    fn description(self, tres: &str) -> String {
        match self.unit {
            Some((unit, _)) if self.has_percent => format!("{tres} {unit}/Percentage of Total"),
            Some((unit, _)) => format!("{tres} {unit}"),
            None => "Percentage of Total".to_owned(),
        }
    }

    fn text(self, time: ResourceTime, total: ResourceTime) -> String {
        let percent = 100.0 * time.share_of(total);
        match self.unit.map(|(_, secs)| time.as_secs_f64() / secs) {
            Some(amount) if self.has_percent => format!("{amount:.0}({percent:.2}%)"),
            Some(amount) => format!("{amount:.0}"),
            None => format!("{percent:.2}%"),
        }
    }

    /// Slurm sizes a column by its value in seconds, whatever the unit, and truncates a heading that doesn't fit.
    fn width(self, time: ResourceTime) -> usize {
        let digits = (time.as_micros() / 1_000_000).to_string().len().max(8);
        digits + if self.unit.is_some() && self.has_percent { 9 } else { 0 }
    }
}

pub(super) fn sreport(context: &Context<'_>, options: &Options<'_>) -> Printed {
    let [entity, report, conditions @ ..] = &*options.operands else { return refuse!("{USAGE}") };
    if keyword("cluster", entity).and(keyword("utilization", report)).is_none() {
        return refuse!("sreport: this terminal only supports the cluster utilization report\n{USAGE}");
    }
    if let Some(condition) = conditions.first() {
        return crate::misuse!(
            "sreport: {condition} is not supported in this terminal. The report always covers the whole run."
        );
    }
    let unit = options.value("-t").unwrap_or("minutes");
    let Some(format) = TimeFormat::parse(unit) else {
        return refuse!("sreport: error: unknown time format {unit}\n{USAGE}");
    };
    let world = context.world;
    let tres = if world.fleet().has_gpus() { "gres/gpu" } else { "cpu" };
    if options.value("-T").is_some_and(|asked| !asked.eq_ignore_ascii_case(tres)) {
        return refuse!("sreport: only {tres} usage is tracked on this cluster. Use -T {tres}.");
    }
    sacct::connect(context, "sreport")?;

    if let Some(at) =
        world.environment().initial.as_ref().map(|initial| second(initial.at)).filter(|at| *at > 0)
    {
        context.warn(&format!(
            "(Jobs that ended before the snapshot at {} are unknown, so their time counts as idle.)",
            context.calendar.moment(at)
        ));
    }

    let ledger = world.ledger();
    let names_tres = world.fleet().has_gpus() || options.has("-T");
    let mut cells = vec![(right_aligned("Cluster", 9), world.fleet().name().to_string())];
    cells.extend(names_tres.then(|| (right_aligned("TRES Name", 14), tres.to_owned())));
    let times = [
        // sinfo also counts what a partly scheduled job holds as allocated.
        ("Allocated", ledger.allocated() + ledger.stranded),
        ("Down", ledger.down),
        ("PLND Down", ResourceTime::default()),
        ("Idle", ledger.idle),
        ("Planned", ResourceTime::default()),
        ("Reported", ledger.capacity),
    ];
    for (head, time) in times {
        cells.push((right_aligned(head, format.width(time)), format.text(time, ledger.capacity)));
    }
    let columns = cells.iter().map(|(column, _)| *column).collect();
    let body = table(options, columns, 1, &|_, column| {
        let cell = cells.iter().find(|(other, _)| other.field == column.field);
        shortened(cell.map(|(_, text)| text.clone()).unwrap_or_default(), column.width)
    })?;
    if options.has("-n") {
        return Ok(body);
    }
    // The period's last second is inclusive.
    let [start, end] = [0, (context.now - 1).max(0)].map(|at| context.calendar.moment(at));
    let (rule, usage) = ("-".repeat(80), format.description(if names_tres { "TRES" } else { "CPU" }));
    Ok(format!("{rule}\nCluster Utilization {start} - {end}\nUsage reported in {usage}\n{rule}\n{body}"))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_model::{FleetSpec, NodeId, Resources};
    use switchyard_sim::{Command, Order, World};

    use crate::answer;
    use crate::tests::said;
    use switchyard_actions::testing::{job, pass, scenario, world};

    /// Ten minutes of four nodes with 8 GPUs each. One ran a job for five minutes, and another was drained for the last two.
    fn ten_minutes() -> World {
        let mut world = world(4, vec![job(7, "vision", 60, 300, 1)], 480);
        world.apply(Command::Order(Order::Drain(NodeId(3)))).unwrap();
        pass(&mut world, 120);
        world
    }

    #[test]
    fn gpu_time_is_reported_in_slurm_s_layout() {
        let (world, rule) = (ten_minutes(), "-".repeat(80));
        assert_eq!(
            said(&world, "sreport cluster utilization").lines().collect::<Vec<_>>(),
            [
                &rule,
                "Cluster Utilization 00:00:00 - 00:09:59",
                "Usage reported in TRES Minutes",
                &rule,
                "  Cluster      TRES Name Allocate     Down PLND Dow     Idle  Planned Reported ",
                "--------- -------------- -------- -------- -------- -------- -------- -------- ",
                "     test       gres/gpu       40       16        0      264        0      320 ",
            ]
        );
        for (options, row) in [
            ("-nP -t percent", "test|gres/gpu|12.50%|5.00%|0.00%|82.50%|0.00%|100.00%\n"),
            ("-np -t Hours -T gres/gpu", "test|gres/gpu|1|0|0|4|0|5|\n"),
            ("-nP -t minper | cut -d'|' -f3", "40(12.50%)\n"),
        ] {
            assert_eq!(said(&world, &format!("sreport cluster util {options}")), row);
        }
    }

    #[test]
    fn stranded_gpus_count_as_allocated() {
        let mut world = world(4, vec![job(7, "vision", 60, 900, 3), job(8, "fluids", 120, 600, 2)], 30);
        world.apply(Command::SetPolicy("kubernetes".into())).unwrap();
        pass(&mut world, 570);
        // Job 7 has used 24 GPUs for nine minutes, and job 8 has held 8 for eight.
        assert_eq!(said(&world, "sreport -nP cluster utilization"), "test|gres/gpu|280|0|0|40|0|320\n");
    }

    #[test]
    fn a_snapshot_s_report_warns_that_its_past_is_incomplete() {
        let text = said(&switchyard_actions::testing::snapshot_world(600), "sreport -nP cluster utilization");
        assert!(text.contains("before the snapshot at 00:10:00 are unknown"), "{text}");
    }

    #[test]
    fn a_cluster_without_gpus_reports_cpu_time() {
        let fleet = FleetSpec::uniform("processors", 2, Resources { cpus: 8, gpus: 0, memory_mib: 0 });
        let mut world = World::new(&scenario(), fleet.build().unwrap(), Vec::new()).unwrap();
        pass(&mut world, 600);
        let text = said(&world, "sreport cluster utilization");
        assert!(text.contains("in CPU Minutes\n") && text.contains("\n  Cluster Allocate "), "{text}");
        assert!(text.contains("\nprocesso+        0 ") && text.ends_with(" 160 \n"), "{text}");
    }

    #[test]
    fn it_needs_the_database_and_says_what_is_not_supported() {
        let mut world = ten_minutes();
        for (arguments, part) in [
            ("", "usage: sreport"),
            ("user top", "only supports the cluster utilization report"),
            ("cluster utilization start=00:05", "start=00:05 is not supported"),
            ("cluster utilization -t weeks", "unknown time format weeks"),
            ("cluster utilization -T cpu", "Use -T gres/gpu"),
        ] {
            assert!(said(&world, &format!("sreport {arguments}")).contains(part), "{arguments}");
        }
        world.apply(Command::FreezeDatabase).unwrap();
        assert!(answer(&world, "sreport cluster utilization").hangs);
        world.apply(Command::CrashAccounting).unwrap();
        assert!(said(&world, "sreport cluster utilization").starts_with("sreport: error: "));
    }
}
