//! Demand files as monitoring systems export them and people type them.

use switchyard_model::{Service, SimTime};
use switchyard_traces::demand::Demand;

/// 2026-03-10 00:00 UTC.
const MIDNIGHT: u64 = 1_773_100_800;
const HALF_DAYS: &str = "0s:100/12h:400";

fn applied(text: &str) -> Result<(Service, String), String> {
    let mut service: Service = "chat:gpus=1,capacity=100,demand=0h:1".parse().unwrap();
    let demand = Demand::read("demand.csv", text).map_err(|error| error.to_string())?;
    let summary = demand.apply_to(&mut service).map_err(|error| error.to_string())?;
    Ok((service, [demand.notes(), &[summary]].concat().join(" ")))
}

#[track_caller]
fn check(text: &str, points: &str, said: &str) {
    let (service, notes) = applied(text).unwrap_or_else(|error| panic!("{text}\n{error}"));
    assert_eq!(service.demand.to_string(), points, "{text}\n{notes}");
    assert!(notes.contains(said), "{text}\n{notes}");
    assert_eq!(service.to_string().parse(), Ok(service));
}

/// A row for each of these hours after [`MIDNIGHT`].
fn hourly(header: &str, rows: &[(u64, &str)]) -> String {
    let rows = rows.iter().map(|(hour, cells)| format!("{},{cells}\n", MIDNIGHT + 3_600 * hour));
    format!("{header}\n{}", rows.collect::<String>())
}

#[test]
fn the_same_day_is_written_in_many_ways() {
    for text in [
        "time,requests\n0,100\n43200,400\n",
        "time, \"requests\"\n0h, \"100\" \n12h, 400\n",
        "\u{feff}\"Requests\";\"Time\"\r\n100,0;00:00\r\n400;12:00\r\n;\r\n",
        "# exported\ntime\trequests\n12:00 AM\t100\n\n12:00 PM\t400",
        "hour,qps\n0,100\n12,400\n",
        "date,hour,requests\n2026-03-10,0,100\n2026-03-10,12,400\n",
        "Date,Time,Requests\n2026-03-10,00:00,100\n2026-03-10,12:00,400\n",
        "sep=;\nRequests over time\n\ntime;requests\n10 Mar 2026 00:00;100\n10 Mar 2026 12:00;400\nTotal;500\n",
        "time,requests\n46091,100\n46091.5,400\n46091.5416666667,\n",
        "\"Time\",\"requests\"\n1773100800000,100\n1773144000000,400\n",
        "Time,sum(rate(vllm:request_success_total[5m]))\n2026-03-10 00:00:00,100 req/s\n2026-03-10 12:00:00,0.4K req/s\n",
        "timestamp,value\n2026-03-10T12:00:00Z,400\n2026-03-10T00:00:00Z,0.1k\n",
        "time,requests\n2026-03-10T00:00:00-08:00,100\n2026-03-10T12:00:00-08:00,400\n",
        ",time,rps,p99_latency\n0,2026-03-10 00:00,100,80 ms\n1,2026-03-10 12:00,400,2 s\n",
        "2026-03-10 00:00,100\n2026-03-10 12:00,400\n",
        "Id,m1\nStatusCode,Complete\nMessages,\nLabel,RequestCount\n2026/03/10 00:00:00,100\n2026/03/10 12:00:00,400\n",
        "Timestamp,Average,Sum,Unit\n2026-03-10T00:00:00Z,1,100,Count\n2026-03-10T12:00:00Z,1,400,Count\n",
        "Time,chat-0,chat-1,Total\n00:00,50,50,100\n12:00,200,200,400\n",
        "time,metric,value\n00:00,requests,100\n00:00,errors,3\n12:00,requests,400\n12:00,errors,9\n",
        r#"{"data":{"resultType":"matrix","result":[{"metric":{},"values":[[1773100800,"100"],[1773144000,"400"]]}]}}"#,
        r#"{"Label":"Invocations","Datapoints":[{"Timestamp":"2026-03-10T12:00:00+00:00","Sum":400.0},{"Timestamp":"2026-03-10T00:00:00+00:00","Sum":100.0}]}"#,
        r#"{"series":[{"metric":"trace.http.request.hits","pointlist":[[1773100800000.0,100.0],[1773144000000.0,400.0]]}]}"#,
    ] {
        check(text, HALF_DAYS, "repeats every day. It peaks at 12:00 with 400 requests");
    }
}

