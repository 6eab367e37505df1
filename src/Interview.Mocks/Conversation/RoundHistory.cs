using Interview.Mocks.Rounds;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Conversation;

/// <summary>Tracks what a candidate has seen of a mock, in other rounds and in ten-minute interviews.</summary>
/// <remarks>A repeat is recorded when it's asked, so deleting the other round doesn't change this one.</remarks>
internal static class RoundHistory
{
    public static int CountRoundsWith(Round round, int drill) => CountTimesSeen(
        round.Bank,
        round.Mock.Slug,
        round.GetDrill(drill),
        round.Session.OtherRounds,
        round.Session.SeenDrills);

    /// <summary>Drills are matched by title or run, because the mock may have been edited in between.</summary>
    public static int CountTimesSeen(
        QuestionBank bank,
        string slug,
        MockPrompt prompt,
        IEnumerable<OtherRound> rounds,
        IEnumerable<SeenDrill> seen)
    {
        var inRounds = rounds.Count(WasShownIn);
        var inShortInterviews = seen.Count(asked => asked.Mock == slug && Matches(asked.Question, asked.Run));
        return inRounds + inShortInterviews;

        bool WasShownIn(OtherRound other) => bank.Scripts.FindMock(slug, other.Snapshot) is { } mock
            && other.Answered.Select(mock.FindPrompt).Any(asked => Matches(asked?.Question, asked?.Run));

        bool Matches(string? question, string? run) =>
            question == prompt.Question || (run is not null && run == prompt.Run);
    }

    /// <summary>Whether the candidate has done the whole mock before, not only one of its drills.</summary>
    public static bool IsRepeated(Round round) => round.HasCue(new Cue(CueKind.Repeated));

    /// <summary>In how many rounds the candidate had seen a drill when this round threw it.</summary>
    /// <remarks>The count is stored as the cue's second number, its option.</remarks>
    public static int GetTimesSeen(Round round, int drill) =>
        round.GetLines(CueKind.Repeated).FirstOrDefault(line => line.Cue!.Number == drill)?.Cue!.Option ?? 0;

    /// <summary>The first unseen variant of a drill's prediction, or the original if none is left.</summary>
    public static Prediction? FindPrediction(Round round, int drill) =>
        FindVariant(round, drill) ?? round.Script.Drills[drill].Predictions.FirstOrDefault();

    public static Prediction? FindVariant(Round round, int drill)
    {
        var timesSeen = GetTimesSeen(round, drill);
        if (timesSeen <= 0)
        {
            return null;
        }

        return round.Script.Drills[drill].Predictions.ElementAtOrDefault(timesSeen);
    }
}
