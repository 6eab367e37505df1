using Interview.Playback.Formatting;
using Interview.Questions;
using Interview.Simulation.Sandbox.Systems;
using Interview.Web.Library.Bookmarks;
using Interview.Web.Library.Scenarios;
using Interview.Web.Library.Topics;
using Interview.Web.Study.Today;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Study.Guides;

/// <summary>Loads the reader's standing in a guide's topic, and what they've done on it.</summary>
public sealed partial class GuideStanding(QuestionBank bank)
{
    private TopicStatus? _status;
    private ScenarioText? _scenario;
    private int _answeredCount;
    private bool _isScenarioDone;
    private SystemKind? _sandbox;

    [Parameter, EditorRequired] public required ChapterSection Section { get; set; }

    /// <summary>The topic's latest question, if the reader missed it.</summary>
    [Parameter] public Question? Missed { get; set; }

    [Inject] private VisitorDay VisitorDay { get; set; } = null!;
    [Inject] private VisitorProgress Progress { get; set; } = null!;

    private string QuestionsText => _answeredCount == 0
        ? Numbers.Pluralize(Section.Questions.Length, "question")
        : $"{_answeredCount} of {Section.Questions.Length} answered";

    private bool HasSituations => bank.FindSituations(Section.Topic.Slug) is not null;

    private string ScenarioState => _isScenarioDone ? "Done" : "Run it";

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        var topic = Section.Topic.Slug;
        _scenario = TopicScenarios.Find(bank, topic);
        _status = (await VisitorDay.Summary).Topics.GetValueOrDefault(topic);
        var skills = await Progress.Skills;
        _answeredCount = Section.Questions.Count(question => skills.ContainsKey(question.Id));
        var story = bank.Stories.FirstOrDefault(story => story.Slug == _scenario?.Slug);
        _isScenarioDone = ChallengeProgress.IsDone(story, await Progress.SavedItems);
        _sandbox = SystemKind.Find(story?.Sandbox);
    }
}
