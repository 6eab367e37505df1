using Interview.Mocks.Sessions;
using Interview.Questions.Mocks;

namespace Interview.Web.Interviews.Room;

/// <summary>The panes that a stage emphasizes, by their names in room.css.</summary>
/// <param name="Large">The pane that's largest on a wide screen.</param>
/// <param name="Shown">The part that a phone shows when the stage begins.</param>
internal sealed record RoomFocus(string Large, string Shown)
{
    /// <summary>A key that changes with each stage, and when the session starts or ends.</summary>
    public string Stage { get; private init; } = "";

    /// <summary>The panes that a phone shows one at a time, with their labels.</summary>
    public static (string Part, string Name)[] ListTabs(MockSession session) => session.Role == MockRole.Interviewer
        ? [("guide", "Script"), ("talk", "Talk"), ("board", "Whiteboard"), ("paper", "Notes")]
        : [("talk", "Talk"), ("board", "Whiteboard"), ("paper", "Notes"), ("sizing", "Estimate")];

    public static RoomFocus Of(MockInterview mock, MockSession session)
    {
        var stage = session.IsEnded ? null : mock.Stages.ElementAtOrDefault(session.Stage)?.Name;
        var focus = stage switch
        {
            MockPlan.Clarify => new RoomFocus(Large: "paper", Shown: "talk"),
            MockPlan.Sizing => new RoomFocus(Large: "sizing", Shown: "sizing"),
            MockPlan.HighLevelDesign => new RoomFocus(Large: "board", Shown: "board"),
            MockPlan.WhatIf => new RoomFocus(Large: "talk", Shown: "talk"),
            _ => new RoomFocus(Large: "board", Shown: "talk"),
        };
        var isRunning = session is { IsStarted: true, IsEnded: false };
        var interviewerPane = isRunning ? "guide" : "talk";
        return focus with
        {
            Stage = isRunning ? $"{session.Stage}" : "none",
            Shown = session.Role == MockRole.Candidate ? focus.Shown : interviewerPane,
        };
    }
}
