from collections.abc import Callable
from math import gcd as _gcd
from typing import Any


def _ratio(value: object) -> tuple[int, int]:
    if isinstance(value, Fraction):
        return value.numerator, value.denominator
    if isinstance(value, str):
        top, _, bottom = value.lower().partition("/")
        digits, _, exponent = top.partition("e")
        whole, _, decimals = digits.partition(".")
        shift = int(exponent or 0) - len(decimals)
        return int(whole + decimals) * 10 ** max(shift, 0), int(bottom or 1) * 10 ** max(-shift, 0)
    if not isinstance(value, (int, float)):
        raise TypeError("argument should be a string or a number")
    scale = 1
    while value != int(value):
        value *= 2
        scale *= 2
    return int(value), scale


def _apply(left: Any, right: Any, operation: Callable[[Any, Any, int], Any]) -> Any:
    """Calls an operation with two numerators and their common denominator."""
    if not isinstance(left, (int, float, Fraction)) or not isinstance(right, (int, float, Fraction)):
        return NotImplemented
    if isinstance(left, float) or isinstance(right, float):
        return operation(float(left), float(right), 1)
    a, b = _ratio(left)
    c, d = _ratio(right)
    return operation(a * d, c * b, b * d)


def _divide(top: float, bottom: float) -> "Fraction | float":
    return top / bottom if isinstance(top, float) else Fraction(top, bottom)


class Fraction:
    def __init__(self, numerator: object = 0, denominator: object = None) -> None:
        top, bottom = _ratio(numerator)
        if denominator is not None:
            if not isinstance(numerator, (int, Fraction)) or not isinstance(denominator, (int, Fraction)):
                raise TypeError("both arguments should be Rational instances")
            top *= _ratio(denominator)[1]
            bottom *= _ratio(denominator)[0]
        divisor = _gcd(top, bottom) * (bottom // abs(bottom))
        self.numerator: int = top // divisor
        self.denominator: int = bottom // divisor

    def __add__(self, other: Any) -> Any: return _apply(self, other, lambda a, b, unit: _divide(a + b, unit))
    def __mul__(self, other: Any) -> Any: return _apply(self, other, lambda a, b, unit: _divide(a * b, unit * unit))
    def __sub__(self, other: Any) -> Any: return self + -other
    def __rsub__(self, other: Any) -> Any: return -self + other
    def __truediv__(self, other: Any) -> Any: return _apply(self, other, lambda a, b, _: _divide(a, b))
    def __rtruediv__(self, other: Any) -> Any: return _apply(other, self, lambda a, b, _: _divide(a, b))
    def __floordiv__(self, other: Any) -> Any: return _apply(self, other, lambda a, b, _: a // b)
    def __eq__(self, other: object) -> Any: return _apply(self, other, lambda a, b, _: a == b)
    def __lt__(self, other: Any) -> Any: return _apply(self, other, lambda a, b, _: a < b)
    def __le__(self, other: Any) -> Any: return _apply(self, other, lambda a, b, _: a <= b)
    def __gt__(self, other: Any) -> Any: return _apply(self, other, lambda a, b, _: a > b)
    def __ge__(self, other: Any) -> Any: return _apply(self, other, lambda a, b, _: a >= b)
    def __neg__(self) -> "Fraction": return self * -1
    def __abs__(self) -> "Fraction": return max(self, -self)
    def __bool__(self) -> bool: return self.numerator != 0
    def __float__(self) -> float: return self.numerator / self.denominator
    def __int__(self) -> int: return self // 1 if self >= 0 else -(-self // 1)
    def __hash__(self) -> int: return int(self)
    def __str__(self) -> str: return f"{self.numerator}/{self.denominator}".removesuffix("/1")
    def __repr__(self) -> str: return f"Fraction({self.numerator}, {self.denominator})"

    __radd__ = __add__
    __rmul__ = __mul__
