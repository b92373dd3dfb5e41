//! Converts the JSON of monitoring systems, and the access logs of web servers, to a table.

use serde_json::Value;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Format {
    /// Prometheus' `/api/v1/query_range`.
    Prometheus,
    /// `aws cloudwatch get-metric-statistics`.
    CloudWatchStatistics,
    /// `aws cloudwatch get-metric-data`.
    CloudWatchData,
    /// Datadog's `/api/v1/query`.
    Datadog,
    /// The Common Log Format of Apache and nginx.
    AccessLog,
}

impl Format {
    pub(super) fn of(head: &str) -> Option<Format> {
        if !head.trim_start().starts_with('{') {
            return logged_at(head.lines().next()?).map(|_| Format::AccessLog);
        }
        let keys = [
            ("\"resultType\"", Format::Prometheus),
            ("\"Datapoints\"", Format::CloudWatchStatistics),
            ("\"MetricDataResults\"", Format::CloudWatchData),
            ("\"pointlist\"", Format::Datadog),
        ];
        keys.into_iter().find(|(key, _)| head.contains(key)).map(|(_, format)| format)
    }

    pub(super) fn to_csv(self, text: &str) -> Result<String, String> {
        if self == Format::AccessLog {
            let rows = text.lines().filter_map(logged_at).map(|time| time + ",-\n");
            return Ok("time,request_id\n".to_owned() + &rows.collect::<String>());
        }
        let json: Value =
            serde_json::from_str(text).map_err(|error| format!("can't read the JSON: {error}"))?;
        let mut rows = String::new();
        let mut add = |metric: &Value, series: usize, time: &Value, value: &Value| {
            let cell = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
            let metric = metric.as_str().unwrap_or_default();
            let cells = [cell(time), metric.to_owned(), series.to_string(), cell(value)];
            rows += &cells.map(|cell| cell.replace([',', '"', '\n', '\r'], " ")).join(",");
            rows.push('\n');
        };
        match self {
            Format::Prometheus => {
                for (index, series) in items(&json["data"]["result"]).enumerate() {
                    if !series["value"].is_null() {
                        return Err(
                            "this is an instant query, which has no history; use /api/v1/query_range"
                                .to_owned(),
                        );
                    } else if !series["metric"]["le"].is_null() {
                        return Err("this is a histogram; query the rate of its _count instead".to_owned());
                    }
                    items(&series["values"])
                        .for_each(|pair| add(&series["metric"]["__name__"], index, &pair[0], &pair[1]));
                }
            }
            Format::CloudWatchStatistics => {
                for point in items(&json["Datapoints"]) {
                    let value =
                        ["Sum", "Average", "Maximum", "SampleCount"].iter().find_map(|key| point.get(key));
                    add(&json["Label"], 0, &point["Timestamp"], value.unwrap_or(&Value::Null));
                }
            }
            Format::CloudWatchData => {
                for (index, series) in items(&json["MetricDataResults"]).enumerate() {
                    let points = items(&series["Timestamps"]).zip(items(&series["Values"]));
                    points.for_each(|(time, value)| add(&series["Label"], index, time, value));
                }
            }
            Format::AccessLog => debug_assert!(false, "an access log isn't JSON"),
            Format::Datadog => {
                for (index, series) in items(&json["series"]).enumerate() {
                    items(&series["pointlist"])
                        .for_each(|pair| add(&series["metric"], index, &pair[0], &pair[1]));
                }
            }
        }
        if rows.is_empty() {
            return Err("the query returned no data; check its metric and its time range".to_owned());
        }
        Ok("time,metric,instance,value\n".to_owned() + &rows)
    }
}

fn items(array: &Value) -> impl Iterator<Item = &Value> {
    array.as_array().into_iter().flatten()
}

/// The time in a line such as `10.0.0.1 - - [10/Mar/2026:09:00:03 +0000] "POST /v1/completions HTTP/1.1" 200`.
fn logged_at(line: &str) -> Option<String> {
    let (time, _) = line.split_once(" [")?.1.split_once("] \"")?;
    let time = time.replacen(':', " ", 1);
    switchyard_text::sheet::date::parse(&time).map(|_| time)
}
