from collections import deque as _deque
from heapq import heappop as _heappop, heappush as _heappush


class Empty(Exception):
    pass


class Full(Exception):
    pass


class Queue:
    def __init__(self, maxsize=0):
        self.maxsize = maxsize
        self.unfinished_tasks = 0
        self._init(maxsize)

    def _init(self, maxsize): setattr(self, "queue", _deque())
    def _qsize(self): return len(self.queue)
    def _put(self, item): self.queue.append(item)
    def _get(self): return self.queue.popleft()

    @atomic
    def put(self, item, block=True, timeout=None):
        """puts an item into {}"""
        if timeout is not None and block and self.maxsize > 0 and timeout < 0:
            raise ValueError("'timeout' must be a non-negative number")
        if self.full():
            if block:
                vm_wait("room in a queue", timeout)
            raise Full()
        self._put(item)
        self.unfinished_tasks += 1

    @atomic
    def get(self, block=True, timeout=None):
        """takes an item from {}"""
        if timeout is not None and block and timeout < 0:
            raise ValueError("'timeout' must be a non-negative number")
        if not self._qsize():
            if block:
                vm_wait("an item in a queue", timeout)
            raise Empty()
        return self._get()

    def put_nowait(self, item):
        self.put(item, False)

    def get_nowait(self):
        return self.get(False)

    @atomic
    def qsize(self):
        return self._qsize()

    @atomic
    def empty(self):
        return not self._qsize()

    @atomic
    def full(self):
        return 0 < self.maxsize <= self._qsize()

    @atomic
    def task_done(self):
        """marks a task in {} as done"""
        if not self.unfinished_tasks:
            raise ValueError("task_done() called too many times")
        self.unfinished_tasks -= 1

    @atomic
    def join(self):
        """finds all tasks in {} done"""
        if self.unfinished_tasks:
            vm_wait("task_done")


class SimpleQueue(Queue):
    def __init__(self):
        super().__init__()

    @atomic
    def put(self, item, block=True, timeout=None):
        """puts an item into {}"""
        self._put(item)


class LifoQueue(Queue):
    def _get(self): return self.queue.pop()


class PriorityQueue(Queue):
    def _init(self, maxsize): setattr(self, "queue", [])
    def _put(self, item): _heappush(self.queue, item)
    def _get(self): return _heappop(self.queue)
