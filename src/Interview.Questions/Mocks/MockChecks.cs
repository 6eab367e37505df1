using Interview.Questions.Checking;
using Interview.Questions.Rendering;

namespace Interview.Questions.Mocks;

/// <summary>Verifies the numbers in a mock interview against their simulation runs.</summary>
public static class MockChecks
{
    /// <summary>Runs the interview's scenarios, and returns an error for each number that differs.</summary>
    internal static IEnumerable<Fault> Verify(ReadMock read) =>
        from link in read.Links
        where read.Mock is not null && link.Proof is not null
        where link.Address.StartsWith(ScenarioLink.Folder, StringComparison.Ordinal)
        let run = link.Address[ScenarioLink.Folder.Length..]
        where ScenarioLink.FindProblems(run).IsEmpty
        from problem in CheckFacts(run, link.Proof!)
        select new Fault(read.File.Path, link.Line, problem, "Use the number from the run, here and in the text.");

    /// <summary>Lists the claimed figures that a run contradicts.</summary>
    public static IEnumerable<string> CheckFacts(string link, string proof)
    {
        var (scenario, settings) = ScenarioLink.Read(link);
        var run = scenario.Run(settings, seed: 1);
        foreach (var claim in proof.Split(LinkUse.FactSeparator))
        {
            var sides = claim.Split('=', 2);
            var name = sides[0];
            var expected = sides.ElementAtOrDefault(1) ?? "";
            var value = run.Find(name)?.Value;
            if (value?.IsMatchedBy(expected) != true)
            {
                yield return $"{link}: {name} is {value?.Text ?? "unknown"}, not {expected}.";
            }
        }
    }
}
