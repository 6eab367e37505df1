using Interview.Mocks.Estimates;
using Interview.Mocks.Rounds;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Conversation;

/// <summary>
/// Moves a round from stage to stage, and picks the open points that the interviewer asks about along the way.
/// </summary>
internal static class RoundAgenda
{
    /// <summary>The events that start the round at its first stage.</summary>
    public static NewMockEvent[] StartEvents =>
    [
        new(MockRole.Interviewer, MockEventKind.Started, MockSession.GradingVersion),
        new(MockRole.Interviewer, MockEventKind.Stage, "0"),
    ];

    /// <summary>
    /// Handles the candidate's request to move on. A wrong estimate or an open point can delay that once.
    /// </summary>
    public static NewMockEvent[] RequestStage(Round round, int stage)
    {
        // The button was pressed in two tabs.
        if (stage == round.Stage)
        {
            return [];
        }

        if (!CanDelayStage(round, stage))
        {
            return BeginStage(round, stage);
        }

        if (StatementResponder.ChallengeEstimate(round, new Utterance(round.Estimates)) is { } challenge)
        {
            return challenge;
        }

        if (AskAboutOpenPoint(round, CueKind.LastPoint) is { } question)
        {
            return [question];
        }

        return BeginStage(round, stage);
    }

    /// <summary>Begins a stage, with its first question if the interviewer leads it.</summary>
    public static NewMockEvent[] BeginStage(Round round, int stage)
    {
        var stageEvent = new NewMockEvent(MockRole.Interviewer, MockEventKind.Stage, $"{stage}");
        if (!round.Session.IsAlone)
        {
            return [stageEvent];
        }

        if (stage == round.DiveStage)
        {
            return [.. OfferRun(round), stageEvent, .. AskNextQuestion(round, stage)];
        }

        return [stageEvent, .. AskNextQuestion(round, stage)];
    }

    /// <summary>Offers the run once, as an aside that needs no answer. A partner can see what's drawn.</summary>
    public static NewMockEvent[] OfferRun(Round round)
    {
        var isDue = round.CanRunDesign && round.Stage == round.DesignStage
            && !round.GetLines(CueKind.RunOffer, CueKind.DesignRun).Any();
        if (!isDue || (round.Session.IsAlone && round.Board.Arrows.IsEmpty))
        {
            return [];
        }

        var offer = "To see your drawing under load, press “Run my design” on the "
            + "whiteboard, now or later. It earns and costs no points.";
        return [new Cue(CueKind.RunOffer).Say(offer)];
    }

    /// <summary>Asks a stage's next prompt at the candidate's request. Empty if none is left.</summary>
    public static NewMockEvent[] AskNextQuestion(Round round, int stage)
    {
        if (stage == round.LastStage)
        {
            return Curveballs.Throw(round);
        }

        if (stage == round.DiveStage)
        {
            return [.. DeepDives.ListRemaining(round).Take(1).Select(dive => Ask(stage, dive))];
        }

        return [];
    }

    public static NewMockEvent Ask(int stage, int number) =>
        new(MockRole.Interviewer, MockEventKind.Asked, $"{new MockPlace(stage, number)}");

    /// <summary>The open points of the stage, or of the dive, that may still be asked about at this level.</summary>
    public static IEnumerable<RubricPoint> ListOpenPoints(Round round)
    {
        var asked = round.GetLines(CueKind.Point, CueKind.LastPoint).ToList();
        var maxQuestions = round.Session.Level switch
        {
            InterviewLevel.Mid => 2,
            InterviewLevel.Staff when round.Stage < round.DiveStage => 0,
            _ => 1,
        };
        if (asked.Count(line => line.Stage == round.Stage && line.Dive == round.Dive) >= maxQuestions)
        {
            return [];
        }

        return
            from point in round.Script.Points
            where point.Stage == round.Stage && point.Dive == round.Dive
            where point.Ask is not null && !WasAsked(point)
            where RuleFindings.FindEvidence(round, point) is null
            select point;

        bool WasAsked(RubricPoint point) =>
            asked.Exists(line => line.Cue!.About == $"{RuleFindings.GetPosition(point)}");
    }

    /// <summary>Asks about the first open point. Returns null if there is none.</summary>
    public static NewMockEvent? AskAboutOpenPoint(Round round, CueKind move) => ListOpenPoints(round)
        .Select(point =>
            new Cue(move, $"{RuleFindings.GetPosition(point)}").Say(Introduce(round, move, point) + point.Ask))
        .FirstOrDefault();

    /// <summary>The point that a question asks about, or null.</summary>
    public static RubricPoint? FindPoint(Round round, Cue? question)
    {
        if (question?.Move is not (CueKind.Point or CueKind.LastPoint))
        {
            return null;
        }

        return round.Script.Points.FirstOrDefault(point => $"{RuleFindings.GetPosition(point)}" == question.About);
    }

    /// <summary>Introduces a question that the candidate may have answered in words that the rules missed.</summary>
    public static string AdmitMissing(Round round) => round.PickLeastUsed(
        "I may have missed this. ", "Tell me if you've covered this. ", "You may have said this already. ");

    private static bool CanDelayStage(Round round, int stage)
    {
        if (!round.Session.IsAlone || stage != round.Stage + 1)
        {
            return false;
        }

        var wasDelayed = round.GetLines(CueKind.LastPoint).Any(line => line.Stage == round.Stage);
        return round.Dive is null && !wasDelayed;
    }

    private static string Introduce(Round round, CueKind move, RubricPoint point)
    {
        var delay = move == CueKind.LastPoint
            ? round.PickLeastUsed("One thing first. ", "One more before you move on. ", "A quick question first. ")
            : "";
        var incorrect = point.Numbers.Select(number => EstimateChecker.FindIncorrect(round, number)).OfType<Estimate>();
        if (incorrect.FirstOrDefault() is { } estimate)
        {
            return $"{delay}I heard {estimate.Text}, but I can't match that to my numbers. ";
        }

        var isStuck = round.Unanswered is [.., var last] && MessagePatterns.IsStuck(last.Stated);
        if (isStuck || round.OwnWords.All(text => text.IsEmpty))
        {
            return delay;
        }

        return delay + AdmitMissing(round);
    }
}
