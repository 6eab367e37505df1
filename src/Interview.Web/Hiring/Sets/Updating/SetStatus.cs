using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.Sets.Updating;
using Interview.Playback.Formatting;

namespace Interview.Web.Hiring.Sets.Updating;

/// <summary>A set's tests, and what keeps its edits from reaching candidates.</summary>
/// <param name="Tests">All of its tests, newest first.</param>
/// <param name="OpenTests">Those that take invitations.</param>
internal sealed record SetStatus(
    IReadOnlyList<Assessment> Tests, IReadOnlyList<Assessment> OpenTests, PendingUpdate? Pending, SetReview? Review)
{
    /// <summary>Whether the set has no open test, and a draft that needs approval.</summary>
    public bool IsUnapproved { get; init; }

    public bool HasEdits => Pending is { Edits.IsEmpty: false };

    public bool IsInReview => Review is { IsInReview: true } && Pending is not { IsRequestOutdated: true };

    public bool CanApprove => IsInReview && Review!.CanApprove;

    public string CandidatesLabel => Numbers.Pluralize(Tests.Sum(test => test.Candidates), "candidate");

    /// <summary>Says who doesn't have which edits, as a subject and the rest of the sentence.</summary>
    public (string Who, string What) DescribeEdits()
    {
        var edits = Pending!.Edits.Length == 1 ? "this edit" : $"these {Pending.Edits.Length} edits";
        return Pending.NotStarted switch
        {
            0 => ("The open test", $"doesn't have {edits} yet"),
            1 => ("1 invited person", $"doesn't have {edits} yet"),
            var count => ($"{count} invited people", $"don't have {edits} yet"),
        };
    }

    public Dictionary<SetPart, string> LabelRows() => (Pending?.Edits ?? [])
        .Where(edit => edit.Part is not null)
        .DistinctBy(edit => edit.Part)
        .ToDictionary(edit => edit.Part!, edit => edit.IsNew ? "New" : "Edited");
}
