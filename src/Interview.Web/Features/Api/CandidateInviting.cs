using System.Collections.Immutable;
using System.ComponentModel;
using Interview.Data.Teams;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Keys;
using Interview.Data.Teams.Members;
using Interview.Web.Features.Accounts.Forms;
using Interview.Web.Features.Assessing;
using Interview.Web.Features.Teams.Inviting;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Interview.Web.Features.Api;

/// <summary>Invites the candidates that a program sends.</summary>
internal sealed class CandidateInviting(Organizations teams, Assessments assessments, Invitations invitations)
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

        var (request, cancel) = (context.Request, context.RequestAborted);
        var inviting = new InvitationRequest(people)
        {
            WantsEmails = body.SendEmails,
            InvitesAgain = body.InviteAgain,

            // Only who has the key of the team can ask for an earlier answer, which has links in it.
            Name = string.IsNullOrEmpty(requestKey) ? null : $"{request.Headers.Authorization} {requestKey}",
        };
        if (await assessments.Find(caller.Key, caller.Team, assessment, cancel) is not { } found
            || await teams.Find(caller.Key, caller.Team, cancel) is not { } team
            || await invitations.Invite(caller.Key, team, found, inviting, request) is not { } answer)
        {
            return ApiProblems.NotFound("assessment");
        }

        if (answer.Links is not { } links)
        {
            return Refusal(answer);
        }

        var invited = people.Zip(links, (person, link) =>
            new InvitedCandidate(link.Candidate, person.Name, person.Email, invitations.LinkOf(link.Key, request)));
        return TypedResults.Created(
            $"{ApiRoutes.Start}/assessments/{assessment}/candidates",
            new InvitedCandidates([.. invited], EmailWords.Problem(answer.Emails)));
    }

    private static ProblemHttpResult Refusal(InvitationAnswer answer) => answer.IsRepeated
        ? ApiProblems.Of(
            StatusCodes.Status422UnprocessableEntity, $"This {RequestKey} belongs to another request. Use a new one.")
        : TypedResults.Problem(
            "No one was invited: the addresses in alreadyInvited have an invitation, or are in the request twice. "
            + "Leave them out, or send inviteAgain: true to give them another attempt.",
            statusCode: StatusCodes.Status409Conflict,
            extensions: [KeyValuePair.Create<string, object?>("alreadyInvited", answer.Known)]);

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
}

/// <summary>Whom to invite.</summary>
internal sealed record CandidatesToInvite(
    IReadOnlyList<CandidateToInvite?>? Candidates,
    [property: Description("Whether to email them their links. Otherwise, send the links yourself.")]
    bool SendEmails = false,
    [property: Description("Whether those who are already invited get another attempt. Otherwise, the status is 409.")]
    bool InviteAgain = false);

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
