//! The curves of a figure's chart, as plain data.

/// The curves of this many earlier runs stay in the chart.
const EARLIER_MAX: usize = 2;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chart {
    /// The ends of its time axis, in microseconds.
    pub from: u64,
    pub until: u64,
    pub curves: Vec<Curve>,
    /// The first curve of each of the runs before the reader's switches, the latest first, with that run's name.
    pub earlier: Vec<(String, Curve)>,
}

/// One value of one side.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Curve {
    /// The name that `values::read` takes, such as `group/billing/lag`.
    pub name: String,
    pub side: usize,
    /// Times in microseconds, in order, and the value at each. Times at which the value does not exist are left out.
    pub samples: Vec<(u64, u64)>,
}

impl Curve {
    /// The latest sample up to a time.
    pub fn at(&self, time: u64) -> Option<u64> {
        self.samples.iter().rfind(|(sampled, _)| *sampled <= time).map(|(_, value)| *value)
    }
}

impl Chart {
    /// Returns this chart as it follows `previous` after a switch. The two runs are named `before` and `after`.
    #[must_use]
    pub fn after(&self, previous: &Chart, before: &str, after: &str) -> Chart {
        // Among several curves, it would be unclear which one an earlier curve belongs to.
        let [curve] = &previous.curves[..] else { return self.clone() };
        let older = previous.earlier.iter().filter(|(title, _)| title != after).cloned();
        let earlier = [(before.to_owned(), curve.clone())].into_iter().chain(older).take(EARLIER_MAX).collect();
        Chart { earlier, ..self.clone() }
    }
}
