using Interview.Judge.Running;
using Interview.Judge.Running.Builtins;
using Interview.Judge.Running.Values;
using Interview.Judge.Searching;

namespace Interview.Judge.Tests.CPython;

/// <summary>Compares each member of the library with CPython, using the table in Members.md.</summary>
public sealed class MemberTests
{
    private const string Unsupported = "unsupported";

    private static readonly List<(string Title, string Code)> Listings = Bank.Listings("CPython/Members.md");

    /// <summary>Names that CPython 3.11 doesn't have, or that a module only imports for its own use.</summary>
    private static readonly string[] Extras =
    [
        "module builtins: xrange", "module typing: override", "module collections: NamedTuple", "module fractions: Any",
        "module fractions: Callable", "module urllib.parse: Iterable", "module urllib.parse: NamedTuple",
        "NAMESPACE_DNS: hex", "NAMESPACE_URL: hex", "NAMESPACE_OID: hex",
    ];

    [Fact]
    public void Every_member_has_a_comparison()
    {
        var machine = new Machine(new(Limits.Standard.Work, TestContext.Current.CancellationToken), mergesSteps: true);
        using var heap = machine.Heap;
        machine.Modules.LoadLibrary(_ => true);
        var modules = typeof(Machine).Assembly.GetManifestResourceNames()
            .Except(["interview", "linearizability", "missing-names"])
            .Select(name => machine.Modules[name]).ToList();
        var classes = modules.SelectMany(module => module.Constants.Values).Select(machine.Pool.FindDefinition)
            .OfType<Class>().Where(type => type.Name is not ("_Text" or "_Attributes")).Append(machine.Types.Generator);

        var members = modules.Concat<Namespace>(classes).SelectMany(owner => owner.Constants.Keys
            .Select(bits => machine.ToText(new(bits))).Where(name => name[0] != '_')
            .Select(name => $"{(owner is PythonModule ? "module " : "")}{owner.Name}: {name}"));

        var compared = MemberSection.All.SelectMany(each => each.Members.Select(name => $"{each.Owner}: {name}"));
        AssertNone(members.Except(compared).Except(Extras));
    }

    [Fact]
    [Trait("Category", "External")]
    [Trait("Category", "Slow")]
    public async Task Members_act_as_in_CPython_with_right_and_wrong_arguments()
    {
        var differences =
            from pair in await AskCPythonAsync()
            from result in pair.Answer.Cases.Zip(Evaluate(pair.Section, pair.Answer.Cases.ConvertAll(c => c.Code)))
            where result.Second != result.First.Expected && !(result.First.MayRefuse && result.Second == Unsupported)
            select $"{pair.Section.Owner}: {result.First.Code} is {result.Second}, not {result.First.Expected}";

        AssertNone(differences);
    }

    [Fact]
    [Trait("Category", "External")]
    [Trait("Category", "Slow")]
    public async Task Every_name_in_CPython_is_supported_or_known_to_be_missing()
    {
        var unknown = new List<string>();
        foreach (var (section, answer) in await AskCPythonAsync())
        {
            // A module's private names vary by platform.
            var names = answer.Names.FindAll(name => section.Module is null
                || (name[0] != '_' && !PythonNames.IsMember(section.Module, name)));
            var results = Evaluate(section, names.ConvertAll(name => $"hasattr({section.Subject}, '{name}')"));
            unknown.AddRange(names.Where((_, at) => results[at] is not ("True" or Unsupported))
                .Select(name => $"{section.Owner}: {name}"));
        }

        var modules = await Python.RunAsync<string[]>(
            "import json, sys; input(); print(json.dumps(list(sys.stdlib_module_names)))", "");
        AssertNone(unknown.Concat(modules.Where(name => name[0] != '_' && !PythonNames.IsStandardModule(name))
            .Select(name => $"modules: {name}")));
    }

    private static void AssertNone(IEnumerable<string> problems)
    {
        var text = string.Join('\n', problems);
        Assert.True(text.Length == 0, text);
    }

    private static async Task<IEnumerable<(MemberSection Section, Answer Answer)>> AskCPythonAsync()
    {
        var minor = await Python.RunAsync<int>("import sys; input(); print(sys.version_info.minor)", "");
        Assert.SkipWhen(minor != 11, "The judge follows Python 3.11, and other versions accept other arguments.");
        var script = Listings[1].Code + Listings[2].Code;
        return MemberSection.All.Zip(await Python.RunAsync<Answer[]>(script, MemberSection.All));
    }

    /// <summary>Evaluates many expressions in one judgment, and starts another after one that ends it.</summary>
    private static List<string> Evaluate(MemberSection section, List<string> expressions)
    {
        var results = new List<string>();
        while (results.Count < expressions.Count)
        {
            var lines = expressions.Skip(results.Count).Take(50)
                .Select((code, at) => $"possible('{at} ' + str({code}))");
            var program = $"{Listings[1].Code}{section.Setup}\n{Judging.Checking(string.Join('\n', lines))}";
            var trial = new JudgeRun(program, null, Limits.Standard, TestContext.Current.CancellationToken);
            var judgment = trial.Judge();
            results.AddRange(trial.Possibilities.Select(text => text.Split(' ', 2))
                .GroupBy(parts => parts[0], parts => parts[1]).Select(outcomes => string.Join(" or ", outcomes)));
            if (judgment.Verdict != Verdict.Holds)
            {
                results.Add(judgment.IsUnsupported ? Unsupported : $"{judgment.Message} {judgment.Fault}");
            }
        }

        return results;
    }

    private sealed record Answer(List<Case> Cases, List<string> Names);

    private sealed record Case(string Code, string Expected, bool MayRefuse);
}
