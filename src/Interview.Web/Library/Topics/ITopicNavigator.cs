using Interview.Practice.Coaching;

namespace Interview.Web.Library.Topics;

/// <summary>Lets pages outside the Study area lead on to a topic's next step.</summary>
internal interface ITopicNavigator
{
    /// <summary>Stores the step that was just finished, if any, and returns the URL of the next one.</summary>
    Task<string> Continue(string topic, StepKind? step, HttpContext context);
}
