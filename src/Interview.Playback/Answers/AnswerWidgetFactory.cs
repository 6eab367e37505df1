using Interview.Playback.Drawing;
using Interview.Playback.Narrators;
using Interview.Playback.Playground.Programs;
using Interview.Playback.Races;
using Interview.Playback.Stage;
using Interview.Playback.Widgets;
using Interview.Questions;
using Interview.Questions.Checking;
using Interview.Questions.Kinds.Predict;
using Interview.Questions.Runs;
using Interview.Simulation.Races;

namespace Interview.Playback.Answers;

/// <summary>Creates the widget for an answer's run, in the question's words.</summary>
/// <param name="isFinal">Whether the last try is over. Until then, the widget offers no hint of the fix.</param>
internal sealed class AnswerWidgetFactory(QuestionBank bank, Question question, bool isFinal)
{
    /// <summary>Reports the slots that a question fills, but that none of its runs has.</summary>
    public static IEnumerable<Fault> FindUnknownSlots(Question question) =>
        from slot in question.Run?.Slots.Keys ?? []
        let known = question.Run!.Options.Append(question.Run.Original)
            .SelectMany(option => option.Cases.OfType<ScenarioSetup>())
            .SelectMany(setup => ListSlots(setup.Link))
            .ToHashSet(StringComparer.Ordinal)
        where !known.Contains(slot)
        select new Fault(
            QuestionIds.GetFilePath(question.Id),
            question.Run!.Line,
            $"The run has no slot \"{slot}\".",
            known.Count == 0 ? "It needs none." : $"Its slots are: {string.Join(", ", known)}.");

    private static IEnumerable<string> ListSlots(string link) => ScenarioLink.RunOf(link) is { } run
        ? Narrator.Create(story: null, ScenarioLink.Read(link).Settings, run).Slots.Select(slot => slot.Name)
        : [];

    public WidgetModel Create(OptionRun option)
    {
        var result = option.Verdict.Evidence;
        if (result.Setup is not ProgramSetup setup)
        {
            return CreateForScenario(option, ((ScenarioSetup)result.Setup).Link);
        }

        var order = new RaceSelection(result.Race!.Order);
        if (isFinal && setup is { Order: null, Headline: null } && option.Always is null or RunResult.Holds)
        {
            return ProgramWidget.Create(setup.Program, order.ToString())!;
        }

        var race = setup.Order is null ? RaceCache.GetOrExplore(setup.Program)! : new Race(result.Race);
        var view = new RaceView(race, order);
        var frame = WidgetFrame.Create(view) with { Query = "", Race = RaceMarkup.CreateReadOnly(view), Taps = [] };
        if (setup is not { Order: null, Headline: null })
        {
            var noun = race.Program.Labels.Noun;
            var scope = race.Total.IsOne ? "" : $"This is one of the {Prose.FormatCount((double)race.Total, noun)} that ran.";
            frame = frame with { Formula = [new(scope)], Outcome = RaceSummary.ToOutcome(view.Summary.RunOutcome) };
        }

        return new WidgetModel(ApplyVerdict(frame, option), pageUrl: "");
    }

    private WidgetModel CreateForScenario(OptionRun option, string link)
    {
        var (scenario, settings) = ScenarioLink.Read(link);
        var widget = new WidgetDefinition(scenario, bank.Stories.FirstOrDefault(story => story.Slug == scenario.Id));
        var wording = new RunWording(question.Run?.Slots ?? RunWording.Default.Slots, HidesFix: !isFinal);
        var frame = WidgetFrame.CreateReadOnly(widget, settings, scenario.Run(settings, SituationRunCache.Seed), wording);
        return new WidgetModel(ApplyVerdict(frame, option), pageUrl: "");
    }

    /// <summary>Adds the question's headline. A fix is judged by the question's goal, not the scenario's.</summary>
    private WidgetFrame ApplyVerdict(WidgetFrame frame, OptionRun option)
    {
        var headline = option.Verdict.Evidence.FormatHeadline()
            ?? (question is PredictQuestion drill ? $"{drill.Drill.Asked.Label}: {drill.RightAnswer.Plain}." : null);
        var outcome = option.Verdict.IsConfirmed ? Outcome.Holds : Outcome.Breaks;
        return frame with
        {
            Sentence = headline is null ? frame.Sentence : [new(headline)],
            Outcome = option is { Role: OptionRole.Fix, Always: not null } ? outcome : frame.Outcome,
        };
    }
}
