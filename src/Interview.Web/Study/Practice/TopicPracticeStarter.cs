using Interview.Data.Sessions;
using Interview.Data.Visitors;
using Interview.Practice.Choosing;
using Interview.Questions;
using Interview.Web.Library.Bookmarks;
using Interview.Web.Library.Questions;
using Interview.Web.Library.Topics;
using Interview.Web.Shared.Forms;
using Interview.Web.Shared.Visitors;

namespace Interview.Web.Study.Practice;

/// <summary>Picks each topic's questions as that topic's own list would.</summary>
internal sealed class TopicPracticeStarter(
    QuestionBank bank,
    QuestionListReader lists,
    VisitorProgress progress,
    CurrentLearner learner,
    QuestionPicker picker,
    VisitorAccounts visitors) : ITopicPracticeStarter
{
    public async Task<Result<NextPage>> Start(HttpContext context, IEnumerable<string> topics)
    {
        List<(int Index, Question Item)> ranked = [];
        foreach (var slug in bank.Topics.Select(known => known.Slug).Intersect(topics, StringComparer.Ordinal))
        {
            var list = await lists.Load(lists.Parse($"?topic={Uri.EscapeDataString(slug)}"));
            ranked.AddRange(list.ChooseToPractice(await progress.Skills).Index());
        }

        var questions = ranked.OrderBy(entry => entry.Index).Select(entry => entry.Item.Id)
            .Distinct(StringComparer.Ordinal)
            .Take(QuestionPicker.DefaultLength)
            .ToList();
        var options = new PracticeOptions(Wish.Best, questions.Count, Subjects: [], Kinds: [])
        {
            Questions = [.. questions],
            ReturnUrl = "/practice",
        };
        var asksConfidence = await learner.GetState() is { Settings.AsksConfidence: true };
        if (questions.Count == 0
            || await picker.Start(await context.EnsureVisitor(visitors), options, asksConfidence) is not { } session)
        {
            return new Refusal.Invalid("These topics have no question that can be practiced right now.");
        }

        return new NextPage($"/quiz/{PracticeSessions.Slug}/{session}");
    }
}
