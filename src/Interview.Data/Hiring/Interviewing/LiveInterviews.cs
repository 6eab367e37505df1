using System.Text.Json;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.People;
using Interview.Data.Hiring.Sets;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>Starts live interviews, and manages the records of candidates who took no test.</summary>
/// <remarks>Those candidates belong to an interview-only assessment, so that the usual retention applies.</remarks>
public sealed class LiveInterviews(
    TeamAuthorizer authorizer, QuestionSets sets, LiveInterviewKits kits, TestAnswers answers)
{
    /// <summary>How long an interview-only assessment takes new candidates, who share its deletion date.</summary>
    private const int OpenDays = 30;
    private const int RetentionDays = 366;

    /// <summary>
    /// The retention that a candidate's record must have left to get a new interview, which is deleted with the record.
    /// </summary>
    private const int MinRemainingDays = 30;

    /// <summary>Sets up an interview. A person has one for each set, unless that was canceled.</summary>
    /// <returns>Its ID.</returns>
    public async Task<Result<Guid>> Start(
        Guid user, Guid teamId, Guid set, NewLiveInterview request, CancellationToken cancel = default)
    {
        await sets.PreloadQuestions(user, teamId, cancel);
        return await authorizer.Write<Guid>(user, teamId, TeamRight.Review, async context =>
        {
            await context.Lock();
            var setRow = await QuestionSets.QuerySet(context, set).SingleOrDefaultAsync();
            if (setRow is null)
            {
                return new Refusal.NotFound();
            }

            if (await FindRefusal(context, request) is { } refusal)
            {
                return refusal;
            }

            var records = await CandidateIdentity.ListRecords(context, request.Email, request.Name);
            if (request.Candidate is { } candidate)
            {
                // Only an explicit merge may combine two people.
                records = await CandidateIdentity.ListRecords(context, candidate);
                if (await IsAnotherPersonsAddress(context, request.Email, records))
                {
                    return new TeamRefusal.InvalidPerson();
                }
            }

            if (await IsInterviewed(context, set, records))
            {
                return new TeamRefusal.AlreadyInterviewed();
            }

            return await Add(context, setRow, request, records);
        }, cancel);
    }

    /// <summary>
    /// Sets up an interview about a finished test's answers. It counts as the one with the test's set.
    /// </summary>
    /// <param name="request">Its candidate is the test's record.</param>
    /// <returns>Its ID.</returns>
    public async Task<Result<Guid>> StartAboutTest(
        Guid user, Guid teamId, NewLiveInterview request, CancellationToken cancel = default)
    {
        // Picking runs simulations, which is too slow for the transaction.
        var id = request.Candidate.GetValueOrDefault();
        var items = await authorizer.Read(user, teamId, TeamRight.Review, async context =>
            await context.QueryCandidate(id).SingleOrDefaultAsync(cancel) is { } record
                ? await answers.Pick(context, record, cancel)
                : null, cancel);
        return await authorizer.Write<Guid>(user, teamId, TeamRight.Review, async context =>
        {
            await context.Lock();
            if (items is null or [])
            {
                return new Refusal.NotFound();
            }

            if (await FindRefusal(context, request) is { } refusal)
            {
                return refusal;
            }

            var test = await context.QueryAllAssessments()
                .SingleAsync(
                    row => context.Db.Candidates.Any(record => record.Id == id && record.AssessmentId == row.Id));
            if (await IsInterviewed(context, test.SetId, await CandidateIdentity.ListRecords(context, id)))
            {
                return new TeamRefusal.AlreadyInterviewed();
            }

            return await Insert(context, id, (test.SetId, test.Version), items, request);
        }, cancel);
    }

    /// <summary>Finds an interview-only assessment.</summary>
    public Task<Assessment?> FindRecords(
        Guid user, Guid teamId, Guid records, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, context => QueryInterviewOnly(context)
            .Where(row => row.Id == records)
            .Select(row => new Assessment(row.Id, row.SetId, row.Version, row.Terms, null, 0, 0))
            .SingleOrDefaultAsync(cancel), cancel);

    /// <summary>Changes when an interview-only assessment's candidates are deleted.</summary>
    public Task<Result<Done>> SetDeletionDate(
        Guid user, Guid teamId, Guid records, DateTimeOffset date, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Curate, async context =>
        {
            var query = QueryInterviewOnly(context).Where(row => row.Id == records);
            var assessment = await query.SingleOrDefaultAsync();
            if (assessment is null)
            {
                return new Refusal.NotFound();
            }

            var before = assessment.Terms;
            if (date <= context.Now || date <= before.ClosesAt)
            {
                return new TeamRefusal.InvalidTerms();
            }

            var terms = before with { KeepUntil = date };
            await query.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Terms, terms));
            await context.WriteAuditEntry(TeamAction.ChangedAssessment, records, TermsDiff.Compare(before, terms));
            return new Done();
        }, cancel);

    private static IQueryable<AssessmentRow> QueryInterviewOnly(TeamContext context) =>
        context.QueryAllAssessments().Where(row => row.IsInterviewOnly);

    private static async Task<bool> IsAnotherPersonsAddress(TeamContext context, string email, List<Guid> records)
    {
        var owners = await CandidateIdentity.ListRecords(context, email);
        var signUps = await CandidateIdentity.ListUnprovenRecords(context, email);
        return owners.Count > 0 && !owners.Concat(signUps).Any(records.Contains);
    }

    /// <summary>Finds the record that a new interview joins, so that it's kept and deleted with that test.</summary>
    private static async Task<Guid?> FindRecord(TeamContext context, Guid set, NewLiveInterview request, List<Guid> ids)
    {
        var minDate = context.Now.AddDays(MinRemainingDays);
        var retained = context.QueryAllAssessments().Where(row => row.Terms.KeepUntil > minDate).Select(row => row.Id);
        var rows = await context.Db.Candidates.Where(row => ids.Contains(row.Id) && retained.Contains(row.AssessmentId))
            .OrderByDescending(row => row.SessionId != null).ThenByDescending(row => row.Id)
            .ToListAsync();

        // A new address needs a record of its own.
        if (request.Candidate is not null && !string.IsNullOrWhiteSpace(request.Email))
        {
            rows.RemoveAll(row => !row.HasEmail(request.Email));
        }

        // Joining any other record could tell a grader whose test they're grading.
        var chosen = rows.Find(row => row.Id == request.Candidate);
        if (!context.Role.Allows(TeamRight.Curate))
        {
            return chosen?.Id;
        }

        // Anyone can sign up with any address, and could then download the scorecards.
        rows.RemoveAll(row => row.HasUnprovenEmail && row != chosen);

        // A test with the same set is for the same role, so its page is the one to show the decision.
        var tests = await context.QueryAssessments().Where(row => row.SetId == set).Select(row => row.Id).ToListAsync();
        var sameRole = rows.OrderBy(row => row != chosen).FirstOrDefault(row => tests.Contains(row.AssessmentId));
        var fallback = request.Candidate is null ? rows.FirstOrDefault() : chosen;
        return (sameRole ?? fallback)?.Id;
    }

    private static async Task<Guid> FindOrAddRecord(
        TeamContext context, QuestionSetRow set, int version, NewLiveInterview request, List<Guid> records)
    {
        if (await FindRecord(context, set.Id, request, records) is { } existing)
        {
            return existing;
        }

        if (request.Candidate is not { } candidate)
        {
            var created = await CreateRecord(context, set, version, new NewCandidate(request.Name, request.Email));
            await InvitationStore.Add(context.Db, [created]);
            return created.Id;
        }

        var known = await context.QueryCandidate(candidate).SingleAsync();
        var email = string.IsNullOrWhiteSpace(request.Email) ? known.Email! : request.Email;
        var added = await CreateRecord(context, set, version, new NewCandidate(known.Name!, email));

        // A copy of an unproven address is unproven, too.
        var isUnproven = known.HasUnprovenEmail && known.HasEmail(email);
        await InvitationStore.Add(context.Db, [added with { IsFromOpenLink = isUnproven }]);
        await CandidateIdentity.Link(context.Db, [.. records, added.Id]);
        return added.Id;
    }

    private static async Task<CandidateRow> CreateRecord(
        TeamContext context, QuestionSetRow set, int version, NewCandidate person)
    {
        var assessment = await QueryInterviewOnly(context)
            .FirstOrDefaultAsync(
                row => row.SetId == set.Id && row.Version == version && row.Terms.ClosesAt > context.Now);
        if (assessment is null)
        {
            assessment = CreateInterviewOnlyAssessment(context, set, version);
            context.Db.Assessments.Add(assessment);

            // The new record is compared with its team's others, which are found through the assessment.
            await context.Db.SaveChangesAsync();
        }

        // There's no test to invite the candidate to, so they have no invitation link.
        var number = await TeamQueries.ReserveNextNumber(context.Db, assessment.Id);
        return Invitation.CreateRow(assessment, number, person, key: null, context.Now);
    }

    private static AssessmentRow CreateInterviewOnlyAssessment(TeamContext context, QuestionSetRow set, int version) =>
        new()
        {
            Id = Guid.CreateVersion7(context.Now),
            TeamId = context.TeamId,
            SetId = set.Id,
            Version = version,
            IsInterviewOnly = true,
            IsClosed = true,
            Terms = new AssessmentTerms
            {
                Title = set.Title,
                OpensAt = context.Now,
                ClosesAt = context.Now.AddDays(OpenDays),
                KeepUntil = context.Now.AddDays(OpenDays + RetentionDays),
                Minutes = 0,
            },
        };

    private static Task<bool> IsInterviewed(TeamContext context, Guid set, List<Guid> records) =>
        context.Db.LiveInterviews.AnyAsync(
            row => row.SetId == set && row.CanceledAt == null && records.Contains(row.CandidateId));

    private async Task<Refusal?> FindRefusal(TeamContext context, NewLiveInterview request)
    {
        if (request.Candidate is { } candidate)
        {
            if (!await context.QueryCandidate(candidate).AnyAsync(row => row.Name != null && !row.IsColleague))
            {
                return new Refusal.NotFound();
            }
        }
        else if (!Candidates.IsValid(new NewCandidate(request.Name, Email: "")))
        {
            return new TeamRefusal.InvalidCandidateName();
        }

        if (!string.IsNullOrWhiteSpace(request.Email) && !CandidateAddresses.IsValid(request.Email))
        {
            return new TeamRefusal.InvalidPerson();
        }

        if (request.Panel.Count == 0
            || !await LiveInterviewPanels.AreAllMembers(context, [.. request.Panel.Distinct()]))
        {
            return new TeamRefusal.InvalidPanel();
        }

        if (request.Mock is { } mock && kits.ListStages(mock).Count == 0)
        {
            return new TeamRefusal.InvalidChoice();
        }

        return null;
    }

    private async Task<Result<Guid>> Add(
        TeamContext context, QuestionSetRow set, NewLiveInterview request, List<Guid> records)
    {
        if (set.IsArchived)
        {
            return new TeamRefusal.SetArchived();
        }

        var published = await kits.EnsureVersion(context, set.Id);
        if (published is not int version)
        {
            return published.Refusal!;
        }

        var kit = await kits.Draw(context, set, version);
        var record = await FindOrAddRecord(context, set, version, request, records);
        return await Insert(
            context, record, (set.Id, version), [.. kit.Questions.Select(entry => entry.Item)], request);
    }

    private async Task<Guid> Insert(
        TeamContext context, Guid record, (Guid Id, int Version) set, List<LiveInterviewItem> asked,
        NewLiveInterview request)
    {
        var items = asked.ToList();
        if (request.Mock is { } mock)
        {
            items.AddRange(await kits.SaveStages(context, mock));
        }

        var interview = new LiveInterviewRow
        {
            Id = Guid.CreateVersion7(context.Now),
            CandidateId = record,
            SetId = set.Id,
            Version = set.Version,
            Items = JsonSerializer.Serialize(items),
            Key = LinkKey.Generate(),
            CreatedAt = context.Now,
            CreatedBy = context.User,
        };
        context.Db.LiveInterviews.Add(interview);
        LiveInterviewPanels.Add(context, interview.Id, request.Panel.Distinct());
        await context.WriteAuditEntry(TeamAction.AddedInterview, interview.CandidateId);
        return interview.Id;
    }
}
