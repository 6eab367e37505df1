using System.ComponentModel;
using System.Text.Json.Serialization;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Web.Hiring.Inviting;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Interview.Web.Hiring.Api;

/// <summary>Invites the candidates that an API client sends.</summary>
internal sealed class ApiInvitationHandler(
    Assessments assessments, InvitationSender invitations, TimeProvider time)
{
    /// <summary>The header that identifies a request the client may retry.</summary>
    public const string IdempotencyHeader = "Idempotency-Key";

    public async Task<Results<Created<InvitedCandidates>, ProblemHttpResult>> Invite(
        CallerIdentity caller, Guid assessment, CandidatesToInvite body, string? requestKey, HttpContext context)
    {
        var cancel = context.RequestAborted;
        var foundAssessment = await FindAssessment(caller, assessment, cancel);
        if (Validate(body.Candidates ?? [], foundAssessment?.Terms) is { } problem)
        {
            return problem;
        }

        var people = body.Candidates!.Select(CandidateValidator.ToNewCandidate).ToList();
        var request = context.Request;
        var invitationRequest = new InvitationRequest(people)
        {
            WantsEmails = body.SendEmails,
            InvitesAgain = body.InviteAgain,

            // A stored response contains links, so replaying it requires the same API key.
            Name = string.IsNullOrEmpty(requestKey) ? null : $"{request.Headers.Authorization} {requestKey}",
        };
        if (foundAssessment is null)
        {
            return ApiProblems.NotFound("assessment");
        }

        var result = await invitations.Invite(caller.Key, caller.Team, foundAssessment.Id, invitationRequest);
        return result switch
        {
            InvitationAnswer answer => ToResult(answer, assessment, people, request),
            Refusal refusal => ToProblem(refusal),
        };
    }

    private Results<Created<InvitedCandidates>, ProblemHttpResult> ToResult(
        InvitationAnswer answer, Guid assessment, List<NewCandidate> people, HttpRequest request)
    {
        if (answer.IsOutdated)
        {
            return TypedResults.Problem(
                "This request already succeeded, but one of its links no longer works: it was withdrawn or replaced, "
                + "or its candidate was deleted. The links that still work are in candidates.",
                statusCode: StatusCodes.Status409Conflict,
                extensions: [KeyValuePair.Create<string, object?>("candidates", Describe(answer.WorkingLinks))]);
        }

        if (answer.Links is not { } links)
        {
            return ToProblem(answer);
        }

        return TypedResults.Created(
            $"{ApiEndpoints.BasePath}/assessments/{assessment}/candidates",
            new InvitedCandidates([.. Describe(links)], EmailStatusLabels.DescribeProblem(answer.Emails)));

        List<InvitedCandidate> Describe(IReadOnlyList<CandidateLink?> given) =>
        [
            .. from pair in people.Zip(given)
               let person = pair.First
               let link = pair.Second
               where link is not null
               select new InvitedCandidate(
                   link.Candidate, person.Name, person.Email, invitations.GetUrl(link.Key, request), person.ExternalId),
        ];
    }

    private static ProblemHttpResult ToProblem(Refusal refusal) => refusal is TeamRefusal.SetArchived
        ? ApiProblems.Create(StatusCodes.Status409Conflict, refusal.Message)
        : ApiProblems.NotFound("assessment");

    private static ProblemHttpResult ToProblem(InvitationAnswer answer)
    {
        if (answer.IsRepeated)
        {
            return ApiProblems.Create(
                StatusCodes.Status422UnprocessableEntity,
                $"This {IdempotencyHeader} belongs to another request. Use a new one.");
        }

        return TypedResults.Problem(
            "No one was invited: the email addresses in alreadyInvited have an invitation, or are listed twice. "
            + "Remove them, or send inviteAgain: true to give them another attempt.",
            statusCode: StatusCodes.Status409Conflict,
            extensions: [KeyValuePair.Create<string, object?>("alreadyInvited", answer.Known)]);
    }

    private ProblemHttpResult? Validate(IReadOnlyList<CandidateToInvite?> people, AssessmentTerms? terms)
    {
        if (people.Count is 0 or > Candidates.MaxInvitations)
        {
            return ApiProblems.Create(
                StatusCodes.Status400BadRequest, $"Send 1 to {Candidates.MaxInvitations} candidates.");
        }

        var now = time.GetUtcNow();
        var deadlineErrors = people.Index()
            .Where(person => person.Item?.Deadline is { } deadline && terms?.AllowsDeadline(deadline, now) == false)
            .Select(person => new CandidateError(person.Index, "deadline", CandidateValidator.InvalidDeadlineMessage));
        var errors = people.SelectMany(CandidateValidator.Validate).Concat(deadlineErrors).ToList();
        if (errors.Count == 0)
        {
            return null;
        }

        var first = errors[0];
        return TypedResults.Problem(
            $"No one was invited. In candidates[{first.Index}].{first.Field}: {first.Detail}",
            statusCode: StatusCodes.Status400BadRequest,
            extensions: [KeyValuePair.Create<string, object?>("errors", errors)]);
    }

    /// <summary>Finds the current terms. It keeps the ID, so that a retry after an update is recognized.</summary>
    private async Task<Assessment?> FindAssessment(CallerIdentity caller, Guid id, CancellationToken cancel)
    {
        var current = await assessments.FindCurrent(caller.Key, caller.Team, id, cancel);
        return current is null ? null : current with { Id = id };
    }
}

/// <summary>The request body for inviting candidates.</summary>
internal sealed record CandidatesToInvite(
    IReadOnlyList<CandidateToInvite>? Candidates,
    [property: Description("Whether to email them their links. Otherwise, send the links yourself.")]
    bool SendEmails = false,
    [property: Description("Whether those who are already invited get another attempt. Otherwise, the status is 409.")]
    bool InviteAgain = false);

/// <summary>A candidate in an invitation request.</summary>
internal sealed record CandidateToInvite(
    string? Name,
    string? Email,
    [property: Description("How much longer they have than others, for example because of a disability.")]
    int ExtraMinutes = 0,
    [property: Description("Your own ID for them, such as their application ID. Results and webhooks repeat it.")]
    [property: JsonConverter(typeof(IdConverter))]
    string? ExternalId = null,
    [property: Description("When they have to start by. The default comes from the assessment's settings.")]
    DateTimeOffset? Deadline = null);

/// <summary>The response body that lists the invited candidates.</summary>
internal sealed record InvitedCandidates(
    [property: Description("In the order in which you sent them.")] IReadOnlyList<InvitedCandidate> Candidates,
    [property: Description("Why some or all emails can't be sent; null if they are on their way.")]
    string? EmailProblem);

/// <summary>A candidate in an invitation response.</summary>
internal sealed record InvitedCandidate(
    Guid Id,
    string Name,
    string Email,
    [property: Description("Only this candidate should get it. You can't ask for it again.")] string Link,
    string? ExternalId);
