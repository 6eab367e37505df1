class AbstractContextManager:
    def _class__subclasscheck__(cls, child):
        return cls is AbstractContextManager and vm_provides(child, "__exit__")

    def __enter__(self):
        return self


class ContextDecorator:
    def _fresh(self):
        return self

    def __call__(self, function):
        def inside(*args, **kwargs):
            with self._fresh():
                return function(*args, **kwargs)
        return inside


class _Managed(ContextDecorator):
    def __init__(self, function, args, kwargs):
        self.__call = (function, args, kwargs)
        self.__generator = vm_apply(function, args, kwargs)

    def _fresh(self):
        return _Managed(*self.__call)

    def __enter__(self):
        for value in self.__generator:
            return value
        raise RuntimeError("generator didn't yield")

    def __exit__(self, kind, error, traceback):
        if error is not None:
            vm_throw(self.__generator, error)
        for _ in self.__generator:
            raise RuntimeError("generator didn't stop")
        return error is not None


def contextmanager(function):
    return lambda *args, **kwargs: _Managed(function, args, kwargs)


class suppress(AbstractContextManager):
    def __init__(self, *kinds):
        self.__kinds = kinds

    def __enter__(self):
        pass

    def __exit__(self, kind, error, traceback):
        return error is not None and isinstance(error, self.__kinds)


class nullcontext:
    def __init__(self, enter_result=None):
        self.enter_result = enter_result

    def __enter__(self):
        return self.enter_result

    def __exit__(self, *error):
        pass


class closing(nullcontext):
    def __exit__(self, *error):
        self.enter_result.close()


class ExitStack(AbstractContextManager):
    def __init__(self):
        self.__exits = ()

    def enter_context(self, manager):
        value = manager.__enter__()
        self.push(manager.__exit__)
        return value

    def callback(self, function, *args, **kwargs):
        self.push(lambda *error: function(*args, **kwargs) and False)
        return function

    def push(self, exit):
        self.__exits += (exit.__exit__ if vm_has(exit, "__exit__") else exit,)
        return exit

    def pop_all(self):
        other = ExitStack()
        other.__exits, self.__exits = self.__exits, ()
        return other

    def close(self):
        self.__exit__(None, None, None)

    def __exit__(self, kind, original, traceback):
        error, exits, self.__exits = original, self.__exits, ()
        for exit in exits[::-1]:
            try:
                if exit(None if error is None else type(error), error, None):
                    error = None
            except BaseException as raised:
                error = raised
        if error is not None and error is not original:
            raise error
        return error is None
