# Durations, and moments that can be compared and subtracted. Local time is UTC.

from time import time as _time


class _Ordered:
    def __eq__(self, other): return type(other) is type(self) and self._micros == other._micros
    def __hash__(self): return hash(self._micros)
    def __lt__(self, other): return self._micros < other._micros if type(other) is type(self) else NotImplemented
    def __le__(self, other): return self._micros <= other._micros if type(other) is type(self) else NotImplemented


class timedelta(_Ordered):
    def __init__(self, days=0, seconds=0, microseconds=0, milliseconds=0, minutes=0, hours=0, weeks=0):
        seconds += (((weeks * 7 + days) * 24 + hours) * 60 + minutes) * 60
        self._micros = round(seconds * 10**6 + milliseconds * 1000 + microseconds)
        self.days, rest = divmod(self._micros, 86_400 * 10**6)
        self.seconds, self.microseconds = divmod(rest, 10**6)

    def total_seconds(self): return self._micros / 10**6
    def __bool__(self): return self._micros != 0
    def __neg__(self): return self * -1
    def __sub__(self, other): return self + -other
    def __mul__(self, factor): return timedelta(0, 0, self._micros * factor)

    def __add__(self, other):
        return timedelta(0, 0, self._micros + other._micros) if type(other) is timedelta else NotImplemented

    def __truediv__(self, by):
        return self._micros / by._micros if type(by) is timedelta else timedelta(0, 0, self._micros / by)

    def __floordiv__(self, by):
        return self._micros // by._micros if type(by) is timedelta else timedelta(0, 0, self._micros // by)

    def __str__(self):
        days = f"{self.days} day{'' if abs(self.days) == 1 else 's'}, " if self.days else ""
        fraction = f".{self.microseconds:06}" if self.microseconds else ""
        return f"{days}{self.seconds // 3600}:{self.seconds // 60 % 60:02}:{self.seconds % 60:02}{fraction}"

    __rmul__ = __mul__


class datetime(_Ordered):
    def __init__(self, *date, **named):
        vm_refuse("The judge has no calendar. Use `datetime.now()`, or the clock that the task gives you.")

    def fromtimestamp(seconds, tz=None): return _at(round(vm_float(seconds) * 10**6), tz)
    def now(tz=None): return datetime.fromtimestamp(_time(), tz)
    def utcnow(): return datetime.now()
    def timestamp(self): return self._micros / 10**6
    def __add__(self, duration): return _at(self._micros + duration._micros, self.tzinfo)

    def __sub__(self, other):
        return timedelta(0, 0, self._micros - other._micros) if type(other) is datetime else self + -other

    def isoformat(self, sep="T"):
        since = timedelta(0, 0, self._micros)
        hours, rest = str(since - timedelta(since.days)).split(":", 1)
        return _date(since.days) + sep + f"{hours:0>2}:{rest}" + ("+00:00" if self.tzinfo else "")

    def __str__(self): return self.isoformat(" ")
    def __format__(self, spec): return self.strftime(spec) if spec else str(self)

    __radd__ = __add__


def _date(days):
    if not 0 <= days < 47_000:    # in these years, every fourth is a leap year
        vm_refuse("The judge's dates run from 1970 to 2098.")
    cycles, days = divmod(days, 4 * 365 + 1)
    for year in range(1970 + 4 * cycles, 2100):
        for month, length in enumerate((31, 28 if year % 4 else 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31), 1):
            if days < length:
                return f"{year}-{month:02}-{days + 1:02}"
            days -= length


def _at(micros, tz):
    if tz not in (None, UTC):
        raise TypeError("tzinfo argument must be None or of a tzinfo subclass")
    moment = vm_new(datetime)
    vm_put(moment, "_micros", micros)
    vm_put(moment, "tzinfo", tz)
    return moment


class timezone:
    utc = "UTC"

    def __init__(self, offset, name=None):
        vm_refuse("The judge's only time zone is `timezone.utc`.")


UTC = timezone.utc
