using System.ComponentModel;

namespace Interview.Web.Hiring.Api;

/// <summary>The OpenAPI schema of the errors that <see cref="ApiProblems"/> returns.</summary>
internal sealed record ApiProblem(
    string Title,
    int Status,
    [property: Description("What to change.")] string Detail,
    [property: Description("With status 400: what is wrong with which candidate.")]
    IReadOnlyList<CandidateError>? Errors = null,
    [property: Description("With status 409: the email addresses that have an invitation.")]
    IReadOnlyList<string>? AlreadyInvited = null);

/// <summary>A validation error for one candidate in a request.</summary>
internal sealed record CandidateError(
    [property: Description("The candidate's zero-based index in the request.")] int Index,
    [property: Description("The field, such as email.")] string Field,
    [property: Description("What to change.")] string Detail);
