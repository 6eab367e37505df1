using System.Collections.Immutable;
using Interview.Data.Hiring.Reports;
using Interview.Questions;

namespace Interview.Data.Hiring.Sets.Updating;

/// <summary>An edited question's key, compared with the key of each wording that the test has asked.</summary>
internal sealed class UpdatedKey
{
    private readonly Question _text;
    private readonly Rescoring _rescoring;

    /// <summary>Whether the same wording has another key so far.</summary>
    private readonly bool _replacesKey;

    /// <summary>The other wordings that have another key.</summary>
    private readonly List<Question> _wordings = [];

    /// <summary>Compares the keys.</summary>
    /// <param name="history">The question's history. Its latest text is the edited one.</param>
    public UpdatedKey(KeyHistory history, Guid decisionId)
    {
        _text = history.Latest;
        var inEffect = history.FindKey(_text);

        // Another wording's own key gives way to the edited text's, although it was confirmed for this wording.
        var isBorrowed = inEffect.Correction is { ChangesText: true }
            && !TextComparison.IsSameWording(inEffect.Text, _text);
        _replacesKey = isBorrowed || TextComparison.ChangesKey(inEffect.Text, _text);

        // An edit that leaves the question's own key alone doesn't take back one that the team chose for this test.
        var correction = !_replacesKey && inEffect.Correction is { Entry.Key: { } key } changed
            ? Correction.Create(changed.Text, key)
            : Correction.Create(_text, key: null);
        var entry = correction.Entry with { Reason = "The question was edited.", DecisionId = decisionId };
        _rescoring = new Rescoring(history, correction with { Entry = entry });
        if (!history.IsLeftOut)
        {
            _wordings = _rescoring.ListOtherWordings()
                .FindAll(wording => TextComparison.ChangesKey(history.FindKey(wording).Key, correction.Key));
        }
    }

    public string OriginalHash => _rescoring.History.Original.ContentHash;

    /// <summary>Whether any answer could get another score.</summary>
    public bool MayRescore => _replacesKey || _wordings.Count > 0;

    /// <summary>Decides which of the answers so far the key reaches.</summary>
    public KeyReach Decide(AskedTexts asked, IEnumerable<EarlierTextChoice> choices)
    {
        var seen = _wordings.FindAll(wording => asked.Includes(_rescoring.ListHashes(wording)));
        var texts = seen.ConvertAll(wording => _rescoring.Compare(wording, asked, choices));
        var isConfirmed = texts.Exists(text => text.IsConfirmed);
        var history = _rescoring.History;
        if (_replacesKey || isConfirmed)
        {
            history = history.With(_rescoring.Confirm(texts));
        }

        var agreeing = history.Texts.Select(text => text.ContentHash).ToHashSet(StringComparer.Ordinal);
        agreeing.ExceptWith(seen.SelectMany(_rescoring.ListHashes));
        return new KeyReach(OriginalHash, history.Corrections, texts)
        {
            AddsCorrection = _replacesKey || isConfirmed,
            RescoresAnswers = isConfirmed || (_replacesKey && asked.Includes(_rescoring.ListHashes(_text))),
            LeavesAllAnswers = texts.Count > 0 && !isConfirmed && !asked.Includes(agreeing),
        };
    }
}

/// <summary>What an update does with an edited question's key.</summary>
/// <param name="Corrections">The question's corrections after the update.</param>
/// <param name="EarlierTexts">The wordings to ask about, whether or not they're confirmed.</param>
internal sealed record KeyReach(
    string OriginalHash, ImmutableArray<Correction> Corrections, List<EarlierText> EarlierTexts)
{
    public bool AddsCorrection { get; init; }

    /// <summary>Whether the key replaces that of a text that someone was asked.</summary>
    public bool RescoresAnswers { get; init; }

    /// <summary>Whether every answer so far keeps both another wording and another key.</summary>
    public bool LeavesAllAnswers { get; init; }
}
