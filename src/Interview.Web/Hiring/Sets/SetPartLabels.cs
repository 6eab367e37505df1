using System.Collections.Frozen;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Mocks.Sessions;
using Interview.Playback.Formatting;
using Interview.Questions;

namespace Interview.Web.Hiring.Sets;

/// <summary>Display text for the parts of a question set.</summary>
/// <param name="bank">Supplies the topics and the built-in questions.</param>
/// <param name="teamQuestions">The team's own questions.</param>
/// <param name="team">The team. Without it, no reserved question is found.</param>
public sealed class SetPartLabels(QuestionBank bank, IEnumerable<TeamQuestion> teamQuestions, Team? team = null)
{
    private readonly FrozenDictionary<string, Question> _own =
        teamQuestions.ToFrozenDictionary(
            teamQuestion => teamQuestion.Question.Id, teamQuestion => teamQuestion.Question, StringComparer.Ordinal);

    /// <summary>What a part asks, such as <c>3 of replication, mid-level to staff</c>.</summary>
    internal string Describe(SetPart part) => part switch
    {
        FixedPart { Question: var id } => FindQuestion(id)?.Title ?? DescribeMissing(id),
        DrawnPart { ReservedPool: { } pool } draw => $"{draw.Count} from the reserved pool “{pool.Replace('-', ' ')}”",
        DrawnPart { TakesPublic: true } draw => $"{Describe(draw with { TakesPublic = false })}, public answers too",
        DrawnPart { Kind: { } kind } draw =>
            $"{Describe(draw with { Kind = null })}, {DrawKindLabels.GetLabel(bank, kind)}",
        DrawnPart draw => $"{draw.Count} of {Titles.ToMidSentence(GetTopicTitle(draw.Topic))}, {FormatLevels(draw)}",
    };

    /// <summary>A question from the bank or the team, or null.</summary>
    internal Question? FindQuestion(string id) => _own.GetValueOrDefault(id) ?? bank.FindForTeam(team, id);

    /// <summary>The title of a topic or a subject.</summary>
    internal string GetTopicTitle(string slug) =>
        bank.FindTopic(slug)?.Title
        ?? bank.Topics.FirstOrDefault(topic => topic.Subject.Slug == slug)?.Subject.Title
        ?? (slug.Length == 0 ? "any topic" : slug);

    private static string DescribeMissing(string id) =>
        QuestionIds.IsReserved(id) ? "A reserved question" : "A deleted question";

    private static string FormatLevels(DrawnPart draw)
    {
        var lowest = LevelLabels.GetInlineLabel(draw.From);
        return draw.From == draw.To ? lowest : $"{lowest} to {LevelLabels.GetInlineLabel(draw.To)}";
    }
}
