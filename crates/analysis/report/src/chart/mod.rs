//! Charts as SVG: curves over time, and the Gantt chart.

mod gantt;
pub(crate) mod steps;
mod svg;

pub(crate) use gantt::Lanes;
pub use gantt::gantt;
pub use svg::sheet;
use switchyard_engine::comparison::Comparison;
use switchyard_model::{SimDuration, SimTime};
use switchyard_scheduler::metrics::{Curves, Series, Window};

/// A chart of curves that share a time axis.
pub struct Chart<'a> {
    pub title: String,
    pub curves: Vec<&'a Series>,
    /// The end of the time axis.
    pub until: SimTime,
    /// The value that counts as 100%, or `None` to show absolute values.
    pub whole: Option<f64>,
    /// The averaging interval, or `None` to show every step.
    pub stretch: Option<SimDuration>,
}

impl Chart<'_> {
    /// The title, including the averaging interval.
    pub fn caption(&self) -> String {
        let means = self.stretch.map(|stretch| format!(", averaged over {stretch}"));
        format!("{}{}", self.title, means.unwrap_or_default())
    }

    /// The suffix for values.
    pub const fn unit(&self) -> &'static str {
        if self.whole.is_some() { "%" } else { "" }
    }

    /// The maximum of the value axis.
    pub fn top(&self) -> f64 {
        let most = self.curves.iter().map(|curve| self.shown(curve.max() as f64)).fold(1.0, f64::max);
        if self.whole.is_some() { most.max(100.0) } else { most * 1.05 }
    }

    /// Resamples a curve into `count` equal intervals, using means if the chart is averaged and peaks
    /// otherwise.
    pub fn columns(&self, curve: &Series, count: u32) -> Vec<f32> {
        let edge =
            |index: u32| SimTime::from_micros(self.until.as_micros() / u64::from(count) * u64::from(index));
        let value = |from: SimTime, to: SimTime| {
            if self.stretch.is_some() {
                return curve.mean(Window { from, to });
            }
            let later = curve.steps().iter().skip(curve.steps().partition_point(|step| step.at < from));
            later.take_while(|step| step.at < to).map(|step| step.value).fold(curve.at(from), u64::max) as f64
        };
        (0..count).map(|index| self.shown(value(edge(index), edge(index + 1))) as f32).collect()
    }

    fn shown(&self, value: f64) -> f64 {
        self.whole.map_or(value, |whole| value / whole * 100.0)
    }
}

/// Time series charts of the first workload, with a curve for each policy.
pub fn overlaid<'a>(comparison: &Comparison<'a>) -> Vec<Chart<'a>> {
    let of_policy = || comparison.trials.iter().filter_map(|trials| trials.first()?.curves.as_ref());
    let ends = of_policy().flat_map(|curves| [&curves.running, &curves.pending]);
    let until = ends.filter_map(|series| series.steps().last()).map(|step| step.at).max().unwrap_or_default();
    let chart = |title: &str, whole: Option<u32>, series: fn(&Curves) -> &Series| Chart {
        title: title.to_owned(),
        curves: of_policy().map(series).collect(),
        until,
        whole: whole.map(f64::from),
        stretch: whole.map(|_| stretch(until)),
    };
    let all = comparison.design.fleet.capacity();
    let mut charts = vec![
        chart("Pending jobs", None, |curves| &curves.pending),
        chart("CPUs in use", Some(all.cpus.max(1)), |curves| &curves.cpus),
    ];
    if all.gpus > 0 {
        charts.push(chart("GPUs in use", Some(all.gpus), |curves| &curves.gpus));
    }
    charts
}

/// The averaging interval for a run of this length. Without averaging, individual job starts make the curve
/// noisy.
pub(crate) fn stretch(until: SimTime) -> SimDuration {
    let minutes = until.as_micros() / 60_000_000;
    let usual = [1, 5, 10, 15, 30, 60, 120, 240, 720, 1440, 10_080];
    let stretch = usual
        .into_iter()
        .find(|stretch| stretch * 150 >= minutes)
        .unwrap_or(minutes.div_ceil(150).max(43_200));
    SimDuration::from_secs(stretch * 60)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_keep_peaks_or_take_means() {
        let at = SimTime::from_secs;
        let curve = Series::of_changes(vec![(at(2), 4), (at(7), -3)]);
        let peaks = Chart { title: String::new(), curves: vec![], until: at(20), whole: None, stretch: None };
        assert_eq!(peaks.columns(&curve, 2), [4.0, 1.0]);
        let means = Chart { whole: Some(10.0), stretch: Some(SimDuration::from_secs(1)), ..peaks };
        assert_eq!(means.columns(&curve, 2), [23.0, 10.0]);
    }
}
