using System.Globalization;
using Interview.Mocks.Rounds;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Conversation;

/// <summary>The app's part in a round that the candidate's own AI assistant conducts: the curveballs' tests.</summary>
internal static class AssistantRound
{
    private const int MinutesPerCurveball = 15;
    private const int MinCurveballs = 2;

    /// <summary>Starts the clock, and settles which curveballs the brief has: the least seen ones.</summary>
    public static NewMockEvent[] Start(Round round)
    {
        var dives = ListDives(round);
        var curveballs = Enumerable.Range(0, round.Script.Curveballs.Length)
            .Where(number => round.Script.Curveballs[number].Dive is not { } dive || !dives.Contains(dive))
            .OrderBy(number => RoundHistory.CountRoundsWith(round, number))
            .Take(Math.Max(MinCurveballs, round.Session.Minutes / MinutesPerCurveball));
        return
        [
            new(MockRole.Interviewer, MockEventKind.Started, MockSession.GradingVersion),
            new Cue(CueKind.Assistant, string.Join('+', curveballs)).Say(
                "Your assistant asks the questions. I keep the clock and run things, and give you a result to paste "
                + "into its chat."),
        ];
    }

    public static List<int> ListDives(Round round) => [.. DeepDives.ListForLevel(round)];

    public static List<int> ListCurveballs(Round round) =>
    [
        .. round.GetLines(CueKind.Assistant).SelectMany(line => line.Cue!.Subjects)
            .Where(subject => subject.Length > 0)
            .Select(subject => int.Parse(subject, CultureInfo.InvariantCulture)),
    ];

    /// <summary>The points that the assistant marks. The app tests the fixes itself.</summary>
    public static IEnumerable<RubricPoint> ListPoints(Round round)
    {
        var dives = ListDives(round);
        return round.Script.Points
            .Where(point => point.Curveballs != CurveballPart.Fix)
            .Where(point => point.Dive is not { } dive || dives.Contains(dive));
    }

    /// <summary>Whether a curveball is waiting for the candidate's prediction or first fix.</summary>
    public static bool IsChoosing(Round round) =>
        CurveballChoice.Find(round)?.Kind is ChoiceKind.Prediction or ChoiceKind.Fix;

    /// <summary>Starts one of the brief's curveballs, unless it has run or another one is open.</summary>
    public static NewMockEvent[] Throw(Round round, int number)
    {
        var hasRun = round.HasCue(new Cue(CueKind.Curveball, number));
        if (hasRun || IsChoosing(round) || !ListCurveballs(round).Contains(number))
        {
            return [];
        }

        var events = new List<NewMockEvent>();
        if (round.Stage != round.LastStage)
        {
            events.Add(new NewMockEvent(MockRole.Interviewer, MockEventKind.Stage, $"{round.LastStage}"));
        }

        events.AddRange(RoundHistory.Announce(round, number));
        events.Add(RoundAgenda.Ask(round.LastStage, number));
        return [.. events];
    }

    /// <summary>Offers the notes and the drawing as the next text to copy into the assistant's chat.</summary>
    public static NewMockEvent[] Share(Round round)
    {
        if (!round.IsAssistantLed || round.Lines[^1].Cue?.Move == CueKind.Shared)
        {
            return [];
        }

        return [new Cue(CueKind.Shared).Say()];
    }

    /// <summary>Goes straight to the options, because the candidate explains in the assistant's chat.</summary>
    public static NewMockEvent[] TakeTurn(Round round) => round.Open?.Cue switch
    {
        { Move: CueKind.Curveball } cue => Curveballs.AskForPrediction(round, cue.Number),
        { Move: CueKind.Run } cue when !round.Script.Curveballs[cue.Number].Options.IsEmpty =>
            [new Cue(CueKind.ChooseFix, cue.Number).Say()],
        _ => [],
    };
}
