using System.Collections.Immutable;
using Interview.Questions.Reading;

namespace Interview.Questions.Kinds;

/// <summary>A kind of question: how its file is written.</summary>
internal interface IQuestionKind
{
    /// <summary>The name behind <c>kind:</c>.</summary>
    string Name { get; }

    /// <summary>The keys that this kind has besides those of every question.</summary>
    ImmutableArray<string> Keys { get; }

    /// <summary>The headings that its files need besides those of every question.</summary>
    ImmutableArray<string> Sections => [];

    /// <summary>Whether its own sections say why: it needs no "Why", and they may have lower headings.</summary>
    bool ExplainsItself => false;

    /// <summary>
    /// Makes the question; what comes back beside a fault is thrown away, and it is null where nothing can be made.
    /// </summary>
    Question? Read(QuestionFile file);

    /// <summary>Whether a file can omit one of the kind's sections.</summary>
    bool IsOptional(string section) => false;
}
