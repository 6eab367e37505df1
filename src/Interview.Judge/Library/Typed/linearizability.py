"""Compares an object with a sequential reference, as in Herlihy and Wing, "Linearizability", 1990."""

from threading import Thread
from typing import TYPE_CHECKING, Any

from interview import atomic, choose, say

if TYPE_CHECKING:
    def vm_independent(reduction: str, function: object) -> None: ...

Call = Any  # (name, *arguments), or any value if the check overrides describe


class Driver:
    """Makes calls, and fails unless some order of them explains their outcomes. A check subclasses it."""

    def __init__(self, state: Any) -> None:
        self.reference_states = [state]  # a race can leave several that fit
        self._outcomes: list[str | None] = []
        self._predecessors: list[list[int]] = []

    def perform(self, call: Call) -> Any:
        """Calls the judged code, and returns its result."""
        raise NotImplementedError

    def predict(self, state: Any, call: Call) -> tuple[Any, str] | None:
        """Returns the reference's next state and the outcome, or None if the call has to wait."""
        raise NotImplementedError

    def observe(self, call: Call, result: Any) -> str:
        """Puts the actual outcome into words. It runs atomically, on the thread that made the call."""
        return f"returns {result!r}"

    def describe(self, call: Call) -> str:
        return f"{call[0]}({', '.join([repr(argument) for argument in call[1:]])})"

    def describe_state(self, state: Any) -> str:
        """Returns a sentence about the reference's state before a call that went wrong."""
        return ""

    def run(self, *calls: Call) -> None:
        """Makes the calls one after another."""
        for call in calls:
            self._verify_call(call, self.perform(call))

    def race(self, *calls: Call, real_time: bool = True) -> None:
        """Makes each call on its own thread. Without real_time, any order can explain them, which takes less work."""
        threads = self._prepare(calls, real_time)
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        self._verify_race(calls)

    def explore(self, *calls: Call, prefix: int = 2, real_time: bool = True) -> None:
        """Runs up to `prefix` of the calls, and then races any three. It skips calls that could wait forever."""
        for _ in range(choose(*range(prefix + 1))):
            self.run(*self._choose_calls(calls, 1))
        if racing := self._choose_calls(calls, 3):
            self.race(*racing, real_time=real_time)

    @atomic
    def _choose_calls(self, calls: tuple[Call, ...], count: int) -> tuple[Call, ...]:
        chosen = ()
        for _ in range(count):
            calls = calls[choose(*range(len(calls))):]  # threads are interchangeable, so one order is enough
            chosen += calls[:1]
        return chosen if all(self._always_finish(state, chosen) for state in self.reference_states) else ()

    def _always_finish(self, state: Any, calls: tuple[Call, ...]) -> bool:
        finishes = [self._always_finish(step[0], calls[:index] + calls[index + 1:])
                    for index, call in enumerate(calls) if (step := self.predict(state, call))]
        return all(finishes) if finishes else not calls

    @atomic
    def _prepare(self, calls: tuple[Call, ...], real_time: bool) -> tuple[Thread, ...]:
        say("The next calls can overlap.")
        self._outcomes = [None for _ in calls]
        self._predecessors = [[] for _ in calls]
        return tuple(Thread(target=self._call, args=(index, call, real_time), name=f"Thread {index + 1}")
                     for index, call in enumerate(calls))

    def _call(self, index: int, call: Call, real_time: bool) -> None:
        if real_time:
            self._record_start(index)
        self._record_return(index, call, self.perform(call))

    @atomic
    def _record_start(self, index: int) -> None:
        self._predecessors[index] = [other for other, outcome in enumerate(self._outcomes) if outcome is not None]

    @atomic
    def _record_return(self, index: int, call: Call, result: Any) -> None:
        self._outcomes[index] = self.observe(call, result)

    @atomic
    def _verify_call(self, call: Call, result: Any) -> None:
        outcome = self.observe(call, result)
        steps = [step for state in self.reference_states if (step := self.predict(state, call))]
        states = sorted({state for state, expected in steps if expected == outcome})
        assert states, (f"{self.describe(call)} {outcome}, but correct code {_either([step[1] for step in steps])}. "
                        + self.describe_state(self.reference_states[0])).strip()
        self.reference_states = states

    @atomic
    def _verify_race(self, calls: tuple[Call, ...]) -> None:
        options = [(state, frozenset()) for state in self.reference_states]
        for _ in calls:
            steps = [step for state, done in options for step in self._next_steps(calls, state, done)]
            options = {option for index, expected, option in steps if expected == self._outcomes[index]}
            assert options, self._explain(calls, steps)
        self.reference_states = sorted({state for state, _ in options})
        self._outcomes = []
        self._predecessors = []

    def _next_steps(self, calls: tuple[Call, ...], state: Any, done: frozenset[int]) -> list[tuple[int, str, Any]]:
        """Lists each call that can take effect next, with its correct outcome and where that leads."""
        steps = []
        for index, call in enumerate(calls):
            is_next = index not in done and done.issuperset(self._predecessors[index])
            if is_next and (step := self.predict(state, call)):
                steps.append((index, step[1], (step[0], done | {index})))
        return steps

    def _explain(self, calls: tuple[Call, ...], steps: list[tuple[int, str, Any]]) -> str:
        history = [f"{self.describe(call)} {outcome}" for call, outcome in zip(calls, self._outcomes)]
        if not steps:
            return f"One of these calls should have waited: {'; '.join(history)}."
        wrong = max([step[0] for step in steps])
        correct = _either([expected for index, expected, _ in steps if index == wrong])
        others = [f" On Thread {index + 1}, {call}." for index, call in enumerate(history) if index != wrong]
        return f"On Thread {wrong + 1}, {history[wrong]}, but correct code {correct}.{''.join(others)}"


def _either(outcomes: list[str]) -> str:
    return " or ".join(sorted(set(outcomes))) or "waits"


# A later return only allows more orders, so the search loses no failure by recording it right away.
vm_independent("LocalContainers", Driver._record_return)
