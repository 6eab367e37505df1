using Interview.Practice.Choosing;
using Interview.Questions;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Study.Practice;

/// <summary>Explains in one line why a question is asked now.</summary>
internal static class PracticeReasonText
{
    public static string Describe(Reason why, QuestionBank bank, DateTimeOffset now) => why switch
    {
        Reason.WeakTopic weak => $"A shaky topic: {GetTopicTitle(weak.Topic, bank)}.",
        Reason.NewTopic next => $"A new topic: {GetTopicTitle(next.Topic, bank)}.",
        Reason.NewQuestion => "New to you.",
        Reason.LongAgo past =>
            $"Nothing is new or back today. You last saw this one {TimeText.FormatAgo(now - past.LastAt)}.",
    };

    private static string GetTopicTitle(string topic, QuestionBank bank) => bank.FindTopic(topic)?.Title ?? topic;
}
