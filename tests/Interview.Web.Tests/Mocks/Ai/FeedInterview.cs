using Interview.Data.Mocks;
using Interview.Data.Preferences;
using Interview.Questions;
using Interview.Questions.Mocks;

namespace Interview.Web.Tests.Mocks.Ai;

/// <summary>An interview about a feed, in which the candidate has written, drawn, and said something.</summary>
internal static class FeedInterview
{
    /// <summary>What the partner noted for themselves.</summary>
    public const string Private = "Forgot the hot keys.";

    /// <summary>Its rubric has the points 0.0 and 0.1.</summary>
    public static MockInterview Mock { get; } = new(
        "feed",
        "Design a feed",
        "Posts of the people you follow.",
        Also: [],
        Rank: null,
        IsDesign: true,
        Topics: ["load/hot-key"],
        Opening: Text("Design a feed."),
        Stages:
        [
            new MockStage(
                "High-level design", 12, Text: [], Prompts: [], Rubric: [Text("Shards posts."), Text("Caches feeds.")]),
        ],
        RedFlags: Text("Sorts all posts on each read."),
        Sources: Text(""));

    public static MockSession Session { get; } = new(
        Guid.Empty,
        "feed",
        InterviewLevel.Senior,
        Minutes: 45,
        MockRole.Candidate,
        InviteKey: null,
        HasPartner: false,
        ScheduledFor: null,
        CreatedAt: DateTimeOffset.UnixEpoch,
        ShareKey: null,
        Events:
        [
            Said(1, MockRole.Candidate, "I'd fan out on write."),
            Said(2, MockRole.Interviewer, "What about celebrities?"),
        ]);

    public static IReadOnlyDictionary<MockPaper, PaperText> Papers { get; } = new Dictionary<MockPaper, PaperText>
    {
        [MockPaper.Notes] = new("Shard posts\n  by \"author\".", 1),
        [MockPaper.Sizing] = new("5,000 posts/s", 2),
        [MockPaper.Board] = new("""{"boxes":[{"id":"b1","x":0,"y":0,"w":90,"h":40,"text":"Feed cache"}]}""", 3),
        [MockPaper.Private] = new(Private, 4),
    };

    private static RichText Text(string words) => new(words, words);

    private static MockEvent Said(int number, MockRole by, string words) =>
        new(number, DateTimeOffset.UnixEpoch, by, MockEventKind.Said, words);
}
