//! The ways in which the flow from producers to consumers can be laid out, as bands from top to bottom.

use picture::Size;

use crate::World;

/// From this width on, a service can stand between two columns of topics.
const CHAIN_ACROSS_FROM: f32 = 940.0;
const ALWAYS_ACROSS_FROM: f32 = 800.0;
/// More producers than this may stand above the topics, because they seldom fit in a column.
const WRITERS_BESIDE_MAX: usize = 6;
/// A longer chain is a loop, or too long to follow.
const DEPTH_MAX: usize = 4;

/// Places in [`World::topics`] or [`World::groups`].
pub type Places = Vec<usize>;

#[derive(Clone, Debug)]
pub enum Band {
    /// Columns of topics, with a column of clients before, between and after them. Those may be empty.
    Topics { columns: Vec<Places>, beside: Vec<Places> },
    /// Clients side by side.
    Clients(Places),
}

/// The topics by the number of services before them, and the clients before, between and after those.
struct Flow {
    topics: Vec<Places>,
    clients: Vec<Places>,
}

impl Flow {
    fn new(world: &World, depths: &[usize]) -> Flow {
        let count = depths.iter().max().map_or(1, |deepest| deepest + 1);
        let mut flow = Flow { topics: vec![Vec::new(); count], clients: vec![Vec::new(); count + 1] };
        for (place, depth) in depths.iter().enumerate() {
            flow.topics[*depth].push(place);
        }

        // A reader stands after its last topic, and a writer before its first.
        for (place, group) in world.groups.iter().enumerate() {
            let stage = if group.is_reader {
                group.reads.iter().map(|topic| depths[*topic] + 1).max().unwrap_or(count)
            } else {
                group.writes.iter().map(|topic| depths[*topic]).min().unwrap_or(0)
            };
            flow.clients[stage].push(place);
        }
        flow
    }

    fn across(&self) -> Vec<Band> {
        vec![Band::Topics { columns: self.topics.clone(), beside: self.clients.clone() }]
    }

    /// The readers of a single lane stand below it.
    fn readers_below(&self) -> Vec<Band> {
        let beside = vec![self.clients[0].clone(), Vec::new()];
        vec![Band::Topics { columns: self.topics.clone(), beside }, Band::Clients(self.clients[1].clone())]
    }

    fn writers_above(&self) -> Vec<Band> {
        let beside = vec![Vec::new(), self.clients[1].clone()];
        vec![Band::Clients(self.clients[0].clone()), Band::Topics { columns: self.topics.clone(), beside }]
    }

    fn all_above(&self) -> Vec<Band> {
        let topics = Band::Topics { columns: self.topics.clone(), beside: vec![Vec::new(); 2] };
        vec![Band::Clients(self.clients.concat()), topics]
    }

    /// Two topics in each band, with their clients below them.
    fn in_pairs(&self) -> Vec<Band> {
        let mut bands = Vec::new();
        for (index, pair) in self.topics.chunks(2).enumerate() {
            let first = if index == 0 { 0 } else { 2 * index + 1 };
            bands.push(Band::Topics { columns: pair.to_vec(), beside: vec![Vec::new(); pair.len() + 1] });
            bands.push(Band::Clients(self.clients[first..=2 * index + pair.len()].concat()));
        }
        bands
    }

    fn down(&self) -> Vec<Band> {
        let mut bands = vec![Band::Clients(self.clients[0].clone())];
        for (topics, clients) in self.topics.iter().zip(&self.clients[1..]) {
            bands.push(Band::Topics { columns: vec![topics.clone()], beside: vec![Vec::new(); 2] });
            bands.push(Band::Clients(clients.clone()));
        }
        bands
    }
}

/// How many services stand before each topic. That is 0 for all topics if they form a loop.
fn depths(world: &World) -> Vec<usize> {
    let mut depths = vec![0; world.topics.len()];
    for _ in 0..=DEPTH_MAX {
        let before = depths.clone();
        for group in &world.groups {
            let Some(deepest) = group.reads.iter().map(|topic| before[*topic]).max() else { continue };
            for topic in group.writes.iter().filter(|topic| !group.reads.contains(topic)) {
                depths[*topic] = depths[*topic].max(deepest + 1);
            }
        }
        if depths == before {
            return depths;
        }
    }
    vec![0; world.topics.len()]
}

/// The layouts that suit a world at a size, the best first.
pub fn candidates(world: &World, size: Size) -> Vec<Vec<Band>> {
    let chain = Flow::new(world, &depths(world));
    let flat = Flow::new(world, &vec![0; world.topics.len()]);
    let is_chain = chain.topics.len() > 1;
    let is_single_lane = matches!(&world.topics[..], [only] if only.lanes.len() == 1);

    let mut all = Vec::new();
    if size.is_narrow() {
        all.extend(is_chain.then(|| chain.down()));
        all.push(flat.down());
        all.extend(world.is_replicated.then(|| flat.all_above()));
    } else {
        all.extend((chain.topics.len() == 2 && size.width >= CHAIN_ACROSS_FROM).then(|| chain.across()));
        let is_simple =
            chain.topics.iter().all(|topics| topics.len() == 1) && chain.clients.iter().all(|groups| groups.len() <= 2);
        all.extend((is_chain && is_simple).then(|| chain.in_pairs()));
        let needs_height =
            world.topics.iter().all(|topic| topic.is_bare) && (world.footer > 0.0 || size.width >= CHAIN_ACROSS_FROM);
        all.extend((is_single_lane && !needs_height).then(|| flat.readers_below()));
        all.push(flat.across());
        all.extend((is_single_lane && needs_height).then(|| flat.readers_below()));
        all.extend((flat.clients[0].len() > WRITERS_BESIDE_MAX).then(|| flat.writers_above()));

        // In a column of text, clients beside the lanes may take the room that the records need.
        if size.width < ALWAYS_ACROSS_FROM && world.topics.len() == 1 && !world.is_compared {
            all.extend((!is_single_lane).then(|| flat.readers_below()));
            all.push(flat.down());
        }
    }
    for bands in &mut all {
        bands.retain(|band| !matches!(band, Band::Clients(groups) if groups.is_empty()));
    }
    all
}
