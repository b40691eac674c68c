name: Test
description: Builds the site into dist and runs every check.

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v5
      with:
        node-version: 22
    - name: Install the reference Rust, on which the test enforces size budgets and lints
      shell: bash
      run: |
        version=$(sed -n 's/^reference-rust = "\(.*\)"$/\1/p' Cargo.toml)
        rustup toolchain install "$version" --profile minimal --component clippy,rustfmt --target wasm32-unknown-unknown
        rustup default "$version"
    - name: Cache crates and build tools
      uses: actions/cache@v5
      with:
        path: |
          ~/.cache/logarium
          ~/.cargo/registry
        key: tools-${{ runner.os }}-${{ hashFiles('Cargo.toml', 'Cargo.lock', 'crates/build/bindgen/**') }}
    - name: Build the site into dist and test it
      shell: bash
      run: .ci/run
