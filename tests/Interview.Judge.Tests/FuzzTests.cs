using System.Text.RegularExpressions;
using Interview.Judge.Searching;

namespace Interview.Judge.Tests;

/// <summary>Any input produces a verdict. <see cref="Judging"/> fails the test on an internal error.</summary>
public sealed partial class FuzzTests
{
    private const string Odd =
        "class Odd:\n    def __eq__(self, other): return self\n    def __len__(self): return 1\n";

    private static readonly Limits Tiny = Limits.Standard with { Work = 600_000 };

    private static readonly string[] Values =
    [
        "None", "True", "0", "-1", "3", "10**30", "2.5", "float('nan')", "float('-inf')", "''", "'a b'", "'%s{}'",
        "'😀'", "()", "(1, 'a')", "[]", "[2, 1]", "{}", "{'a': 1}", "{1}", "deque([1], 1)", "range(3)",
        "range(10**19)", "iter([1])", "(n for n in 'ab')", "{1: 2}.items()", "len", "check", "int", "Odd", "Odd()",
        "Lock()", "Thread()", "Thread", "threading", "KeyError(1)", "Counter('aa')", "super(Odd, Odd())",
        "property(len)", "b'a'", "list.append",
    ];

    private static readonly string[] Operators = "+ - * / // % ** << >> & | ^ < <= == != in is and".Split(' ');

    [GeneratedRegex(@"\w+|\s+|.", RegexOptions.None, 10_000)]
    private static partial Regex Token { get; }

    private static int Seed => int.Parse(Environment.GetEnvironmentVariable("FUZZ_SEED") ?? "1", null);

    [Fact]
    [Trait("Category", "Sampled")]
    public void Garbled_solutions_get_a_verdict()
    {
        var random = new Random(Seed);
        var programs = Bank.Exercises.Keys
            .SelectMany(name => Bank.Listings($"Styles/{name}.md").Select(each => (name, each.Code))).ToList();
        var verdicts = new HashSet<Verdict>();
        for (var i = 0; i < Sweep.Count(300); i++)
        {
            var (name, code) = programs[random.Next(programs.Count)];
            verdicts.Add(Judging.Judge(Garbled(code, random), Bank.Exercises[name].Exercise, Tiny).Verdict);
        }

        Assert.Superset(new HashSet<Verdict> { Verdict.Broken, Verdict.Refused, Verdict.Unknown }, verdicts);
    }

    [Fact]
    [Trait("Category", "Sampled")]
    public void Any_characters_get_a_verdict()
    {
        var random = new Random(Seed);
        string[] pieces =
        [
            .. "\"'\\\n\t (){}[]:,.=*!#0_e\0\uD800é".Select(each => each.ToString()),
            "f\"", "'''", "lambda ", " for ", "def ", "match ", "case ",
        ];

        Assert.All(Enumerable.Range(0, Sweep.Count(300)), _ => Assert.NotEqual(
            Verdict.Holds,
            Judging.Judge(string.Concat(random.GetItems(pieces, random.Next(1, 12))), limits: Tiny).Verdict));
    }

    [Fact]
    [Trait("Category", "Sampled")]
    public void Every_function_and_method_takes_any_arguments()
    {
        var random = new Random(Seed);
        var callables = Callables();
        string Any() => Values[random.Next(Values.Length)];
        string Maybe(string text) => random.Next(2) == 0 ? "" : text;
        string Statement() => random.Next(8) switch
        {
            0 => $"({Any()}) {Operators[random.Next(Operators.Length)]} ({Any()})",
            1 => $"x = {Any()}; x[{Any()}{Maybe($":{Any()}:{Any()}")}]{Maybe($" = {Any()}")}",
            _ => $"repr({callables[random.Next(callables.Count)]}"
                + $"({string.Join(", ", random.GetItems(Values, random.Next(4)))}))",
        };

        Assert.All(Enumerable.Range(0, Sweep.Count(250)), _ => Judging.Judge(
            Odd + Judging.Checking(
                string.Join('\n', Enumerable.Range(0, 20).Select(_ => $"try: {Statement()}\nexcept Exception: pass"))),
            limits: Tiny));
    }

    /// <summary>Lists every library function and method. Methods appear both bound and unbound.</summary>
    private static List<string> Callables()
    {
        var machine = new Running.Machine(new(Limits.Standard.Work, CancellationToken.None), mergesSteps: true);
        machine.Modules.LoadLibrary(_ => true);
        IEnumerable<string> Members(Running.Values.Namespace owner) =>
            owner.Constants.Keys.Select(name => (string)machine.Pool[new(name)])
                .Where(name => name is not ['_', not '_', ..]);
        var types = machine.Types;
        (Running.Values.Class Owner, string Example)[] classes =
        [
            (types.Str, "'a b'"), (types.List, "[2, 1]"), (types.Deque, "deque([1])"), (types.Dict, "{1: 2}"),
            (types.Set, "{1}"),
        ];
        var modules = "math heapq bisect copy json itertools collections dataclasses threading enum hashlib".Split(' ');
        return
        [
            .. Members(machine.Modules.Builtins).Where(name => char.IsLower(name[0])),
            .. modules.SelectMany(module => Members(machine.Modules[module]).Select(name => $"{module}.{name}")),
            .. classes.SelectMany(each => Members(each.Owner).Select(name => $"{each.Example}.{name}")),
            .. classes.SelectMany(each => Members(each.Owner).Select(name => $"{each.Owner.Name}.{name}")),
        ];
    }

    private static string Garbled(string code, Random random)
    {
        var tokens = Token.Matches(code).Select(token => token.Value).ToList();
        for (var changes = random.Next(1, 3); changes > 0; changes--)
        {
            // Usually swap similar tokens, so that the code still parses and reaches the interpreter.
            var at = random.Next(tokens.Count);
            var alike = tokens.FindAll(
                other => char.IsLetter(other.FirstOrDefault()) == char.IsLetter(tokens[at].FirstOrDefault()));
            tokens[at] = random.Next(6) switch
            {
                0 => "",
                1 => Values[random.Next(Values.Length)],
                _ => alike[random.Next(alike.Count)],
            };
        }

        return string.Concat(tokens);
    }
}
