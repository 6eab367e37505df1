using Interview.Mocks.Designs;
using Interview.Mocks.Reports;
using Interview.Mocks.Sessions;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Conversation;

/// <summary>Tells a human interviewer what to say next: the time, an open point, then the next question.</summary>
public static class InterviewerPrompter
{
    private const string AfterAnswerLabel = "When they've answered, ask";

    private const string RunOffer = "To see your drawing under load, press “Run my design” on the whiteboard, now or "
        + "later. It earns and costs no points.";

    /// <summary>What's left to say in this stage, in order. The last line moves on, or ends the session.</summary>
    /// <param name="now">The session's elapsed time.</param>
    public static IReadOnlyList<ScriptLine> ListSuggestedLines(MockState state, TimeSpan now)
    {
        if (TimeReminders.GetRemainingTime(state, now) <= TimeSpan.Zero)
        {
            return [GetClosingLine(state, "Time's up")];
        }

        var time = GetTimeLine(state, now);
        var isStageOver =
            time?.Cue.Move == CueKind.Time || state.GetLines(CueKind.Time).Any(line => line.Stage == state.Stage);
        List<ScriptLine?> lines = [GetOpeningLine(state), time, GetMitigationLine(state), GetFailedRunLine(state)];
        if (!isStageOver)
        {
            lines.AddRange(ListQuestionLines(state));
        }

        if (state.CanRunDesign && state.Stage == state.DesignStage && !state.GetLines(CueKind.DesignRun).Any())
        {
            lines.Add(CreateLine(new Cue(CueKind.RunOffer), "When they've drawn it, say", RunOffer));
        }

        lines.Add(GetTransitionLine(state));
        return [.. lines.OfType<ScriptLine>().Where(line => !line.IsOptional || !state.HasCue(line.Cue))];
    }

    /// <summary>
    /// Ends the session. A matched partner checks off only the points they hear, so other points that were reached
    /// count
    /// as missed.
    /// </summary>
    public static MockEvent[] Finish(MockState state)
    {
        var grades = MockGrades.Of(state.Session.Events);
        var missedGrades =
            from point in state.Script.Points
            let place = MockPlace.Of(point)
            where state.Session.Match is not null && WasAsked(state, point)
            where grades.GetGrade(MockRole.Interviewer, place) is null
            select new PointGraded(MockRole.Interviewer, place, IsMet: false);
        return [.. missedGrades, new MockEnded(MockRole.Interviewer)];
    }

    private static bool WasAsked(MockState state, RubricPoint point)
    {
        if (point.Dive is { } dive)
        {
            return WasDiveAsked(state, dive);
        }

        if (point.Stage == state.LastStage)
        {
            return state.GetLines(CueKind.Curveball).Any(line => line.Words.Length > 0);
        }

        return point.Stage <= state.Stage;
    }

    private static bool WasDiveAsked(MockState state, int dive) =>
        state.GetLines(CueKind.Dive).Any(line => line.Cue!.Number == dive && line.Words.Length > 0);

    /// <summary>Whether the candidate has already discussed a drill's failure in a deep dive.</summary>
    private static bool RepeatsDive(MockState state, int drill) =>
        state.Script.Drills[drill].Dive is { } dive && WasDiveAsked(state, dive);

    private static ScriptLine? CreateLine(Cue cue, string when, string? words) =>
        words is null ? null : new(cue, when, words, [new RemarkMade(cue, words)]);

    private static ScriptLine? GetTimeLine(MockState state, TimeSpan now)
    {
        var reminder = TimeReminders.FindDue(state, now);
        if (reminder is null)
        {
            return null;
        }

        return CreateLine(reminder.Cue, "Keep an eye on the clock, and say", reminder.Words);
    }

    /// <summary>Returns the line that states the task, which the candidate already has in writing.</summary>
    private static ScriptLine? GetOpeningLine(MockState state)
    {
        var cue = new Cue(CueKind.Talk, "task");
        if (state.Stage != MockState.ClarifyStage || state.HasCue(cue))
        {
            return null;
        }

        var words = $"{state.Mock.Opening.Plain} Ask me what you need to know.";
        return new(cue, "Give them the task", words, [new RemarkMade(cue)]);
    }

    private static ScriptLine? GetMitigationLine(MockState state)
    {
        if (state.Open is not { Cue.Move: CueKind.Worry, Words: not "" })
        {
            return null;
        }

        return CreateLine(new Cue(CueKind.Remedy), AfterAnswerLabel, "What would you do about it first?");
    }

