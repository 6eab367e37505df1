using System.Collections.Immutable;
using Interview.Data.Questions;
using Interview.Data.Teams.Sets;
using Interview.Questions;
using Interview.Web.Hiring.TeamQuestions;

namespace Interview.Web.Hiring.Sets.Files;

/// <summary>Reads the questions in a folder. Questions that are new to the team get new team IDs.</summary>
/// <param name="own">Parses questions and allocates IDs.</param>
/// <param name="known">The ids of the team's questions.</param>
internal sealed class FolderQuestionReader(OwnQuestions own, ImmutableHashSet<string> known)
{
    private readonly Dictionary<string, string> _idsByPath = [with(StringComparer.OrdinalIgnoreCase)];
    private readonly HashSet<string> _claimedIds = [with(StringComparer.Ordinal)];
    private readonly List<Question> _questions = [];
    private readonly List<string> _problems = [];
    private Queue<string>? _newIds;

    /// <summary>The questions that could be read.</summary>
    public ImmutableArray<Question> Questions => [.. _questions];

    /// <summary>The parse errors, each with its file name.</summary>
    public ImmutableArray<string> Problems => [.. _problems];

    /// <summary>Reads a file.</summary>
    /// <param name="path">Its path in the folder.</param>
    public void ReadFile(string path, string text)
    {
        text = text.TrimStart();
        var id = ClaimId(QuestionFileText.GetId(text));
        _idsByPath[path] = id;
        var result = Parse(id, text);
        if (result.Question is { } question)
        {
            _questions.Add(question);
        }
        else
        {
            _problems.Add($"{path}: {result.Problem} {result.Advice}".TrimEnd());
        }
    }

    /// <summary>Returns the set with this team's IDs for its questions.</summary>
    public SetDefinition ResolveIds(SetDefinition set)
    {
        var sections = set.Sections.Select(ResolveSection).ToImmutableArray();
        var groups = set.Apart.Select(group => group.Select(ResolveId).ToImmutableArray()).ToImmutableArray();
        return new SetDefinition(sections, groups);
    }

    private QuestionParseResult Parse(string id, string text)
    {
        if (text.Length > ItemText.MaxLength)
        {
            return new QuestionParseResult(null, $"A question can have up to {ItemText.MaxLength:N0} characters.");
        }

        return own.Parse(id, QuestionFileText.WithId(id, text));
    }

    private SetSection ResolveSection(SetSection section) =>
        section with { Parts = [.. section.Parts.Select(ResolvePart)] };

    private SetPart ResolvePart(SetPart part) =>
        part is FixedPart fixedPart ? fixedPart with { Question = ResolveId(fixedPart.Question) } : part;

    private string ResolveId(string question)
    {
        var path = SetMarkdown.GetPath(question);
        if (_idsByPath.TryGetValue(path, out var id))
        {
            return id;
        }

        if (OwnQuestions.IsOwn(question) && !known.Contains(question))
        {
            _problems.Add(
                $"{SetMarkdown.FileName}: There is no file {path} in this folder. {SetMarkdown.NewQuestionHint}");
        }

        return question;
    }

    /// <summary>A file keeps its ID if the team has that question and no earlier file has claimed it.</summary>
    private string ClaimId(string writtenId)
    {
        if (!known.Contains(writtenId))
        {
            return AllocateId();
        }

        var isFirstClaim = _claimedIds.Add(writtenId);
        return isFirstClaim ? writtenId : AllocateId();
    }

    /// <summary>IDs that are allocated together keep their order.</summary>
    private string AllocateId()
    {
        _newIds ??= new Queue<string>(own.NewIds().Take(SetFolders.MaxQuestions));
        return _newIds.Dequeue();
    }
}
