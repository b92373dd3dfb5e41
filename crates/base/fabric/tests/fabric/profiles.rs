//! The text form of profiles, and the rules that assign them.

use switchyard_fabric::{Profile, Profiles, format_bytes, parse_bytes};
use switchyard_model::{SimDuration, Truth};

use crate::spec;

const TRUTH: Truth = Truth::new(SimDuration::ZERO);

#[test]
fn profiles_are_written_with_the_parameters_that_differ() {
    let cases = [
        (" Data_Parallel ", "data-parallel"),
        ("dp:compute=0.5:gradients=16 GB", "data-parallel"),
        ("MoE:bytes=0.5GiB:Compute=1.5s:group=32", "mixture-of-experts:compute=1500ms:group=32:bytes=512MiB"),
        ("tp:count=4:gradients=1001", "tensor-parallel:gradients=1001B:count=4"),
    ];
    for (typed, written) in cases {
        let profile: Profile = typed.parse().unwrap();
        assert_eq!((profile.to_string(), written.parse()), (written.into(), Ok(profile)));
    }
}

#[test]
fn sizes_have_decimal_and_binary_units() {
    let sizes =
        ["8589934592", "8GiB", "8g", "8 gb", "1e3", "-1", "NaN", "inf", "2e30", "8Gx", ""].map(parse_bytes);
    assert_eq!(sizes[..5], [8 << 30, 8 << 30, 8 << 30, 8_000_000_000, 1000].map(Some));
    assert_eq!(sizes[5..], [None; 6]);
    assert_eq!(format_bytes(8 << 30), "8GiB");
}

#[test]
fn a_jobs_own_profile_wins_and_then_the_first_rule() {
    let json = r#"[{"account": "vision", "gpus": 8, "profile": "tp"}, {"gpus": "4-", "profile": "moe"}]"#;
    let rules: Profiles = json.parse().unwrap();
    assert_eq!(rules.to_string(), "account=vision:gpus=8:tensor-parallel,gpus=4-:mixture-of-experts");
    assert_eq!(serde_json::from_value::<Profiles>(serde_json::json!(rules)).unwrap(), rules);
    assert_eq!(postcard::from_bytes::<Profiles>(&postcard::to_vec(&rules).unwrap()).unwrap(), rules);

    let mut job = spec(1, 8);
    assert_eq!(rules.choose(&job, &TRUTH), Some(Profile::MIXTURE_OF_EXPERTS));
    job.account = "vision".into();
    assert_eq!(rules.choose(&job, &TRUTH), Some(Profile::TENSOR_PARALLEL));
    assert_eq!(rules.choose(&spec(1, 2), &TRUTH), None);
    let own = TRUTH.with_profile(Some(Profile::NONE));
    assert_eq!((rules.choose(&job, &own), Profiles::off().choose(&job, &own)), (Some(Profile::NONE), None));
}

#[test]
fn the_default_mix_has_its_documented_shares() {
    let percent = |gpus, profile| {
        let matches = (0..2000).filter(|&id| Profiles::mixed().choose(&spec(id, gpus), &TRUTH) == profile);
        (matches.count() + 10) / 20
    };
    let all = [Profile::NONE, Profile::DATA_PARALLEL, Profile::TENSOR_PARALLEL, Profile::MIXTURE_OF_EXPERTS];
    let shares = [1, 4, 8, 64].map(|gpus| all.map(|profile| percent(gpus, Some(profile))));
    assert_eq!(shares, [[100, 0, 0, 0], [0, 100, 0, 0], [0, 70, 30, 0], [0, 50, 30, 20]]);
    assert_eq!(percent(0, None), 100);
}

#[test]
fn errors_name_the_field() {
    let cases = [
        ("pipeline", "unknown profile \"pipeline\""),
        ("dp:compute=0", "\"compute\" must be"),
        ("dp:compute=NaN", "\"compute\" must be"),
        ("dp:gradients=-1GB", "\"gradients\" must be"),
        ("moe:group=1000", "\"group\" must be"),
        ("dp:group=2", "no parameter \"group\"; valid parameters: compute, gradients"),
        ("tp:count=1:count=2", "\"count\" is given twice"),
        ("gpus=8-2:dp", "\"gpus\" must be a count or a range"),
        ("team=a:dp", "\"team\" is not a known condition"),
        ("user=ada", "\"user\" must be followed by a profile"),
        (r#"[{"gpus": -1, "profile": "dp"}]"#, "\"profiles[0].gpus\" must be"),
        (r#"[{"gpus": 1}]"#, "\"profiles[0].profile\" is missing"),
        (r#"[{"acount": "a", "profile": "dp"}]"#, "\"profiles[0].acount\" is not a known key"),
    ];
    for (text, expected) in cases {
        let error = text.parse::<Profiles>().unwrap_err().to_string();
        assert!(error.contains(expected), "{text}: {error}");
    }
}
