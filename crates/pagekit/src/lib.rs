//! The controls and browser services that every page shares. Nothing here knows a simulation.

pub mod controls;
pub mod dropdown;
pub mod frame_loop;
pub mod icons;
pub mod notices;
pub mod overlay;
pub mod reveal;
pub mod router;
pub mod statistics;
pub mod store;
pub mod theme;
pub mod unsaved;
