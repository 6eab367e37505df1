using System.Collections.Immutable;
using Interview.Practice.Coaching;
using Interview.Questions;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.InterviewDay;

/// <summary>The personalized content of the interview day page, limited to one printed sheet.</summary>
/// <param name="TalkingPoints">One quote per topic, starting with the learner's weakest.</param>
/// <param name="Mistakes">The misconceptions that the learner still holds, each with its correction.</param>
/// <param name="Open">The remaining gaps and the weakest topics, each with an excerpt from its guide.</param>
internal sealed record CheatSheet(
    ImmutableArray<(string Topic, RichText Sentence)> TalkingPoints,
    ImmutableArray<(string Title, string Sentence)> Mistakes,
    ImmutableArray<(string Title, string Sentence)> Open)
{
    public const string Url = "/interview-day";

    /// <summary>The URL of the debrief page after an interview.</summary>
    public const string DebriefUrl = Url + "/after";

    /// <summary>The lookup whose table the sheet prints.</summary>
    public const string NumbersLookupSlug = "numbers-to-know";

    private const int MaxTalkingPoints = 4;
    private const int MaxMistakes = 5;

    /// <summary>Builds a learner's cheat sheet, or a generic one if there's no daily plan.</summary>
    public static CheatSheet Build(DailyPlan? day, QuestionBank bank, DayText words)
    {
        var guides = bank.Guides.ToDictionary(guide => guide.Topic, StringComparer.Ordinal);
        var talkingPoints = ListTalkingPoints(day, bank, guides);
        if (day is null)
        {
            return new CheatSheet(talkingPoints, [], []);
        }

        // Mistakes and open items share MaxMistakes lines, and at least one of them is left for an open item.
        var mistakes = day.Coached.Misconceptions
            .SelectMany(name => bank.Misconceptions.Where(entry => entry.Name == name).Take(1))
            .Take(MaxMistakes - 1)
            .Select(entry => ($"You thought: “{entry.Name}”", entry.Repair.Plain))
            .ToImmutableArray();
        var gaps = day.Coached.Gaps.Where(gap => gap.Kind != GapKind.Redo)
            .Select(gap => (gap.Subject, Title: words.GetTitle(day, gap)));
        var weak = day.Coached.ShakyTopics.Select(topic => (Subject: topic, Title: words.GetTopicTitle(day, topic)));
        var open = gaps.Union(weak).Take(MaxMistakes - mistakes.Length)
            .Select(entry => (entry.Title, guides.GetValueOrDefault(entry.Subject)?.Summary ?? ""));
        return new CheatSheet(talkingPoints, mistakes, [.. open]);
    }

    private static ImmutableArray<(string Topic, RichText Sentence)> ListTalkingPoints(
        DailyPlan? day, QuestionBank bank, Dictionary<string, Guide> guides)
    {
        var ownTopics = day is null ? [] : ListWeakestFirst(day);
        var rankedTopics = bank.Ranking.Select(entry => entry.Topic);
        var guideTopics = ownTopics.Union([BankSyllabus.AnswerShapeTopic, .. rankedTopics], StringComparer.Ordinal)
            .Where(guides.ContainsKey)
            .Select(topic => guides[topic].CoveredBy?.Topic ?? topic)
            .Distinct(StringComparer.Ordinal);
        var quotes = guideTopics
            .SelectMany(topic => guides[topic].Say.Take(1), (topic, quote) => (bank.FindTopic(topic)!.Title, quote));
        return [.. quotes.Take(MaxTalkingPoints)];
    }

    private static IEnumerable<string> ListWeakestFirst(DailyPlan day) => day.Coached.Progress.AnsweredTopics
        .OrderByDescending(day.Syllabus.IsInRound)
        .ThenBy(day.Coached.Progress.Estimates.GetChance);
}
