//! The buffer pool: allocated memory, and the callers that are blocked on it.
//!
//! Follows `BufferPool` of Kafka 4.3.1. It only accounts for `buffer.memory`; the accumulator holds the data.
//!
//! The pool hands out whole buffers, first come, first served. How many records fit into `buffer.memory` follows from
//! that and from how full the batches are; no formula computes it.

use std::collections::VecDeque;

/// A blocked caller: the size it requested, and how much it has accumulated.
#[derive(Clone, Copy, Debug)]
struct Waiter {
    ticket: u64,
    wanted: u64,
    collected: u64,
}

/// `buffer.memory`, divided into buffers of `batch.size` and a remainder.
#[derive(Clone, Debug)]
pub struct BufferPool {
    total: u64,
    /// Size of the buffers that are kept for reuse: `batch.size`.
    poolable: u64,
    /// The number of buffers on the free list.
    free: u64,
    /// Memory that is neither allocated nor on the free list.
    unpooled: u64,
    waiters: VecDeque<Waiter>,
    tickets: u64,
}

/// The result of [`BufferPool::allocate`].
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Allocation {
    Granted,
    /// The caller is queued with this ticket.
    Waits(u64),
}

impl BufferPool {
    pub fn new(total: u64, poolable: u32) -> BufferPool {
        BufferPool {
            total,
            poolable: u64::from(poolable),
            free: 0,
            unpooled: total,
            waiters: VecDeque::new(),
            tickets: 0,
        }
    }

    /// Allocates memory or queues the caller. Each queued caller models a blocked thread.
    pub fn allocate(&mut self, size: u32) -> Allocation {
        let size = u64::from(size);
        assert!(size <= self.total, "a record that is larger than the pool is refused before it asks");
        if size == self.poolable && self.free > 0 {
            self.free -= 1;
            return Allocation::Granted;
        }
        if self.available() >= size {
            self.free_up(size);
            self.unpooled -= size;
            return Allocation::Granted;
        }
        let ticket = self.tickets;
        self.tickets += 1;
        self.waiters.push_back(Waiter { ticket, wanted: size, collected: 0 });
        Allocation::Waits(ticket)
    }

    /// Frees memory and offers it to the waiters in order.
    pub fn release(&mut self, size: u32) {
        if u64::from(size) == self.poolable {
            self.free += 1;
        } else {
            self.unpooled += u64::from(size);
        }
        self.serve();
    }

    /// Cancels a wait. The memory it had accumulated goes to the next waiters.
    pub fn cancel(&mut self, ticket: u64) {
        let Some(place) = self.waiters.iter().position(|waiter| waiter.ticket == ticket) else { return };
        let gone = self.waiters.remove(place).expect("it was just found");
        self.unpooled += gone.collected;
        self.serve();
    }

    /// Whether a caller still waits.
    pub fn is_waiting(&self, ticket: u64) -> bool {
        self.waiters.iter().any(|waiter| waiter.ticket == ticket)
    }

    /// `queued`: the number of waiters.
    pub fn waiting(&self) -> u32 {
        self.waiters.len() as u32
    }

    /// `availableMemory`: the memory that is neither allocated nor accumulated by a waiter.
    pub fn available(&self) -> u64 {
        self.unpooled + self.free * self.poolable
    }

    /// `buffer.memory`.
    pub fn total(&self) -> u64 {
        self.total
    }

    /// `batch.size`.
    pub fn poolable(&self) -> u64 {
        self.poolable
    }

    fn serve(&mut self) {
        while let Some(first) = self.waiters.front_mut() {
            if first.collected == 0 && first.wanted == self.poolable && self.free > 0 {
                self.free -= 1;
            } else {
                let missing = first.wanted - first.collected;
                while self.free > 0 && self.unpooled < missing {
                    self.free -= 1;
                    self.unpooled += self.poolable;
                }
                let got = missing.min(self.unpooled);
                self.unpooled -= got;
                first.collected += got;
                if first.collected < first.wanted {
                    return;
                }
            }
            self.waiters.pop_front();
        }
    }

    /// Releases buffers from the free list until `size` unpooled bytes are available.
    fn free_up(&mut self, size: u64) {
        while self.free > 0 && self.unpooled < size {
            self.free -= 1;
            self.unpooled += self.poolable;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Allocation::{Granted, Waits};
    use super::BufferPool;

    /// Checks the available memory after each step. A positive size allocates, and a negative size releases.
    fn check(what: &str, total: u64, steps: &[(i64, u64)]) {
        let mut pool = BufferPool::new(total, 100);
        for (step, available) in steps {
            match u32::try_from(*step) {
                Ok(size) => drop(pool.allocate(size)),
                Err(_) => pool.release(step.unsigned_abs() as u32),
            }
            assert_eq!(pool.available(), *available, "{what}: {step}");
        }
    }

    #[test]
    fn buffers_are_kept_and_taken_apart_as_needed() {
        check("all comes back", 250, &[(100, 150), (100, 50), (-100, 150), (-100, 250)]);
        check("a kept buffer is taken apart", 200, &[(100, 100), (-100, 200), (150, 50)]);
        check("what does not fit waits for a kept buffer", 250, &[(100, 150), (100, 50), (100, 50), (-100, 50)]);
    }

    #[test]
    fn the_first_in_line_is_served_first() {
        let mut pool = BufferPool::new(200, 100);
        assert_eq!([pool.allocate(100), pool.allocate(100)], [Granted, Granted]);
        assert_eq!([pool.allocate(150), pool.allocate(50)], [Waits(0), Waits(1)]);
        pool.release(100);
        assert_eq!([pool.is_waiting(0), pool.is_waiting(1)], [true, true], "the large one collects in pieces");
        pool.release(100);
        assert_eq!([pool.is_waiting(0), pool.is_waiting(1)], [false, false]);
        assert_eq!(pool.available(), 0);
    }

    #[test]
    fn a_canceled_wait_passes_its_memory_to_the_next_waiter() {
        let mut pool = BufferPool::new(200, 100);
        pool.allocate(100);
        pool.allocate(100);
        assert_eq!([pool.allocate(150), pool.allocate(60)], [Waits(0), Waits(1)]);
        pool.release(100);
        pool.cancel(0);
        assert_eq!([pool.waiting(), pool.is_waiting(1) as u32], [0, 0]);
        assert_eq!(pool.available(), 40);
    }
}
