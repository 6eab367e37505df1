using System.Collections.Immutable;
using Interview.Data.Hiring.Sets;
using Interview.Playback.Formatting;
using Interview.Questions;
using Interview.Questions.Kinds.Code;

namespace Interview.Web.Hiring.Inviting;

/// <summary>A question set that every team can start with.</summary>
/// <param name="Slug">The name of its file.</param>
/// <param name="Summary">What it's about, in a line.</param>
/// <param name="Draft">The set's title and definition.</param>
/// <param name="Questions">Every question that some candidate may get.</param>
internal sealed record AssessmentTemplate(
    string Slug, string Summary, SetDraft Draft, ImmutableArray<Question> Questions)
{
    /// <summary>The length as display text, such as <c>12 questions, 45 min</c>.</summary>
    public string Size =>
        $"{Numbers.Pluralize(Draft.Definition.Questions, "question")}, {Draft.Definition.Minutes} min";

    /// <summary>The coding exercise that a team can add, or null.</summary>
    public CodeQuestion? Exercise { get; init; }

    /// <summary>Adds the exercise as a last section, worth as much as the most valuable other question.</summary>
    public AssessmentTemplate WithExercise()
    {
        if (Exercise is null)
        {
            return this;
        }

        var sections = Draft.Definition.Sections;
        var points = sections.Max(section => section.Points);
        var coding =
            new SetSection("Coding", points, Exercise.Minutes, IsShuffled: false, [new FixedPart(Exercise.Id)]);
        return this with
        {
            Draft = Draft with { Definition = Draft.Definition with { Sections = sections.Add(coding) } },
            Questions = Questions.Add(Exercise),
            Exercise = null,
        };
    }
}
