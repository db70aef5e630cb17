//! Reads requests and writes answers. docs/reference/binary-interface.md describes the format.

use std::cell::RefCell;

use crate::{Entry, Members};

#[derive(Default)]
pub struct Writer(pub Vec<u8>);

impl Writer {
    pub fn u8(&mut self, value: u8) {
        self.0.push(value);
    }
    pub fn u32(&mut self, value: u32) {
        self.0.extend_from_slice(&value.to_le_bytes());
    }
    pub fn u64(&mut self, value: u64) {
        self.0.extend_from_slice(&value.to_le_bytes());
    }
    pub fn data(&mut self, bytes: &[u8]) {
        self.u32(bytes.len() as u32);
        self.0.extend_from_slice(bytes);
    }
    pub fn entry(&mut self, tag: u8, index: u64, term: u64, is_own: bool, data: &[u8]) {
        self.u8(tag);
        self.u64(index);
        self.u64(term);
        self.u8(u8::from(is_own));
        self.data(data);
    }
}

pub struct Reader<'a>(pub &'a [u8]);

impl<'a> Reader<'a> {
    fn take(&mut self, length: usize) -> &'a [u8] {
        let (taken, rest) = self.0.split_at(length);
        self.0 = rest;
        taken
    }
    pub fn u8(&mut self) -> u8 {
        self.take(1)[0]
    }
    pub fn u32(&mut self) -> u32 {
        u32::from_le_bytes(self.take(4).try_into().unwrap())
    }
    pub fn u64(&mut self) -> u64 {
        u64::from_le_bytes(self.take(8).try_into().unwrap())
    }
    pub fn data(&mut self) -> &'a [u8] {
        let length = self.u32() as usize;
        self.take(length)
    }
    pub fn text(&mut self) -> String {
        String::from_utf8_lossy(self.data()).into_owned()
    }
    pub fn entry(&mut self) -> Entry {
        Entry { index: self.u64(), term: self.u64(), is_own: self.u8() != 0, data: self.data().to_vec() }
    }
    pub fn nodes(&mut self) -> Vec<u64> {
        (0..self.u32()).map(|_| u64::from(self.u32())).collect()
    }
    pub fn members(&mut self) -> Members {
        Members { voters: self.nodes(), old_voters: self.nodes(), learners: self.nodes() }
    }
}

thread_local! {
    static OUT: RefCell<Writer> = RefCell::default();
}

/// Gives access to the answer to the current event.
pub fn out<T>(write: impl FnOnce(&mut Writer) -> T) -> T {
    OUT.with(|out| write(&mut out.borrow_mut()))
}
