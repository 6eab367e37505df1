using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Interview.Questions;
using Interview.Questions.Kinds.Open;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>Draws a set's questions for live interviews. Everyone gets the same draw, so that scores compare.</summary>
public sealed class LiveInterviewKits(
    TeamAuthorizer authorizer,
    QuestionSets sets,
    QuestionSnapshots snapshots,
    QuestionRevisions revisions,
    TestAnswers answers,
    IQuestionSource bank)
{
    /// <summary>Returns the questions that the member's next interview would ask.</summary>
    public Task<Result<LiveInterviewKit>> GetForSet(
        Guid user, Guid teamId, Guid set, CancellationToken cancel = default) =>
        authorizer.ReadResult<LiveInterviewKit>(user, teamId, TeamRight.Read, async context =>
        {
            var row = await QuestionSets.QuerySet(context, set).SingleOrDefaultAsync(cancel);
            if (row is null)
            {
                return new Refusal.NotFound();
            }

            if (!await CanPublish(context) && await FindLatestVersion(context, set) is { } version)
            {
                return await Draw(context, row, version);
            }

            if (await sets.BuildSnapshot(context, set, cancel) is not { Faults.IsEmpty: true } draft)
            {
                return new TeamRefusal.SetHasErrors();
            }

            return Draw(row, draft.Set, draft.Questions);
        }, cancel);

    /// <summary>Returns the questions of an interview.</summary>
    public Task<LiveInterviewKit?> GetForInterview(
        Guid user, Guid teamId, Guid interview, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, async context =>
        {
            var found = await context.QueryInterviews().SingleOrDefaultAsync(row => row.Id == interview, cancel);
            if (found is null)
            {
                return null;
            }

            var items = LiveInterviewItem.Deserialize(found.Items);
            var loaded = await snapshots.LoadAll(context.Db, items.Select(item => (item.Id, item.ContentHash)), cancel);
            var revise = await revisions.Load(context.Db, loaded.Values, cancel);
            var set = await context.Db.QuestionSets.SingleAsync(row => row.Id == found.SetId, cancel);

            // An interviewer may have no access to the team's sets.
            var json = await context.Db.SetVersions
                .Where(row => row.SetId == found.SetId && row.Number == found.Version)
                .Select(row => row.Frozen)
                .SingleAsync(cancel);
            var kit = new LiveInterviewKit(
                set.Title,
                items is [{ TestIndex: not null }, ..]
                    ? TestAnswerPicker.Minutes
                    : SetSnapshot.Deserialize(json).Definition.Minutes,
                [.. items.Select(item => (item, revise(loaded[item.ContentHash].Draw(item.Seed))))]);
            return await answers.AddTo(kit, context, found, cancel);
        }, cancel);

    /// <summary>Publishes the draft if the member can, and otherwise returns the latest published version.</summary>
    internal async Task<Result<int>> EnsureVersion(TeamContext context, Guid set)
    {
        if (await CanPublish(context))
        {
            return await sets.EnsurePublished(context, set);
        }

        var version = await FindLatestVersion(context, set);
        return version is null ? new TeamRefusal.SetNotPublished() : version.Value;
    }

    internal async Task<LiveInterviewKit> Draw(TeamContext context, QuestionSetRow set, int version)
    {
        var snapshot = (await QuestionSets.FindVersion(context, set.Id, version, CancellationToken.None))!;
        var picked = SetSampler.Pick(snapshot, GetSeed(set)).SelectMany(items => items);
        var loaded = await snapshots.LoadAll(
            context.Db, picked.Select(item => (item.Question, item.ContentHash)), CancellationToken.None);
        var revise = await revisions.Load(context.Db, loaded.Values, CancellationToken.None);
        var kit = Draw(set, snapshot, loaded.Values);
        return kit with { Questions = [.. kit.Questions.Select(drawn => (drawn.Item, revise(drawn.Question)))] };
    }

    /// <summary>Lists the stages of a mock interview as questions, or none if there's no such mock.</summary>
    internal List<Question> ListStages(string mock)
    {
        // Rebuild each ID from the stage's name, which starts its title. Matching by prefix would give the mock "chat"
        // the stages of "chat-app".
        return [.. bank.MockQuestions.Where(stage => stage.Id == GetId(stage.Title.Split(':')[0]))];

        string GetId(string stageName) => $"mocks/{mock}-{stageName.ToLowerInvariant().Replace(' ', '-')}";
    }

    /// <summary>Saves snapshots of a mock's stages, and returns them as an interview's items.</summary>
    internal async Task<IEnumerable<LiveInterviewItem>> SaveStages(TeamContext context, string mock)
    {
        var stages = ListStages(mock);
        await QuestionSnapshots.SaveAll(context.Db, stages);
        return stages.Select(stage =>
            new LiveInterviewItem(
                Section: "Task", stage.Id, stage.ContentHash, stage.Seed, stage.Title, Points: 1, CountCriteria(stage))
            {
                IsExtra = true,
            });
    }

    private static int CountCriteria(Question question) => (question as OpenQuestion)?.Rubric.Length ?? 1;

    private static LiveInterviewKit Draw(QuestionSetRow set, SetSnapshot snapshot, IEnumerable<Question> questions)
    {
        var byHash = questions.ToLookup(question => question.ContentHash, StringComparer.Ordinal);
        var sections = snapshot.Definition.Sections;
        var drawn =
            from section in SetSampler.Pick(snapshot, GetSeed(set)).Index()
            from picked in section.Item
            let question = byHash[picked.ContentHash].First().Draw(GetSeed(set))
            let item = new LiveInterviewItem(
                sections[section.Index].Title,
                picked.Question,
                picked.ContentHash,
                question.Seed,
                question.Title,
                snapshot.GetPoints(section.Index, picked),
                CountCriteria(question))
            select (item, question);
        return new LiveInterviewKit(set.Title, snapshot.Definition.Minutes, [.. drawn]);
    }

    /// <summary>Returns the last eight bytes of the set's ID, so that the set always gets the same draw.</summary>
    private static ulong GetSeed(QuestionSetRow set) =>
        BitConverter.ToUInt64(set.Id.ToByteArray(), startIndex: sizeof(ulong));

    private static async Task<bool> CanPublish(TeamContext context) =>
        context.Role.Allows(TeamRight.Review) && !await SetReviews.AreRequired(context);

    private static Task<int?> FindLatestVersion(TeamContext context, Guid set) =>
        context.Db.SetVersions.Where(version => version.SetId == set).MaxAsync(version => (int?)version.Number);
}
