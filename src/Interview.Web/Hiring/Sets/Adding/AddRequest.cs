using System.Collections.Immutable;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Sets;
using Interview.Questions;
using Interview.Web.Hiring.Sets.Importing;

namespace Interview.Web.Hiring.Sets.Adding;

/// <summary>What the Add dialog is opened for.</summary>
/// <param name="Own">The team's questions, and the reserved ones if it gets them.</param>
/// <param name="Apply">Uses the questions, once the new ones are saved.</param>
public sealed record AddRequest(
    string Title, Team Team, Guid User, ImmutableArray<Question> Own, Func<AddedQuestions, Task> Apply)
{
    /// <summary>Whether Bank offers a question. Without it, there's no such tab.</summary>
    public Func<Question, bool>? CanPick { get; init; }

    /// <summary>The set that's open, or null on the page of the team's questions.</summary>
    public Guid? SetId { get; init; }

    public bool IsBankOnly { get; init; }

    /// <summary>The topic that Bank starts with.</summary>
    public string Topic { get; init; } = "";

    /// <summary>The main button's label, if it does something other than add.</summary>
    public string? Button { get; init; }

    /// <summary>Gets the set's minutes without the new questions.</summary>
    public Func<(double Estimate, int Limit)>? GetTime { get; init; }

    public Func<DrawnPart, Task>? AddDraw { get; init; }
}

/// <summary>The questions from all tabs, and the import that brought some of them.</summary>
public sealed record AddedQuestions(ImmutableArray<Question> Questions, AddedImport? Import);
