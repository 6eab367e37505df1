using Interview.Mocks.Designs;
using Interview.Mocks.Reports;
using Interview.Mocks.Rounds;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Conversation;

/// <summary>Tells a human interviewer what to say next: the time, an open point, then the next question.</summary>
public static class InterviewerPrompter
{
    private const string AfterAnswerLabel = "When they've answered, ask";

    private const string RunOffer = "To see your drawing under load, press “Run my design” on the whiteboard, now or "
        + "later. It earns and costs no points.";

    /// <summary>What's left to say in this stage, in order. The last line moves on, or ends the round.</summary>
    /// <param name="now">The round's elapsed time.</param>
    public static IReadOnlyList<ScriptLine> ListSuggestedLines(Round round, TimeSpan now)
    {
        if (TimeReminders.GetRemainingTime(round, now) <= TimeSpan.Zero)
        {
            return [GetClosingLine(round, "Time's up")];
        }

        var time = GetTimeLine(round, now);
        var isStageOver =
            time?.Cue.Move == CueKind.Time || round.GetLines(CueKind.Time).Any(line => line.Stage == round.Stage);
        List<ScriptLine?> lines = [GetOpeningLine(round), time, GetMitigationLine(round), GetFailedRunLine(round)];
        if (!isStageOver)
        {
            lines.AddRange(ListQuestionLines(round));
        }

        if (round.CanRunDesign && round.Stage == round.DesignStage && !round.GetLines(CueKind.DesignRun).Any())
        {
            lines.Add(CreateLine(new Cue(CueKind.RunOffer), "When they've drawn it, say", RunOffer));
        }

        lines.Add(GetTransitionLine(round));
        return [.. lines.OfType<ScriptLine>().Where(line => !line.IsOptional || !round.HasCue(line.Cue))];
    }

    /// <summary>
    /// Ends the round. A matched partner checks off only the points they hear, so other points that were reached count
    /// as missed.
    /// </summary>
    public static NewMockEvent[] Finish(Round round)
    {
        var marks = MockGrades.Of(round.Session.Events);
        var missedMarks =
            from point in round.Script.Points
            let place = MockPlace.Of(point)
            where round.Session.Match is not null && WasAsked(round, point)
            where marks.GetGrade(MockRole.Interviewer, place) is null
            select new NewMockEvent(MockRole.Interviewer, MockEventKind.Marked, $"{place} {MockGrades.Missed}");
        return [.. missedMarks, new(MockRole.Interviewer, MockEventKind.Ended)];
    }

    private static bool WasAsked(Round round, RubricPoint point)
    {
        if (point.Dive is { } dive)
        {
            return WasDiveAsked(round, dive);
        }

        if (point.Stage == round.LastStage)
        {
            return round.GetLines(CueKind.Curveball).Any(line => line.Words.Length > 0);
        }

        return point.Stage <= round.Stage;
    }

    private static bool WasDiveAsked(Round round, int dive) =>
        round.GetLines(CueKind.Dive).Any(line => line.Cue!.Number == dive && line.Words.Length > 0);

    /// <summary>Whether the candidate has already discussed a drill's failure in a deep dive.</summary>
    private static bool RepeatsDive(Round round, int drill) =>
        round.Script.Drills[drill].Dive is { } dive && WasDiveAsked(round, dive);

    private static ScriptLine? CreateLine(Cue cue, string when, string? words) =>
        words is null ? null : new(cue, when, words, [cue.Say(words)]);

    private static ScriptLine? GetTimeLine(Round round, TimeSpan now)
    {
        var reminder = TimeReminders.FindDue(round, now);
        if (reminder is null)
        {
            return null;
        }

        var (cue, words) = Cue.Parse(reminder.Text);
        return CreateLine(cue, "Keep an eye on the clock, and say", words);
    }

