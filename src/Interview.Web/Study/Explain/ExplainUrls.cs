using Interview.Mocks.Explain;

namespace Interview.Web.Study.Explain;

/// <summary>The URLs of Explain.</summary>
internal static class ExplainUrls
{
    public const string FixStep = "fix";

    /// <summary>The page that continues a topic's unfinished take, or starts its next one.</summary>
    public static string Get(string topic) => $"/explain/{topic}";

    /// <summary>The page of one take.</summary>
    public static string Get(string topic, Guid take) => $"{Get(topic)}?take={take}";

    /// <summary>The page of a take, which has no ID until its first step is stored.</summary>
    public static string Get(Take take) => take.Id is { } id ? Get(take.Topic, id) : Get(take.Topic);

    /// <summary>The page on which the learner fixes a take's run that broke.</summary>
    public static string GetFixUrl(Take take) => $"{Get(take)}&step={FixStep}";

    public static string GetReplyUrl(Take take) => $"{Get(take.Topic)}/reply?take={take.Id}";

    /// <summary>The page of a short mock that was taken before Explain.</summary>
    public static string GetShortMockUrl(string topic, int number) =>
        FormattableString.Invariant($"/speak/guide/{topic}?number={number}");
}
