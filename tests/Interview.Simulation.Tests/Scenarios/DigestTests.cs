using System.Globalization;
using Interview.Simulation.Scenarios;

namespace Interview.Simulation.Tests.Scenarios;

/// <summary>Detects behavior changes by comparing each run's <see cref="Outline"/> digest with a stored one.</summary>
/// <remarks>A line has id, version, settings, seed, and digest. To guard another run, add one and rewrite.</remarks>
public sealed class DigestTests
{
    private static readonly string StoredFile = Path.Combine(Rewriting.Folder, "Scenarios", "digests.txt");

    public static TheoryData<string> Ids => [.. ScenarioCatalog.All.Select(scenario => scenario.Id)];

    [Theory, MemberData(nameof(Ids))]
    public void Every_scenario_runs_as_its_stored_digests_say(string id)
    {
        if (Rewriting.IsAsked)
        {
            return;
        }

        var stored = File.ReadAllLines(StoredFile)
            .Where(line => line.StartsWith($"{id} ", StringComparison.Ordinal))
            .ToArray();

        Assert.True(stored is [_, ..], $"{id} has no line in digests.txt. {Rewriting.Variable}=1 adds one.");
        Assert.All(stored, AssertSame);
    }

    [Fact]
    public void The_stored_digests_are_of_known_scenarios_in_order()
    {
        if (Rewriting.IsAsked)
        {
            var runs = File.ReadAllLines(StoredFile).Select(GetRun)
                .Concat(ScenarioCatalog.All.Select(scenario => Ran.Scenario(scenario)));
            File.WriteAllLines(StoredFile, [.. runs.Select(LineOf).Distinct().Order(StringComparer.Ordinal)]);
        }

        var ids = File.ReadAllLines(StoredFile).Select(line => line.Split(' ')[0]).ToArray();
        Assert.Equal(ids.Order(StringComparer.Ordinal), ids);
        Assert.All(ids, id => Assert.NotNull(ScenarioCatalog.Find(id)));
    }

    [Fact]
    public void A_digest_changes_with_a_figure_but_not_with_a_word()
    {
        var run = Ran.Scenario("backlog");
        ulong Digest(string from, string to) => Outline.Digest(run with
        {
            Trace = run.Trace with
            {
                Events =
                [
                    .. run.Trace.Events.Select(
                        other => other with { Text = other.Text.Replace(from, to, StringComparison.Ordinal) }),
                ],
            },
        });

        Assert.Equal(Outline.Digest(run), Digest(" ", " really "));
        Assert.NotEqual(Outline.Digest(run), Digest("1", "2"));
    }

    private static string LineOf(ScenarioRun run) => string.Create(
        CultureInfo.InvariantCulture,
        $"{run.Id.Scenario} {run.Id.Version} {run.Id.Parameters} {run.Id.Seed} {Outline.Digest(run):x16}");

    private static ScenarioRun GetRun(string stored)
    {
        var parts = stored.Split(' ');
        Assert.True(parts.Length == 5, $"\"{stored}\" should be: id, version, settings, seed, digest.");
        return Ran.Scenario(parts[0], parts[2], ulong.Parse(parts[3], CultureInfo.InvariantCulture));
    }

    private static void AssertSame(string stored)
    {
        var run = GetRun(stored);
        Assert.True(
            LineOf(run) == stored,
            $"{run.Id.Scenario} runs differently than stored. If it only tells more, or no release has it yet, store:\n"
            + $"{LineOf(run)}\ninstead of:\n{stored}\n"
            + "If its rules changed, links to its runs would show something else: where the old result was wrong, "
            + "raise the scenario's version; otherwise keep the old rules, and put the new ones behind a setting that "
            + $"is off by default. It runs like this:\n{string.Join('\n', run.Trace.Lines())}");
    }
}
