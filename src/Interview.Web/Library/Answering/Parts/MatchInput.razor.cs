using System.Collections.Immutable;
using System.Globalization;
using Interview.Questions;
using Interview.Questions.Kinds.Match;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Library.Answering.Parts;

/// <summary>The inputs of a matching question: a dropdown of partners for each row.</summary>
public sealed partial class MatchInput
{
    /// <summary>A longer partner wouldn't fit on its row's border on a phone.</summary>
    private const int MaxCorrectionLength = 28;

    [Parameter, EditorRequired] public required MatchQuestion Question { get; set; }
    [Parameter, EditorRequired] public required ImmutableArray<int> Order { get; set; }
    [Parameter] public string Value { get; set; } = "";
    [Parameter] public EventCallback<AnswerPart> Filled { get; set; }
    [Parameter] public bool IsRevealed { get; set; }
    [Parameter] public string Name { get; set; } = "answer";

    private ImmutableArray<string> _given = [];
    private ImmutableArray<(string Value, string Text)> _partners = [];

    /// <summary>Whether graded rows name their correct partners, so that the feedback doesn't have to.</summary>
    internal static bool ShowsCorrections(Question question) =>
        question is MatchQuestion match && match.Partners.All(partner => partner.Plain.Length <= MaxCorrectionLength);

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        _given = AnswerParts.Split(Question, Value, Question.Rows.Length);
        _partners = [.. Order.Select((partner, place) => (Format(place), Question.Partners[partner].Plain))];
    }

    private AnswerOption.ResultState GetState(MatchRow row, string given)
    {
        if (!IsRevealed)
        {
            return AnswerOption.ResultState.None;
        }

        var correctValue = Format(Order.IndexOf(row.Partner));
        return given == correctValue ? AnswerOption.ResultState.Right : AnswerOption.ResultState.Wrong;
    }

    private string? FindCorrection(MatchRow row, string given)
    {
        var isWrong = GetState(row, given) == AnswerOption.ResultState.Wrong;
        return isWrong && ShowsCorrections(Question) ? Question.Partners[row.Partner].Plain : null;
    }

    private static string Format(int number) => number.ToString(CultureInfo.InvariantCulture);
}
