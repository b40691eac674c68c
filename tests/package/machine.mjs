// A teacher's machine in a temporary folder: the programs of this one, but no Rust.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import {
  cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, realpathSync, symlinkSync, writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { basename, delimiter, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const COMMAND_LIMIT_MS = 120_000;

export class Machine {
  folder = realpathSync(mkdtempSync(join(tmpdir(), "logarium package ")));

  constructor(site) {
    const bin = join(this.folder, "bin");
    mkdirSync(bin);
    const folders = process.env.PATH.split(delimiter).filter((folder) => existsSync(folder)).reverse();
    const programs = new Map(folders.flatMap((folder) => readdirSync(folder).map((name) => [name, join(folder, name)])));
    for (const [name, file] of programs) {
      if (!/^(cargo|rust)/.test(name)) symlinkSync(file, join(bin, name));
    }
    this.env = {
      PATH: bin,
      HOME: this.folder,
      NODE_OPTIONS: `--require ${JSON.stringify(join(ROOT, "tests/package/short_lived.cjs"))}`,
      npm_config_audit: "false",
      npm_config_fund: "false",
      npm_config_offline: "true",
      npm_config_omit_lockfile_registry_resolved: "false",
      npm_config_update_notifier: "false",
    };

    // The stand-in for cargo logs its arguments and "builds" by copying the site under test, but for `LEFT_OUT`.
    const cargo = this.write(
      "rust/cargo",
      `#!/usr/bin/env node
       const fs = require("node:fs");
       fs.appendFileSync(${JSON.stringify(this.write("builds.log", ""))}, process.argv.slice(2).join(" ") + "\\n");
       const leftOut = process.env.LEFT_OUT?.split(" ") ?? [];
       const filter = (_, target) => !leftOut.includes(require("node:path").relative("dist", target));
       fs.cpSync(${JSON.stringify(site)}, "dist", { recursive: true, filter });
       console.log("the site is in dist");`,
      0o755,
    );
    this.envWithCargo = { ...this.env, PATH: `${dirname(cargo)}${delimiter}${bin}` };
  }

  write(path, content, mode) {
    const file = join(this.folder, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, content, { mode });
    return file;
  }

  // The arguments of each call of the stand-in cargo since the last look.
  takeBuilds() {
    const calls = readFileSync(join(this.folder, "builds.log"), "utf8").split("\n").filter(Boolean);
    this.write("builds.log", "");
    return calls;
  }

  run(cwd, [program, ...args], options) {
    const result = spawnSync(program, args, { cwd, env: this.env, encoding: "utf8", timeout: COMMAND_LIMIT_MS, ...options });
    assert.ifError(result.error);
    return result;
  }

  // Returns the standard output of a command that has to succeed.
  succeed(cwd, command, options) {
    const { status, stdout, stderr } = this.run(cwd, command, options);
    assert.equal(status, 0, `${command.join(" ")}\n${stdout}${stderr}`);
    return stdout;
  }

  // An empty npm project.
  project(name) {
    return dirname(this.write(`${name}/package.json`, JSON.stringify({ name, private: true, type: "module" })));
  }

  // A git repository with the working tree's files. Without `tools` it has no development packages to download.
  checkout(name, { tools }) {
    const folder = join(this.folder, name);
    const listed = execFileSync("git", ["ls-files", "-z", "--cached", "--others", "--exclude-standard"], { cwd: ROOT });
    const files = String(listed).split("\0").filter((file) => file && existsSync(join(ROOT, file)));
    for (const file of files.filter((file) => tools || !/^(crates|tests)\//.test(file))) {
      cpSync(join(ROOT, file), join(folder, file));
    }
    if (!tools) {
      const manifest = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
      this.write(`${name}/package.json`, JSON.stringify({ ...manifest, devDependencies: {} }));
      this.write(`${name}/package-lock.json`, JSON.stringify({ lockfileVersion: 3, packages: this.#libraries(folder) }));
    }
    const git = ["git", "-c", "user.name=Test", "-c", "user.email=test@example.org"];
    for (const args of [["init"], ["add", "--all"], ["commit", "--message=Test"]]) this.succeed(folder, [...git, ...args]);
    return folder;
  }

  // Installs the package's own dependencies in a checkout, as the real build does. Their entries for the lock file
  // name local tarballs, so that npm needs no registry.
  #libraries(checkout) {
    const { packages } = JSON.parse(readFileSync(join(ROOT, "package-lock.json"), "utf8"));
    const libraries = Object.entries(packages).filter(([path, { dev }]) => path && !dev);
    return Object.fromEntries(libraries.map(([path, entry]) => {
      const tarball = join(this.folder, `${basename(path)}.tar`);
      cpSync(join(ROOT, path), join(checkout, path), { recursive: true });
      this.succeed(join(checkout, dirname(path)), ["tar", "-cf", tarball, basename(path)]);
      return [path, { ...entry, resolved: `file:${tarball}`, integrity: undefined }];
    }));
  }
}
