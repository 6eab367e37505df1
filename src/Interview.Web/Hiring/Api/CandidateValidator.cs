using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Web.Accounts.Forms;
using Interview.Web.Hiring.Assessing;

namespace Interview.Web.Hiring.Api;

/// <summary>Validates a candidate that an API client wants to invite.</summary>
internal static class CandidateValidator
{
    public const string InvalidDeadlineMessage =
        "Send a future deadline between the assessment's opensAt and closesAt.";

    /// <summary>Lists all validation errors for a candidate.</summary>
    /// <param name="index">The candidate's index in the request.</param>
    public static IEnumerable<CandidateError> Validate(CandidateToInvite? person, int index)
    {
        if (person?.Name is not { Length: <= AssessmentEndpoints.MaxNameLength } name || !EmailedNames.IsPlain(name))
        {
            yield return new(
                index,
                "name",
                $"Send a name of up to {AssessmentEndpoints.MaxNameLength} characters: one line, no link.");
        }

        if (EmailAddress.Parse(person?.Email) is null)
        {
            yield return new(index, "email", "Send an email address like name@example.org.");
        }

        if (person?.ExtraMinutes is < 0 or > Candidates.MaxExtraMinutes)
        {
            yield return new(index, "extraMinutes", $"Send 0 to {Candidates.MaxExtraMinutes} minutes.");
        }

        if (!NewCandidate.IsExternalId(person?.ExternalId))
        {
            yield return new(
                index, "externalId", $"Send an ID of up to {NewCandidate.MaxExternalIdLength} characters.");
        }
    }

    /// <summary>Converts a candidate that passed validation.</summary>
    public static NewCandidate ToNewCandidate(CandidateToInvite person) =>
        new(person.Name!, EmailAddress.Parse(person.Email)!, person.ExtraMinutes)
        {
            ExternalId = string.IsNullOrEmpty(person.ExternalId) ? null : person.ExternalId,
            Deadline = person.Deadline,
        };
}
