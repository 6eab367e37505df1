using Interview.Questions.Kinds.Predict;

namespace Interview.Questions.Tests.Kinds;

/// <summary>Numbers in gaps and predictions are read like those of number questions.</summary>
public sealed class TypedNumberTests
{
    private const string Attempts = "version-check?writers=20&arrival=lockstep&retries=5&resend=re-read";
    private const string Backlog = "backlog?rate=150&capacity=100&burst=60&later=70&bounded=off&shedding=off";
    private const string Health =
        "health-checks?servers=4&rate=800&interval=5&threshold=3&policy=round-robin&retry=off&passive=off";

    [Theory]
    [InlineData("{{2000}} writes", "2,000", 1)]
    [InlineData("{{2,000}} writes", "2k writes", 1)]
    [InlineData("{{8}} servers", "eight", 1)]
    [InlineData("{{120}} ms", "120 ms", 1)]
    [InlineData("{{120}} ms", "0.12 s", 1)]
    [InlineData("{{80}}% of it", "80%", 1)]
    [InlineData("{{80}}% of it", "0.8", 1)]
    [InlineData("{{0.5}} of it", "½", 1)]
    [InlineData("{{10 minutes}} at most", "10 min", 1)]
    [InlineData("{{120}} ms", "120 s", 0)]
    [InlineData("{{8}} servers", "8 or 9", 0)]
    [InlineData("{{2000}} writes", "2", 0)]
    [InlineData("{{2PC}} blocks", "2", 0)]
    public void A_gap_takes_its_number_however_it_is_written(string gap, string typed, double score)
    {
        var question = Samples.Read(PartSamples.File(PartSamples.Cloze, $"It takes {gap}."));

        Assert.Equal(score, question.GradeAnswer(question.Read(typed).Response!).Score);
    }

    [Theory]
    [InlineData(Attempts, "attempts", "105 attempts", 1)]
    [InlineData(Attempts, "attempts", "1.05e2", 1)]
    [InlineData(Attempts, "attempts", "104 attempts", 0)]
    [InlineData(Backlog, "drain", "100 s", 1)]
    [InlineData(Backlog, "drain", "100,000 ms", 1)]
    [InlineData(Backlog, "drain", "100 ms", 0)]
    [InlineData(Health, "failed", "3,000", 1)]
    [InlineData(Health, "failed", "3k requests", 1)]
    public void A_prediction_may_be_written_in_any_way(string scenario, string fact, string typed, double score)
    {
        var question = DrillSamples.Read<PredictQuestion>($"kind: predict\nscenario: {scenario}\nask: {fact}");

        Assert.Equal(score, question.GradeAnswer(question.Read(typed).Response!).Score);
    }
}
