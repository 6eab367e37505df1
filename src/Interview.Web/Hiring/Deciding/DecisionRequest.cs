using Interview.Data.Hiring.People.Table;
using Interview.Data.Hiring.Reports;

namespace Interview.Web.Hiring.Deciding;

/// <summary>What a <see cref="DecisionDialog"/> is about.</summary>
/// <param name="Stages">The IDs of the candidates' records for tests, and of interviews.</param>
/// <param name="IsNew">Whether the decision is still to be made, and not only to be told.</param>
public sealed record DecisionRequest(Guid Team, Guid User, IReadOnlyList<Guid> Stages, Decision Decision, bool IsNew)
{
    /// <summary>One person's other results, to show beside this one.</summary>
    public IReadOnlyList<HiringStage> OtherStages { get; init; } = [];

    /// <summary>The results that the table showed, from <see cref="ShownResults.Serialize"/>.</summary>
    public string? Shown { get; init; }
}
