using System.Collections.Immutable;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Interview.Mocks.Conversation;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Prompts;

/// <summary>
/// Serializes a mock as JSON for a model. Facts keep their IDs; points, flags, and dives are numbered <c>p1</c>,
/// <c>f1</c>, and <c>d1</c> in script order.
/// </summary>
internal static class MockBrief
{
    /// <summary>The JSON options for prompts. Escaping is relaxed, because the output never goes into HTML.</summary>
    public static JsonSerializerOptions Json { get; } = new(JsonSerializerDefaults.Web)
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    /// <summary>
    /// Serializes a round's mock. The result is constant for the round, so that servers can cache it.
    /// </summary>
    public static string Serialize(Round round) => JsonSerializer.Serialize(
        new
        {
            Task = round.Mock.Opening.Plain,
            Facts = round.Script.Intents.Where(intent => intent.Id is not ("several" or "repeat"))
                .Select(intent => new { intent.Id, About = intent.Means, intent.Says }),
            Numbers = round.Script.Numbers.Select(number => new { number.Of, number.From, number.To, number.Unit }),
            Points = round.Script.Points.Select((point, index) => new
            {
                Id = FormatId('p', index),
                Stage = round.Mock.Stages[point.Stage].Name,
                Dive = point.Dive is { } dive ? FormatId('d', dive) : null,
                Point = point.Text,
                point.Ask,
            }),
            Flags = round.Script.Flags.Select(
                (flag, index) => new { Id = FormatId('f', index), Flag = flag.Text, flag.Ask }),
            Dives = round.Script.Dives.Select((dive, index) => new
            {
                Id = FormatId('d', index),
                dive.Ask,
                dive.Easier,
                dive.Harder,
                Answers = round.Mock.Stages[round.DiveStage].Prompts[index].Levels
                    .ToDictionary(level => level.Level, level => level.Answer.Plain, StringComparer.Ordinal),
            }),
        },
        Json);

    /// <summary>The ID of a point, flag, or dive, based on its index in the script.</summary>
    public static string FormatId(char kind, int place) => $"{kind}{place + 1}";

    /// <summary>The script index for an ID of the given kind, or null if there is none.</summary>
    public static int? FindIndex(char kind, string id, int count)
    {
        for (var index = 0; index < count; index++)
        {
            if (FormatId(kind, index) == id)
            {
                return index;
            }
        }

        return null;
    }

    public static bool HasId(MockScript script, string id) =>
        script.Find(id) is not null || FindCue(script, id) is not null
            || FindIndex('d', id, script.Dives.Length) is not null;

    /// <summary>The facts among the given IDs.</summary>
    public static ImmutableArray<Intent> ListFacts(MockScript script, IEnumerable<string> ids) =>
        [.. ids.Distinct(StringComparer.Ordinal).Select(script.Find).OfType<Intent>()];

    /// <summary>The question about a point or a flag; null for any other id.</summary>
    public static Cue? FindCue(MockScript script, string id)
    {
        if (FindIndex('p', id, script.Points.Length) is { } point)
        {
            return new Cue(CueKind.Point, $"{RuleFindings.GetPosition(script.Points[point])}");
        }

        return FindIndex('f', id, script.Flags.Length) is { } flag ? new Cue(CueKind.Flag, flag) : null;
    }

    /// <summary>The ID of a question's subject, if it has one.</summary>
    public static IEnumerable<string> ListIds(MockScript script, Cue cue) => cue.Move switch
    {
        CueKind.Point or CueKind.LastPoint => script.Points.Index()
            .Where(point => $"{RuleFindings.GetPosition(point.Item)}" == cue.About)
            .Select(point => FormatId('p', point.Index)),
        CueKind.Flag => [FormatId('f', cue.Number)],
        CueKind.Dive or CueKind.Easier or CueKind.Harder or CueKind.Cost => [FormatId('d', cue.Number)],
        _ => [],
    };
}
