using System.Collections.Immutable;
using Interview.Mocks.Conversation;
using Interview.Playback.Drawing;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Solo;

/// <summary>The candidate's questions about the task, and the requirements that they've found.</summary>
public sealed class ClarifyStep(SoloMock solo)
{
    public const int MaxQuestions = 100;

    private const string OutOfScope = "That's out of scope.";

    private readonly MockScript _script = solo.MockState.Script;

    public ImmutableArray<QuestionAsked> Questions { get; } = [.. solo.Events.OfType<QuestionAsked>()];

    public IEnumerable<Intent> Found =>
        FindAll(Questions.SelectMany(question => question.Answered)).Where(intent => intent.IsFact);

    /// <summary>What the last question may have meant.</summary>
    public IEnumerable<Intent> Offers => FindAll(Questions.LastOrDefault()?.Offered ?? []);

    /// <summary>The facts that change the design: one for each point of the rubric that a question meets.</summary>
    public IReadOnlyList<Intent> KeyFacts
    {
        get
        {
            var facts = _script.Points.Where(
                point => point is { Stage: MockState.ClarifyStage, Intents.IsEmpty: false })
                .Select(point => FindAll(point.Intents).OrderByDescending(Found.Contains).First())
                .ToList();

            // Without a script, they're the answers in the mock's own Clarify section.
            return facts.Count > 0 ? facts : [.. _script.Intents.Where(intent => intent.Prompt is not null)];
        }
    }

    public IReadOnlyList<Intent> Missed => [.. KeyFacts.Except(Found)];

    /// <summary>What the later steps show: the facts that were found, and the key facts in any case.</summary>
    public IEnumerable<Requirement> Requirements => ToRequirements(KeyFacts.Concat(Found));

    public static IEnumerable<Requirement> ToRequirements(IEnumerable<Intent> facts) => facts
        .DistinctBy(fact => fact.Says, StringComparer.Ordinal)
        .Select(fact => new Requirement(fact.Name ?? Prose.Capitalize(fact.Id.Replace('-', ' ')), fact.Says));

    internal QuestionAsked Ask(string text)
    {
        var match = _script.Understand(text, Questions.LastOrDefault()?.Text ?? "");
        if (!match.Answers.Any(intent => intent.IsFact) && _script.OutOfScope.AreIn(new Utterance(text)))
        {
            // With several questions, that reply would seem to cover them all.
            var several = match.Questions > 1 ? _script.Find("several")?.Says : null;
            return new QuestionAsked(text, several ?? OutOfScope, Answered: [], Offered: []);
        }

        var reply = string.Join(' ', match.Answers.Select(GetReply).Distinct(StringComparer.Ordinal));
        if (match is { Answers: [], Offers: [] })
        {
            var several = match.Questions > 1 ? _script.Find("several") : null;
            reply = several?.Says ?? _script.UnknownReplies[Questions.Length % _script.UnknownReplies.Length];
        }

        return new QuestionAsked(
            text,
            reply,
            Answered: [.. match.Answers.Select(intent => intent.Id)],
            Offered: [.. match.Offers.Select(intent => intent.Id)]);
    }

    /// <summary>Answers one of the <see cref="Offers"/>, or returns null for any other ID.</summary>
    internal QuestionAsked? Choose(string id) => Offers
        .Where(intent => intent.Id == id)
        .Select(intent => new QuestionAsked($"I mean {intent.Means}.", GetReply(intent), [id], Offered: []))
        .FirstOrDefault();

    private string GetReply(Intent intent) =>
        intent.Id == "repeat" ? $"{intent.Says} {solo.MockState.Mock.Opening.Plain}" : intent.Says;

    private IEnumerable<Intent> FindAll(IEnumerable<string> ids) =>
        ids.Distinct(StringComparer.Ordinal).Select(_script.Find).OfType<Intent>();
}
