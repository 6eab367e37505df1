using Interview.Playback.Drawing;
using Interview.Playback.Races;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Runs;
using Interview.Simulation.Races;

namespace Interview.Playback.Answers;

/// <summary>Says what an answer's run does and doesn't show.</summary>
public static class RunNotes
{
    /// <summary>Gets what a learner needs in order to read the picture, or null if it speaks for itself.</summary>
    public static string? FindCaption(OptionRun run)
    {
        var setup = run.Verdict.Evidence.Setup;
        if (run.Cases.Length > 1)
        {
            return $"Case: {setup.Case}";
        }

        if (run.Role != OptionRole.Explanation || setup.Headline is not null)
        {
            return null;
        }

        return run.Verdict.IsConfirmed ? "This is how the problem happens." : "The problem doesn't happen this way.";
    }

    /// <summary>Lists sentences on how the run was made.</summary>
    public static IEnumerable<string> ListNotes(Question question, AnswerTab tab)
    {
        var run = tab.Run!;
        var setup = run.Verdict.Evidence.Setup;
        if (DescribeOrders(setup) is { } orders)
        {
            yield return orders;
        }

        if (question is ChoiceQuestion && tab.Response is null)
        {
            yield return "Every option has the same picture.";
        }

        if (run.Cases is [{ Case: { } assumption }])
        {
            yield return $"{assumption.TrimEnd('.')}.";
        }

        if (run is { Role: OptionRole.Fix, Verdict.IsConfirmed: true, Cases.Length: > 1 })
        {
            yield return $"It also passed: {string.Join("; ", run.Cases.Skip(1).Select(other => other.Case))}.";
        }
    }

    private static string? DescribeOrders(RunSetup setup) => setup switch
    {
        { IsScript: true } => "The picture is only an illustration.",
        ProgramSetup { Order: not null } or RaftLogSetup => "The picture shows one chosen order of events.",
        ElectionSetup => "Every order ran, and the picture shows one of them.",
        ProgramSetup { Headline: not null } program => CountOrders(RaceCache.GetOrExplore(program.Program)!),
        _ => null,
    };

    private static string? CountOrders(Race race)
    {
        var orders = Prose.FormatCount((double)race.Total, race.Program.Labels.Noun);
        return race.Total.IsOne ? null : $"The picture shows one of the {orders} that ran.";
    }
}
