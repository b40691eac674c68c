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
    # Only the full test on main compiles everything, so it writes the cache that every other job reads.
    - name: Cache compiled dependencies
      uses: Swatinem/rust-cache@v2
      with:
        shared-key: test
        save-if: ${{ github.ref == 'refs/heads/main' && inputs.arguments == '' }}
    # A cache entry never changes, so each commit needs a new key to keep its wasm module. A pull request starts from
    # the entry of the `build` job on main.
    - name: Cache build tools and wasm modules
      uses: actions/cache@v5
      with:
        path: ~/.cache/logarium
        key: tools-${{ runner.os }}-${{ hashFiles('Cargo.toml', 'crates/build/bindgen/**') }}-${{ github.job }}-${{ github.sha }}
        restore-keys: |
          tools-${{ runner.os }}-${{ hashFiles('Cargo.toml', 'crates/build/bindgen/**') }}-${{ github.job }}-
          tools-${{ runner.os }}-${{ hashFiles('Cargo.toml', 'crates/build/bindgen/**') }}-build-
    - name: Run the tests
      shell: bash
      env:
        ARGUMENTS: ${{ inputs.arguments }}
      # Unlike the shell, xargs understands quotes in a variable, which the stage "web lints" needs.
      run: xargs cargo xtask test <<< "$ARGUMENTS"
