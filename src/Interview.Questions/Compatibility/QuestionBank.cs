using System.ComponentModel;
using Interview.Questions.Reading;

namespace Interview.Questions;

public sealed partial class QuestionBank
{
    /// <summary>
    /// Converts a topic's guide to an open question to answer aloud, or returns null if it has none. Superseded by the
    /// app's ten-minute interview, which has no public API.
    /// </summary>
    /// <param name="topic">A slug such as <c>replication/quorum</c>.</param>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public Question? GuideAsQuestion(string topic)
    {
        var knownTopic = FindTopic(topic);
        if (knownTopic is null)
        {
            return null;
        }

        var guide = Guides.FirstOrDefault(guide => guide.Topic == topic);
        return guide is null ? null : GuideQuestion.Create(guide, knownTopic, _content.Registers.Lenient);
    }
}
