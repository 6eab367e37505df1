class SimpleNamespace:
    def __init__(self, **attributes):
        for name, value in attributes.items():
            vm_put(self, name, value)

    def __eq__(self, other):
        return isinstance(other, SimpleNamespace) and vars(self) == vars(other)

    def __repr__(self):
        return f"namespace({', '.join([f'{name}={value!r}' for name, value in vars(self).items()])})"


def MappingProxyType(mapping):
    if isinstance(mapping, (list, tuple)) or not hasattr(mapping, "__getitem__"):
        raise TypeError(f"mappingproxy() argument must be a mapping, not {type(mapping).__name__}")
    return mapping


def GenericAlias(origin, arguments):
    return origin
