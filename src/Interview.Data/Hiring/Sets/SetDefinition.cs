using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Interview.Questions;

namespace Interview.Data.Hiring.Sets;

/// <summary>The structure of a question set: its sections and groups of mutually exclusive questions.</summary>
/// <param name="Sections">Its sections, in order.</param>
/// <param name="Apart">Groups of question IDs. No candidate gets two questions from the same group.</param>
public sealed record SetDefinition(
    ImmutableArray<SetSection> Sections, ImmutableArray<ImmutableArray<string>> Apart)
{
    /// <summary>A set that asks nothing yet.</summary>
    internal static SetDefinition Empty { get; } = new([], []);

    /// <summary>The time limit, in minutes.</summary>
    [JsonIgnore]
    public int Minutes => Sections.Sum(section => section.Minutes);

    /// <summary>The number of questions per candidate.</summary>
    [JsonIgnore]
    public int Questions =>
        Sections.SelectMany(section => section.Parts).Sum(part => part is DrawnPart draw ? draw.Count : 1);

    /// <summary>Determines whether the set may ask a question, as a fixed question or through a draw.</summary>
    public bool MayAsk(Question question) => Sections.SelectMany(section => section.Parts).Any(part => part switch
    {
        FixedPart { Question: var id } => id == question.Id,
        DrawnPart draw => draw.Matches(question),
    });

    /// <summary>Determines whether a question is fixed in the set, so that every candidate gets it.</summary>
    public bool HasFixedQuestion(Question question) =>
        Sections.SelectMany(section => section.Parts).OfType<FixedPart>().Any(part => part.Question == question.Id);

    /// <summary>Returns a copy with one fixed question replaced by another.</summary>
    public SetDefinition ReplaceQuestion(string question, string successor) => this with
    {
        Sections =
        [
            .. Sections.Select(section => section with
            {
                Parts =
                [
                    .. section.Parts.Select(part => part.IsQuestion(question)
                        ? new FixedPart(successor) { Points = part.Points, Minutes = part.Minutes }
                        : part),
                ],
            }),
        ],
    };

    /// <summary>Returns the ID shared by a question and all questions that are never asked with it.</summary>
    internal string GetExclusionGroup(string question)
    {
        var group = Apart.FirstOrDefault(ids => ids.Contains(question, StringComparer.Ordinal));
        return group.IsDefaultOrEmpty ? question : group[0];
    }
}

/// <summary>A section of a question set.</summary>
/// <param name="Points">What each of its questions is worth, unless the part or its question has points.</param>
/// <param name="Minutes">The time that the section adds to the total, which candidates can spend freely.</param>
/// <param name="IsShuffled">Whether the question order is randomized for each candidate.</param>
/// <param name="Parts">The section's fixed questions and random draws.</param>
public sealed record SetSection(
    string Title, double Points, int Minutes, bool IsShuffled, ImmutableArray<SetPart> Parts);
