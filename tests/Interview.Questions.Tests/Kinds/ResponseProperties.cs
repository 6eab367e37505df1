using FsCheck;
using FsCheck.Fluent;

namespace Interview.Questions.Tests.Kinds;

public sealed class ResponseProperties
{
    private static readonly Question[] Questions =
    [
        Samples.Read(Samples.SingleChoice),
        Samples.Read(Samples.MultipleChoice),
        Samples.Read(Samples.TrueFalse),
        Samples.Read(Samples.Numeric),
        Samples.Read(PartSamples.File(PartSamples.Order, PartSamples.Steps)),
        Samples.Read(PartSamples.File(PartSamples.Match, PartSamples.Table)),
        Samples.Read(PartSamples.File(PartSamples.Cloze, PartSamples.Gaps)),
        Samples.Read(PartSamples.File(PartSamples.Open, PartSamples.Rubric)),
        Samples.Read(DrillSamples.File(DrillSamples.Predict)),
        Samples.Read(DrillSamples.File(DrillSamples.Schedule)),
        Samples.Read(DrillSamples.File(DrillSamples.Settable)),
        Samples.Read(DrillSamples.File(DrillSamples.Claim)),
        Samples.Read(DrillSamples.File(DrillSamples.Fix)),
        Samples.Read(DrillSamples.File(DrillSamples.History, DrillSamples.Block)),
    ];

    // Arbitrary strings, plus strings that resemble answers and often parse.
    private static readonly Gen<string> Submissions = Gen.OneOf(
        ArbMap.Default.GeneratorFor<string>().Select(text => text ?? ""),
        Gen.Elements("0", "1", "2", "3", ",", ".", "-", " ", "s", "%", "e", "true", "9.778", "\0", "−", "|", "\n")
            .ArrayOf()
            .Select(string.Concat),
        Gen.Elements("A", "B", "Z", "-", "_").ArrayOf().Select(steps => $"1.lost-update.2.1..{string.Concat(steps)}"),
        Gen.Choose(0, 99).Select(pause => DrillSamples.Lease(pause)),
        Gen.Elements("holds", "linearizable", "sequential", "0,2", "6"));

    [Fact]
    [Trait("Category", "Sampled")]
    public void Anything_can_be_submitted_and_what_is_read_scores_from_0_to_1() =>
        Prop.ForAll(Submissions.ToArbitrary(), submitted => Questions.All(question => IsSound(question, submitted)))
            .Check(Config.QuickThrowOnFailure.WithReplay(2026, 1).WithMaxTest(Sweep.Count(2_000)));

    private static bool IsSound(Question question, string submitted)
    {
        var reading = question.Read(submitted);
        if (reading.Response is not { } response)
        {
            return reading.Problem is { Length: > 0 };
        }

        return reading.Problem is null
            && question.Read(response).Response == response
            && question.GradeAnswer(response).Score is >= 0 and <= 1
            && question.Describe(response).Plain.Length > 0;
    }
}
