using Interview.Questions.Mocks;

namespace Interview.Mocks.Sessions;

/// <summary>Identifies the stages of mock interviews.</summary>
public static class StageIds
{
    /// <summary>The stage's name in URLs, such as <c>deep-dive</c>.</summary>
    public static string GetSlug(MockStage stage) => stage.Name.Replace(' ', '-').ToLowerInvariant();

    /// <summary>The ID of the open question that asks for this stage.</summary>
    public static string GetQuestionId(MockInterview mock, MockStage stage) => $"mocks/{mock.Slug}-{GetSlug(stage)}";
}
