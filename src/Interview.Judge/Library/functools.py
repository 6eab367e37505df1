def partial(function, /, *args, **kwargs):
    _function(function)

    # The machine knows this name, and doesn't bind the function as a method.
    def partial(*more, **named):
        return function(*args, *more, **{**kwargs, **named})

    return partial


def wraps(wrapped):
    return lambda wrapper: update_wrapper(wrapper, wrapped)


def update_wrapper(wrapper, wrapped):
    if hasattr(wrapped, "__name__"):
        setattr(wrapper, "__name__", wrapped.__name__)
    setattr(wrapper, "__wrapped__", wrapped)
    return wrapper


def reduce(function, items, *initial):
    if len(initial) > 1:
        raise TypeError("reduce expected at most 3 arguments")
    for item in items:
        initial = (function(initial[0], item) if initial else item,)
    if not initial:
        raise TypeError("reduce() of empty iterable with no initial value")
    return initial[0]


def total_ordering(cls):
    if vm_member(cls, "__lt__", None) is None:
        vm_refuse("The judge's `total_ordering` needs `__lt__`.")
    cls.__le__ = lambda a, b: a < b or a == b
    return cls


class cached_property:
    """As in Python 3.12, it takes no lock."""

    def __init__(self, function):
        self.__function = function

    def __set_name__(self, owner, name):
        self.__name = name

    def __get__(self, instance, owner):
        if instance is None:
            return self
        value = self.__function(instance)
        vm_put(instance, self.__name, value)
        return value


def cache(function):
    return _cached(function, None, False)


def lru_cache(maxsize=128, typed=False):
    if callable(maxsize):
        return _cached(maxsize, 128, typed)
    limit = None if maxsize is None else vm_int(maxsize)
    return lambda function: _cached(function, limit, typed)


def _cached(function, limit, typed):
    """As in CPython, two threads that miss at the same time both call the function."""
    results = {}

    def remembering(*args, **kwargs):
        key = args, tuple(kwargs.items()), typed and vm_frozen([type(value) for value in (*args, *kwargs.values())])
        found = _look_up(results, key, limit) or _store(results, key, limit, (function(*args, **kwargs),))
        return found[0]

    setattr(remembering, "cache_clear", results.clear)
    return update_wrapper(remembering, _function(function))


@atomic
def _look_up(results, key, limit):
    """looks in the cache of {}"""
    if limit is not None and key in results:
        results[key] = results.pop(key)
    return results.get(key)


@atomic
def _store(results, key, limit, found):
    """caches the result of {}"""
    results[key] = found
    if limit is not None and len(results) > limit:
        del results[next(iter(results))]
    return found
