"""Connects a Python recorder to the Java process that holds the brokers, over JSON lines."""

import json
import os
import sys
import threading


class Run:
    """One case. Append `suffix` to every topic, group id, transactional id and client id."""

    def __init__(self):
        # Whatever else is printed, also by child processes, goes to the log.
        self._requests = os.fdopen(os.dup(1), "w")
        os.dup2(2, 1)
        self._lock = threading.Lock()
        start = json.loads(sys.stdin.readline())
        self.case = start["case"]
        self.bootstrap = start["bootstrap"]
        self.suffix = start["suffix"]
        # After a step that affects a whole broker: how long ago it began, without the wait for other cases.
        self.lockstep_age_ms = 0
        self.cluster_verbs = set(start["cluster_verbs"])

    def cluster(self, step):
        """Runs a step of ClusterSteps.java, whose names have no suffix, and returns what it saw."""
        with self._lock:
            print(json.dumps({"step": step}), file=self._requests, flush=True)
            response = json.loads(sys.stdin.readline())
        if "failure" in response:
            raise RuntimeError(f"{step['do']} failed: {response['failure']}")
        self.lockstep_age_ms = response.get("lockstep_age_ms", 0)
        return response["saw"]

    def finish(self, recording):
        """Hands over the recording. This process and its children are then killed."""
        with self._lock:
            print(json.dumps({"recording": recording}), file=self._requests, flush=True)
            sys.stdin.readline()
