using Interview.Questions;
using Interview.Questions.Kinds.Open;
using Interview.Questions.Mocks;

namespace Interview.Web.Interviews;

/// <summary>The bank's open questions that an interviewer could follow up with.</summary>
internal static class FollowUpQuestions
{
    /// <summary>Questions on the mock's topics, then on the topics of its points and red flags.</summary>
    public static IEnumerable<OpenQuestion> ListForMock(QuestionBank bank, MockInterview mock)
    {
        var script = bank.Scripts.GetScript(mock);
        var readings = script.Points.Select(point => point.Read).Concat(script.Flags.Select(flag => flag.Read));
        return ListForTopics(bank, mock.Topics.Concat(readings.OfType<string>()));
    }

    /// <summary>Questions on the given topics, grouped by topic, easiest first.</summary>
    private static IEnumerable<OpenQuestion> ListForTopics(QuestionBank bank, IEnumerable<string> topics)
    {
        var easiestFirst = bank.Questions.OfType<OpenQuestion>()
            .Where(question => !question.IsBackground)
            .OrderBy(question => question.Level);
        return topics.Distinct(StringComparer.Ordinal).Join(
            easiestFirst,
            topic => topic,
            question => question.Topic,
            (_, question) => question,
            StringComparer.Ordinal);
    }
}