#[test]
fn dates_are_kept_as_the_unix_time_of_the_first_midnight() {
    let date = |text| applied(text).unwrap().0.date;
    assert_eq!(date("time,requests\n07:00,1\n"), None);
    assert_eq!(date("time,requests\n2026-03-10 07:00,1\n"), Some(SimTime::from_secs(MIDNIGHT)));
    assert_eq!(
        date("time,requests\n2026-03-10T07:00-08:00,1\n"),
        Some(SimTime::from_secs(MIDNIGHT + 8 * 3_600))
    );
}

#[test]
fn separators_in_numbers_are_told_apart() {
    check("time;requests\n00:00;350\n07:00;1.200\n", "0s:350/7h:1200", "thousands separator");
    check("time;replicas\n00:00;1\n07:00;2,125\n", "0s:1/7h:2.125", "decimal commas");
    check("time,requests\n00:00,\"1,000\"\n24:00,1.5 Mil\n", "0s:1000/1d:1500000", "every 2 days");
}

#[test]
fn series_are_added_up() {
    let long = [(0, "50,a"), (12, "200,a"), (0, "50,b"), (12, "200,b")];
    check(&hourly("timestamp,requests,pod", &long), HALF_DAYS, "sum of 2 series");
    check(
        &hourly("timestamp,requests", &[(0, "50"), (12, "200"), (0, "50"), (12, "200")]),
        HALF_DAYS,
        "same time",
    );
    // The first pod is replaced, so its last value must not hold.
    let wide = hourly("Time,chat-7f9,chat-b21", &[(0, "5,"), (6, "5,"), (12, "2,4"), (18, ",7")]);
    check(&wide, "0s:5/6h:5/12h:6/18h:7", "counts as zero");
    check(
        "time,requests,comment\n0h,1,night\n8h,9,day\n20h,2,night\n22h,1,night\n",
        "0s:1/8h:9/20h:2/22h:1",
        "",
    );
}

#[test]
fn a_counter_becomes_a_rate() {
    let rows = [(0, "1000"), (6, "22600"), (12, "65800"), (18, "10"), (24, "21610")];
    check(&hourly("time,http_requests_total", &rows), "0s:1/6h:2/12h:2/18h:1", "increase per second");
    let ramp = [(0, "1"), (6, "2"), (12, "3"), (18, "4")];
    assert!(applied(&hourly("time,requests", &ramp)).is_err_and(|error| error.contains("requests_total")));
    assert!(applied(&hourly("time,rate", &ramp)).is_ok());
}

#[test]
fn the_last_24_hours_are_one_day() {
    let rows = [(12, "3"), (18, "4"), (24, "1"), (30, "2"), (36, "5")];
    check(&hourly("time,requests", &rows), "0s:1/6h:2/12h:3/18h:4", "don't start at midnight");
    check(
        &hourly("time,requests", &[(9, "3"), (10, "4"), (11, "1")]),
        "9h:3/10h:4/11h:1",
        "holds for the other 22 h",
    );
}

#[test]
fn the_requests_in_a_log_are_counted() {
    // 30 requests in the first minute, and 60 in the second.
    let seconds = (0..60).step_by(2).chain(60..120);
    let log = |header: &str, row: &dyn Fn(String) -> String| {
        header.to_owned()
            + &seconds.clone().map(|at| row(format!("09:0{}:{:02}", at / 60, at % 60))).collect::<String>()
    };
    for text in [
        log("TIMESTAMP,ContextTokens,GeneratedTokens\n", &|time| {
            format!("2026-03-10 {time}.0237570,203,13\n")
        }),
        log("created_at,model,prompt_tokens,latency_ms\n", &|time| {
            format!("2026-03-10T{time}Z,llama,203,870\n")
        }),
        log("timestamp\n", &|time| format!("2026-03-10T{time}Z\n")),
        log("", &|time| {
            format!("10.0.0.1 - - [10/Mar/2026:{time} +0000] \"POST /v1/completions HTTP/1.1\" 200 9\n")
        }),
    ] {
        check(&text, "0s:0/9h:0.5/541min:1/542min:0", "Each of the 90 rows is read as one request");
    }
}

#[test]
fn a_refusal_says_what_to_do() {
    for (text, advice) in [
        ("time,replicas\n", "no rows below its header"),
        ("time,replicas\n0,4\n\nnoon,5\n", "line 4: expected a time"),
        ("time,replicas\n0,many\n", "line 2: expected a count"),
        ("time,replicas\n0,4\n7,20\n", "write hours as 7h"),
        ("time,replicas\n0,2,5\n60,3\n", "line 2"),
        ("submit_time,runtime,gpus\n0,60,8\n", "table of jobs"),
        ("time,p99 latency\n00:00,1\n", "export the request rate"),
        ("time,chat\n00:00,80 ms\n", "expected a count or a rate"),
        ("time,desired,current\n00:00,4,3\n", "measure different things"),
        ("time,value,le\n00:00,4,0.1\n00:00,9,+Inf\n", "histogram"),
        ("day,time,requests\nMon,08:00,4\nTue,08:00,5\n", "with its date"),
        ("# TYPE requests_total counter\nrequests_total 17\n", "range query"),
        ("pod,00:00,08:00,16:00\nchat-0,1,2,3\n", "transpose"),
    ] {
        let error = applied(text).map(|(_, notes)| notes).unwrap_err();
        assert!(error.contains(advice), "{text}\n{error}");
    }
}

