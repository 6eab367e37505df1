using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Interview.Questions;

namespace Interview.Data.Hiring.Sets;

/// <summary>An immutable snapshot of a question set, pinned to the exact version of each question it may ask.</summary>
/// <param name="Items">The questions that it may ask, each once.</param>
public sealed record SetSnapshot(SetDefinition Definition, ImmutableArray<SnapshotItem> Items)
{
    /// <summary>Lists the distinct kinds of questions that the set may ask.</summary>
    public IReadOnlyList<string> ListKinds() =>
        [.. Items.Select(item => item.Kind).OfType<string>().Distinct(StringComparer.Ordinal)];

    /// <summary>Returns what a question is worth: its own points, or else its section's.</summary>
    /// <param name="section">The index of the section that asks it, from 0.</param>
    internal double GetPoints(int section, SnapshotItem item) => item.Points ?? Definition.Sections[section].Points;

    /// <summary>Returns what a fixed question, or each question of a draw, is worth.</summary>
    internal double GetPoints(SetSection section, SetPart part)
    {
        if (part is not FixedPart fixedPart)
        {
            return part.Points ?? section.Points;
        }

        return Items.FirstOrDefault(item => item.Question == fixedPart.Question)?.Points ?? section.Points;
    }

    /// <summary>Lists the fixed questions and draws of all sections, in order.</summary>
    internal List<SnapshotRow> ListRows() =>
    [
        .. Definition.Sections
            .SelectMany(section => section.Parts, (section, part) => (Part: part, Points: GetPoints(section, part)))
            .Select((row, index) => new SnapshotRow(index, row.Part, row.Points)),
    ];

    internal static SetSnapshot Deserialize(string json) => JsonSerializer.Deserialize<SetSnapshot>(json)!;

    internal string Serialize() => JsonSerializer.Serialize(this);
}

/// <summary>A question of a set's snapshot.</summary>
/// <param name="Question">The question's id.</param>
/// <param name="ContentHash">The hash that identifies the question's version.</param>
/// <param name="Topic">The slug of its topic.</param>
/// <param name="Level">Its level, from 1 to 5.</param>
/// <param name="IsPublic">
/// Whether draws treat its answer as public. Sets published by earlier releases have false for questions with variants.
/// </param>
/// <param name="Kind">The question's kind, or null in sets that predate draws by kind.</param>
public sealed record SnapshotItem(
    string Question, string ContentHash, string Topic, int Level, bool IsPublic, string? Kind = null)
{
    /// <summary>
    /// A fixed question's points, if its row or its text has any. A drawn question gets those of its draw.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? Points { get; init; }

    /// <summary>The team's own topic, if it has one and a draw may depend on it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? TeamTopic { get; init; }

    /// <summary>The index of the row that it was picked for. It isn't stored.</summary>
    internal int Row { get; init; }

    /// <summary>Determines whether anyone can look up a question's answer on this site, for every variant.</summary>
    public static bool IsAnswerPublic(Question question) => question.GetVisibility() == QuestionVisibility.Public;

    internal static SnapshotItem Create(Question question) =>
        new(question.Id, question.ContentHash, question.Topic, question.Level, IsAnswerPublic(question), question.Kind)
        {
            TeamTopic = question.TeamTopic,
        };
}

/// <summary>A fixed question or a draw, with its index in the whole set and its points per question.</summary>
internal sealed record SnapshotRow(int Index, SetPart Part, double Points);
