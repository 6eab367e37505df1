using System.Security.Cryptography;
using System.Text;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>A part of a question that two people can edit without touching the other parts.</summary>
/// <param name="Read">Returns the part as text.</param>
/// <param name="Copy">Copies the part from the first question into the second.</param>
/// <typeparam name="T">How the question is edited: as a form, or as Markdown.</typeparam>
internal sealed record QuestionField<T>(string Name, Func<T, string> Read, Action<T, T> Copy)
{
    private const int HashLength = 12;

    /// <summary>Identifies the part's text, so that a browser can keep it with a draft.</summary>
    public string ComputeHash(T question) =>
        Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes($"{Name} {Read(question).Trim()}")))[..HashLength];
}
