using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Interview.Mocks.Sessions;

namespace Interview.Mocks.Conversation;

/// <summary>The fixes that a candidate can choose from, once their partner has shown a drill's run.</summary>
/// <param name="Place">The drill.</param>
/// <param name="Labels">The fixes that haven't been tried, shuffled for this session.</param>
public sealed record FixOptions(MockPlace Place, ImmutableArray<string> Labels, bool IsFirstTry)
{
    public static FixOptions? Find(MockState state)
    {
        var cue = state.GetLines(CueKind.Curveball, CueKind.Run).LastOrDefault()?.Cue;
        if (cue is null || state.Script.Drills.ElementAtOrDefault(cue.Number) is not { } drill)
        {
            return null;
        }

        var place = new MockPlace(state.LastStage, cue.Number);
        var tried = FixChoice.ListForDrill(state, cue.Number).Select(choice => choice.Text).ToList();
        var untried = drill.Options.Select(fix => fix.Text).Except(tried, StringComparer.Ordinal);
        var labels = Shuffle(state.Session.Id, untried);
        if (labels.IsEmpty || !state.Session.WasAnswered(place))
        {
            return null;
        }

        var isFirstTry = tried.Count == 0;
        return new FixOptions(place, isFirstTry ? labels.Add(FixChoice.NoneLabel) : labels, isFirstTry);
    }

    /// <summary>Records a choice. An option that's no longer offered, as in a stale tab, is ignored.</summary>
    public static MockEvent[] Choose(MockState state, MockPlace place, string label)
    {
        var options = Find(state);
        if (options?.Place != place || !options.Labels.Contains(label, StringComparer.Ordinal))
        {
            return [];
        }

        var fixes = state.Script.Drills[place.Number].Options.ToList();
        return [new FixChosen(place, fixes.FindIndex(fix => fix.Text == label))];
    }

    public static ImmutableArray<string> Shuffle(Guid seed, IEnumerable<string> labels) =>
        [.. labels.OrderBy(label => BitConverter.ToUInt64(SHA256.HashData(Encoding.UTF8.GetBytes($"{seed}{label}"))))];
}