    /// <summary>Returns the line that states the task, which the candidate already has in writing.</summary>
    private static ScriptLine? GetOpeningLine(Round round)
    {
        var cue = new Cue(CueKind.Talk, "task");
        if (round.Stage != Round.ClarifyStage || round.HasCue(cue))
        {
            return null;
        }

        return new(cue, "Give them the task", $"{round.Mock.Opening.Plain} Ask me what you need to know.", [cue.Say()]);
    }

    private static ScriptLine? GetMitigationLine(Round round)
    {
        if (round.Open is not { Cue.Move: CueKind.Worry, Words: not "" })
        {
            return null;
        }

        return CreateLine(new Cue(CueKind.Remedy), AfterAnswerLabel, "What would you do about it first?");
    }

    private static ScriptLine? GetFailedRunLine(Round round)
    {
        if (!RecordedRun.HasFailed(round))
        {
            return null;
        }

        return CreateLine(new Cue(CueKind.Change), "Their drawing failed its run, so ask", "What do you change?");
    }

    private static IEnumerable<ScriptLine?> ListQuestionLines(Round round)
    {
        var marks = MockGrades.Of(round.Session.Events);
        var firstUnmet = RoundAgenda.ListOpenPoints(round).Where(point => !IsMet(point)).Take(1);
        var points = firstUnmet.Select(point => CreateLine(
            new Cue(CueKind.Point, $"{MockPlace.Of(point)}"), "If they don't bring it up, ask", point.Ask));
        if (round.Stage == round.DiveStage)
        {
            var isCovered = round.Script.Points.Where(point => point.Dive == round.Dive).All(IsMet);
            return points.Concat(ListDiveLines(round, isCovered));
        }

        if (round.Stage == round.LastStage)
        {
            return points.Concat(ListDrillLines(round));
        }

        return points;

        bool IsMet(RubricPoint point) => marks.GetGrade(MockRole.Interviewer, MockPlace.Of(point)) == true;
    }

    private static IEnumerable<ScriptLine?> ListDiveLines(Round round, bool isCovered)
    {
        if (round.Dive is { } current && isCovered && round.Session.Level != InterviewLevel.Mid)
        {
            yield return CreateLine(
                new Cue(CueKind.Harder, current), "They covered it all, so ask", round.Script.Dives[current].Harder);
            if (round.Session.Level == InterviewLevel.Staff)
            {
                yield return CreateLine(
                    new Cue(CueKind.Cost, current), AfterAnswerLabel, "What does that cost, and who runs it?");
            }
        }

        foreach (var dive in RoundAgenda.ListDives(round).Where(dive => !round.HasCue(new Cue(CueKind.Dive, dive))))
        {
            yield return new(
                new Cue(CueKind.Dive, dive),
                round.Dive is null ? "Ask" : AfterAnswerLabel,
                round.Script.Dives[dive].Ask,
                [RoundAgenda.Ask(round.DiveStage, dive)]);
        }
    }

    private static IEnumerable<ScriptLine?> ListDrillLines(Round round)
    {
        var prompts = round.Mock.Stages[^1].Prompts;
        var thrown = round.GetLines(CueKind.Curveball).ToList();
        if (thrown.LastOrDefault() is { Words: not "", Cue.Number: var open })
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

        foreach (var (number, prompt) in prompts.Index().Where(entry => !RepeatsDive(round, entry.Index)))
        {
            yield return new(
                new Cue(CueKind.Curveball, number),
                thrown.Count == 0 ? "Ask" : AfterAnswerLabel,
                MockStageText.FormatDrill(thrown.Count, prompt.Question),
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
        var stage = round.Mock.Stages[next];
        var defaultWords = next == round.LastStage
            ? "Let's see what happens when something goes wrong."
            : "I have a few questions about the details.";
        var words = MockStageText.FindTask(stage.Name) ?? defaultWords;
        return new(
            new Cue(CueKind.Stage, next),
            $"Next step: {stage.Title}. When they're ready, say",
            words,
            RoundAgenda.BeginStage(next));
    }

    private static ScriptLine GetClosingLine(Round round, string when) =>
        new(new Cue(CueKind.Over), when, "That's our time. Thanks, I enjoyed this.", Finish(round));
}