    private static ScriptLine? GetFailedRunLine(MockState state)
    {
        if (!RecordedRun.HasFailed(state))
        {
            return null;
        }

        return CreateLine(new Cue(CueKind.Change), "Their drawing failed its run, so ask", "What do you change?");
    }

    private static IEnumerable<ScriptLine?> ListQuestionLines(MockState state)
    {
        var grades = MockGrades.Of(state.Session.Events);
        var firstUnmet = MockAgenda.ListOpenPoints(state).Where(point => !IsMet(point)).Take(1);
        var points = firstUnmet.Select(point => CreateLine(
            new Cue(CueKind.Point, $"{MockPlace.Of(point)}"), "If they don't bring it up, ask", point.Ask));
        if (state.Stage == state.DiveStage)
        {
            var isCovered = state.Script.Points.Where(point => point.Dive == state.Dive).All(IsMet);
            return points.Concat(ListDiveLines(state, isCovered));
        }

        if (state.Stage == state.LastStage)
        {
            return points.Concat(ListDrillLines(state));
        }

        return points;

        bool IsMet(RubricPoint point) => grades.GetGrade(MockRole.Interviewer, MockPlace.Of(point)) == true;
    }

    private static IEnumerable<ScriptLine?> ListDiveLines(MockState state, bool isCovered)
    {
        if (state.Dive is { } current && isCovered && state.Session.Level != InterviewLevel.Mid)
        {
            yield return CreateLine(
                new Cue(CueKind.Harder, current), "They covered it all, so ask", state.Script.Dives[current].Harder);
            if (state.Session.Level == InterviewLevel.Staff)
            {
                yield return CreateLine(
                    new Cue(CueKind.Cost, current), AfterAnswerLabel, "What does that cost, and who runs it?");
            }
        }

        foreach (var dive in MockAgenda.ListDives(state).Where(dive => !state.HasCue(new Cue(CueKind.Dive, dive))))
        {
            yield return new(
                new Cue(CueKind.Dive, dive),
                state.Dive is null ? "Ask" : AfterAnswerLabel,
                state.Script.Dives[dive].Ask,
                [MockAgenda.Ask(state.DiveStage, dive)]);
        }
    }

    private static IEnumerable<ScriptLine?> ListDrillLines(MockState state)
    {
        var prompts = state.Mock.Stages[^1].Prompts;
        var thrown = state.GetLines(CueKind.Curveball).ToList();
        if (thrown.LastOrDefault() is { Words: not "", Cue.Number: var open })
        {
            var run = new Cue(CueKind.Run, open);
            var ask = "How would you fix it?";
            var shown = new PromptAnswered(new MockPlace(state.LastStage, open));
            var picture = prompts[open].Run is null ? "" : ". They'll see the run";
            yield return new(
                run,
                $"When they've answered, tell them what happens{picture}",
                $"{prompts[open].Answer?.Plain} {ask}",
                [shown, new RemarkMade(run, ask)]);
            yield return CreateLine(
                new Cue(CueKind.Price, open), "If they haven't mentioned the cost, ask", "What does that cost us?");
        }

        foreach (var (number, prompt) in prompts.Index().Where(entry => !RepeatsDive(state, entry.Index)))
        {
            yield return new(
                new Cue(CueKind.Curveball, number),
                thrown.Count == 0 ? "Ask" : AfterAnswerLabel,
                MockStageText.FormatDrill(thrown.Count, prompt.Question),
                [MockAgenda.Ask(state.LastStage, number)]);
        }
    }

    private static ScriptLine GetTransitionLine(MockState state)
    {
        if (state.Stage == state.LastStage)
        {
            return GetClosingLine(state, "When they're done, say");
        }

        var next = state.Stage + 1;
        var stage = state.Mock.Stages[next];
        var defaultWords = next == state.LastStage
            ? "Let's see what happens when something goes wrong."
            : "I have a few questions about the details.";
        var words = MockStageText.FindTask(stage.Name) ?? defaultWords;
        return new(
            new Cue(CueKind.Stage, next),
            $"Next step: {stage.Title}. When they're ready, say",
            words,
            MockAgenda.BeginStage(next));
    }

    private static ScriptLine GetClosingLine(MockState state, string when) =>
        new(new Cue(CueKind.Over), when, "That's our time. Thanks, I enjoyed this.", Finish(state));
}
