maxsize = 2**63 - 1


class _Stream:
    def write(text): return len(vm_str(text))
    def flush(): pass


stdout = stderr = _Stream


def setswitchinterval(seconds): vm_float(seconds)
def setrecursionlimit(limit): _count(limit)


def exc_info():
    error = vm_handled_error()
    return (None, None, None) if error is None else (type(error), error, _Traceback)
