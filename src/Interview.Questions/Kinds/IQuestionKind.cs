using System.Collections.Immutable;
using Interview.Questions.Reading;

namespace Interview.Questions.Kinds;

/// <summary>The file format and parser of one question kind.</summary>
internal interface IQuestionKind
{
    /// <summary>The value of the <c>kind:</c> key.</summary>
    string Name { get; }

    /// <summary>The keys that this kind has besides those of every question.</summary>
    ImmutableArray<string> Keys { get; }

    /// <summary>The headings that its files need besides those of every question.</summary>
    ImmutableArray<string> Sections => [];

    /// <summary>Whether the kind's own sections replace "Why" and may contain subheadings.</summary>
    bool ExplainsItself => false;

    /// <summary>Creates the question, or returns null if it can't. The result is discarded on any error.</summary>
    Question? Read(QuestionFile file);

    /// <summary>Whether a file can omit one of the kind's sections.</summary>
    bool IsOptional(string section) => false;
}
