using Interview.Architecture.Tests;
using Interview.Playback.Answers;
using Interview.Questions;
using Interview.Questions.Kinds.Claim;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.Predict;

namespace Interview.Playback.Tests;

/// <summary>Counts what a learner sees after a wrong answer. Run it with live output to get the table.</summary>
[Trait("Category", "Slow")]
public sealed class PictureCoverageTests
{
    private enum Picture
    {
        /// <summary>At least one wrong answer has a picture of its own.</summary>
        OwnRun,

        /// <summary>One run decides the key, and every wrong answer shows that run.</summary>
        KeyRun,
        Illustration,
        Nothing,
    }

    [Theory]
    [InlineData("concurrency", 79, 16)]
    [InlineData("replication", 32, 47)]
    [InlineData("failures", 41, 18)]
    [InlineData("consensus", 26, 19)]
    public void The_core_subjects_keep_their_pictures(string subject, int minOwnRuns, int maxWithNothing)
    {
        var questions = ShippedContent.Bank.Questions
            .Where(question => ShippedContent.Bank.FindTopic(question.Topic)?.Subject.Slug == subject)
            .ToLookup(Classify);

        var counts = Enum.GetValues<Picture>().Select(picture => $"{picture} {questions[picture].Count()}");
        TestContext.Current.TestOutputHelper!.WriteLine($"{subject}: {string.Join(", ", counts)}");
        Assert.InRange(questions[Picture.OwnRun].Count(), minOwnRuns, int.MaxValue);
        Assert.InRange(questions[Picture.Nothing].Count(), 0, maxWithNothing);
    }

    private static Picture Classify(Question question)
    {
        // An exercise runs the learner's code, and a drill their steps or settings.
        if (question is CodeQuestion or (DrillQuestion and not (PredictQuestion or ClaimQuestion)))
        {
            return Picture.OwnRun;
        }

        if (!AnswerTab.CanRun(question))
        {
            return question.Drawing is null ? Picture.Nothing : Picture.Illustration;
        }

        var tabs = AnswerTab.ListAll(question, []);
        var hasOptionRuns = question.Run is { Options.IsEmpty: false };
        var runsSettings = !hasOptionRuns && tabs.Any(tab => tab.Response is not null);
        if (runsSettings || tabs.Any(tab => !tab.IsCorrect && RunOwner.IsOwnRun(question, tab)))
        {
            return Picture.OwnRun;
        }

        return question.Run!.IsTiedToKey || question is PredictQuestion ? Picture.KeyRun : Picture.Illustration;
    }
}
