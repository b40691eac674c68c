name: Test
description: Builds the site into dist and runs every check.

inputs:
  arguments:
    description: Arguments of `cargo xtask test`, which select other checks.
    default: ""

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
        key: tools-${{ github.job }}-${{ runner.os }}-${{ hashFiles('Cargo.toml', 'Cargo.lock', 'crates/build/bindgen/**') }}
    - name: Run the tests
      shell: bash
      env:
        ARGUMENTS: ${{ inputs.arguments }}
      run: cargo xtask test $ARGUMENTS
