//! Connects the library to the simulator. The format is that of `whitewater.h`.

use std::cell::RefCell;
use std::collections::HashMap;
use std::panic::{self, catch_unwind, AssertUnwindSafe, PanicHookInfo};
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::sync::{Arc, Once};

use crate::{About, Entry, Host, Library, Members, Node, Settings, Start};

const VERSION: u32 = 2;
/// The status of the node stands first in an answer, so its place is kept free.
const STATUS_LENGTH: usize = 25;

#[derive(Default)]
struct Writer(Vec<u8>);

impl Writer {
    fn u8(&mut self, value: u8) {
        self.0.push(value);
    }
    fn u32(&mut self, value: u32) {
        self.0.extend_from_slice(&value.to_le_bytes());
    }
    fn u64(&mut self, value: u64) {
        self.0.extend_from_slice(&value.to_le_bytes());
    }
    fn data(&mut self, bytes: &[u8]) {
        self.u32(bytes.len() as u32);
        self.0.extend_from_slice(bytes);
    }
    fn entry(&mut self, tag: u8, index: u64, term: u64, is_own: bool, data: &[u8]) {
        self.u8(tag);
        self.u64(index);
        self.u64(term);
        self.u8(u8::from(is_own));
        self.data(data);
    }
}

struct Reader<'a>(&'a [u8]);

impl<'a> Reader<'a> {
    fn take(&mut self, length: usize) -> &'a [u8] {
        let (taken, rest) = self.0.split_at(length);
        self.0 = rest;
        taken
    }
    fn u8(&mut self) -> u8 {
        self.take(1)[0]
    }
    fn u32(&mut self) -> u32 {
        u32::from_le_bytes(self.take(4).try_into().unwrap())
    }
    fn u64(&mut self) -> u64 {
        u64::from_le_bytes(self.take(8).try_into().unwrap())
    }
    fn data(&mut self) -> &'a [u8] {
        let length = self.u32() as usize;
        self.take(length)
    }
    fn text(&mut self) -> String {
        String::from_utf8_lossy(self.data()).into_owned()
    }
    fn entry(&mut self) -> Entry {
        Entry { index: self.u64(), term: self.u64(), is_own: self.u8() != 0, data: self.data().to_vec() }
    }
    fn nodes(&mut self) -> Vec<u64> {
        (0..self.u32()).map(|_| u64::from(self.u32())).collect()
    }
    fn members(&mut self) -> Members {
        Members { voters: self.nodes(), old_voters: self.nodes(), learners: self.nodes() }
    }
}

struct Running {
    host: Host,
    node: Box<dyn Node>,
}

thread_local! {
    static OUT: RefCell<Writer> = RefCell::default();
    static NODES: RefCell<HashMap<u32, Running>> = RefCell::default();
    /// While a node handles an event, the reason of its panic, which is empty until then.
    static REASON: RefCell<Option<String>> = RefCell::default();
}

fn out(write: impl FnOnce(&mut Writer)) {
    OUT.with(|out| write(&mut out.borrow_mut()));
}

impl Host {
    /// Sends a message to another node.
    pub fn send(&self, to: u64, about: About, body: &[u8]) {
        out(|out| {
            out.u8(1);
            out.u32(to as u32);
            out.u8(about.kind as u8);
            out.u64(about.term);
            out.u32(about.entry_count as u32);
            out.u64(about.last_entry_term);
            let flags = u8::from(about.granted)
                | u8::from(about.match_index.is_some()) << 1
                | u8::from(about.snapshot.is_some()) << 2;
            let (index, term) = about.snapshot.unwrap_or_default();
            out.u8(flags);
            out.u64(about.match_index.unwrap_or(index));
            out.u64(term);
            out.data(body);
        });
    }

    /// Replaces the previous state on disk. The records of all `put` methods are written together by the next
    /// [`Host::write`] or [`Host::write_and_wait`], and a crash keeps all of them or none.
    pub fn put_state(&self, term: u64, vote: Option<u64>, commit: u64) {
        out(|out| {
            out.u8(2);
            out.u64(term);
            out.u32(vote.unwrap_or(0) as u32);
            out.u64(commit);
        });
    }

    /// Replaces the entries at `index` and later. `data` is what was given to [`Node::propose`], or empty.
    pub fn put_entry(&self, index: u64, term: u64, data: &[u8]) {
        out(|out| out.entry(3, index, term, false, data));
    }

    /// The same for data of the library itself, such as a change of the members. The host only stores it.
    pub fn put_own_entry(&self, index: u64, term: u64, data: &[u8]) {
        out(|out| out.entry(3, index, term, true, data));
    }

