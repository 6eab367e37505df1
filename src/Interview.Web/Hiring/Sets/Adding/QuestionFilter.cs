using System.Collections.Immutable;
using Interview.Data.Hiring.Sets;
using Interview.Questions;
using Interview.Web.Shared;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.Sets.Adding;

/// <summary>The picker's filters. An empty value matches every question.</summary>
internal sealed class QuestionFilter(QuestionBank bank)
{
    private const string NotPublic = "NotPublic";

    public static ImmutableArray<SelectOption> Levels { get; } = [new("", "Any level"), .. DrawOptions.Levels];

    public static ImmutableArray<SelectOption> Visibilities { get; } =
    [
        new("", "Public or not"),
        new(NotPublic, "Not public"),
        .. Enum.GetValues<QuestionVisibility>()
            .Select(visibility => new SelectOption($"{visibility}", SetQuestionLabels.GetVisibility(visibility))),
    ];

    /// <summary>The slug of a topic or a subject.</summary>
    public string Topic { get; set; } = "";

    public string Level { get; set; } = "";

    /// <summary>The display name of a kind.</summary>
    public string Kind { get; set; } = "";

    public string Visibility { get; set; } = "";

    public static ImmutableArray<SelectOption> ListKinds(IEnumerable<Question> questions) =>
        [new("", "Any kind"), .. ToOptions(questions.Select(SetQuestionLabels.GetKind))];

    /// <summary>Creates a draw with these filters. It takes public questions only if they ask for those.</summary>
    public DrawnPart CreateDraw()
    {
        var level = FormText.ParseInt(Level);
        var kind = DrawKindLabels.List(bank).FirstOrDefault(entry => entry.Name == Kind).Kind;
        return new DrawnPart(Count: 3, Topic, From: level ?? 1, To: level ?? 5, kind)
        {
            UsesTeamPool = true,
            TakesPublic = Visibility == nameof(QuestionVisibility.Public),
            Points = 1,
        };
    }

    public bool Matches(Question question) =>
        MatchesTopic(question)
        && MatchesLevel(question)
        && MatchesKind(question)
        && MatchesVisibility(question.GetVisibility());

    private static IEnumerable<SelectOption> ToOptions(IEnumerable<string> names) => names
        .Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal).Select(name => new SelectOption(name, name));

    private bool MatchesTopic(Question question)
    {
        if (Topic.Length == 0 || Topic.Equals(question.GetTopicForTeam(), StringComparison.OrdinalIgnoreCase))
        {
            return true;
        }

        var topic = bank.FindTopic(question.Topic);
        return topic is not null && (Topic == topic.Slug || Topic == topic.Subject.Slug);
    }

    private bool MatchesLevel(Question question) => Level.Length == 0 || Level == $"{question.Level}";

    private bool MatchesKind(Question question) => Kind.Length == 0 || Kind == SetQuestionLabels.GetKind(question);

    private bool MatchesVisibility(QuestionVisibility visibility) => Visibility switch
    {
        "" => true,
        NotPublic => visibility != QuestionVisibility.Public,
        _ => Visibility == $"{visibility}",
    };
}
