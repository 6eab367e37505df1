inf = float("inf")
nan = float("nan")
pi = 3.141592653589793
e = 2.718281828459045


def ceil(x): return -floor(-x)
def trunc(x): return floor(x) if x >= 0 else ceil(x)
def fabs(x): return abs(vm_float(x))
def pow(x, y): return vm_float(x) ** y
def log(x, base=2.718281828459045): return _log(x) / _log(base)
def isnan(x): return vm_float(x) != vm_float(x)
def isinf(x): return abs(x) == inf
def isfinite(x): return abs(x) < inf
def factorial(n): return prod(range(1, _count(n) + 1))
def comb(n, k): return prod(range(_count(n) - k + 1, n + 1)) // factorial(k)


def prod(iterable, *, start=1):
    for factor in iterable:
        start = start * factor
    return start


def gcd(*integers):
    result = 0
    for other in integers:
        while vm_int(other):
            result, other = other, result % other
    return abs(result)


def lcm(*integers):
    result = 1
    for other in integers:
        result = abs(result * other) // (gcd(result, other) or 1)
    return result


def isqrt(n):
    root = _count(n)
    while root * root > n:
        root = (root + n // root) // 2
    return root


def isclose(a, b, *, rel_tol=1e-9, abs_tol=0.0):
    if rel_tol < 0 or abs_tol < 0:
        raise ValueError("tolerances must be non-negative")
    return a == b or abs(a - b) <= max(rel_tol * max(abs(a), abs(b)), abs_tol) < inf
