using System.Collections.Frozen;
using System.Collections.Immutable;
using System.ComponentModel;
using Interview.Questions.Checking;
using Interview.Questions.Claims;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Mocks;
using Interview.Questions.Reading;
using Interview.Questions.Rendering;
using Interview.Questions.Scripts;
using Interview.Questions.Stories;
using Interview.Simulation.Designs;
using Interview.Simulation.Scenarios;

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
