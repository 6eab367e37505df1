class count:
    def __init__(self, start=0, step=1):
        self.__next = +start
        self.__step = +step

    def __iter__(self):
        return self

    @atomic
    def __next__(self):
        value = self.__next
        self.__next += self.__step
        return value


class chain:
    def __init__(self, *sources):
        self.__items = chain.from_iterable(sources)

    def __iter__(self):
        return self.__items

    def __next__(self):
        return next(self.__items)

    def from_iterable(sources):
        for source in sources:
            yield from source


def cycle(items):
    items = tuple(items)
    while items:
        yield from items


def repeat(item, times="<omitted>"):
    while times is "<omitted>":
        yield item
    for _ in range(times):
        yield item


def islice(items, first, *rest):
    start, stop, step = ((first or 0,) + rest + (1,))[:3] if rest else (0, first, 1)
    if len(rest) > 2:
        raise TypeError("islice expected at most 4 arguments")
    for bound in (first,) + rest:
        if bound is not None and (not isinstance(bound, int) or bound < 0 or step == 0):
            raise ValueError("Indices for islice() must be None or non-negative integers")
    if stop != 0:
        for at, item in enumerate(items):
            if at >= start and (at - start) % (step or 1) == 0:
                yield item
            if at + 1 == stop:
                return


def compress(data, selectors):
    return (item for item, is_selected in zip(data, selectors) if is_selected)


def takewhile(fits, items):
    for item in items:
        if not fits(item):
            return
        yield item


def dropwhile(fits, items):
    is_dropping = True
    for item in items:
        is_dropping = is_dropping and fits(item)
        if not is_dropping:
            yield item


def filterfalse(fits, items):
    return (item for item in items if not (fits(item) if fits else item))


def starmap(function, rows):
    return (function(*row) for row in rows)


def pairwise(items):
    items = tuple(items)
    return zip(items, items[1:])


def accumulate(items, func=None, *, initial=None):
    has_total, total = False, None
    for item in items if initial is None else chain((initial,), items):
        has_total, total = True, item if not has_total else func(total, item) if func else total + item
        yield total


def groupby(items, key=None):
    group, name = (), None
    for item in items:
        own = key(item) if key else item
        if group and own != name:
            yield name, iter(group)
            group = ()
        group, name = group + (item,), own
    if group:
        yield name, iter(group)


def zip_longest(*sources, fillvalue=None):
    sources = tuple([tuple(source) for source in sources])
    for at in range(max(map(len, sources), default=0)):
        yield tuple([source[at] if at < len(source) else fillvalue for source in sources])


def product(*sources, repeat=1):
    rows = ((),)
    for source in tuple([tuple(source) for source in sources]) * _count(repeat):
        rows = tuple([row + (item,) for row in rows for item in source])
    return iter(rows)


def combinations(items, r):
    items = tuple(items)
    if _count(r) == 0:
        yield ()
    for at in range(len(items) if r else 0):
        for rest in combinations(items[at + 1:], r - 1):
            yield (items[at],) + rest


def permutations(items, r=None):
    items = tuple(items)
    r = len(items) if r is None else r
    if _count(r) == 0:
        yield ()
    for at in range(len(items) if r else 0):
        for rest in permutations(items[:at] + items[at + 1:], r - 1):
            yield (items[at],) + rest
