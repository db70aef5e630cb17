//! The async runtime on which openraft runs. It has no threads and no clock of its own: time, timers and random numbers
//! come from the simulator, and tasks run only while the node handles an event.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::future::Future;
use std::ops::{Add, AddAssign, Sub, SubAssign};
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};
use std::time::Duration;

use futures::executor::{LocalPool, LocalSpawner};
use futures::task::LocalSpawnExt;
use openraft::async_runtime::TokioOneShotSender;
use openraft::{AsyncRuntime, OptionalSend};
use rand::{rngs::StdRng, SeedableRng};
use tokio::sync::oneshot;
use whitewater::Host;

/// Runs the tasks of one node.
pub struct Executor {
    tasks: LocalPool,
    world: Rc<World>,
    /// The time at which the simulator will wake the node.
    wakes_at: Option<Moment>,
}

/// What the tasks of a node can use.
struct World {
    host: Host,
    spawner: LocalSpawner,
    /// A number tells timers of the same time apart.
    timers: RefCell<BTreeMap<(Moment, u64), Waker>>,
    last_timer: Cell<u64>,
}

thread_local! {
    /// The functions of openraft's `AsyncRuntime` have no `self`, so they find the node here.
    static WORLD: RefCell<Option<Rc<World>>> = const { RefCell::new(None) };
}

fn world() -> Rc<World> {
    WORLD.with_borrow(|world| world.clone()).expect("openraft is called only while a node handles an event")
}

impl Executor {
    pub fn new(host: Host) -> Self {
        let tasks = LocalPool::new();
        let world = World { host, spawner: tasks.spawner(), timers: RefCell::default(), last_timer: Cell::new(0) };
        Executor { tasks, world: Rc::new(world), wakes_at: None }
    }

    pub fn spawn(&self, task: impl Future<Output = ()> + 'static) {
        self.world.spawner.spawn_local(task).expect("the executor exists");
    }

    /// Runs all tasks until each of them waits for a timer, a message or the disk.
    pub fn run(&mut self) {
        WORLD.set(Some(self.world.clone()));
        let now = Moment::of(&self.world.host);
        loop {
            let mut timers = self.world.timers.borrow_mut();
            let Some(first) = timers.first_entry().filter(|timer| timer.key().0 <= now) else { break };
            first.remove().wake();
        }
        self.tasks.run_until_stalled();
        let next = self.world.timers.borrow().keys().next().map(|&(at, _)| at);
        if next != self.wakes_at {
            if let Some(Moment(us)) = next {
                self.world.host.wake_at(us as u64);
            }
            self.wakes_at = next;
        }
    }

    /// The simulator has woken the node, and will do so again only if it is asked to.
    pub fn woken(&mut self) {
        self.wakes_at = None;
    }
}

/// Microseconds on the clock of a node. Openraft subtracts timeouts from the time, so it can be negative.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Moment(i64);

impl Moment {
    fn of(host: &Host) -> Self {
        Moment(host.now() as i64)
    }
}

impl openraft::Instant for Moment {
    fn now() -> Self {
        Moment::of(&world().host)
    }
}

impl Add<Duration> for Moment {
    type Output = Self;
    fn add(self, span: Duration) -> Self {
        Moment(self.0 + span.as_micros() as i64)
    }
}

impl Sub<Duration> for Moment {
    type Output = Self;
    fn sub(self, span: Duration) -> Self {
        Moment(self.0 - span.as_micros() as i64)
    }
}

impl Sub for Moment {
    type Output = Duration;
    fn sub(self, earlier: Self) -> Duration {
        Duration::from_micros((self.0 - earlier.0).max(0) as u64)
    }
}

impl AddAssign<Duration> for Moment {
    fn add_assign(&mut self, span: Duration) {
        *self = *self + span;
    }
}

impl SubAssign<Duration> for Moment {
    fn sub_assign(&mut self, span: Duration) {
        *self = *self - span;
    }
}

pub struct Sleep {
    world: Rc<World>,
    timer: (Moment, u64),
}

impl Future for Sleep {
    type Output = ();
    fn poll(self: Pin<&mut Self>, context: &mut Context) -> Poll<()> {
        if self.timer.0 <= Moment::of(&self.world.host) {
            return Poll::Ready(());
        }
        self.world.timers.borrow_mut().insert(self.timer, context.waker().clone());
        Poll::Pending
    }
}

impl Drop for Sleep {
    fn drop(&mut self) {
        self.world.timers.borrow_mut().remove(&self.timer);
    }
}

pub struct Timeout<F> {
    future: Pin<Box<F>>,
    sleep: Sleep,
}

impl<F: Future> Future for Timeout<F> {
    type Output = Result<F::Output, &'static str>;
    fn poll(mut self: Pin<&mut Self>, context: &mut Context) -> Poll<Self::Output> {
        if let Poll::Ready(output) = self.future.as_mut().poll(context) {
            return Poll::Ready(Ok(output));
        }
        Pin::new(&mut self.sleep).poll(context).map(|()| Err("timed out"))
    }
}

#[derive(Debug, Default, PartialEq, Eq)]
pub struct Runtime;

impl AsyncRuntime for Runtime {
    type JoinError = oneshot::error::RecvError;
    type JoinHandle<T: OptionalSend + 'static> = oneshot::Receiver<T>;
    type Sleep = Sleep;
    type Instant = Moment;
    type TimeoutError = &'static str;
    type Timeout<R, F: Future<Output = R> + OptionalSend> = Timeout<F>;
    type ThreadLocalRng = StdRng;
    type OneshotSender<T: OptionalSend> = TokioOneShotSender<T>;
    type OneshotReceiver<T: OptionalSend> = oneshot::Receiver<T>;
    type OneshotReceiverError = oneshot::error::RecvError;

    fn spawn<T>(future: T) -> Self::JoinHandle<T::Output>
    where
        T: Future + OptionalSend + 'static,
        T::Output: OptionalSend + 'static,
    {
        let (sender, receiver) = oneshot::channel();
        let task = async {
            // Nobody need wait for the result.
            let _ = sender.send(future.await);
        };
        world().spawner.spawn_local(task).expect("the executor exists");
        receiver
    }

    fn sleep(span: Duration) -> Sleep {
        Self::sleep_until(<Moment as openraft::Instant>::now() + span)
    }

    fn sleep_until(at: Moment) -> Sleep {
        let world = world();
        let number = world.last_timer.get() + 1;
        world.last_timer.set(number);
        Sleep { world, timer: (at, number) }
    }

    fn timeout<R, F: Future<Output = R> + OptionalSend>(span: Duration, future: F) -> Timeout<F> {
        Timeout { future: Box::pin(future), sleep: Self::sleep(span) }
    }

    fn timeout_at<R, F: Future<Output = R> + OptionalSend>(at: Moment, future: F) -> Timeout<F> {
        Timeout { future: Box::pin(future), sleep: Self::sleep_until(at) }
    }

    /// A panic of a task ends the run, so nobody sees one.
    fn is_panic(_: &Self::JoinError) -> bool {
        false
    }

    fn thread_rng() -> StdRng {
        StdRng::seed_from_u64(world().host.random())
    }

    fn oneshot<T: OptionalSend>() -> (Self::OneshotSender<T>, Self::OneshotReceiver<T>) {
        let (sender, receiver) = oneshot::channel();
        (TokioOneShotSender(sender), receiver)
    }
}
