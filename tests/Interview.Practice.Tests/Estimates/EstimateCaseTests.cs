using System.Text.Json;
using Interview.Practice.Coaching;
using Interview.Practice.Estimates;
using Interview.Practice.Tests.Coaching;

namespace Interview.Practice.Tests.Estimates;

/// <summary>The expected values in cases.json come from a separate implementation of the rule, in Python.</summary>
public sealed class EstimateCaseTests
{
    private static readonly JsonElement Root =
        JsonSerializer.Deserialize<JsonElement>(File.ReadAllText(SavedSyllabus.Beside("cases.json")));

    public static TheoryData<string> Names => [.. Cases.Select(entry => entry.GetProperty("name").GetString()!)];

    private static IEnumerable<JsonElement> Cases => Root.GetProperty("cases").EnumerateArray();

    [Theory, MemberData(nameof(Names))]
    public void The_estimates_agree_with_the_reference(string name)
    {
        var given = Cases.Single(entry => entry.GetProperty("name").GetString() == name);
        var expected = given.GetProperty("expected");
        var tolerance = Root.GetProperty("tolerance").GetDouble();
        var round = given.GetProperty("round").Deserialize<List<string>>()!;

        var estimates = Replay(given.GetProperty("log"));

        Assert.Equal(expected.GetProperty("level").GetDouble(), estimates.Level, tolerance);
        Assert.All(expected.GetProperty("chance").EnumerateObject(), topic =>
            Assert.Equal(topic.Value.GetDouble(), estimates.GetChance(topic.Name), tolerance));
        Assert.All(expected.GetProperty("word").EnumerateObject(), topic =>
            Assert.Equal(topic.Value.GetString(), $"{estimates.GetStanding(topic.Name)}", ignoreCase: true));
        Assert.Equal(ReadRange(expected.GetProperty("forecast")), ExamForecast.Predict(estimates, round));
    }

    private static (int From, int To)? ReadRange(JsonElement range) =>
        range.ValueKind == JsonValueKind.Null ? null : (range[0].GetInt32(), range[1].GetInt32());

    private static TopicEstimates Replay(JsonElement log)
    {
        var estimates = new TopicEstimates();
        foreach (var answer in log.EnumerateArray())
        {
            var familiarity = answer[4].GetString() switch
            {
                "never" => Familiarity.New,
                "earlier" => Familiarity.SeenEarlier,
                _ => Familiarity.SeenToday,
            };
            var day = DateOnly.FromDayNumber(answer[0].GetInt32());
            estimates.Record(day, answer[1].GetString()!, answer[2].GetBoolean(), answer[3].GetDouble(), familiarity);
        }

        return estimates;
    }
}
