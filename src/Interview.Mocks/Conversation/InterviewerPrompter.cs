using Interview.Mocks.Designs;
using Interview.Mocks.Reports;
using Interview.Mocks.Rounds;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Conversation;

/// <summary>
/// Tells a human interviewer what to say next, in the order the app uses: the time, an open point, then the next
/// question.
/// </summary>
internal static class InterviewerPrompter
{
    private const string AfterAnswerLabel = "When they've answered, ask";

    /// <summary>What's left to say in this stage, in order. The last line moves on, or ends the round.</summary>
    /// <param name="now">The round's elapsed time.</param>
    public static IReadOnlyList<ScriptLine> ListSuggestedLines(Round round, TimeSpan now)
    {
        if (TimeReminders.GetRemainingTime(round, now) <= TimeSpan.Zero)
        {
            return [GetClosingLine(round, "Time's up")];
        }

        var time = TimeReminders.FindDue(round, now) is { } due && Cue.Parse(due.Text) is var (cue, words)
            ? CreateLine(cue, "Keep an eye on the clock, and say", words)
            : null;
        var isOver =
            time?.Cue.Move == CueKind.Time || round.GetLines(CueKind.Time).Any(line => line.Stage == round.Stage);
        IEnumerable<ScriptLine?> lines =
            [
                GetOpeningLine(round),
                time,
                GetMitigationLine(round),
                GetFailedRunLine(round),
                .. isOver ? [] : ListQuestionLines(round),
                .. RoundAgenda.OfferRun(round).Select(offer => Cue.Parse(offer.Text))
                    .Select(offer => CreateLine(offer.Cue, "When they've drawn it, say", offer.Words)),
                GetTransitionLine(round),
            ];
        return [.. lines.OfType<ScriptLine>().Where(line => !line.IsOptional || !round.HasCue(line.Cue))];
    }

    /// <summary>
    /// Ends the round. A matched partner checks off only the points they hear, so other points that were reached count
    /// as missed.
    /// </summary>
    public static NewMockEvent[] Finish(Round round)
    {
        var marks = MockGrades.Of(round.Session.Events);
        return
        [
            .. from point in round.Script.Points
               let place = RuleFindings.GetPosition(point)
               where round.Session.Match is not null && WasAsked(round, point)
                   && marks.GetGrade(MockRole.Interviewer, place) is null
               select new NewMockEvent(MockRole.Interviewer, MockEventKind.Marked, $"{place} {MockGrades.Missed}"),
            new(MockRole.Interviewer, MockEventKind.Ended),
        ];
    }

    private static bool WasAsked(Round round, RubricPoint point)
    {
        if (point.Dive is { } dive)
        {
            return round.GetLines(CueKind.Dive).Any(line => line.Cue!.Number == dive && line.Words.Length > 0);
        }

        if (point.Stage == round.LastStage)
        {
            return round.GetLines(CueKind.Curveball).Any(line => line.Words.Length > 0);
        }

        return point.Stage <= round.Stage;
    }

    private static ScriptLine? CreateLine(Cue cue, string when, string? words) =>
        words is null ? null : new(cue, when, words, [cue.Say(words)]);

    /// <summary>Returns the line that states the task, which the candidate already has in writing.</summary>
    private static ScriptLine? GetOpeningLine(Round round) =>
        new Cue(CueKind.Talk, "task") is var cue && round.Stage == 0 && !round.HasCue(cue)
            ? new(cue, "Give them the task", $"{round.Mock.Opening.Plain} Ask me what you need to know.", [cue.Say()])
            : null;

    private static ScriptLine? GetMitigationLine(
        Round round) => round.Open is { Cue.Move: CueKind.Worry, Words: not "" }
        ? CreateLine(new Cue(CueKind.Remedy), AfterAnswerLabel, "What would you do about it first?")
        : null;

    private static ScriptLine? GetFailedRunLine(Round round) => RecordedRun.HasFailed(round)
        ? CreateLine(new Cue(CueKind.Change), "Their drawing failed its run, so ask", FailedRuns.Question)
        : null;

