//! Percentiles, and a test of whether two samples come from one distribution.

#[derive(Clone, Debug)]
pub(crate) struct Sample(Vec<f64>);

impl Sample {
    pub(crate) fn new(mut values: Vec<f64>) -> Self {
        values.sort_by(f64::total_cmp);
        Sample(values)
    }

    pub(crate) const fn len(&self) -> usize {
        self.0.len()
    }

    /// The percentile, by the nearest-rank method.
    pub(crate) fn percentile(&self, percent: usize) -> f64 {
        self.0.get((self.len() * percent).div_ceil(100).saturating_sub(1)).copied().unwrap_or(f64::NAN)
    }

    /// The Kolmogorov-Smirnov distance to another sample, and the distance that chance exceeds once in twenty times.
    pub(crate) fn distance(&self, other: &Sample) -> (f64, f64) {
        let share = |sample: &Sample, value: f64| {
            sample.0.partition_point(|own| *own <= value) as f64 / sample.len() as f64
        };
        let gaps =
            self.0.iter().chain(&other.0).map(|value| (share(self, *value) - share(other, *value)).abs());
        let (n, m) = (self.len() as f64, other.len() as f64);
        (gaps.fold(0.0, f64::max), 1.358 * ((n + m) / (n * m)).sqrt())
    }
}

#[cfg(test)]
mod tests {
    use super::Sample;

    #[test]
    fn percentiles_and_distances_of_small_samples() {
        let (low, high) = (Sample::new(vec![4.0, 1.0, 3.0, 2.0]), Sample::new(vec![3.5, 5.0]));
        assert_eq!([0, 50, 51, 100].map(|percent| low.percentile(percent).to_string()), ["1", "2", "3", "4"]);
        // Up to 3, the first sample has three quarters of its values, and the second has none.
        assert!((low.distance(&high).0 - 0.75).abs() < 1e-12);
    }
}
