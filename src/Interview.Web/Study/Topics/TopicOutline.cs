using System.Collections.Concurrent;
using System.Collections.Immutable;
using Interview.Playback.Answers;
using Interview.Questions;
using Interview.Questions.Ideas;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.Open;
using Interview.Questions.Situations;
using Interview.Questions.Steps;
using Interview.Web.Library.Topics;
using Interview.Web.Study.Quizzes;

namespace Interview.Web.Study.Topics;

/// <summary>What the bank has on one topic. Each part is read when it's first needed.</summary>
public sealed class TopicOutline(QuestionBank bank, Topic topic)
{
    private readonly ConcurrentDictionary<string, BreakRun> _runs = new(StringComparer.Ordinal);

    public Topic Topic => topic;

    public string Slug => topic.Slug;

    /// <summary>The part of the slug after the slash.</summary>
    public string Name => Slug[(Slug.IndexOf('/', StringComparison.Ordinal) + 1)..];

    public string Url => TopicUrls.Get(Slug);

    public Guide? Guide => field ??= bank.Guides.FirstOrDefault(guide => guide.Topic == Slug);

    public TopicSteps? Steps => bank.FindSteps(Slug);

    /// <summary>Its situations in the order of asking. They take turns with the guide's pushbacks.</summary>
    public IReadOnlyList<TakeScript> Situations => field ??= ListSituations();

    /// <summary>The ID of the sandbox's system that one of its scenarios shows, if any.</summary>
    public string? Sandbox => bank.Stories.Where(story => story.Sandbox is not null)
        .FirstOrDefault(story => bank.Scenarios
            .Any(text => text.Slug == story.Slug && text.Topics.Contains(Slug, StringComparer.Ordinal)))
        ?.Sandbox;

    /// <summary>The line to say, without quotation marks.</summary>
    public string? Line => Steps?.Line ?? Guide?.Say.FirstOrDefault()?.Plain.Trim('"', '“', '”');

    /// <summary>Its questions, easiest first.</summary>
    public IReadOnlyList<Question> Questions =>
        field ??= [.. bank.Questions.Where(question => question.Topic == Slug).OrderBy(question => question.Level)];

    /// <summary>The IDs of the questions that Answer can ask: first those that earlier steps prepare for.</summary>
    public IReadOnlyList<string> StepQuestions => field ??= ListStepQuestions();

    /// <summary>The glossary's terms that its questions name, and that its guide doesn't use.</summary>
    public IReadOnlyList<IdeaExplanation> Terms => field ??=
    [
        .. bank.QuestionsWithRetired.Where(question => question.Topic == Slug)
            .Select(question => bank.FindIdea(question)?.Explanation)
            .OfType<IdeaExplanation>()
            .Where(explanation => explanation.Term is not null)
            .DistinctBy(explanation => explanation.Fragment, StringComparer.Ordinal),
    ];

    /// <summary>The run with the fewest changes that break its challenge's system, if it has a challenge.</summary>
    public BreakRun? BrokenRun =>
        field ??= Steps?.Break is { } challenge ? BreakRun.FindSolution(bank, challenge) : null;

    /// <summary>Runs its challenge. That has few combinations, so all of their runs are kept.</summary>
    public BreakRun Run(ImmutableArray<int> options) =>
        _runs.GetOrAdd(string.Join(',', options), _ => new BreakRun(bank, Steps!.Break!, options));

    private List<string> ListStepQuestions()
    {
        var afterScenarios = bank.Stories.Select(story => story.CheckQuestion).ToList();
        var inQuiz = bank.FindQuiz(MainQuiz.Slug)?.Questions ?? [];
        var others = Questions.Where(question => question is not (OpenQuestion or CodeQuestion or DrillQuestion))
            .OrderByDescending(question => afterScenarios.Contains(question.Id))
            .ThenBy(question => question.IsBackground || question.IdeaKeys.IsBeyondGuide || inQuiz.Contains(question));

        // A listed question with an error isn't in the bank.
        var listed = (Steps?.Questions ?? []).Where(id => Questions.Any(question => question.Id == id));
        var ids = listed.Concat(others.Select(question => question.Id));

        // Answering a question shows its key, so those that Explain asks are left out.
        return [.. ids.Except(Situations.Select(script => script.Id), StringComparer.Ordinal)];
    }

    private List<TakeScript> ListSituations()
    {
        // A guide to several topics has the pushbacks of its own topic only.
        var passages = Guide is { CoveredBy: null } own ? own.Passages : [];
        var pushbacks = passages.SelectMany(passage => passage.FollowUps)
            .Where(question => question.Parts is [TextPart])
            .Select(question => new Pushback(question.Heading.Trim('"', '“', '”'), ((TextPart)question.Parts[0]).Text))
            .ToList();
        var scripts = bank.FindSituations(Slug)?.Scripts ?? [];
        return pushbacks.Count == 0
            ? [.. scripts]
            : [.. scripts.Select((script, index) => script with { Pushback = pushbacks[index % pushbacks.Count] })];
    }
}
