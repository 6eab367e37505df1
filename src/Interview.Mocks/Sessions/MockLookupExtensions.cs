using Interview.Questions;
using Interview.Questions.Mocks;

namespace Interview.Mocks.Sessions;

/// <summary>Looks up a mock interview's content by position.</summary>
public static class MockLookupExtensions
{
    /// <summary>The question at a position, or null.</summary>
    public static MockPrompt? FindPrompt(this MockInterview mock, MockPlace? place) =>
        place is null ? null : mock.Stages.ElementAtOrDefault(place.Stage)?.Prompts.ElementAtOrDefault(place.Number);

    /// <summary>The rubric point at a position, or null.</summary>
    public static RichText? FindPoint(this MockInterview mock, MockPlace? place) =>
        place is null ? null : mock.Stages.ElementAtOrDefault(place.Stage)?.Rubric.ElementAtOrDefault(place.Number);
}
