using System.Collections.Immutable;
using Interview.Playback.Drawing;
using Interview.Playback.Narrators;
using Interview.Playback.Races;
using Interview.Playback.Stage;
using Interview.Playback.Widgets;
using Interview.Questions;
using Interview.Questions.Checking;
using Interview.Questions.Runs;

namespace Interview.Playback.Answers;

/// <summary>Creates the picture that a question shows before it's answered.</summary>
/// <remarks>Its author vouches that it tells no more than the prompt.</remarks>
public sealed class SituationFactory(QuestionBank bank, Question question)
{
    private NameReplacer Names => field ??= new(question.Run!.Names);

    /// <summary>Returns null if the question has no such picture.</summary>
    public WidgetModel? Create()
    {
        if (question.Run is { SituationSteps.IsEmpty: false } stated)
        {
            return CreateForSteps(stated.SituationSteps);
        }

        if (question.Run?.Situation is { } situation && !KeyProof.IsRefuted(question))
        {
            return CreateForStart(situation);
        }

        return null;
    }

    private static WidgetModel CreateForSteps(ImmutableArray<SituationStep> steps)
    {
        var board = Html.RenderWithNames(RaceSituationWriter.Write(steps), text => text);
        var frame = WidgetFrame.CreateStill(new RaceScene([], []), sentence: "") with { Race = new RaceMarkup(board) };
        return new WidgetModel(frame, pageUrl: "");
    }

    private WidgetModel? CreateForStart(RunSetup situation)
    {
        var scene = DrawStart(situation);
        if (scene is null)
        {
            return null;
        }

        var legend = situation is RaftLogSetup ? RaftLogSceneBuilder.Legend : "";
        var frame = WidgetFrame.CreateStill(scene, sentence: "", rename: Names.Replace);
        return new WidgetModel(frame.WithHeadline(situation.Headline!) with { Hint = legend }, pageUrl: "");
    }

    private StageScene? DrawStart(RunSetup situation)
    {
        if (situation is RaftLogSetup logs)
        {
            return RaftLogSceneBuilder.Build([logs.Play()[0]]);
        }

        var link = ((ScenarioSetup)situation).Link;
        return ScenarioLink.FindProblems(link).IsEmpty ? Narrate(link).DrawStart() : null;
    }

    private Narrator Narrate(string link)
    {
        var (scenario, settings) = ScenarioLink.Read(link);
        var story = bank.Stories.FirstOrDefault(story => story.Slug == scenario.Id);
        var wording = new RunWording(question.Run!.Slots, HidesFix: true);
        return Narrator.Create(story, settings, scenario.Run(settings, SituationRunCache.Seed), wording: wording);
    }
}
