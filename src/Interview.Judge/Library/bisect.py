@atomic
def bisect_left(items, item, lo=0, hi=None, *, key=None):
    return _search(items, lambda other: other < item, lo, hi, key)


@atomic
def bisect_right(items, item, lo=0, hi=None, *, key=None):
    return _search(items, lambda other: not item < other, lo, hi, key)


@atomic
def insort_left(items, item, lo=0, hi=None, *, key=None):
    items.insert(bisect_left(items, key(item) if key else item, lo, hi, key=key), item)


@atomic
def insort_right(items, item, lo=0, hi=None, *, key=None):
    items.insert(bisect_right(items, key(item) if key else item, lo, hi, key=key), item)


def _search(items, goes_before, low, high, key):
    low = _count(low)
    high = len(items) if high in (None, -1) else vm_int(high)
    while low < high:
        middle = (low + high) // 2
        if goes_before(key(items[middle]) if key else items[middle]):
            low = middle + 1
        else:
            high = middle
    return low


bisect = bisect_right
insort = insort_right
