using Interview.Exchange.Fixing;
using Interview.Exchange.Prompts;
using Interview.Questions.Kinds.Open;

namespace Interview.Web.Library.Questions.Imports;

/// <summary>A change to one question, which "Do this for all" makes to the others like it.</summary>
/// <param name="CardKey">The card that offers it.</param>
/// <param name="FindChoice">Returns the same choice for another row, or null if that row isn't like the first.</param>
internal sealed record RepeatableChange(string CardKey, Func<ImportRow, ImportChoice?> FindChoice)
{
    /// <summary>
    /// Whether one row may need it several times, as a row that holds ten questions needs nine splits.
    /// </summary>
    public bool IsRecurring { get; init; }

    /// <summary>Returns null unless a change is one that other questions are likely to need.</summary>
    public static RepeatableChange? Create(ImportRow row, ImportChoice choice)
    {
        if (choice.Fix is { Kind: FixKind.MakeWritten })
        {
            return new(row.CardKey, other => other.LacksKey ? choice : null);
        }

        if (choice.Fix is { Kind: FixKind.MakeAnswer or FixKind.MakePrompt or FixKind.Split } fix)
        {
            return new(
                row.CardKey, other => FindFix(row, fix, other) is { } same ? new ImportChoice { Fix = same } : null)
            {
                IsRecurring = fix.Kind == FixKind.Split,
            };
        }

        if (choice.IsOverruled && !row.Choice.IsOverruled)
        {
            var reasons = row.Doubts.Select(doubt => doubt.Reason).ToHashSet(StringComparer.Ordinal);
            return new(row.CardKey, other =>
                other is { IsInDoubt: true, LacksKey: false }
                    && other.Doubts.All(doubt => reasons.Contains(doubt.Reason))
                    ? other.Choice with { IsOverruled = true }
                    : null);
        }

        if (row.NeedsScope && choice.Replaces is not null)
        {
            return new(
                row.CardKey, other => other.NeedsScope ? other.Choice with { Replaces = choice.Replaces } : null);
        }

        return null;
    }

    public List<ImportRow> ListRows(ImportPreview preview) =>
        [.. preview.Rows.Where(row => !row.Choice.IsAdded && !row.IsRetired && FindChoice(row) is not null)];

    private static QuestionFix? FindFix(ImportRow row, QuestionFix fix, ImportRow other)
    {
        if (other.Fixable is not { } question || (other.Root == row.Root && fix.Kind != FixKind.Split))
        {
            return null;
        }

        var suggested = other.IsInDoubt ? other.Doubts.FirstOrDefault()?.AnswerStart : null;
        if (fix.Kind == FixKind.MakeAnswer && suggested is { } start)
        {
            return fix with { Position = start };
        }

        var sentences = row.Fixable!.Sentences.ToList();
        var index = sentences.FindLastIndex(sentence => sentence.Start <= fix.Position);
        if (index < 0 || !IsCandidate(row, fix, other))
        {
            return null;
        }

        var clicked = sentences[index];
        var found = fix.Kind == FixKind.Split
            ? question.Sentences.Skip(1).FirstOrDefault(sentence => StartsAlike(sentence, clicked))
            : question.Sentences.ElementAtOrDefault(index);
        // The question itself never moves into the answer.
        var takesQuestion = fix.Kind == FixKind.MakeAnswer && !clicked.Asks
            && question.Sentences.Any(sentence => sentence.Start >= found?.Start && sentence.Asks);
        var isAlike = found?.IsInAnswer == clicked.IsInAnswer || (found is not null && other.Root == row.Root);
        return isAlike && found!.Asks == clicked.Asks && !takesQuestion ? fix with { Position = found.Start } : null;
    }

    /// <summary>Only questions with the same doubt are alike, or those with none if the first had none.</summary>
    private static bool IsCandidate(ImportRow row, QuestionFix fix, ImportRow other)
    {
        var sharesDoubt = row.Doubts.IsEmpty
            ? other.Doubts.IsEmpty
            : other.IsInDoubt && other.Doubts.Any(doubt => row.Doubts.Any(first => first.Reason == doubt.Reason));
        var isOpen = other.Root == row.Root || sharesDoubt;
        var isUnanswered = other.Question is OpenQuestion { HasAnswer: false } && row.Question is OpenQuestion;
        return isOpen && (fix.Kind != FixKind.MakeAnswer || isUnanswered);
    }

    private static bool StartsAlike(Sentence sentence, Sentence clicked) =>
        sentence.StartsLine == clicked.StartsLine
        && (clicked.Asks && char.IsLetter(clicked.Opening.FirstOrDefault())
            ? sentence.Asks
            : sentence.Opening == clicked.Opening);
}
