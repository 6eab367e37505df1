using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.Sets.Updating;

namespace Interview.Web.Hiring.Sets.Updating;

/// <summary>Loads a set's status. It runs after every save, so it reads no attempts.</summary>
internal sealed class SetStatusLoader(
    Assessments assessments, SetUpdates updates, SetReviews reviews, QuestionSets sets, TimeProvider time)
{
    public async Task<SetStatus> Load(SetContext context)
    {
        var user = context.User;
        var team = context.Team;
        var set = context.Set.Id;
        var tests = await assessments.ListForSet(user, team.Id, set) ?? [];
        var open = tests.Where(test => test.IsCurrent(time.GetUtcNow())).ToList();
        var pending = open.Count == 0 ? null : await updates.FindPending(user, team.Id, set);
        var review = team.ReviewsSets ? await reviews.Find(user, team.Id, set) : null;
        return new SetStatus(tests, open, pending, review)
        {
            IsUnapproved = team.ReviewsSets && open.Count == 0 && !await IsApproved(context),
        };
    }

    private async Task<bool> IsApproved(SetContext context) =>
        context.Set.Versions is [.., var latest]
        && await sets.Compare(context.User, context.Team.Id, context.Set.Id, latest.Number, to: null) is [];
}
