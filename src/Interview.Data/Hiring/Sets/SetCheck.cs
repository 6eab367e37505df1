using System.Collections.Immutable;
using Interview.Questions;

namespace Interview.Data.Hiring.Sets;

/// <summary>
/// The result of validating a question set: its question counts and any errors that block publishing.
/// </summary>
/// <param name="Version">The number of the version that was published; null where none was.</param>
/// <param name="Questions">The number of questions per candidate.</param>
/// <param name="PublicQuestions">
/// The maximum number of a candidate's questions whose answers are public on this site.
/// </param>
/// <param name="Faults">The errors that must be fixed before publishing.</param>
public sealed record SetCheck(int? Version, int Questions, int PublicQuestions, ImmutableArray<SetFault> Faults)
{
    /// <summary>Every question that some candidate may get.</summary>
    public ImmutableArray<Question> PossibleQuestions { get; init; } = [];

    /// <summary>Checks a set that isn't stored.</summary>
    /// <param name="questions">The available questions, without duplicates.</param>
    public static SetCheck Create(SetDefinition definition, IEnumerable<Question> questions) =>
        SnapshotBuilder.Build(definition, questions).Check(version: null);
}

/// <summary>A validation error in a question set.</summary>
/// <param name="Section">The zero-based section index, or null if the error applies to the whole set.</param>
/// <param name="Part">The zero-based part index, or null if the error applies to the whole section.</param>
/// <param name="Problem">The error message.</param>
public sealed record SetFault(int? Section, int? Part, string Problem);
