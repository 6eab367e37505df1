using Interview.Mocks.Reports;
using Interview.Questions.Mocks;
using Interview.Questions.Scripts;

namespace Interview.Data.Upgrades.CandidateRooms;

/// <summary>Writes out a room's conversation, including the scripted lines that its events only refer to.</summary>
internal sealed class RoomTranscript(StoredRoom room, MockInterview mock, MockScript script)
{
    private const string DesignRunCue = "DesignRun:";

    private static readonly (string Before, string After)[] DrillPhrasings =
    [
        ("Now let me break it.", "What happens, and why?"),
        ("One more.", "What do you expect, and why?"),
        ("Here's another.", "What's going on there?"),
        ("And this one.", "Walk me through it."),
    ];

    private int _drillCount;

    private int LastStage => mock.Stages.Length - 1;

    /// <summary>Lists the runs of the candidate's drawing.</summary>
    public static IEnumerable<FrozenLine> ListDesignRuns(StoredRoom room)
    {
        foreach (var run in room.List("Remarked").Where(IsDesignRun))
        {
            var parts = run.Tail.Split("\n\n", 2);
            yield return new FrozenLine("Result", parts[0]);
            if (parts is [_, { Length: > 0 } unjudged])
            {
                yield return new FrozenLine("Not judged", unjudged);
            }
        }
    }

    /// <summary>Lists a section for each stage in which something was said.</summary>
    public List<FrozenSection> ListSections()
    {
        var lines = new List<(int Stage, FrozenLine Line)>();
        foreach (var entry in room.Events)
        {
            var stage = Math.Min(entry.Stage, LastStage);
            if (FindWords(entry, mock.Stages[stage]) is { Length: > 0 } words)
            {
                var speaker = entry.Kind is "Said" or "Predicted" ? entry.By : "Interviewer";
                var label = $"{(int)entry.Elapsed.TotalMinutes}:{entry.Elapsed.Seconds:00} {speaker}";
                lines.Add((stage, new FrozenLine(label, words)));
            }
        }

        return
        [
            .. lines.GroupBy(entry => entry.Stage, entry => entry.Line)
                .Select(stage => new FrozenSection($"Conversation: {mock.Stages[stage.Key].Title}", "", [.. stage])),
        ];
    }

    private static bool IsDesignRun(RoomEvent entry) =>
        entry.Head.StartsWith(DesignRunCue, StringComparison.Ordinal) && entry.Tail.Length > 0;

    private static string? FindTask(MockStage stage) => stage.Name switch
    {
        "Clarify" => "Go ahead and ask me anything.",
        "Sizing" => "How big is it? Estimate the numbers that decide your design.",
        "High-level design" => "Draw the main parts. Then walk me through one write and one read.",
        "Answer" => "Take it from the top. Use the whiteboard where it helps.",
        _ => null,
    };

    private string? FindWords(RoomEvent entry, MockStage stage) => entry.Kind switch
    {
        "Started" => mock.Opening.Plain,
        "Stage" => FindTask(stage),
        "Said" => entry.Text,
        "Remarked" when IsDesignRun(entry) => $"I ran your design. {entry.Tail.Split("\n\n")[0]}",
        "Remarked" or "Predicted" => entry.Tail,
        "Asked" => FindQuestion(entry),
        "Answered" => FindPrompt(entry)?.Answer?.Plain,
        _ => null,
    };

    private MockPrompt? FindPrompt(RoomEvent entry) => entry.Position is var (stage, index)
        ? mock.Stages.ElementAtOrDefault(stage)?.Prompts.ElementAtOrDefault(index)
        : null;

    private string? FindQuestion(RoomEvent entry)
    {
        if (FindPrompt(entry) is not { } prompt)
        {
            return null;
        }

        var (stage, index) = entry.Position!.Value;
        if (stage != LastStage)
        {
            return stage == 0 ? prompt.Question : script.Dives[index].Ask;
        }

        // The first phrasing only suits the first drill, so only the others repeat.
        var phrasing = _drillCount == 0 ? 0 : 1 + ((_drillCount - 1) % (DrillPhrasings.Length - 1));
        var (before, after) = DrillPhrasings[phrasing];
        _drillCount++;
        return $"{before} {prompt.Question.Trim('"')} {after}";
    }
}
