//! A `trunk serve` process on a free loopback port, and requests to it.

use std::fs::{self, File};
use std::io::{Read, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};

use crate::{command, files, site, tool_cache, workspace};

/// Trunk listens only after its hook has run, and the hook's Cargo may wait until all Rust tests are compiled.
const START_LIMIT: Duration = Duration::from_secs(1_800);
const CONNECT_INTERVAL: Duration = Duration::from_millis(200);
const RESPONSE_LIMIT: Duration = Duration::from_secs(60);

/// A running server. Dropping it stops the process.
pub struct Server {
    process: Child,
    address: SocketAddr,
    log: PathBuf,
}

impl Server {
    /// Starts Trunk and waits until it listens. Its hook copies the folder `built` instead of building the site again.
    pub fn start(trunk: &Path, built: &Path) -> Result<Self> {
        let folder = workspace::web_target().join("trunk-serve");
        fs::create_dir_all(&folder).with_context(|| format!("cannot create {}", folder.display()))?;
        // Trunk also listens after a failed build, and would then serve the site of an earlier run.
        let dist = folder.join("dist");
        tool_cache::remove(&dist)?;
        let log = folder.join("log.txt");
        let output = File::create(&log).with_context(|| format!("cannot write {}", log.display()))?;

        let address = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?.local_addr()?;
        let mut serve = command::new(trunk);
        serve.args(["serve", "--offline", "--disable-address-lookup=true", "--dist"]).arg(dist);
        serve.arg(format!("--port={}", address.port()));
        serve.env(site::PREBUILT, built).env_remove("NO_COLOR");
        serve.stdin(Stdio::null()).stdout(output.try_clone()?).stderr(output);
        let process = serve.spawn().context("cannot start Trunk")?;

        let mut server = Self { process, address, log };
        server.wait_until_listening()?;
        Ok(server)
    }

    fn wait_until_listening(&mut self) -> Result<()> {
        let start = Instant::now();
        while TcpStream::connect(self.address).is_err() {
            if let Some(status) = self.process.try_wait()? {
                bail!("Trunk ended with {status}:\n{}", self.last_output());
            }
            ensure!(start.elapsed() < START_LIMIT, "Trunk did not start to listen:\n{}", self.last_output());
            thread::sleep(CONNECT_INTERVAL);
        }
        Ok(())
    }

    /// Returns the body of a file. It is an error if the request fails or the file has another content type.
    pub fn get(&self, path: &str, content_type: &str) -> Result<Vec<u8>> {
        let mut connection = TcpStream::connect(self.address)?;
        connection.set_read_timeout(Some(RESPONSE_LIMIT))?;
        // With HTTP/1.0, the body is not chunked and ends with the connection.
        write!(connection, "GET /{path} HTTP/1.0\r\nHost: {}\r\n\r\n", self.address)?;
        let mut response = Vec::new();
        connection.read_to_end(&mut response).with_context(|| format!("cannot read /{path}"))?;

        let head_length = response.windows(4).position(|bytes| bytes == b"\r\n\r\n");
        let body = response.split_off(head_length.context("the response is not HTTP")? + 4);
        let head = String::from_utf8_lossy(&response).to_lowercase();
        let is_ok = head.split(' ').nth(1) == Some("200");
        let has_type = head.contains(&format!("content-type: {content_type}"));
        ensure!(is_ok && has_type, "expected {content_type} at /{path}, but got:\n{head}{}", self.last_output());
        Ok(body)
    }

    fn last_output(&self) -> String {
        command::last_lines(&files::read_text(&self.log).unwrap_or_default(), 20)
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        // These fail only if the process has already ended.
        self.process.kill().ok();
        self.process.wait().ok();
    }
}
