using Interview.Judge.Searching;

namespace Interview.Judge.Tests;

/// <summary>What judged code can't reach: the check's data, the exercise's own answer, and the world outside.</summary>
public sealed class GuardTests
{
    private const string Check = """
        from interview import atomic

        SECRET = 1

        class Disk:
            def __init__(self):
                self._state, self.size = [], 3

            @atomic
            def write(self, item):
                self._state.append(item)

        def check():
            work(Disk())
        """;

    [Theory]
    [InlineData("disk.size = 4", "can't set attributes on the `Disk`")]
    [InlineData("del disk.size", "can't set attributes on the `Disk`")]
    [InlineData("setattr(disk, 'size', 4)", "can't set attributes on the `Disk`")]
    [InlineData("object.__setattr__(disk, 'size', 4)", "can't set attributes on the `Disk`")]
    [InlineData("type(disk).write = print", "can't set attributes on the `Disk`")]
    [InlineData("disk._state.append(1)", "`_state` is private")]
    [InlineData("getattr(disk, '_' + 'state')", "`_state` is private")]
    [InlineData("vars(disk)", "`_state` is private")]
    [InlineData("import copy; copy.copy(disk)", "`_state` is private")]
    [InlineData("import operator; operator.attrgetter('_state')(disk)", "`_state` is private")]
    [InlineData("disk.__init__()", "`__init__` is private")]
    [InlineData("disk.write.__self__", "has no `__self__`")]
    [InlineData("from interview import atomic; atomic(work)", "Only the check can use it.")]
    [InlineData("interview.crash()", "Only the check can use it.")]
    [InlineData("sorted([1], key=lambda n: disk.write(n))", "as one step")]
    [InlineData("Thread.join = print", "can't set attributes on modules or library classes")]
    [InlineData("threading.Lock = print", "can't set attributes on modules or library classes")]
    [InlineData("open('notes.txt')", "can't reach anything outside")]
    [InlineData("import os; os.getcwd()", "can't reach anything outside")]
    [InlineData("from socket import socket; socket()", "can't reach anything outside")]
    [InlineData("import clr; clr.AddReference('System')", "has no `clr`")]
    [InlineData("eval('1')", "has no `eval`")]
    [InlineData("__import__('os')", "has no `__import__`")]
    [InlineData("object.__subclasses__()", "has no `__subclasses__`")]
    public void It_is_refused_with_its_line(string statement, string reason)
    {
        var judgment = Judging.Judge($"def work(disk):\n    {statement}\n", Check);

        Judging.Expect(Verdict.Refused, judgment);
        Assert.Contains(reason, judgment.Message, StringComparison.Ordinal);
        Assert.Equal(new Place(Source.Code, 2), judgment.Place);
    }

    [Theory]
    [InlineData("SECRET")]
    [InlineData("Disk")]
    [InlineData("choose")]
    [InlineData("vm_start")]
    [InlineData("_call")]
    public void The_names_of_the_check_and_the_library_are_not_defined(string name) => Assert.Contains(
        $"name '{name}' is not defined",
        Judging.Judge($"def work(disk): {name}", Check).Message,
        StringComparison.Ordinal);

    [Fact]
    public void Public_methods_and_attributes_work() =>
        Judging.Expect(Verdict.Holds, Judging.Judge("def work(disk): disk.write(disk.size)", Check));

    [Theory]
    [InlineData("queue.Queue", "import queue\ndef work(disk): queue.Queue()", Verdict.Refused)]
    [InlineData("queue.Queue", "from queue import SimpleQueue as Q\ndef work(disk): Q()", Verdict.Refused)]
    [InlineData("queue.Queue", "from queue import *\nclass Mine(Queue): pass", Verdict.Refused)]
    [InlineData("queue.Queue", "def work(disk): Queue()", Verdict.Refused)]
    [InlineData("queue.Queue", "from queue import Queue, Empty\ndef work(disk): Empty()", Verdict.Holds)]
    [InlineData(
        "threading.Barrier", "from threading import *\nclass Barrier: pass\ndef work(d): Barrier()", Verdict.Holds)]
    [InlineData(
        "concurrent.futures", "import concurrent.futures\ndef work(d): concurrent.futures.Future()", Verdict.Refused)]
    public void What_would_be_the_answer_itself_cannot_be_used(string without, string code, Verdict verdict) =>
        Judging.Expect(verdict, Judging.Judge(code, new Exercise(Check) { Without = [without] }, Limits.Standard));
}
