using System.Collections.Immutable;
using Interview.Data.Mocks;
using Interview.Mocks.Conversation;
using Interview.Questions;
using Interview.Questions.Kinds.Open;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Speaking;

/// <summary>A ten-minute interview with its questions. A part that the topic lacks is null.</summary>
internal sealed record ShortInterviewState(Topic Topic, Guide Guide, DailyPlan? Day, ShortInterview Saved)
{
    public const string UnsureLabel = "I don't know";

    private const string MissedLabel = "I missed it";

    public OpenQuestion? Opening { get; init; }

    public Question? Check { get; init; }

    public GuidePassage? FollowUp { get; init; }

    public ShortInterviewDrill? Drill { get; init; }

    /// <summary>The learner's other finished interviews on the topic, oldest first.</summary>
    public ImmutableArray<ShortInterview> Others { get; init; } = [];

    public ShortInterviewStep Step => Saved.FinishedOn is null ? FindOpenStep() : ShortInterviewStep.Summary;

    /// <summary>Identifies the current question, so that a stale tab can't answer a different one.</summary>
    public string Key => FormattableString.Invariant($"{Saved.Number} {Step} {FindSubject(Step)}");

    public ImmutableArray<string> Options => Step switch
    {
        ShortInterviewStep.OpeningRating when Opening is null => ["I covered the main idea", MissedLabel],
        ShortInterviewStep.FollowUpRating => ["Mid-level", "Senior", "Staff", MissedLabel],
        ShortInterviewStep.Prediction => Shuffle(Drill!.Prediction.Options).Add(UnsureLabel),
        ShortInterviewStep.Fix => Shuffle(Drill!.Script.Options.Select(fix => fix.Text)),
        _ => [],
    };

    public bool HasReached(ShortInterviewStep step) => step == Step || Saved.Find(step) is not null;

    public bool IsMiss(string option) => Step switch
    {
        // A prediction lists its correct option first.
        ShortInterviewStep.Prediction => option != Drill!.Prediction.Options[0],
        ShortInterviewStep.Fix => Drill!.GetFix(option).Option is not { Holds: true },
        _ => option == MissedLabel,
    };

    public ShortInterview WithAnswer(string text, bool isMissed) => Saved with
    {
        Answers = Saved.Answers.Add(new ShortInterviewAnswer(Step, FindSubject(Step)!, text, isMissed)),
        Curveball = Step == ShortInterviewStep.Prediction ? Drill!.Key : Saved.Curveball,
    };

    /// <summary>Finds the first step that has something to ask and no answer yet.</summary>
    private ShortInterviewStep FindOpenStep() =>
        Enum.GetValues<ShortInterviewStep>().First(step => Saved.Find(step) is null && FindSubject(step) is not null);

    private string? FindSubject(ShortInterviewStep step) => step switch
    {
        ShortInterviewStep.Check => Check?.ContentHash,
        ShortInterviewStep.FollowUp or ShortInterviewStep.FollowUpRating => FollowUp?.Heading,
        ShortInterviewStep.Prediction or ShortInterviewStep.Fix => Drill?.Prediction.Ask,
        _ => Opening?.Id ?? Topic.Slug,
    };

    private ImmutableArray<string> Shuffle(IEnumerable<string> labels) => FixOptions.Shuffle(Day!.User, labels);
}
