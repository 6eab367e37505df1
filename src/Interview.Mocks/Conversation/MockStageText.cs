using Interview.Questions.Mocks;

namespace Interview.Mocks.Conversation;

/// <summary>What the interviewer says when a stage or a drill begins.</summary>
public static class MockStageText
{
    private static readonly (string Before, string After)[] DrillPhrasings =
    [
        ("Now let me break it.", "What happens, and why?"),
        ("One more.", "What do you expect, and why?"),
        ("Here's another.", "What's going on there?"),
        ("And this one.", "Walk me through it."),
    ];

    /// <summary>A stage's task, or null if its first question states it.</summary>
    public static string? FindTask(string stage) => stage switch
    {
        MockPlan.Clarify => "Go ahead and ask me anything.",
        MockPlan.Sizing => "How big is it? Estimate the numbers that decide your design.",
        MockPlan.HighLevelDesign => "Draw the main parts. Then walk me through one write and one read.",
        MockPlan.Answer => "Take it from the top. Use the whiteboard where it helps.",
        _ => null,
    };

    /// <summary>Introduces a drill, based on how many came before it.</summary>
    public static string FormatDrill(int thrown, string title)
    {
        var index = thrown;
        if (index >= DrillPhrasings.Length)
        {
            // The first phrasing only suits the first drill, so only the others repeat.
            index = 1 + ((thrown - 1) % (DrillPhrasings.Length - 1));
        }

        var (before, after) = DrillPhrasings[index];
        return $"{before} {title.Trim('"')} {after}";
    }
}
