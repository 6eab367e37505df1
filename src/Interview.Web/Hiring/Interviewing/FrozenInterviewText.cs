using Interview.Data.Hiring.Interviewing;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.Interviewing;

/// <summary>The text that describes a frozen interview.</summary>
internal static class FrozenInterviewText
{
    public static string GetByline(FrozenInterview interview)
    {
        var when = interview switch
        {
            { StartedAt: { } start } => TimeText.FormatDateTime(start),
            { Result.ScheduledFor: { } planned } => $"scheduled for {TimeText.FormatDateTime(planned)}, never started",
            _ => "never started",
        };
        return $"{interview.By ?? "A deleted user"}, {when}";
    }
}
