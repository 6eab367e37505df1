using System.Collections.Immutable;
using Interview.Questions;

namespace Interview.Data.Teams.Reports;

/// <summary>An answer as it was saved, and the corrections of its question: its score follows from the two.</summary>
/// <param name="Saved">The variant that was asked, the response, and the score that it got then.</param>
/// <param name="Reread">What the response was meant to be, where an earlier version misread it; else null.</param>
/// <param name="Corrections">The corrections, oldest first.</param>
internal sealed record Scoring(Scored Saved, string? Reread, ImmutableArray<Correction> Corrections)
{
    /// <summary>The answer after all corrections.</summary>
    public Scored Result => Corrections switch
    {
        [] => Saved,
        [.., { Entry.Same: null } byPlace] => ByPlace(byPlace.Text.Draw(Saved.Question.Seed)),
        _ => Corrections.Where(correction => correction.Entry.Same is not null).Aggregate(Meant, Corrected),
    };

    /// <summary>Whether an earlier version misread the answer or mixed up its options, and that still counts.</summary>
    public bool IsMisscored => Corrections switch
    {
        [] => Reread is not null,
        [.., { Entry.Same: null } byPlace] =>
            !With(Correction.Planned(2, byPlace.Text, ImmutableDictionary<int, int>.Empty)).Result.Score
                .Equals(Result.Score),
        _ => false,
    };

    private Scored Meant =>
        Reread is null ? Saved : Saved with { Response = Reread, Score = Saved.Question.Mark(Reread).Score };

    public Scoring With(Correction correction) => this with { Corrections = Corrections.Add(correction) };

    public Scoring WithoutLast() => this with { Corrections = Corrections[..^1] };

    /// <summary>How the corrected text differs for this answer; null where it has no such variant.</summary>
    public Revision? RevisionBy(Correction correction) => correction.Text.DrawLike(Saved.Question) is { } variant
        ? new Revision(Saved.Question, variant, correction.Entry.Same!)
        : null;

    /// <summary>An answer that can't be carried over stays as it is.</summary>
    private Scored Corrected(Scored before, Correction correction)
    {
        if (correction.Text.DrawLike(Saved.Question) is not { } variant)
        {
            return before;
        }

        if ((Reread ?? Saved.Response) is not { } response)
        {
            return before with { Question = variant };
        }

        return RevisionBy(correction)!.Carry(response) is { } carried
            ? new Scored(variant, carried, variant.Mark(carried).Score)
            : before;
    }

    private Scored ByPlace(Question variant) =>
        Saved.Response is { } response && variant.Read(response).Response is { } readable
            ? new Scored(variant, response, variant.Mark(readable).Score)
            : Saved with { Question = variant };
}

/// <summary>An answer with its score.</summary>
/// <param name="Question">The variant that marks it.</param>
/// <param name="Response">The canonical response to that variant; null where there is none (any more).</param>
/// <param name="Score">From 0 to 1.</param>
internal sealed record Scored(Question Question, string? Response, double Score);
