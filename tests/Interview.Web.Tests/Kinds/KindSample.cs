using System.Collections.Immutable;

namespace Interview.Web.Tests.Kinds;

/// <summary>A question of one kind, and what each flow does with it.</summary>
/// <param name="Label">The kind's display name.</param>
/// <param name="File">The question's file.</param>
/// <param name="Prompt">A sentence of its prompt.</param>
/// <param name="Response">The correct answer, as it's stored.</param>
internal sealed record KindSample(string Label, string File, string Prompt, string Response)
{
    /// <summary>The correct answer as a screen's inputs hold it, given the order of the options.</summary>
    public Func<ImmutableArray<int>, string> Shown { get; init; } = _ => Response;

    public bool IsTyped { get; init; }

    public bool HasGuessScore { get; init; }

    /// <summary>The lettered options, in any order.</summary>
    public string[] Options { get; init; } = [];

    /// <summary>The numbered rows.</summary>
    public string[] Rows { get; init; } = [];

    /// <summary>Texts that the inputs and the export have besides the options and rows.</summary>
    public string[] OtherTexts { get; init; } = [];

    /// <summary>The kit's key, given a function that finds an option's letter. Null if there are no letters.</summary>
    public Func<Func<string, char>, string?> Key { get; init; } = _ => null;

    /// <summary>The corrected file. If the kind has parts, they're in another order.</summary>
    public string Corrected { get; init; } = File.Replace("title: ", "title: New ", StringComparison.Ordinal);

    public bool CanBeRescored { get; init; } = true;

    /// <summary>Why a quiz leaves it out, or null if it doesn't.</summary>
    public string? QuizRefusal { get; init; }

    /// <summary>Why it can't be answered on a practice card, or null if it can.</summary>
    public string? CardRefusal { get; init; }

    /// <summary>Why a CSV export skips it, or null if it doesn't.</summary>
    public string? ExportRefusal { get; init; }
}
