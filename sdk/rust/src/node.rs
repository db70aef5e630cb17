//! The methods that a node can have, and the call of the one that belongs to an event.

use crate::constants::{effect, event};
use crate::wire::{out, Reader};
use crate::{Entry, Members, Status};

/// A node of the library. Only the first three methods are required. It is dropped when it crashes and at the end of
/// the run.
pub trait Node {
    fn status(&self) -> Status;
    /// Another node has sent this with [`crate::Host::send`].
    fn receive(&mut self, from: u64, body: &[u8]);
    /// Adds an entry to the log of a leader. Returns false if it certainly has no effect.
    fn propose(&mut self, data: &[u8]) -> bool;
    /// Another `tick_us` has passed.
    fn tick(&mut self) {}
    /// The time of [`crate::Host::wake_at`] has come.
    fn wake(&mut self) {}
    /// The write with this number is durable.
    fn stored(&mut self, _write: u32) {}
    /// A client reads. Call [`crate::Host::confirm_read`] with the same number.
    fn read(&mut self, _id: u32) {}
    /// Starts an election now.
    fn campaign(&mut self) {}
    /// Hands the leadership over.
    fn transfer(&mut self, _to: u64) {}
    /// The library can drop the log up to this snapshot. It must write it first, and sends it to nodes that need it.
    fn compact(&mut self, _snapshot: Entry) {}
    /// Starts a change to these members. Returns false if the library refused it. The change is complete when the node
    /// has given them to [`crate::Host::use_members`].
    fn change_members(&mut self, _members: Members) -> bool {
        false
    }
}

/// Calls the method of the node that belongs to the event.
pub(crate) fn dispatch(node: &mut dyn Node, event: u8, input: &mut Reader) {
    match event {
        event::TICK => node.tick(),
        event::WAKE => node.wake(),
        event::RECEIVE => node.receive(u64::from(input.u32()), input.data()),
        event::PROPOSE => refuse_unless(node.propose(input.data())),
        event::READ => node.read(input.u32()),
        event::CAMPAIGN => node.campaign(),
        event::TRANSFER => node.transfer(u64::from(input.u32())),
        event::COMPACT => node.compact(input.entry()),
        event::STORED => node.stored(input.u32()),
        event::CHANGE_MEMBERS => refuse_unless(node.change_members(input.members())),
        _ => panic!("this version of the crate whitewater does not know event {event}"),
    }
}

fn refuse_unless(is_accepted: bool) {
    if !is_accepted {
        out(|out| out.u8(effect::REFUSE));
    }
}
