using Interview.Web.Shared.Forms;

namespace Interview.Web.Library.Topics;

/// <summary>Starts to practice some topics. The session belongs to Study, which Interviews can't depend on.</summary>
internal interface ITopicPracticeStarter
{
    /// <summary>Starts a session that takes turns between the topics, and returns its page.</summary>
    Task<Result<NextPage>> Start(HttpContext context, IEnumerable<string> topics);
}
