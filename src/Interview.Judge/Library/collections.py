class OrderedDict(dict):
    @atomic
    def move_to_end(self, key, last=True):
        """moves a key in {}"""
        entry = {key: dict.pop(self, key)}
        rest = {} if last else dict(self)
        if rest:
            dict.clear(self)
        dict.update(self, {**entry, **rest})

    def fromkeys(iterable, value=None):
        return OrderedDict(dict.fromkeys(iterable, value))

    def __eq__(self, other):
        return list(self.items()) == list(other.items()) if isinstance(other, OrderedDict) else NotImplemented


class defaultdict(dict):
    def __init__(self, default_factory=None, /, *args, **kwargs):
        self.default_factory = None if default_factory is None else _function(default_factory)
        dict.__init__(self, *args, **kwargs)

    def __or__(self, other):
        return defaultdict(self.default_factory, {**self, **other})

    def __ior__(self, other):
        self.update(other)
        return self

    def __missing__(self, key):
        factory = self.default_factory
        if factory is None:
            raise KeyError(key)
        # CPython makes a list or a lock without letting another thread run. Two can both run a factory in Python.
        if vm_is_builtin(factory) or vm_has(factory, "__native__"):
            return self.setdefault(key, factory())
        value = self[key] = factory()
        return value


class Counter(dict):
    def __init__(self, items=None, /, **named):
        self.update(items, **named)

    def __missing__(self, key):
        return 0

    def update(self, items=None, /, **named):
        self.__count(items, 1)
        self.__count(named, 1)

    def subtract(self, items=None, /, **named):
        self.__count(items, -1)
        self.__count(named, -1)

    def __count(self, items, sign):
        for key in () if items is None else items:
            self[key] += sign * (items[key] if isinstance(items, dict) else 1)

    def total(self):
        return sum(self.values())

    def most_common(self, n=None):
        return sorted(self.items(), key=lambda entry: entry[1], reverse=True)[:None if n is None else max(n, 0)]

    def elements(self):
        return (key for key in self for _ in range(self[key]))

    def __mixed(self, other, mix):
        if not isinstance(other, Counter):
            return NotImplemented
        return Counter({key: count for key in {**self, **other} if (count := mix(self[key], other[key])) > 0})

    def __mix_in(self, other, mix):
        for key, count in other.items():
            self[key] = mix(self[key], count)
        for key in [key for key, count in self.items() if count <= 0]:
            del self[key]
        return self

    def __iadd__(self, other): return self.__mix_in(other, lambda a, b: a + b)
    def __isub__(self, other): return self.__mix_in(other, lambda a, b: a - b)
    def __ior__(self, other): return self.__mix_in(other, max)
    def __iand__(self, other): return self.__mix_in({key: other[key] for key in self}, min)
    def __delitem__(self, key): self.pop(key, None)
    def __pos__(self): return self.__mixed(Counter(), lambda a, _: a)
    def __neg__(self): return self.__mixed(Counter(), lambda a, _: -a)
    def __eq__(self, other): return self <= other <= self if isinstance(other, Counter) else dict(self) == other
    def __le__(self, other): return all(self[key] <= other[key] for key in {**self, **other})
    def __lt__(self, other): return self <= other and self != other
    def __add__(self, other): return self.__mixed(other, lambda a, b: a + b)
    def __sub__(self, other): return self.__mixed(other, lambda a, b: a - b)
    def __or__(self, other): return self.__mixed(other, max)
    def __and__(self, other): return self.__mixed(other, min)


class _Record:
    """A named tuple. Its class has the defaults."""

    _primitive_type = tuple

    def __init__(self, *args, **named):
        fields, cls = self._fields, type(self)
        if len(args) > len(fields) or [name for name in named if name not in fields[len(args):]]:
            raise TypeError(f"{cls.__name__}() takes the arguments {', '.join(fields)}")
        for at, name in enumerate(fields):
            if at >= len(args) and name not in named and (vm_lacks(cls, name) or not hasattr(cls, name)):
                raise TypeError(f"{cls.__name__}() is missing the argument '{name}'")
            vm_put(self, name, args[at] if at < len(args) else named[name] if name in named else vm_get(cls, name))

    def __setattr__(self, name, value):
        raise AttributeError("can't set attribute")

    def _items(self): return vm_frozen([vm_get(self, name) for name in self._fields])
    def _asdict(self): return dict(zip(self._fields, self))
    def _replace(self, **changes): return type(self)(**{**self._asdict(), **changes})
    def __iter__(self): return iter(self._items())
    def __len__(self): return len(self._fields)
    def __getitem__(self, at): return self._items()[at]
    def __hash__(self): return hash(self._items())
    def __eq__(self, other): return self._items() == _plain(other)
    _as_primitive = _items

    def __repr__(self):
        return f"{type(self).__name__}({', '.join([f'{name}={vm_get(self, name)!r}' for name in self._fields])})"


def _make(cls, items):
    return cls(*items)


def _plain(value):
    return value._items() if isinstance(value, _Record) else value


def namedtuple(typename, field_names, *, defaults=None):
    cls = vm_subclass(typename, _Record)
    cls._fields = tuple(field_names.replace(",", " ").split() if isinstance(field_names, str) else field_names)
    for name, default in zip(cls._fields[::-1], tuple(defaults or ())[::-1]):
        setattr(cls, name, default)
    cls._make = classmethod(_make)
    return cls


# typing offers this one.
class NamedTuple(_Record):
    def _class__derived__(cls, bases):
        if NamedTuple in bases:
            cls._fields = vm_member(cls, "__annotations__", ())
            cls._make = classmethod(_make)


vm_construct(NamedTuple, lambda _, typename, fields=None: namedtuple(typename, [name for name, _ in fields or ()]))
