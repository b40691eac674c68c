//! The cluster view, as `scene` draws it: a still layer in SVG under a moving layer on a canvas.

pub mod cluster;
pub mod frame;
pub mod keyboard;
pub mod live;
pub mod painter;
pub mod picture;
pub mod strip;
pub mod svg;
pub mod titles;
pub mod tree;
pub mod view;
