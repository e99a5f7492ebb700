//! Frames and heartbeats on one socket.

use io_bourse_trading::{heartbeat_codec, SBE_SCHEMA_ID, SBE_SCHEMA_VERSION};
use std::io::{Error, ErrorKind, Read, Result, Write};
use std::net::{TcpStream, ToSocketAddrs};
use std::time::{Duration, Instant};

pub const HEARTBEAT: Duration = Duration::from_secs(2);
const POLL: Duration = Duration::from_millis(50);

pub struct Connection {
    socket: TcpStream,
    received: Vec<u8>,
    sent_at: Instant,
    heard_at: Instant,
}

impl Connection {
    pub fn open(gateway: &str) -> Result<Self> {
        let address = gateway.to_socket_addrs()?.next().ok_or(ErrorKind::NotFound)?;
        let socket = TcpStream::connect_timeout(&address, HEARTBEAT)?;
        socket.set_nodelay(true)?;
        socket.set_read_timeout(Some(POLL))?;
        Ok(Self { socket, received: Vec::new(), sent_at: Instant::now(), heard_at: Instant::now() })
    }

    /// Sends a message. Its body is the block and any group after it.
    pub fn send(&mut self, template_id: u16, block_length: u16, body: &[u8]) -> Result<()> {
        let head = [8 + body.len() as u16, block_length, template_id, SBE_SCHEMA_ID, SBE_SCHEMA_VERSION];
        let mut frame: Vec<u8> = head.iter().flat_map(|field| field.to_le_bytes()).collect();
        frame.extend_from_slice(body);
        self.sent_at = Instant::now();
        self.socket.write_all(&frame)
    }

    /// Returns a message with its header, or nothing after a short wait.
    pub fn receive(&mut self) -> Result<Option<Vec<u8>>> {
        if self.heard_at.elapsed() > 2 * HEARTBEAT {
            return Err(Error::other("the gateway is silent"));
        }
        if self.sent_at.elapsed() > HEARTBEAT / 2 {
            self.send(heartbeat_codec::SBE_TEMPLATE_ID, heartbeat_codec::SBE_BLOCK_LENGTH, &[0; 8])?;
        }
        if self.frame_end().is_none() {
            self.read()?;
        }
        Ok(self.frame_end().map(|end| self.received.drain(..end).skip(2).collect()))
    }

    fn read(&mut self) -> Result<()> {
        let mut data = [0; 4096];
        match self.socket.read(&mut data) {
            Ok(0) => return Err(Error::other("the gateway has closed the connection")),
            Ok(length) => {
                self.received.extend_from_slice(&data[..length]);
                self.heard_at = Instant::now();
            }
            Err(error) if matches!(error.kind(), ErrorKind::WouldBlock | ErrorKind::TimedOut | ErrorKind::Interrupted) => {}
            Err(error) => return Err(error),
        }
        Ok(())
    }

    fn frame_end(&self) -> Option<usize> {
        let end = 2 + usize::from(u16::from_le_bytes(*self.received.first_chunk()?));
        (end <= self.received.len()).then_some(end)
    }
}
