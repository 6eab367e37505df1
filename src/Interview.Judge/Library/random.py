# A draw from a wide range may be a token, so each is different. Jitter, and a draw from a few values, is always the
# middle value, so that a retry loop returns to a state that the search has seen.

_is_seeded = False


def _below(size, is_wide):
    if not is_wide or vm_is_jitter():
        return size // 2
    if _is_seeded:
        vm_refuse("The judge can't reproduce a seeded sequence. Remove the seed.")
    return int(_unique_hex()[:32], 16) * size >> 128


def seed(a=None):
    global _is_seeded
    if a is not None:
        hash(a)
        _is_seeded = True


def random(): return _below(2**53, True) / 2**53
def uniform(a, b): return a + (b - a) * random()
def expovariate(lambd): return 2 * random() / lambd
def gauss(mu=0.0, sigma=1.0): return uniform(mu - sigma, mu + sigma)
def randint(a, b): return randrange(a, b + 1)
def getrandbits(k): return randrange(1 << k)
def choice(seq): return seq[_below(len(seq), len(seq) >= 10)]
def choices(population, *, k=1): return [choice(population) for _ in range(k)]


def randrange(start, stop=None, step=1):
    if stop is None:
        start, stop = 0, start
    size = -((vm_int(start) - vm_int(stop)) // vm_int(step))
    if size <= 0:
        raise ValueError("empty range for randrange()")
    # A comprehension may build one token out of many digits.
    return start + step * _below(size, size >= (10 if vm_in_comprehension() else 1000))


def sample(population, k):
    if isinstance(population, (set, dict)):
        raise TypeError("Population must be a sequence")
    items = list(population)
    if _count(k) > len(items):
        raise ValueError("Sample larger than population")
    return items[:k] if len(items) < 10 else [items.pop(_below(len(items), True)) for _ in range(k)]


def shuffle(x):
    if not isinstance(x, list) and len(x) > 1:
        x[0] = x[0]


class Random:
    def __init__(self, x=None):
        seed(x)

    def __getattr__(self, name):
        return getattr(vm_import("random"), name)


SystemRandom = Random
