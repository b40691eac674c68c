//! The engine's benchmarks as a plain wasm module, which `run.mjs` runs. It is empty on other targets.

#![cfg(target_family = "wasm")]
#![expect(unsafe_code, reason = "imports and exports are unsafe to declare, though these only pass numbers")]

#[link(wasm_import_module = "host")]
unsafe extern "C" {
    safe fn now_ms() -> f64;
    safe fn peak_bytes() -> f64;
    safe fn report(name: *const u8, length: usize, value: f64);
    /// A byte of the case's name; 0 after its end.
    safe fn case_byte(index: u32) -> u8;
}

struct Node;

impl workloads::Host for Node {
    fn now_ms(&self) -> f64 {
        now_ms()
    }

    fn peak_bytes(&self) -> f64 {
        peak_bytes()
    }

    fn report(&self, name: &str, value: f64) {
        report(name.as_ptr(), name.len(), value);
    }
}

/// Measures the case that the host names; false if there is no such case.
#[unsafe(no_mangle)]
pub extern "C" fn measure() -> bool {
    let case: String = (0..).map(|index| case_byte(index)).take_while(|byte| *byte != 0).map(char::from).collect();
    workloads::measure(&case, &Node)
}
