# The same moves as CPython's, so that a heap's list has the same order.

@atomic
def heappush(heap, item):
    """pushes onto a heap"""
    list.append(heap, item)
    _rise(heap, 0, len(heap) - 1)


@atomic
def heappop(heap):
    """pops from a heap"""
    last = list.pop(heap)
    return heapreplace(heap, last) if heap else last


@atomic
def heapreplace(heap, item):
    smallest, heap[0] = heap[0], item
    _sink(heap, 0)
    return smallest


@atomic
def heappushpop(heap, item):
    return heapreplace(heap, item) if list.__len__(heap) and heap[0] < item else item


@atomic
def heapify(heap):
    for at in range(list.__len__(heap) // 2 - 1, -1, -1):
        _sink(heap, at)


def nsmallest(n, iterable, key=None):
    return sorted(iterable, key=key)[:max(n, 0)]


def nlargest(n, iterable, key=None):
    return sorted(iterable, key=key, reverse=True)[:max(n, 0)]


def _rise(heap, top, at):
    while at > top and heap[at] < heap[parent := (at - 1) // 2]:
        heap[at], heap[parent], at = heap[parent], heap[at], parent


def _sink(heap, top):
    at = top
    while (child := 2 * at + 1) < len(heap):
        if child + 1 < len(heap) and not heap[child] < heap[child + 1]:
            child += 1
        heap[at], heap[child], at = heap[child], heap[at], child
    _rise(heap, top, at)
