using System.Collections.Immutable;
using System.ComponentModel;
using Interview.Data.Teams;
using Interview.Data.Teams.Keys;
using Interview.Web.Features.Accounts.Forms;
using Interview.Web.Features.Assessing;
using Interview.Web.Features.Teams.Inviting;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Interview.Web.Features.Api;

/// <summary>Invites the candidates that a program sends.</summary>
internal sealed class CandidateInviting(
    Organizations teams,
    Assessments assessments,
    Candidates candidates,
    RepeatableInvitations repeatable,
    Invitations invitations)
{
    /// <summary>The header by which a program marks a request that it may send again.</summary>
    public const string RequestKey = "Idempotency-Key";

    private static readonly string Wrong =
        $"Send 1 to {Candidates.InvitedMost} candidates. Each needs a name of up to {AssessmentActions.NameMost} "
        + "characters (one line, no link) and an email address, and can have up to 1440 extraMinutes.";

    public async Task<Results<Created<InvitedCandidates>, ProblemHttpResult>> Invite(
        Caller caller, Guid assessment, CandidatesToInvite body, string? requestKey, HttpContext context)
    {
        if (People(body) is not { } people)
        {
            return ApiProblems.Of(StatusCodes.Status400BadRequest, Wrong);
        }

        var cancel = context.RequestAborted;
        if (await assessments.Find(caller.Key, caller.Team, assessment, cancel) is not { Terms: var terms }
            || await teams.Find(caller.Key, caller.Team, cancel) is not { Name: var team }
            || await Links(caller, assessment, people, requestKey, context) is not { } answer)
        {
            return ApiProblems.NotFound("assessment");
        }

        if (answer.Links is not { } links)
        {
            return ApiProblems.Of(
                StatusCodes.Status422UnprocessableEntity,
                $"This {RequestKey} belongs to another request. Use a new one.");
        }

        var written = people
            .Zip(links, (person, link) =>
                Invitations.Write(team, terms, person, invitations.LinkOf(link.Key, context.Request)))
            .ToList();
        var problem = body.SendEmails && !answer.IsRepeated
            ? await invitations.Send(caller.Key, caller.Team, team, written)
            : null;
        return TypedResults.Created(
            $"{ApiRoutes.Start}/assessments/{assessment}/candidates",
            new InvitedCandidates(
                [
                    .. written.Zip(links, (person, link) =>
                        new InvitedCandidate(link.Candidate, person.Name, person.Email, person.Link)),
                ],
                problem));
    }

    private static ImmutableArray<NewCandidate>? People(CandidatesToInvite body)
    {
        var people = (body.Candidates ?? []).Select(person =>
            person is { Name: { Length: <= AssessmentActions.NameMost } name, ExtraMinutes: >= 0 and <= 24 * 60 }
            && EmailedNames.IsPlain(name)
            && EmailAddress.Read(person.Email) is { } email
                ? new NewCandidate(name, email, person.ExtraMinutes)
                : null).ToList();
        return people.Count is > 0 and <= Candidates.InvitedMost && !people.Contains(null)
            ? [.. people.OfType<NewCandidate>()]
            : null;
    }

    /// <summary>Only who has the key of the team can ask for an earlier answer, which has links in it.</summary>
    private async Task<InvitationAnswer?> Links(
        Caller caller,
        Guid assessment,
        ImmutableArray<NewCandidate> people,
        string? requestKey,
        HttpContext context)
    {
        var cancel = context.RequestAborted;
        if (!string.IsNullOrEmpty(requestKey))
        {
            var request = $"{context.Request.Headers.Authorization} {requestKey}";
            return await repeatable.Invite(caller.Key, caller.Team, assessment, people, request, cancel);
        }

        return await candidates.Invite(caller.Key, caller.Team, assessment, people, cancel) is { } links
            ? new InvitationAnswer(links, IsRepeated: false)
            : null;
    }
}

/// <summary>Whom to invite.</summary>
internal sealed record CandidatesToInvite(
    IReadOnlyList<CandidateToInvite?>? Candidates,
    [property: Description("Whether to email them their links. Otherwise, send the links yourself.")]
    bool SendEmails = false);

/// <summary>Somebody to invite.</summary>
internal sealed record CandidateToInvite(
    string? Name,
    string? Email,
    [property: Description("How much longer they have than others, for example because of a disability.")]
    int ExtraMinutes = 0);

/// <summary>Who is invited now.</summary>
internal sealed record InvitedCandidates(
    [property: Description("In the order in which you sent them.")] IReadOnlyList<InvitedCandidate> Candidates,
    [property: Description("Why some or all emails can't be sent; null if they are on their way.")]
    string? EmailProblem);

/// <summary>Somebody who is invited now.</summary>
internal sealed record InvitedCandidate(
    Guid Id,
    string Name,
    string Email,
    [property: Description("Only this candidate should get it. You can't ask for it again.")] string Link);
