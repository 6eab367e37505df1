def itemgetter(first, *rest):
    keys = (first,) + rest
    return lambda value: value[keys[0]] if len(keys) == 1 else tuple([value[key] for key in keys])


def attrgetter(first, *rest):
    names = (first,) + rest
    return lambda value: _follow(value, names[0]) if len(names) == 1 else tuple([_follow(value, n) for n in names])


def _follow(value, path):
    for name in path.split("."):
        value = getattr(value, name)
    return value


def methodcaller(name, /, *args, **kwargs):
    return lambda value: getattr(value, name)(*args, **kwargs)


def add(a, b): return a + b
def sub(a, b): return a - b
def mul(a, b): return a * b
def eq(a, b): return a == b
def ne(a, b): return a != b
def lt(a, b): return a < b
def le(a, b): return a <= b
def gt(a, b): return a > b
def ge(a, b): return a >= b
def or_(a, b): return a | b
def and_(a, b): return a & b
