using System.Collections.Immutable;
using Interview.Data.Questions;
using Interview.Data.Sessions;
using Interview.Practice;
using Interview.Questions;
using Interview.Web.Components.Kit;
using Interview.Web.Features.Practice;

namespace Interview.Web.Features.Results;

/// <summary>What the answers of a session show, in a sentence that they bear out.</summary>
/// <param name="Headline">The sentence.</param>
/// <param name="Basis">What it rests on; may be empty.</param>
/// <param name="Costly">The modules with misses, the costliest first.</param>
public sealed record ResultVerdict(string Headline, string Basis, ImmutableArray<ModuleResult> Costly)
{
    /// <summary>With fewer questions, no module stands out but by chance.</summary>
    private const int Fewest = 10;

    /// <summary>Of more modules than these nobody can say that they cost the most.</summary>
    private const int MostNamed = 2;

    /// <summary>Judges a finished session by what was answered.</summary>
    public static ResultVerdict Of(Session session, QuestionBank bank)
    {
        var modules = ModuleResult.Of(session, bank);
        var answered = new Tally(modules.Sum(module => module.Right.Count), modules.Sum(module => module.Right.Sum));
        var costly = modules.Where(module => module.Missed > 0)
            .OrderByDescending(module => module.Missed).ThenBy(module => module.Right.Share).ToImmutableArray();
        var held = modules.Where(module => module.Missed == 0).Select(module => module.Name).ToList();
        var missed = answered.Count - answered.Sum;
        var named = costly.Take(MostNamed).ToList();
        var open = session.Items.Length - answered.Count;
        var basis = open == 0 ? "" : $"You answered {answered.Count} of {session.Items.Length}.";
        if (missed == 0)
        {
            var all = answered.Count switch
            {
                0 => "No answers",
                _ when open == 0 => $"All {answered.Count} correct",
                _ => $"{answered.Count} of {answered.Count} correct",
            };
            return new ResultVerdict(all, basis, costly);
        }

        var holds = held.Count == 0 ? "" : $"You missed nothing in {Together(held)}.";
        if (answered.Count < Fewest || costly.Length <= MostNamed || named.Sum(module => module.Missed) * 2 < missed)
        {
            var score = $"{Score.Text(answered.Sum)} of {answered.Count} correct";
            return new ResultVerdict(score, $"{basis} {holds}".Trim(), costly);
        }

        var names = named[0].Missed * 2 >= missed ? named[..1] : named;
        var share = $"{Score.Text(names.Sum(module => module.Missed))} of your {Score.Text(missed)} misses.";
        return new ResultVerdict(
            $"{Upper(Together(names.ConvertAll(module => module.Name)))} cost you the most",
            $"{share} {basis} {holds}".Replace("  ", " ", StringComparison.Ordinal).Trim(),
            costly);
    }

    private static string Together(List<string> names) => names switch
    {
        [var one] => one,
        [var one, var other] => $"{one} and {other}",
        _ => $"{string.Join(", ", names[..^1])}, and {names[^1]}",
    };

    private static string Upper(string text) => char.ToUpperInvariant(text[0]) + text[1..];
}

/// <summary>How a module went in a session.</summary>
/// <param name="Module">The module.</param>
/// <param name="Right">Its questions, and how many were right.</param>
/// <param name="MissedTopics">The topics of which something was missed, in the order of the session.</param>
public sealed record ModuleResult(Module Module, Tally Right, ImmutableArray<Topic> MissedTopics)
{
    /// <summary>Its name within a sentence, such as <c>replication</c>.</summary>
    public string Name => Titles.Within(Titles.Short(Module.Title));

    /// <summary>How many marks were missed.</summary>
    public double Missed => Right.Count - Right.Sum;

    /// <summary>The modules of what was answered; questions on a topic that is no more are left out.</summary>
    internal static List<ModuleResult> Of(Session session, QuestionBank bank) =>
    [
        .. session.Items
            .Where(item => item.Answer is not null)
            .Select(item => (
                Topic: bank.FindTopic(item.Question.Topic),
                IsOwn: OwnQuestions.IsOwn(item.Question.Id),
                item.Answer!.Score))
            .Where(item => item.IsOwn || item.Topic is not null)
            .GroupBy(item => item.IsOwn ? Coach.Own : item.Topic!.Module)
            .Select(module => new ModuleResult(
                module.Key,
                Tally.Of(module.Select(item => item.Score)),
                [.. module.Where(item => item.Score < 1).Select(item => item.Topic).OfType<Topic>().Distinct()])),
    ];
}
