//! No job vanishes, and the stated load is the real one.

use switchyard_model::{FleetSpec, Oracle, Resources, Site};
use switchyard_settings::Group;
use switchyard_settings::mix::{Mix, MixKind};
use switchyard_settings::pool::Pool;

use super::{assert_near, check, number};

#[test]
fn every_job_finishes_or_is_reported() {
    check("totals", 40, |case| {
        case.draw_run(25);
        case.draw_pair(|_| true);
        let result = case.replay()?;
        let sum = |key: &str| result["usage"][key].as_object().unwrap().values().map(number).sum::<f64>();
        assert_near(sum("parts"), number(&result["usage"]["capacity"]), 1e-6);
        if result["stopped"].is_null() {
            assert_near(sum("outcomes") + number(&result["never_started"]), 25.0, 0.0);
        }
        Some(())
    });
}

#[test]
fn a_run_in_which_nothing_finishes_says_so_in_its_headline() {
    check("headline", 6, |case| {
        case.draw_run(5);
        case.draw_pair(|setting| setting.group != Group::Policy);
        case.set("stop-after", "2min");
        let mut outputs = vec![
            case.run(&["replay", "jobs.csv"])?,
            case.run(&["compare", "jobs.csv", "--what-if=nodes=+1"])?,
        ];
        case.unset("policy");
        outputs.push(case.run(&["compare", "jobs.csv", "--policies=fcfs,easy"])?);
        for output in outputs {
            let headline = output.out.split("\n\n").next()?.to_lowercase().replace('\n', " ");
            assert!(
                ["finished", "ran", "could start"]
                    .iter()
                    .any(|verb| headline.contains(&format!("no job {verb}"))),
                "{headline}"
            );
        }
        Some(())
    });
}

#[test]
fn a_mix_offers_its_load_on_nodes_of_any_size() {
    check("mix", 40, |case| {
        let (nodes, gpus) = (case.between(4..=64), case.between(1..=16));
        let fleet =
            FleetSpec::uniform("test", nodes, Resources { gpus, ..Resources::cpus(120) }).build().unwrap();
        let kind = case.one_of(&[MixKind::Research, MixKind::Distributed, MixKind::Small]);
        let mix = Mix { load: case.between(10..=100), ..Mix::new(kind) };
        let jobs =
            mix.generate(&Pool::of(&fleet, &Site::default()), case.between(0..=999).into()).unwrap().jobs;
        // The jobs of the first three minutes only fill the empty cluster.
        let later = jobs.iter().filter(|job| job.spec.submit.as_secs_f64() > 180.0);
        let work: f64 = later
            .map(|job| {
                f64::from(job.spec.shape.total().gpus) * Oracle::new().runtime(&job.truth).as_secs_f64()
            })
            .sum();
        let capacity = f64::from(nodes * gpus) * (jobs.last()?.spec.submit.as_secs_f64() - 180.0);
        assert_near(100.0 * work / capacity, mix.load.into(), 0.001);
        Some(())
    });
}

/// The replay's ledger counts the GPU-hours in another way than the load does.
#[test]
fn the_effective_load_counts_every_overhead() {
    check("overheads", 10, |case| {
        case.draw_run(40);
        case.set("policy", "easy-machine").set("profiles", "dp").set("repair", "1h");
        case.draw_pair(|setting| {
            setting.group == Group::Failures && !["spares", "failure-seed"].contains(&setting.key)
        });
        let result = case.replay().filter(|result| result["stopped"].is_null())?;
        let answer = case.ask("nodes=+1")?;
        let (hours, usage) = (&result["allocated_hours"], &result["usage"]);
        let stretch = hours.as_object()?.values().map(number).sum::<f64>() / number(&hours["useful"]);
        let healthy = 1.0 - number(&usage["parts"]["down"]) / number(&usage["capacity"]);
        let load = number(&answer["load"][0]) * stretch / healthy;
        assert_eq!(
            answer["headline"].as_str()?.contains(&format!("overloaded ({:.0}%", 100.0 * load)),
            (0.995..9.995).contains(&load)
        );
        assert_near(number(&answer["effective_load"][0]), load, 1e-6);
        Some(())
    });
}
