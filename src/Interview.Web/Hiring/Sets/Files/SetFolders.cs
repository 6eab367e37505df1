using System.Collections.Immutable;
using Interview.Data.Code;
using Interview.Data.Questions;
using Interview.Data.Teams;
using Interview.Data.Teams.Items;
using Interview.Data.Teams.Sets;
using Interview.Exchange;
using Interview.Playback.Formatting;
using Interview.Questions;
using Interview.Web.Library.Questions.Own;
using Interview.Web.Shared.Scheduling;

namespace Interview.Web.Hiring.Sets.Files;

/// <summary>Question sets as folders of Markdown, which teams can keep in a Git repository.</summary>
internal sealed class SetFolders(
    QuestionSets sets,
    SetImports imports,
    TeamItems items,
    OwnQuestions own,
    ExerciseProofs proofs,
    QuestionBank bank,
    VirusScanner scanner,
    ComputationScheduler scheduler,
    TimeProvider time)
{
    /// <summary>The maximum number of questions in a folder.</summary>
    public const int MaxQuestions = 500;

    private const int MaxSetFileLength = 200_000;

    private static readonly TimeSpan ParseTimeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan TotalTimeout = TimeSpan.FromMinutes(1);

    /// <summary>
    /// Exports a set's draft and the team's own questions as a zip file. Returns null if the set doesn't exist.
    /// </summary>
    public async Task<byte[]?> Export(Guid user, Guid team, Guid set, CancellationToken cancel)
    {
        var found = await sets.Find(user, team, set, cancel);
        if (found is null)
        {
            return null;
        }

        var teamItems = await items.ListForTeam(user, team, cancel);
        if (teamItems is null)
        {
            return null;
        }

        var text = new SetMarkdown(set, found.Title, found.Draft).Serialize(new SetPartLabels(bank, teamItems));
        var questions = teamItems
            .Select(item => item.Question)
            .Where(question => found.Draft.MayAsk(question) || IsInExclusionGroup(found.Draft, question))
            .Select(question => KeyValuePair.Create(SetMarkdown.GetPath(question.Id), question.Source));
        using var zip = new MemoryStream();
        MarkdownFolder.Write(questions.Prepend(KeyValuePair.Create(SetMarkdown.FileName, text)), zip);
        return zip.ToArray();
    }

    /// <summary>Saves a folder's set and questions. Saves nothing if any file can't be read.</summary>
    /// <param name="openSet">The set that the user is editing, if any. Then no other set is replaced.</param>
    /// <param name="confirm">Asks the member whether to replace what the team has stored.</param>
    public async Task<FolderImportResult> Import(
        Guid user,
        Guid team,
        byte[] zip,
        Guid? openSet,
        Func<SetReplacement, Task<bool>> confirm,
        CancellationToken cancel)
    {
        var teamItems = await items.ListForTeam(user, team, cancel);
        if (teamItems is null)
        {
            return FolderImportResult.Fail("You can't change the question sets of this team.");
        }

        var ids = teamItems.Select(item => item.Question.Id).ToImmutableHashSet(StringComparer.Ordinal);
        var (parsed, problems) = await ParseQueued($"{user}", zip, ids, cancel);
        if (parsed is null)
        {
            return new FolderImportResult(null, problems);
        }

        var replaced = parsed.Set is { } id ? await sets.Find(user, team, id, cancel) : null;
        if (replaced is not null && openSet is not null && replaced.Id != openSet)
        {
            return FolderImportResult.Fail(
                $"This file is for “{replaced.Title}”. To replace that set, open it and upload the file there.");
        }

        var faults = await proofs.DescribeFaults(user, parsed.Questions, cancel);
        if (!faults.IsEmpty)
        {
            return new FolderImportResult(null, faults);
        }

        var replacement = new SetReplacement(parsed, replaced, teamItems, bank);
        if (replacement.HasChanges && !await confirm(replacement))
        {
            return new FolderImportResult(null, []);
        }

        return await Save(user, team, parsed with { Replaces = replacement.Stored }, cancel);
    }

    private static bool IsInExclusionGroup(SetDefinition set, Question question) =>
        set.Apart.Any(group => group.Contains(question.Id, StringComparer.Ordinal));

    private async Task<FolderImportResult> Save(Guid user, Guid team, ImportedSet set, CancellationToken cancel)
    {
        var saved = await imports.Save(user, team, set, cancel);
        if (saved.Outcome == TeamOutcome.EditConflict)
        {
            return FolderImportResult.Fail("The set or one of its questions has changed since. Upload the file again.");
        }

        return saved.Succeeded
            ? new FolderImportResult(saved.Value, [])
            : FolderImportResult.Fail($"Not saved. {TeamRefusals.DescribeForTeam(saved.Outcome)}");
    }

    private async Task<(ImportedSet? Set, ImmutableArray<string> Problems)> ParseQueued(
        string user, byte[] zip, ImmutableHashSet<string> known, CancellationToken cancel)
    {
        using var timeout = new CancellationTokenSource(TotalTimeout, time);
        using var timeoutOrCancel = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancel);
        try
        {
            var parse = new Computation<(ImportedSet?, ImmutableArray<string>)>(stop => ParseZip(zip, known, stop))
            {
                TimeLimit = ParseTimeout,
            };
            if (await scanner.Scan(zip, timeoutOrCancel.Token) is { } refusal)
            {
                return (null, [refusal]);
            }

            return await scheduler.Run(new Requester(user), parse, timeoutOrCancel.Token);
        }
        catch (QueueFullException full)
        {
            return (null, [full.Message]);
        }
        catch (OperationCanceledException)
        {
            return (null, ["Reading this file took too long. Try again in a moment."]);
        }
    }

    private (ImportedSet? Set, ImmutableArray<string> Problems) ParseZip(
        byte[] zip, ImmutableHashSet<string> known, CancellationToken cancel)
    {
        var (files, readError) = MarkdownFolder.Read(new MemoryStream(zip), SetMarkdown.FileName);
        if (readError is not null)
        {
            return (null, [readError]);
        }

        var questionFiles = files
            .Where(file => file.Key.StartsWith(SetMarkdown.QuestionsFolder, StringComparison.OrdinalIgnoreCase))
            .ToList();
        if (files[SetMarkdown.FileName].Length > MaxSetFileLength)
        {
            var limit = Numbers.FormatCount(MaxSetFileLength);
            return (null, [$"{SetMarkdown.FileName} can have up to {limit} characters."]);
        }

        if (questionFiles.Count > MaxQuestions)
        {
            return (null, [$"A folder can have up to {MaxQuestions} questions."]);
        }

        var (set, problem) = SetMarkdownParser.Parse(files[SetMarkdown.FileName]);
        var reader = ReadQuestions(questionFiles, known, cancel);
        if (set is null)
        {
            return (null, [problem!, .. reader.Problems]);
        }

        var draft = reader.ResolveIds(set.Set);
        var problems = reader.Problems;
        if (!problems.IsEmpty)
        {
            return (null, problems);
        }

        return (new ImportedSet(set.Id, set.Title, draft, reader.Questions), []);
    }

    private FolderQuestionReader ReadQuestions(
        List<KeyValuePair<string, string>> files, ImmutableHashSet<string> known, CancellationToken cancel)
    {
        var reader = new FolderQuestionReader(own, known);

        // The first file with an ID gets it, so a question's own file goes before any copy of it.
        foreach (var (path, text) in files.OrderByDescending(file => IsOriginal(file.Key, file.Value)))
        {
            cancel.ThrowIfCancellationRequested();
            reader.ReadFile(path, text);
        }

        return reader;

        bool IsOriginal(string path, string text)
        {
            var id = QuestionFileText.GetId(text.TrimStart());
            return known.Contains(id) && path == SetMarkdown.GetPath(id);
        }
    }
}
