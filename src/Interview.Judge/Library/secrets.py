from random import SystemRandom, choice, getrandbits as randbits, randrange as _randrange


def token_hex(nbytes=None):
    length = 64 if nbytes is None else 2 * _count(nbytes)
    return (_unique_hex() * (length // 128 + 1))[:length]


def token_bytes(nbytes=None):
    return _bytes(_from_hex(token_hex(nbytes)))


def token_urlsafe(nbytes=None):
    digits = token_hex(nbytes)
    return digits[:(2 * len(digits) + 2) // 3]


def randbelow(exclusive_upper_bound):
    return _randrange(exclusive_upper_bound)