#[test]
fn a_table_of_jobs_is_not_taken_for_demand() {
    assert!(is_demand("time,replicas\n0,many\n") && is_demand("Time,chat\n2026-03-10 00:00,5 req/s\n"));
    assert!(
        !is_demand("time,runtime,replicas,gpus\n0,60,2,8\n")
            && !is_demand("time,len,size\n0,6,8\n")
            && !is_demand("Arrival Time,Burst Time\n0,6\n1,4\n")
    );
}

#[test]
fn a_column_of_times_is_found_by_its_values() {
    let rows = (0..120).map(|row| format!("{row},{}.{},{}\n", 2 * row, row * row % 10, 200 + row * 53 % 90));
    let rows: String = rows.collect();
    for (title, name) in [("", "arrived_at"), ("", "when"), ("sep=,\nChat trace,,\n\n", "when")] {
        check(
            &format!("{title}n,{name},num_prefill_tokens\n{rows}"),
            "0s:0.5/1min:0.5/2min:0.5/3min:0.5/4min:0",
            &format!("from the column {name}"),
        );
    }
    assert!(applied("n,requests\n1,5\n2,60\n3,700\n").unwrap_err().contains("no column of times"));
}

#[test]
fn ordinary_prometheus_rates_are_demand() {
    let count = "rate(vllm:e2e_request_latency_seconds_count[5m])";
    check(&hourly(&format!("Time,sum({count})"), &[(0, "100"), (12, "400")]), HALF_DAYS, "");
    let mean = format!("Time,{} / {count}", count.replace("count", "sum"));
    assert!(applied(&hourly(&mean, &[(0, "1"), (12, "4")])).is_err());
    let rows = [(0, "80,15,5"), (12, "300,60,40")];
    for names in ["stop,length,abort", "chat stop,chat tool_calls,chat error", "qwen-max,qwen-plus,qwen3-max"]
    {
        check(&hourly(&format!("Time,{names}"), &rows), HALF_DAYS, "sum of 3 series");
    }
    check(&hourly("Time,chat-max,chat-avg,chat-min", &rows), "0s:15/12h:60", "and not from");
}

#[test]
fn a_gap_in_cloudwatchs_counts_is_zero() {
    let export = |label: &str| {
        let points =
            [8, 12, 32, 36].map(|hour| format!(r#"{{"Timestamp":{},"Sum":400}}"#, MIDNIGHT + 3_600 * hour));
        format!(r#"{{"Label":"{label}","Datapoints":[{}]}}"#, points.join(","))
    };
    let points = |label| applied(&export(label)).unwrap().0.demand.to_string();
    assert!(
        points("RequestCount").starts_with("0s:0/4h:0/8h:400/12h:400/16h:0/20h:0"),
        "{}",
        points("RequestCount")
    );
    assert!(!points("HealthyHostCount").contains(":0"));
}

#[test]
fn unrelated_columns_are_never_added_up() {
    let table = |names: &str| hourly(&format!("ds,{names}"), &[(0, "100,60,1"), (12, "400,70,0")]);
    for names in ["y,restarts,is_holiday", "y,foo,bar", "load,restarts,promo", "rps,rps_lag1,weekend"] {
        check(&table(names), HALF_DAYS, "and not from");
    }
    for names in [
        "load,temp,is_holiday",
        "visitors,orders,open",
        "pod_load,pod_age,pod_up",
        "foo,bar,baz",
        "rps_1m,rps_5m,rps_1h",
        "load1,load5,load15",
        "requests_2024,requests_2025,requests_2026",
    ] {
        assert!(applied(&table(names)).unwrap_err().contains("measure different things"), "{names}");
    }
    for names in
        ["pod1,pod2,pod3", "us,eu,apac", "chat,api,embeddings", "orders-7f9,promo-b21,price-api", "/a,/b,/c"]
    {
        check(&table(names), "0s:161/12h:470", "sum of 3 series");
    }
    check(&hourly("time,paris,tokyo", &[(0, "97,3"), (12, "395,5")]), HALF_DAYS, "sum of 2 series");
}

fn is_demand(text: &str) -> bool {
    switchyard_traces::classify("f", text) == Ok(switchyard_traces::FileKind::Demand)
}
