using Interview.Mocks.Sessions;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Questions.Reading;

namespace Interview.Web.Library.Search;

/// <summary>Splits each type of page into passages.</summary>
internal static class SearchPassages
{
    /// <summary>
    /// Two sections answer nothing when they're quoted alone: "Why it matters" is about interviews, and the mistakes
    /// under "Don't say" would look like advice.
    /// </summary>
    public static IEnumerable<SearchPassage> List(Guide guide) => guide.Passages
        .TakeWhile(section => section.Heading != GuideHeadings.Say)
        .Where(section => section.Heading != GuideHeadings.WhyItMatters)
        .SelectMany(section => section.FollowUps.IsEmpty ? [section] : section.FollowUps)
        .Select(passage => new SearchPassage(passage.Heading, passage.Place, JoinTexts(passage.Parts)));

    public static IEnumerable<SearchPassage> List(Lookup lookup) => lookup.Lists.Concat(lookup.FollowUps)
        .Select(section => new SearchPassage(section.Heading, Anchors.FromHeading(section.Heading), section.Text.Plain))
        .Prepend(new(Heading: "", Anchor: "", $"{lookup.Lead.Plain}\n{JoinTexts(lookup.Picture)}"));

    /// <summary>Skips the first stage, which only clarifies the task.</summary>
    public static IEnumerable<SearchPassage> List(MockInterview mock) => mock.Stages.Skip(1).SelectMany(ListForStage);

    public static IEnumerable<SearchPassage> List(Document page) =>
        page.Sections.Select(section => new SearchPassage(section.Heading, section.Anchor, section.Text));

    private static IEnumerable<SearchPassage> ListForStage(MockStage stage) =>
        stage.Prompts.Select(FromPrompt).Prepend(new(stage.Title, StageIds.GetSlug(stage), JoinTexts(stage.Text)));

    private static SearchPassage FromPrompt(MockPrompt prompt) => new(
        prompt.Question,
        Anchors.FromHeading(prompt.Question),
        string.Join('\n', prompt.Levels.Select(level => level.Answer.Plain).Prepend(prompt.Answer?.Plain)));

    private static string JoinTexts(IEnumerable<DocumentPart> parts) =>
        string.Join('\n', parts.OfType<TextPart>().Select(part => part.Plain));
}
