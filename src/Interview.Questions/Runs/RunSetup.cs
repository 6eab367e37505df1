using System.Collections.Immutable;

namespace Interview.Questions.Runs;

/// <summary>Something that a question runs.</summary>
public closed record RunSetup
{
    /// <summary>The name of the case, if the question tries each option in several.</summary>
    public string? Case { get; init; }

    /// <summary>The template that replaces the widget's own headline.</summary>
    public string? Headline { get; init; }

    /// <summary>Whether it can't disagree with its author, so that it only illustrates an answer.</summary>
    public virtual bool IsScript => false;

    /// <summary>Returns each distinct result, starting with the best one to show.</summary>
    /// <exception cref="FormatException">It can't be run.</exception>
    public abstract ImmutableArray<RunResult> Run();

    /// <summary>Identifies what runs, regardless of its wording.</summary>
    public abstract string GetFingerprint();
}
