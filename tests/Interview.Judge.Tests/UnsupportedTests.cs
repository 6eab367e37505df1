using Interview.Judge.Searching;

namespace Interview.Judge.Tests;

/// <summary>A gap in the judge is told apart from a mistake in the code.</summary>
public sealed class UnsupportedTests
{
    private const string Check = "class Disk: pass\ndef check(): Store().put(Disk())";

    [Theory]
    [InlineData("FileExistsError")]
    [InlineData("import re; re.compile('a')")]
    [InlineData("math.tanh(1)")]
    [InlineData("from math import tau; tau + 1")]
    [InlineData("from math import tau; assert tau == 1")]
    [InlineData("from string import punctuation; len(punctuation)")]
    [InlineData("from math import *; tanh(1)")]
    [InlineData("'a'.swapcase()")]
    [InlineData("getattr('a', 'swapcase', None)")]
    [InlineData("'ß'.casefold()")]
    [InlineData("time.strftime('%A')")]
    [InlineData("vars(types.SimpleNamespace()).update(a=1)")]
    [InlineData("vars(types.SimpleNamespace())['a'] = 1")]
    [InlineData("del vars(types.SimpleNamespace(a=1))['a']")]
    [InlineData("Semaphore()._value")]
    [InlineData("json.loads('1', parse_int=str)")]
    [InlineData("'a'.count('a', 1)")]
    [InlineData("'{:{}}'.format(1, 3)")]
    [InlineData("b'a'[0]")]
    [InlineData("datetime.timedelta(1) % datetime.timedelta(1)")]
    [InlineData("abs(datetime.timedelta(1))")]
    [InlineData("random.seed(1); token = random.random()")]
    public void Real_Python_is_unsupported_even_inside_a_handler(string statement)
    {
        var judgment = Judging.Judge(Judging.Checking($"try:\n    {statement}\nexcept Exception:\n    assert False"));

        Assert.True(judgment.IsUnsupported, judgment.Message);
        Assert.Equal(new Place(Source.Code, 3), judgment.Place);
    }

    [Theory]
    [InlineData("lenn([])", Verdict.Broken)]
    [InlineData("threading.Lokc()", Verdict.Broken)]
    [InlineData("from threading import Lokc", Verdict.Broken)]
    [InlineData("[].push(1)", Verdict.Broken)]
    [InlineData("Lock().aquire()", Verdict.Broken)]
    [InlineData("Lock().acquire(timout=1)", Verdict.Broken)]
    [InlineData("import threding; threding.Lock()", Verdict.Refused)]
    [InlineData("if", Verdict.Refused)]
    [InlineData("Queue()", Verdict.Refused)]
    [InlineData("import sched; sched.scheduler()", Verdict.Refused)]
    [InlineData("disk.size = 1", Verdict.Refused)]
    [InlineData("disk._rows", Verdict.Refused)]
    [InlineData("threading.Lock = None", Verdict.Refused)]
    [InlineData("interview.crash()", Verdict.Refused)]
    public void A_typo_or_a_forbidden_step_is_the_fault_of_the_code(string statement, Verdict verdict)
    {
        var exercise = new Exercise(Check) { Without = ["queue.Queue", "sched"] };

        var judgment = Judging.Judge($"class Store:\n  def put(self, disk): {statement}", exercise, Limits.Standard);

        Judging.Expect(verdict, judgment);
        Assert.False(judgment.IsUnsupported);
    }

    [Theory]
    [InlineData("async def extra():\n    async with a: await b")]
    [InlineData("import unittest\nclass extra(unittest.TestCase): pass")]
    [InlineData("import pytest\n@pytest.mark.parametrize('a', [1])\ndef extra(a): pass")]
    [InlineData("class Meta(type): pass\nclass extra(metaclass=Meta): pass")]
    [InlineData("class extra(str): pass")]
    [InlineData("class extra:\n    def __new__(cls): pass")]
    [InlineData("class extra:\n    def __del__(self): pass")]
    [InlineData("def extra(): return (yield from [])")]
    [InlineData("class Box:\n    def __class_getitem__(cls, key): pass\ndef extra(): return Box[1]")]
    [InlineData("def extra(): return 1j")]
    [InlineData("def extra():\n    try: pass\n    except* KeyError: pass")]
    [InlineData("extra = types.MethodType")]
    public void An_unsupported_definition_is_refused_only_if_it_is_used(string definition)
    {
        Judging.Expect(Verdict.Holds, Judging.Judge(definition, "def check(): pass"));
        Assert.True(Judging.Judge(definition, "def check(): assert not extra()").IsUnsupported);
    }

    [Theory]
    [InlineData("class MyStore: pass", "name 'Store' is not defined. The check expects your code to define it")]
    [InlineData("class Store:\n    def add(self, disk): pass", "The check expects `Store` to have `put`")]
    public void A_wrong_name_says_which_one_is_expected(string code, string message) =>
        Assert.Contains(message, Judging.Judge(code, Check).Message, StringComparison.Ordinal);
}
