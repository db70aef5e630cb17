#!/usr/bin/env python3
"""A small Raft, and its connection to the simulator: it reads one event per line, and answers each with one line.

Run it with `whitewater campaign --system "pipe:./raft.py"`. To test a Raft of your own, replace the class Node.
"""
import json
import random
import sys


class Node:
    def __init__(self, event):
        self.id, self.voters, settings, disk = event["id"], event["voters"], event["settings"], event["disk"]
        self.election_ticks, self.heartbeat_ticks = settings["electionTicks"], settings["heartbeatTicks"]
        self.random = random.Random(event["seed"]) if event["seed"] is not None else None
        self.fraction = event["random"]
        self.term, self.vote, self.commit, self.applied = disk["term"], disk["vote"], 0, 0
        self.log = [(entry["term"], entry["data"]) for entry in disk["entries"]]
        self.role, self.leader, self.votes, self.next, self.match = "follower", None, set(), {}, {}
        self.do, self.waiting, self.writes = [], {}, 0
        self.wait_again()

    # ---- Events ----

    def tick(self, _event):
        self.ticks -= 1
        if self.ticks > 0:
            return
        if self.role == "leader":
            self.replicate()
        else:
            self.campaign(None)

    def campaign(self, _event):
        if self.role == "leader":
            return
        self.term, self.vote, self.role, self.leader, self.votes = self.term + 1, self.id, "candidate", None, {self.id}
        self.wait_again()
        self.store()
        for to in self.others():
            self.send(to, {"type": "requestVote"}, lastIndex=len(self.log), lastTerm=self.term_at(len(self.log)))
        self.count_votes()

    def propose(self, event):
        self.lead([(self.term, event["data"])])

    def stored(self, event):
        term, then = self.waiting.pop(event["id"])
        if term == self.term:
            then()

    def receive(self, event):
        sender, message = event["from"], event["body"]
        if message["term"] > self.term:
            self.term, self.vote, self.role, self.leader = message["term"], None, "follower", None
            self.store()
        getattr(self, "on_" + message["type"])(sender, message)

    # ---- Messages ----

    def on_requestVote(self, sender, message):
        newer = (message["lastTerm"], message["lastIndex"]) >= (self.term_at(len(self.log)), len(self.log))
        granted = message["term"] == self.term and self.vote in (None, sender) and newer
        if granted:
            self.vote = sender
            self.wait_again()
            self.store()
        self.send(sender, {"type": "requestVoteReply", "granted": granted}, granted=granted)

    def on_requestVoteReply(self, sender, message):
        if self.role == "candidate" and message["term"] == self.term and message["granted"]:
            self.votes.add(sender)
            self.count_votes()

    def on_appendEntries(self, sender, message):
        previous, entries = message["previous"], [tuple(entry) for entry in message["entries"]]
        if message["term"] < self.term:
            self.send(sender, {"type": "appendEntriesReply"}, match=None, hint=len(self.log))
            return
        self.role, self.leader = "follower", sender
        self.wait_again()
        if previous > len(self.log) or self.term_at(previous) != message["previousTerm"]:
            self.send(sender, {"type": "appendEntriesReply"}, match=None, hint=min(previous - 1, len(self.log)))
            return
        # Only a real conflict removes entries: an old message must not remove newer ones.
        known = 0
        while known < len(entries) and self.term_at(previous + known + 1) == entries[known][0]:
            known += 1
        last = previous + len(entries)
        about = {"type": "appendEntriesReply", "matchIndex": last}
        self.append(previous + known + 1, entries[known:], lambda: self.send(sender, about, match=last, hint=last))
        self.commit_up_to(min(message["commit"], last))

    def on_appendEntriesReply(self, sender, message):
        if self.role != "leader" or message["term"] != self.term:
            return
        if message["match"] is None:
            following = max(self.match[sender], message["hint"]) + 1
            # A repeated rejection says nothing new. An answer to each would multiply the messages.
            if following < self.next[sender]:
                self.next[sender] = following
                self.replicate([sender])
        elif message["match"] > self.match[sender]:
            self.match[sender], self.next[sender] = message["match"], message["match"] + 1
            self.count_replicas()

    # ---- Actions ----

    def count_votes(self):
        if 2 * len(self.votes) <= len(self.voters):
            return
        self.role, self.leader = "leader", self.id
        self.next = {node: len(self.log) + 1 for node in self.voters}
        self.match = {node: 0 for node in self.voters}
        self.lead([(self.term, None)])

    def lead(self, entries):
        """The leader adds entries. It counts itself once they are on its own disk."""
        last = len(self.log) + len(entries)

        def durable():
            self.match[self.id] = last
            self.count_replicas()

        self.append(len(self.log) + 1, entries, durable)
        self.replicate()

    def replicate(self, nodes=None):
        if nodes is None:
            self.ticks = self.heartbeat_ticks
        for to in nodes or self.others():
            previous = self.next[to] - 1
            entries = self.log[previous:previous + 16]
            last_term = entries[-1][0] if entries else 0
            about = {"type": "appendEntries", "entryCount": len(entries), "lastEntryTerm": last_term}
            self.send(to, about, previous=previous, previousTerm=self.term_at(previous), entries=entries,
                      commit=self.commit)

    def count_replicas(self):
        held = sorted(self.match.values(), reverse=True)[len(self.voters) // 2]
        if self.term_at(held) == self.term:
            self.commit_up_to(held)

    def commit_up_to(self, index):
        self.commit = max(self.commit, index)
        while self.applied < self.commit:
            self.applied += 1
            self.do.append({"type": "apply", "index": self.applied, "data": self.log[self.applied - 1][1]})

    def append(self, index, entries, then):
        """Calls `then` when the entries are durable, unless the node is in another term by then."""
        if entries:
            self.log[index - 1:] = entries
        self.writes += 1
        self.waiting[self.writes] = (self.term, then)
        records = [{"type": "entry", "index": index + i, "term": term, "data": data}
                   for i, (term, data) in enumerate(entries)]
        self.do.append({"type": "write", "records": records, "id": self.writes})

    def store(self):
        state = {"type": "state", "term": self.term, "vote": self.vote, "commit": self.commit}
        self.do.append({"type": "writeAndWait", "records": [state]})

    def send(self, to, about, **body):
        about["term"] = self.term
        message = {"type": about["type"], "term": self.term, **body}
        self.do.append({"type": "send", "to": to, "about": about, "body": message})

    def wait_again(self):
        if self.random:
            fraction = self.random.random()
        else:
            # Without randomness, this golden ratio makes sure that no node is always the first to time out.
            fraction, self.fraction = self.fraction, (self.fraction + 0.618034) % 1
        self.ticks = self.election_ticks + int(fraction * self.election_ticks)

    def term_at(self, index):
        return self.log[index - 1][0] if 0 < index <= len(self.log) else 0

    def others(self):
        return [node for node in self.voters if node != self.id]

    def status(self):
        return {"term": self.term, "vote": self.vote, "role": self.role, "leader": self.leader, "commit": self.commit}


def main():
    nodes = {}
    for line in sys.stdin:
        event = json.loads(line)
        name, number = event["event"], event.get("node")
        if name == "describe":
            fixed = {"preVote": False, "checkQuorum": False}
            answer = {"name": "python-raft", "features": ["campaign"], "fixed": fixed}
        elif name == "stop":
            del nodes[number]
            answer = {}
        else:
            if name == "start":
                nodes[number] = Node(event)
            else:
                getattr(nodes[number], name)(event)
            node = nodes[number]
            answer = {"status": node.status(), "do": node.do}
            node.do = []
        print(json.dumps(answer), flush=True)


main()