    /// Removes the entry at `index` and all later ones.
    pub fn put_truncate(&self, index: u64) {
        out(|out| {
            out.u8(4);
            out.u64(index);
        });
    }

    /// Replaces the log up to `index`.
    pub fn put_snapshot(&self, index: u64, term: u64, data: &[u8]) {
        out(|out| out.entry(5, index, term, false, data));
    }

    /// Keeps a text under a key of the library itself, and replaces the previous one. Checkers do not look at values,
    /// so put a state too, together with the last value of a new term or vote.
    pub fn put_value(&self, key: &str, value: &str) {
        out(|out| {
            out.u8(15);
            out.data(key.as_bytes());
            out.data(value.as_bytes());
        });
    }

    /// Writes the records. [`Node::stored`] is called with this number when they are durable, unless it is 0.
    pub fn write(&self, write: u32) {
        out(|out| {
            out.u8(6);
            out.u32(write);
        });
    }

    /// Writes the records too. Everything that the node requests after it happens only when they are durable.
    pub fn write_and_wait(&self) {
        out(|out| out.u8(7));
    }

    /// Applies a committed entry. Entries come in order, and those without data can be left out.
    pub fn apply(&self, index: u64, data: &[u8]) {
        out(|out| {
            out.u8(8);
            out.u64(index);
            out.data(data);
        });
    }

    /// The node uses these members from now on. `index` is that of their entry in the log. Not needed for members from
    /// a snapshot.
    pub fn use_members(&self, index: u64, members: &Members) {
        out(|out| {
            out.u8(14);
            out.u64(index);
            for nodes in [&members.voters, &members.old_voters, &members.learners] {
                out.u32(nodes.len() as u32);
                nodes.iter().for_each(|node| out.u32(*node as u32));
            }
        });
    }

    /// The read can be answered when this node has applied `index`.
    pub fn confirm_read(&self, id: u32, index: u64) {
        out(|out| {
            out.u8(9);
            out.u32(id);
            out.u64(index);
        });
    }

    /// Calls [`Node::wake`] when [`Host::now`] reaches this time. A later call replaces an earlier one.
    pub fn wake_at(&self, us: u64) {
        out(|out| {
            out.u8(10);
            out.u64(us);
        });
    }

    /// Adds a line of the library's own log, which reports show beside the event.
    pub fn note(&self, line: &str) {
        out(|out| {
            out.u8(11);
            out.data(line.as_bytes());
        });
    }
}

/// Makes a library available to the simulator.
#[macro_export]
macro_rules! export {
    ($library:expr) => {
        /// # Safety
        /// The simulator passes valid memory of these lengths.
        #[no_mangle]
        pub unsafe extern "C" fn whitewater_call(
            request: *const u8,
            length: u32,
            answer: *mut u8,
            capacity: u32,
        ) -> u32 {
            $crate::call(&$library, request, length, answer, capacity)
        }

        /// The simulator writes requests into the memory of a WebAssembly module, and reads answers from there.
        #[cfg(target_family = "wasm")]
        #[no_mangle]
        pub extern "C" fn whitewater_allocate(size: u32) -> *mut u8 {
            Box::leak(vec![0; size as usize].into_boxed_slice()).as_mut_ptr()
        }
    };
}

/// Used by [`export!`].
///
/// # Safety
/// `request` and `answer` point to memory of these lengths.
pub unsafe fn call(library: &Library, request: *const u8, length: u32, answer: *mut u8, capacity: u32) -> u32 {
    if length > 0 {
        handle(library, Reader(std::slice::from_raw_parts(request, length as usize)));
    }
    OUT.with(|out| {
        let bytes = &out.borrow().0;
        if bytes.len() <= capacity as usize {
            std::ptr::copy_nonoverlapping(bytes.as_ptr(), answer, bytes.len());
        }
        bytes.len() as u32
    })
}

fn handle(library: &Library, mut input: Reader) {
    out(|out| out.0.clear());
    let (event, number) = (input.u8(), input.u32());
    match event {
        0 => describe(library),
        2 => {
            let node = NODES.with(|nodes| nodes.borrow_mut().remove(&number));
            let _ = catch_unwind(AssertUnwindSafe(|| drop(node)));
        }
        _ => {
            out(|out| out.0.resize(STATUS_LENGTH, 0));
            if let Some(reason) = reason_of_panic(|| act(library, event, number, input)) {
                out(|out| {
                    out.u8(13);
                    out.data(reason.as_bytes());
                });
            }
        }
    }
}

