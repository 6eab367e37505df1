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
    public async Task<TeamResult<Guid>> Start(
        Guid user, Guid teamId, Guid set, NewLiveInterview request, CancellationToken cancel = default)
    {
        await sets.PreloadQuestions(user, teamId, cancel);
        return await authorizer.Write<TeamResult<Guid>>(user, teamId, TeamRight.Review, async work =>
        {
            await work.Lock();
            var setRow = await QuestionSets.QuerySet(work, set).SingleOrDefaultAsync();
            if (setRow is null)
            {
                return TeamOutcome.NotFound;
            }

            if (await FindRefusal(work, request) is { } refusal)
            {
                return refusal;
            }

            var records = await CandidateIdentity.ListRecords(work, request.Email, request.Name);
            if (request.Candidate is { } candidate)
            {
                // Only an explicit merge may combine two people.
                records = await CandidateIdentity.ListRecords(work, candidate);
                if (await IsAnotherPersonsAddress(work, request.Email, records))
                {
                    return TeamOutcome.InvalidPerson;
                }
            }

            if (await IsInterviewed(work, set, records))
            {
                return TeamOutcome.AlreadyInterviewed;
            }

            return await Add(work, setRow, request, records);
        }, cancel);
    }

    /// <summary>
    /// Sets up an interview about a finished test's answers. It counts as the one with the test's set.
    /// </summary>
    /// <param name="request">Its candidate is the test's record.</param>
    /// <returns>Its ID.</returns>
    public async Task<TeamResult<Guid>> StartAboutTest(
        Guid user, Guid teamId, NewLiveInterview request, CancellationToken cancel = default)
    {
        // Picking runs simulations, which is too slow for the transaction.
        var id = request.Candidate.GetValueOrDefault();
        var items = await authorizer.Read(user, teamId, TeamRight.Review, async work =>
            await work.QueryCandidate(id).SingleOrDefaultAsync(cancel) is { } record
                ? await answers.Pick(work, record, cancel)
                : null, cancel);
        return await authorizer.Write<TeamResult<Guid>>(user, teamId, TeamRight.Review, async work =>
        {
            await work.Lock();
            if (items is null or [])
            {
                return TeamOutcome.NotFound;
            }

            if (await FindRefusal(work, request) is { } refusal)
            {
                return refusal;
            }

            var test = await work.QueryAllAssessments()
                .SingleAsync(row => work.Db.Candidates.Any(record => record.Id == id && record.AssessmentId == row.Id));
            if (await IsInterviewed(work, test.SetId, await CandidateIdentity.ListRecords(work, id)))
            {
                return TeamOutcome.AlreadyInterviewed;
            }

            return await Insert(work, id, (test.SetId, test.Version), items, request);
        }, cancel);
    }

    /// <summary>Finds an interview-only assessment.</summary>
    public Task<Assessment?> FindRecords(
        Guid user, Guid teamId, Guid records, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, work => QueryInterviewOnly(work)
            .Where(row => row.Id == records)
            .Select(row => new Assessment(row.Id, row.SetId, row.Version, row.Terms, null, 0, 0))
            .SingleOrDefaultAsync(cancel), cancel);

    /// <summary>Changes when an interview-only assessment's candidates are deleted.</summary>
    public Task<TeamOutcome> SetDeletionDate(
        Guid user, Guid teamId, Guid records, DateTimeOffset date, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Curate, async work =>
        {
            var query = QueryInterviewOnly(work).Where(row => row.Id == records);
            var assessment = await query.SingleOrDefaultAsync();
            if (assessment is null)
            {
                return TeamOutcome.NotFound;
            }

            var before = assessment.Terms;
            if (date <= work.Now || date <= before.ClosesAt)
            {
                return TeamOutcome.InvalidTerms;
            }

            var terms = before with { KeepUntil = date };
            await query.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Terms, terms));
            await work.WriteAuditEntry(TeamAction.ChangedAssessment, records, TermsDiff.Compare(before, terms));
            return TeamOutcome.Succeeded;
        }, cancel);

    private static IQueryable<AssessmentRow> QueryInterviewOnly(TeamContext work) =>
        work.QueryAllAssessments().Where(row => row.IsInterviewOnly);

    private static async Task<bool> IsAnotherPersonsAddress(TeamContext work, string email, List<Guid> records)
    {
        var owners = await CandidateIdentity.ListRecords(work, email);
        var signUps = await CandidateIdentity.ListUnprovenRecords(work, email);
        return owners.Count > 0 && !owners.Concat(signUps).Any(records.Contains);
    }

    /// <summary>Finds the record that a new interview joins, so that it's kept and deleted with that test.</summary>
    private static async Task<Guid?> FindRecord(TeamContext work, Guid set, NewLiveInterview request, List<Guid> ids)
    {
        var minDate = work.Now.AddDays(MinRemainingDays);
        var retained = work.QueryAllAssessments().Where(row => row.Terms.KeepUntil > minDate).Select(row => row.Id);
        var rows = await work.Db.Candidates.Where(row => ids.Contains(row.Id) && retained.Contains(row.AssessmentId))
            .OrderByDescending(row => row.SessionId != null).ThenByDescending(row => row.Id)
            .ToListAsync();

        // A new address needs a record of its own.
        if (request.Candidate is not null && !string.IsNullOrWhiteSpace(request.Email))
        {
            rows.RemoveAll(row => !row.HasEmail(request.Email));
        }

        // Joining any other record could tell a grader whose test they're grading.
        var chosen = rows.Find(row => row.Id == request.Candidate);
        if (!work.Role.Allows(TeamRight.Curate))
        {
            return chosen?.Id;
        }

        // Anyone can sign up with any address, and could then download the scorecards.
        rows.RemoveAll(row => row.HasUnprovenEmail && row != chosen);

        // A test with the same set is for the same role, so its page is the one to show the decision.
        var tests = await work.QueryAssessments().Where(row => row.SetId == set).Select(row => row.Id).ToListAsync();
        var sameRole = rows.OrderBy(row => row != chosen).FirstOrDefault(row => tests.Contains(row.AssessmentId));
        var fallback = request.Candidate is null ? rows.FirstOrDefault() : chosen;
        return (sameRole ?? fallback)?.Id;
    }

    private static async Task<Guid> FindOrAddRecord(
        TeamContext work, QuestionSetRow set, int version, NewLiveInterview request, List<Guid> records)
    {
        if (await FindRecord(work, set.Id, request, records) is { } existing)
        {
            return existing;
        }

        if (request.Candidate is not { } candidate)
        {
            var created = await CreateRecord(work, set, version, new NewCandidate(request.Name, request.Email));
            await InvitationStore.Add(work.Db, [created]);
            return created.Id;
        }

        var known = await work.QueryCandidate(candidate).SingleAsync();
        var email = string.IsNullOrWhiteSpace(request.Email) ? known.Email! : request.Email;
        var added = await CreateRecord(work, set, version, new NewCandidate(known.Name!, email));

        // A copy of an unproven address is unproven, too.
        var isUnproven = known.HasUnprovenEmail && known.HasEmail(email);
        await InvitationStore.Add(work.Db, [added with { IsFromOpenLink = isUnproven }]);
        await CandidateIdentity.Link(work.Db, [.. records, added.Id]);
        return added.Id;
    }

    private static async Task<CandidateRow> CreateRecord(
        TeamContext work, QuestionSetRow set, int version, NewCandidate person)
    {
        var assessment = await QueryInterviewOnly(work)
            .FirstOrDefaultAsync(row => row.SetId == set.Id && row.Version == version && row.Terms.ClosesAt > work.Now);
        if (assessment is null)
        {
            assessment = CreateInterviewOnlyAssessment(work, set, version);
            work.Db.Assessments.Add(assessment);

            // The new record is compared with its team's others, which are found through the assessment.
            await work.Db.SaveChangesAsync();
        }

        // There's no test to invite the candidate to, so they have no invitation link.
        var number = await TeamQueries.ReserveNextNumber(work.Db, assessment.Id);
        return Invitation.CreateRow(assessment, number, person, key: null, work.Now);
    }

    private static AssessmentRow CreateInterviewOnlyAssessment(TeamContext work, QuestionSetRow set, int version) =>
        new()
        {
            Id = Guid.CreateVersion7(work.Now),
            TeamId = work.TeamId,
            SetId = set.Id,
            Version = version,
            IsInterviewOnly = true,
            IsClosed = true,
            Terms = new AssessmentTerms
            {
                Title = set.Title,
                OpensAt = work.Now,
                ClosesAt = work.Now.AddDays(OpenDays),
                KeepUntil = work.Now.AddDays(OpenDays + RetentionDays),
                Minutes = 0,
            },
        };

    private static Task<bool> IsInterviewed(TeamContext work, Guid set, List<Guid> records) =>
        work.Db.LiveInterviews.AnyAsync(
            row => row.SetId == set && row.CanceledAt == null && records.Contains(row.CandidateId));

    private async Task<TeamOutcome?> FindRefusal(TeamContext work, NewLiveInterview request)
    {
        if (request.Candidate is { } candidate)
        {
            if (!await work.QueryCandidate(candidate).AnyAsync(row => row.Name != null && !row.IsColleague))
            {
                return TeamOutcome.NotFound;
            }
        }
        else if (!Candidates.IsValid(new NewCandidate(request.Name, Email: "")))
        {
            return TeamOutcome.InvalidCandidateName;
        }

        if (!string.IsNullOrWhiteSpace(request.Email) && !CandidateAddresses.IsValid(request.Email))
        {
            return TeamOutcome.InvalidPerson;
        }

        if (request.Panel.Count == 0 || !await LiveInterviewPanels.AreAllMembers(work, [.. request.Panel.Distinct()]))
        {
            return TeamOutcome.InvalidPanel;
        }

        if (request.Mock is { } mock && kits.ListStages(mock).Count == 0)
        {
            return TeamOutcome.InvalidChoice;
        }

        return null;
    }

    private async Task<TeamResult<Guid>> Add(
        TeamContext work, QuestionSetRow set, NewLiveInterview request, List<Guid> records)
    {
        if (set.IsArchived)
        {
            return TeamOutcome.SetArchived;
        }

        var version = await kits.EnsureVersion(work, set.Id);
        if (!version.Succeeded)
        {
            return version.Outcome;
        }

        var kit = await kits.Draw(work, set, version.Value);
        var record = await FindOrAddRecord(work, set, version.Value, request, records);
        return await Insert(
            work, record, (set.Id, version.Value), [.. kit.Questions.Select(entry => entry.Item)], request);
    }

    private async Task<Guid> Insert(
        TeamContext work, Guid record, (Guid Id, int Version) set, List<LiveInterviewItem> asked,
        NewLiveInterview request)
    {
        var items = asked.ToList();
        if (request.Mock is { } mock)
        {
            items.AddRange(await kits.SaveStages(work, mock));
        }

        var interview = new LiveInterviewRow
        {
            Id = Guid.CreateVersion7(work.Now),
            CandidateId = record,
            SetId = set.Id,
            Version = set.Version,
            Items = JsonSerializer.Serialize(items),
            Key = LinkKey.Generate(),
            CreatedAt = work.Now,
            CreatedBy = work.User,
        };
        work.Db.LiveInterviews.Add(interview);
        LiveInterviewPanels.Add(work, interview.Id, request.Panel.Distinct());
        await work.WriteAuditEntry(TeamAction.AddedInterview, interview.CandidateId);
        return interview.Id;
    }
}
