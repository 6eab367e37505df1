# Annotations are never evaluated. Any type that isn't here stands for Any.

from collections import NamedTuple, deque as _deque

TYPE_CHECKING = False


class Any:
    def _class__subclasscheck__(cls, child):
        if cls is Any:
            vm_refuse("The judge can't test for this type. Name a class, such as `dict`.")


class Protocol:
    def _class__subclasscheck__(cls, child):
        if vm_ancestors(cls)[1] is Protocol:
            vm_refuse("The judge can't test for a protocol. Use `hasattr`.")


class _Abstract:
    """A class counts as a subclass if it has a method, or if it's one of some built-in classes."""

    def _class__subclasscheck__(cls, child):
        if method := vm_member(cls, "_method", None):
            return vm_provides(child, method)
        return issubclass(child, vm_member(cls, "_classes", tuple)())


class Hashable:
    def _class__subclasscheck__(cls, child):
        is_hashable = vm_member(child, "__hash__", None) or not vm_member(child, "__eq__", None)
        return cls is Hashable and is_hashable and not issubclass(child, (list, dict, set, _deque))


class Callable(_Abstract): _method = "__call__"
class Container(_Abstract): _method = "__contains__"
class Iterable(_Abstract): _method = "__iter__"
class Iterator(Iterable): _method = "__next__"
class Sized(_Abstract): _method = "__len__"
class AbstractSet(_Abstract): _classes = lambda: (set, frozenset)
class Sequence(_Abstract): _classes = lambda: (list, tuple, str, range, bytes, _deque)
class Generic: pass
class TypedDict(dict): pass


class Mapping(_Abstract):
    _classes = lambda: dict

    def __contains__(self, key):
        return Mapping.get(self, key, _Abstract) is not _Abstract

    def get(self, key, default=None):
        try:
            found = self[key]
        except KeyError:
            found = default
        return found


class MutableMapping(Mapping): _classes = lambda: dict


List, Dict, Deque, Set, Tuple = list, dict, _deque, set, tuple
Optional = Union = Any


def TypeVar(*args, **kwargs): return Any
def NewType(name, base): return _unchanged
def cast(kind, value): return value
def _unchanged(value): return value


ParamSpec = TypeVar
final = override = runtime_checkable = _unchanged
vm_construct(TypedDict, lambda _, typename, fields=None, *, total=True: dict)
