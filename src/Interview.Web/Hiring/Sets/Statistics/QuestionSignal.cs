using Interview.Data.Hiring.Leaks;
using Interview.Data.Hiring.Reports;
using Interview.Practice.Statistics;
using Interview.Web.Library.Questions;

namespace Interview.Web.Hiring.Sets.Statistics;

/// <summary>The one thing that a curator should know about a question's results.</summary>
internal sealed record QuestionSignal(string Label, string Reason)
{
    public bool IsGood { get; init; }

    /// <summary>Returns null if the answers so far show nothing that chance can't explain.</summary>
    public static QuestionSignal? Find(ItemReport report, Exposure? exposure) => (report, exposure) switch
    {
        ({ Correction.IsLeftOut: true }, _) => new("Excluded", "doesn't count toward scores"),
        ({ Misscored: > 0 }, _) => new("Check the scores", "some answers may have the wrong score"),
        ({ CommonMistake: not null }, _) => new("Check the key", "strong candidates agree on another answer"),
        (_, { Leak: not null }) => new("May have leaked", "answers got better and faster"),
        (_, { NeedsSuccessor: true }) => new("Widely seen", $"{exposure.Seen} candidates have seen it"),
        _ => FromStatistics(report),
    };

    private static QuestionSignal? FromStatistics(ItemReport report)
    {
        if (QuizItemAnalysis.Of(report).ReviewReason is { } reason)
        {
            return new("Weak signal", char.ToLowerInvariant(reason[0]) + reason[1..]);
        }

        return ItemFlags.Discriminates(report.Statistics)
            ? new("Good signal", "strong candidates do better on it") { IsGood = true }
            : null;
    }
}
