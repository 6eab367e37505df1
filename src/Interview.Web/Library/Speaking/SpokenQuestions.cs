using System.Collections.Frozen;
using Interview.Data.Questions;
using Interview.Mocks.Sessions;
using Interview.Practice.Coaching;
using Interview.Questions;
using Interview.Questions.Kinds.Open;
using Interview.Questions.Mocks;

namespace Interview.Web.Library.Speaking;

/// <summary>The open questions, guides, and design stages that a learner can answer aloud.</summary>
internal sealed class SpokenQuestions(QuestionBank bank)
{
    private FrozenDictionary<string, (MockInterview Mock, MockStage Stage)> Stages => field ??= bank.Mocks
        .SelectMany(mock => mock.Stages, (mock, stage) => (mock, stage))
        .ToFrozenDictionary(entry => StageIds.GetQuestionId(entry.mock, entry.stage), StringComparer.Ordinal);

    /// <summary>Topics by question ID. Earlier releases stored answers under a guide's ID.</summary>
    private FrozenDictionary<string, string> Topics => field ??= bank.QuestionsWithRetired.OfType<OpenQuestion>()
        .Select(question => (question.Id, question.Topic))
        .Concat(bank.Guides.Select(guide => (Id: $"guides/{guide.Topic.Replace('/', '-')}", guide.Topic)))
        .ToFrozenDictionary(entry => entry.Id, entry => entry.Topic, StringComparer.Ordinal);

    /// <summary>The URL prefix of a design's stages.</summary>
    public static string GetUrl(MockInterview mock) => $"/speak/design/{mock.Slug}";

    public static string GetUrl(MockInterview mock, MockStage stage, bool isShort = false)
    {
        var url = $"{GetUrl(mock)}/{StageIds.GetSlug(stage)}";
        return isShort ? $"{url}?clock=short" : url;
    }

    /// <summary>The stage that a question's id names, or null.</summary>
    public (MockInterview Mock, MockStage Stage)? FindStage(string id) =>
        Stages.TryGetValue(id, out var stage) ? stage : null;

    /// <summary>Whether an answer to a question counts as said aloud.</summary>
    public bool IsSpoken(string question) =>
        Topics.ContainsKey(question) || Stages.ContainsKey(question) || OwnQuestions.IsOwn(question);

    /// <summary>The activities that answers imply: what was answered aloud, and which designs were completed.</summary>
    public IEnumerable<StudyAction> ListActivities(IReadOnlyList<DayAnswer> answers)
    {
        var spokenAnswers = answers.Where(answer => IsSpoken(answer.Question)).ToList();
        var answersByDesign = spokenAnswers.Where(answer => Stages.ContainsKey(answer.Question))
            .DistinctBy(answer => answer.Question, StringComparer.Ordinal)
            .GroupBy(answer => Stages[answer.Question].Mock);
        var completedDesigns = answersByDesign
            .Where(design => design.Count() == design.Key.Stages.Length)
            .Select(design => new StudyAction(design.Last().Day, StudyActionKind.Guided, design.Key.Slug));
        return completedDesigns.Concat(spokenAnswers.Select(answer =>
            new StudyAction(
                answer.Day, StudyActionKind.Said, Topics.GetValueOrDefault(answer.Question, answer.Question))));
    }
}
