//! Connects the library to the simulator: starts and stops its nodes, and reports their panics.

use std::cell::RefCell;
use std::collections::HashMap;
use std::panic::{self, catch_unwind, AssertUnwindSafe, PanicHookInfo};
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::sync::{Arc, Once};

use crate::constants::{effect, event, STATUS_LENGTH, VERSION};
use crate::node::dispatch;
use crate::wire::{out, Reader, Writer};
use crate::{Host, Library, Node, Settings, Start};

struct Running {
    host: Host,
    node: Box<dyn Node>,
}

thread_local! {
    static NODES: RefCell<HashMap<u32, Running>> = RefCell::default();
    /// While a node handles an event, the reason of its panic, which is empty until then.
    static REASON: RefCell<Option<String>> = RefCell::default();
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
    out(|out| {
        let bytes = &out.0;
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
        event::DESCRIBE => describe(library),
        event::STOP => {
            let node = NODES.with(|nodes| nodes.borrow_mut().remove(&number));
            let _ = catch_unwind(AssertUnwindSafe(|| drop(node)));
        }
        _ => {
            // The status of the node stands first in an answer, so its place is kept free.
            out(|out| out.0.resize(STATUS_LENGTH, 0));
            if let Some(reason) = reason_of_panic(|| act(library, event, number, input)) {
                out(|out| {
                    out.u8(effect::FAIL);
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
    let mut running = if event == event::START {
        begin(library, now, &mut input)
    } else {
        NODES.with(|nodes| nodes.borrow_mut().remove(&number)).expect("the node has started")
    };
    running.host.now.store(now, Relaxed);
    if event != event::START {
        dispatch(running.node.as_mut(), event, &mut input);
    }
    let status = running.node.status();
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