    private static IEnumerable<ScriptLine?> ListQuestionLines(Round round)
    {
        var marks = MockGrades.Of(round.Session.Events);
        var points = RoundAgenda.ListOpenPoints(round).Where(point => !IsMet(point)).Take(1).Select(point =>
            CreateLine(
                new Cue(CueKind.Point, $"{RuleFindings.GetPosition(point)}"),
                "If they don't bring it up, ask",
                point.Ask));
        var isCovered = round.Script.Points.Where(point => point.Dive == round.Dive).All(IsMet);
        return points.Concat(
            round.Stage == round.DiveStage ? ListDiveLines(round, isCovered)
            : round.Stage == round.LastStage ? ListCurveballLines(round)
            : []);

        bool IsMet(RubricPoint point) => marks.GetGrade(MockRole.Interviewer, RuleFindings.GetPosition(point)) == true;
    }

    private static IEnumerable<ScriptLine?> ListDiveLines(Round round, bool isCovered)
    {
        if (round.Dive is { } current && isCovered && round.Session.Level != InterviewLevel.Mid)
        {
            yield return CreateLine(
                new Cue(CueKind.Harder, current), "They covered it all, so ask", round.Script.Dives[current].Harder);
            var cost = round.Session.Level == InterviewLevel.Staff ? "What does that cost, and who runs it?" : null;
            yield return CreateLine(new Cue(CueKind.Cost, current), AfterAnswerLabel, cost);
        }

        foreach (var dive in DeepDives.ListRemaining(round))
        {
            yield return new(
                new Cue(CueKind.Dive, dive),
                round.Dive is null ? "Ask" : AfterAnswerLabel,
                round.Script.Dives[dive].Ask,
                [RoundAgenda.Ask(round.DiveStage, dive)]);
        }
    }

    private static IEnumerable<ScriptLine?> ListCurveballLines(Round round)
    {
        var prompts = round.Mock.Stages[^1].Prompts;
        var thrown = round.GetLines(CueKind.Curveball).ToList();
        if (thrown is [.., { Words: not "", Cue.Number: var open }])
        {
            var run = new Cue(CueKind.Run, open);
            var ask = "How would you fix it?";
            var shown = new NewMockEvent(
                MockRole.Interviewer, MockEventKind.Answered, $"{new MockPlace(round.LastStage, open)}");
            var picture = prompts[open].Run is null ? "" : ". They'll see the run";
            yield return new(
                run,
                $"When they've answered, tell them what happens{picture}",
                $"{prompts[open].Answer?.Plain} {ask}",
                [shown, run.Say(ask)]);
            yield return CreateLine(
                new Cue(CueKind.Price, open), "If they haven't mentioned the cost, ask", "What does that cost us?");
        }

        foreach (var (number, prompt) in prompts.Index().Where(each => !Curveballs.RepeatsDive(round, each.Index)))
        {
            yield return new(
                new Cue(CueKind.Curveball, number),
                thrown.Count == 0 ? "Ask" : AfterAnswerLabel,
                MockStageText.FormatCurveball(thrown.Count, prompt.Question),
                [RoundAgenda.Ask(round.LastStage, number)]);
        }
    }

    private static ScriptLine GetTransitionLine(Round round)
    {
        if (round.Stage == round.LastStage)
        {
            return GetClosingLine(round, "When they're done, say");
        }

        var next = round.Stage + 1;
        var name = round.Mock.Stages[next].Name;
        var words = MockStageText.FindTask(name) ?? (next == round.LastStage
            ? "Let's see what happens when something goes wrong."
            : "I have a few questions about the details.");
        return new(
            new Cue(CueKind.Stage, next),
            $"Next stage: {name}. When they're ready, say",
            words,
            RoundAgenda.BeginStage(round, next));
    }

    private static ScriptLine GetClosingLine(Round round, string when) =>
        new(new Cue(CueKind.Over), when, "That's our time. Thanks, I enjoyed this.", Finish(round));
}
