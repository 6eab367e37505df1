def copy(value):
    if vm_has(value, "__copy__"):
        return value.__copy__()
    if isinstance(value, (list, dict, set)) or type(value).__name__ == "deque":
        return value.copy()
    return _rebuilt(value, lambda item: item, [])


def deepcopy(value):
    made = []

    def deeply(item):
        for original, twin in made:
            if original is item:
                return twin
        if vm_has(item, "__deepcopy__"):
            return item.__deepcopy__({})
        if type(item) is tuple:
            return tuple([deeply(part) for part in item])
        if not isinstance(item, (list, dict, set)) and type(item).__name__ != "deque":
            return _rebuilt(item, deeply, made)
        twin = item.copy()
        made.append((item, twin))
        for key in () if isinstance(item, set) else tuple(twin) if isinstance(item, dict) else range(len(twin)):
            twin[key] = deeply(twin[key])
        return twin

    return deeply(value)


def _rebuilt(value, copy_part, made):
    names = vm_attributes(value)
    if vm_is_builtin(type(value)) or vm_has(type(value), "__iter__"):    # it can't change, or it's in an enum
        return value
    twin = vm_new(type(value))
    made.append((value, twin))
    for name in names:
        vm_put(twin, name, copy_part(vm_get(value, name)))
    return twin