/// Calls `act`. If it panics, the simulator reports the reason, so it is returned instead of printed.
fn reason_of_panic(act: impl FnOnce()) -> Option<String> {
    static HOOK: Once = Once::new();
    HOOK.call_once(|| {
        let print = panic::take_hook();
        panic::set_hook(Box::new(move |info| {
            let is_expected = REASON.with(|reason| match &mut *reason.borrow_mut() {
                Some(reason) if reason.is_empty() => {
                    *reason = describe_panic(info);
                    true
                }
                _ => false,
            });
            if !is_expected || cfg!(panic = "abort") {
                print(info);
            }
        }));
    });
    REASON.with(|reason| reason.replace(Some(String::new())));
    let result = catch_unwind(AssertUnwindSafe(act));
    let reason = REASON.with(|reason| reason.take());
    result.err().and(reason)
}

fn describe_panic(info: &PanicHookInfo) -> String {
    let payload = info.payload();
    let text = payload.downcast_ref::<String>().map(String::as_str).or(payload.downcast_ref::<&str>().copied());
    let place = info.location().map_or(String::new(), |place| format!(" ({}:{})", short(place.file()), place.line()));
    format!("panic: {}{place}", text.unwrap_or("unknown"))
}

/// Leaves out the folder in which Cargo keeps packages, because it differs between machines.
fn short(file: &str) -> &str {
    let package = file.rfind("/src/").unwrap_or(0);
    &file[file[..package].rfind('/').map_or(0, |slash| slash + 1)..]
}

fn describe(library: &Library) {
    let fixed = |setting: Option<bool>| setting.map_or(0, |on| if on { b'y' } else { b'n' });
    out(|out| {
        out.u32(VERSION);
        out.data(library.name.as_bytes());
        out.u32(library.features);
        out.u8(fixed(library.pre_vote));
        out.u8(fixed(library.check_quorum));
        out.u8(u8::from(!library.no_ticks));
        out.u64(library.shortest_election_timeout_us);
        out.u32(library.leader_within_timeouts);
    });
}

fn act(library: &Library, event: u8, number: u32, mut input: Reader) {
    let now = input.u64();
    let mut running = if event == 1 {
        begin(library, now, &mut input)
    } else {
        NODES.with(|nodes| nodes.borrow_mut().remove(&number)).expect("the node has started")
    };
    running.host.now.store(now, Relaxed);
    let node = &mut running.node;
    match event {
        1 => {}
        3 => node.tick(),
        4 => node.wake(),
        5 => node.receive(u64::from(input.u32()), input.data()),
        6 => {
            if !node.propose(input.data()) {
                out(|out| out.u8(12));
            }
        }
        7 => node.read(input.u32()),
        8 => node.campaign(),
        9 => node.transfer(u64::from(input.u32())),
        10 => node.compact(input.entry()),
        11 => node.stored(input.u32()),
        12 => {
            if !node.change_members(input.members()) {
                out(|out| out.u8(12));
            }
        }
        _ => panic!("this version of the crate whitewater does not know event {event}"),
    }
    let status = node.status();
    let mut head = Writer::default();
    head.u64(status.term);
    head.u32(status.vote.unwrap_or(0) as u32);
    head.u8(status.role as u8);
    head.u32(status.leader.unwrap_or(0) as u32);
    head.u64(status.commit);
    out(|out| out.0[..STATUS_LENGTH].copy_from_slice(&head.0));
    NODES.with(|nodes| nodes.borrow_mut().insert(number, running));
}

fn begin(library: &Library, now: u64, input: &mut Reader) -> Running {
    let id = u64::from(input.u32());
    let is_steady = input.u8() != 0;
    let random = u64::from(input.u32());
    let settings = Settings {
        tick_us: input.u64(),
        election_ticks: input.u32() as usize,
        heartbeat_ticks: input.u32() as usize,
        pre_vote: input.u8() != 0,
        check_quorum: input.u8() != 0,
        lease_reads: input.u8() != 0,
        max_in_flight: input.u32() as usize,
        max_batch_bytes: u64::from(input.u32()),
    };
    let members = input.members();
    let (term, vote, commit) = (input.u64(), input.u32(), input.u64());
    let snapshot = input.entry();
    let entries = (0..input.u32()).map(|_| input.entry()).collect();
    let leads = input.u8() != 0;
    let values = (0..input.u32()).map(|_| (input.text(), input.text())).collect();
    let start = Start {
        id,
        members,
        settings,
        term,
        vote: (vote > 0).then_some(u64::from(vote)),
        commit,
        snapshot: (snapshot.index > 0).then_some(snapshot),
        entries,
        leads,
        values,
    };
    let host = Host { now: Arc::new(AtomicU64::new(now)), random: Arc::new(AtomicU64::new(random)), is_steady };
    Running { node: (library.start)(host.clone(), start), host }
}
