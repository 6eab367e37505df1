using System.Globalization;
using Interview.Data.Hiring.Interviewing;

namespace Interview.Web.Hiring.Interviewing;

/// <summary>The candidate's screen, as the pages of an interview poll it.</summary>
/// <param name="Shown">The question, like the value of the button that shows it, such as <c>2 widget</c>.</param>
/// <param name="Seconds">The interview's time so far, or null before it starts.</param>
internal sealed record ScreenState(string Shown, double? Seconds, bool ShowsBoard, bool IsOver)
{
    /// <summary>A text that changes whenever the candidate's page has to load again.</summary>
    public required string View { get; init; }

    /// <summary>How many times the drawing was saved.</summary>
    public int BoardNumber { get; init; }

    /// <summary>The drawing, for an interviewer who doesn't have this version yet.</summary>
    public string? Drawing { get; init; }

    /// <summary>The path of the candidate's link, for an interviewer. A colleague may have replaced it.</summary>
    public string? Link { get; init; }

    public static ScreenState Create(CandidateScreen screen)
    {
        var index = screen.Index?.ToString(CultureInfo.InvariantCulture) ?? "";
        var shown = screen switch
        {
            { PlaysRun: true } => $"{index} widget play",
            { ShowsWidget: true } => $"{index} widget",
            _ => index,
        };
        var isOver = screen.Status is LiveInterviewStatus.Ended or LiveInterviewStatus.Canceled;
        return new ScreenState(shown, screen.Elapsed?.TotalSeconds, screen.ShowsBoard, isOver)
        {
            View = isOver ? $"{screen.Status}" : $"{shown}, {screen.ShowsBoard}",
            BoardNumber = screen.Board.Number,
            Link = screen.Key is { } key ? LiveInterviewText.GetScreenUrl(key) : null,
        };
    }
}
