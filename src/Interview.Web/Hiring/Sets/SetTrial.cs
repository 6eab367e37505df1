using Interview.Data.Hiring.Sets;
using Interview.Data.Sessions;
using Interview.Questions;

namespace Interview.Web.Hiring.Sets;

/// <summary>Lets a member take a question set as a candidate would, before it is published.</summary>
internal sealed class SetTrial(QuestionSets sets, QuizSessions sessions)
{
    /// <summary>The prefix of a trial session's name, which is used instead of a quiz slug.</summary>
    public const string Slug = TrialRuns.Slug;

    /// <summary>The route for a trial session's name, which redirects to the set.</summary>
    public const string Route = $"/quiz/{Slug}-{{team:guid}}-{{set:guid}}";

    /// <summary>Returns the URL of the member's trial of a set that's still running, or null.</summary>
    public async Task<string?> FindRunning(Guid user, Guid team, Guid set)
    {
        var slug = TrialRuns.GetQuizSlug(team, set);
        return await sessions.FindRunning(user, slug) is { } session ? $"/quiz/{slug}/{session}" : null;
    }

    /// <summary>Starts a trial of a set's draft. Returns its URL, or null if the draft has errors.</summary>
    public async Task<string?> Start(Guid user, Guid team, Guid set)
    {
        var found = await sets.Find(user, team, set);
        if (found is null)
        {
            return null;
        }

        if (await sets.Draw(user, team, set) is not { } sections)
        {
            return null;
        }

        var quiz = new Interview.Questions.Quiz(
            TrialRuns.GetQuizSlug(team, set),
            found.Title,
            new RichText("", ""),
            TimeSpan.FromMinutes(found.Draft.Minutes),
            [.. sections]);
        var session = await sessions.Start(user, quiz, QuizMode.Exam, asksConfidence: false);
        return $"/quiz/{quiz.Slug}/{session}";
    }
}
