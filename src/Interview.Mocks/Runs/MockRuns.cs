using System.Globalization;
using Interview.Mocks.Conversation;
using Interview.Mocks.Rounds;
using Interview.Playback.Stage;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Questions.Scripts;
using Interview.Simulation.Scenarios;

namespace Interview.Mocks.Runs;

/// <summary>Runs the systems of a mock interview, and judges how candidates repair them.</summary>
internal sealed class MockRuns(QuestionBank bank, SituationRunCache runs)
{
    /// <summary>The run for a URL such as <c>hot-key?k=10</c>, or null if there's no such scenario.</summary>
    /// <param name="address">The scenario and its settings.</param>
    /// <param name="words">The words to tell it in; null for its own.</param>
    public JudgedRun? Find(string address, Retelling? words = null)
    {
        if (RunUrlParser.Parse(address) is not (var scenario, var settings))
        {
            return null;
        }

        var story = bank.Stories.FirstOrDefault(story => story.Slug == scenario.Id);
        var run = runs.GetRun(scenario, settings);
        var stage = StagedRun.Of(scenario, story, settings, run) with { Guess = null };
        var end = stage.Situation.Moments.First(moment => moment.IsKept is not null);
        var verdict = run.Verdicts.FirstOrDefault(verdict => verdict.Invariant.Name == story?.Invariant);
        words ??= Retelling.None;
        return new JudgedRun(
            stage.WithRewrittenText(words.Of), end.IsKept == true, words.Of(verdict?.Reason ?? end.Happens));
    }

    /// <summary>The terms of a mock's own system, for the runs of one of its curveballs.</summary>
    public Retelling GetVocabulary(MockInterview? mock, int? curveball) => mock is null || curveball is null
        ? Retelling.None
        : bank.Scripts.Of(mock).Curveballs.ElementAtOrDefault(curveball.Value)?.Words ?? Retelling.None;

    /// <summary>The labels for a fix's settings, in the mock's own terms.</summary>
    public SettingWords GetSettingLabels(MockInterview mock, CurveballFixAttempt repair)
    {
        var (own, words) = (bank.WordsOf(repair.Scenario), GetVocabulary(mock, repair.Place.Number));
        var names = repair.Choices.Select(choice => (choice.Name, words.Of(own.NameOf(choice))));
        var values = from choice in repair.Choices.OfType<OneOf>()
                     from value in choice.Values
                     select ($"{choice.Name}={value}", words.Of(own.ValueOf(choice, value)));
        return new SettingWords(names.Concat(values).ToDictionary(StringComparer.Ordinal));
    }

    /// <summary>The settings in which a fix's run differs from its curveball's, in those words.</summary>
    public string DescribeFix(MockInterview mock, int curveball, string run)
    {
        var (scenario, settings) = RunUrlParser.Parse(run)!.Value;
        var broken = RunUrlParser.Parse(mock.Stages[^1].Prompts[curveball].Run!)!.Value.Settings;
        var changes = from parameter in scenario.Parameters
                      let value = settings.Text(parameter.Name)
                      where value != broken.Text(parameter.Name)
                      let unit = (parameter as WholeNumber)?.Unit ?? (parameter as DecimalNumber)?.Unit
                      let label = bank.WordsOf(scenario).Describe(parameter, value)
                      select unit is null || label.Contains(unit, StringComparison.OrdinalIgnoreCase)
                          ? label
                          : $"{label} {unit}";
        return string.Join(". ", changes.Select(GetVocabulary(mock, curveball).Of));
    }

    /// <summary>The run of the fix that the interviewer tried in a line, or null if it tried none.</summary>
    public (int Curveball, string Run)? FindFixRun(MockInterview mock, Cue cue) =>
        cue is { Move: CueKind.Holds, Subjects: [_, var fix] }
        && int.TryParse(fix, CultureInfo.InvariantCulture, out var index)
        && bank.Scripts.Of(mock).Curveballs.ElementAtOrDefault(cue.Number)?.LegacyFixes
            .ElementAtOrDefault(index)?.Run is { } run
            ? (cue.Number, run)
            : null;

    /// <summary>The fix that the candidate can work on now, as they left it, or null if nothing is broken.</summary>
    public CurveballFixAttempt? FindPendingFix(MockInterview mock, MockSession session)
    {
        var shown = session.Events.Where(mockEvent => mockEvent.Kind == MockEventKind.Answered)
            .Select(mockEvent => MockPlace.Read(mockEvent.Text)!)
            .LastOrDefault(place => mock.FindPrompt(place) is { Run: not null });
        return shown is not null && IsFixed(mock, session, shown) == false
            ? CurveballFixAttempt.ListAttempts(mock, session, shown).LastOrDefault()
                ?? CurveballFixAttempt.Of(mock, shown)
            : null;
    }

    /// <summary>Whether the candidate fixed what a curveball broke, or null if there was nothing to fix.</summary>
    public bool? IsFixed(MockInterview mock, MockSession session, MockPlace place) =>
        session.Has(MockEventKind.Answered, place)
            && CurveballFixAttempt.Of(mock, place) is { } broken
            && !SatisfiesInvariant(broken)
            ? CurveballFixAttempt.ListAttempts(mock, session, place).Any(SatisfiesInvariant)
                || session.Events.Any(mockEvent =>
                    mockEvent.Kind == MockEventKind.Remarked
                        && FindFixRun(mock, Cue.Parse(mockEvent.Text).Cue)?.Curveball == place.Number)
            : null;

    private bool SatisfiesInvariant(CurveballFixAttempt repair) => Find(repair.Run)?.IsKept == true;
}
