# Nothing is written anywhere.

NOTSET, DEBUG, INFO, WARNING, ERROR, CRITICAL = 0, 10, 20, 30, 40, 50


def _ignore(*args, **kwargs):
    pass


def _message(msg, *args, exc_info=None, extra=None, stack_info=False, stacklevel=1):
    pass


def log(level, msg, *args, **kwargs):
    vm_int(level)


class Logger:
    """The class itself stands for every logger, handler, and formatter, so that a state needn't carry one."""

    debug = info = warning = warn = error = exception = critical = _message
    log = log
    setLevel = addHandler = setFormatter = isEnabledFor = hasHandlers = _ignore
    _class__setattr__ = _ignore
    handlers = None


def getLogger(*args, **kwargs):
    return Logger


vm_construct(Logger, getLogger)
Logger.getChild = StreamHandler = NullHandler = Formatter = LoggerAdapter = getLogger
debug = info = warning = error = exception = critical = _message
basicConfig = disable = _ignore
