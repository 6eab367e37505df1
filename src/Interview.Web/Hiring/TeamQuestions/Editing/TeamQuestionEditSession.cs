using System.Security.Cryptography;
using System.Text;
using Interview.Data.Hiring;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Questions;
using Interview.Web.Study.Quizzes;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>Saves a member's edits to a team's question in order, and never over text that they haven't seen.</summary>
internal sealed class TeamQuestionEditSession(
    TeamQuestionStore questionStore, TeamQuestionAutosave autosave, DraftChecker checker, TimeProvider time)
{
    private readonly HashSet<string> _seenHashes = [with(StringComparer.Ordinal)];
    private Guid _user;
    private Guid _team;
    private string _basis = "";
    private string _savedText = "";
    private string? _overwritable;

    /// <summary>If the browser restored edits to an older text, the hashes of that text's fields.</summary>
    private string[]? _olderHashes;
    private QuestionForm? _earlierAnswer;
    private DateTimeOffset _openedAt;

    public DatabaseRetryPolicy Retries { get; } = new(time);

    /// <summary>The question as it's stored.</summary>
    public TeamQuestion TeamQuestion { get; private set; } = null!;

    public QuestionDraft Draft { get; private set; } = null!;

    public CheckedDraft Checked { get; private set; } = null!;

    /// <summary>Why the last save was refused, or null if it succeeded.</summary>
    public Refusal? Refusal { get; private set; }

    /// <summary>After a conflict, the text that keeping the member's edits would store.</summary>
    public string SavedSource { get; private set; } = "";

    /// <summary>Whether edits have to wait until the member has said which sets they're for.</summary>
    public Func<bool> NeedsScope { get; set; } = () => false;

    /// <summary>Whether an edit is waiting for that.</summary>
    public bool IsPending { get; private set; }

    /// <summary>Identifies the text that's being edited. The browser keeps it with what isn't saved yet.</summary>
    public string BasisHash { get; private set; } = "";

    /// <summary>Identifies each field of that text, so that restored edits can be merged with newer ones.</summary>
    public string FieldHashes { get; private set; } = "";

    /// <summary>Whether the stored question also has a colleague's edits, which the draft doesn't show.</summary>
    /// <remarks>They stay out of the draft, where they could replace typing that hasn't arrived yet.</remarks>
    public bool HasUnseenEdits { get; private set; }

    /// <summary>Whether the draft has another key than the text that it began with.</summary>
    public bool HasNewKey => Draft.Form is { } form && Read(_basis).Form is { } basis && !form.HasSameKey(basis);

    /// <summary>A task that completes when all edits so far have been processed.</summary>
    public Task Saving { get; private set; } = Task.CompletedTask;

    public Task Open(Guid user, Guid team, TeamQuestion teamQuestion)
    {
        _user = user;
        _team = team;
        return Open(teamQuestion, Read(teamQuestion.LatestSource));
    }

    /// <summary>Notes which text the browser's unsaved edits were made to, such as before a crash.</summary>
    /// <param name="answer">The answer that the page showed then, as Markdown, or empty.</param>
    /// <param name="fieldHashes">That text's <see cref="FieldHashes"/>. Without them, every edit conflicts.</param>
    public void RestoreBasis(string hash, string answer, string fieldHashes)
    {
        if (_olderHashes is null && !_seenHashes.Contains(hash))
        {
            _olderHashes = fieldHashes.Split(',');
            _earlierAnswer = QuestionFormParser.Parse(answer);
        }
    }

    public Task Save()
    {
        // The browser has restored all of its fields by the first save.
        if (_earlierAnswer is not null && Draft.Form is not null && Read(_basis).Form is { } loaded)
        {
            RestoredAnswer.Rebase(Draft.Form, loaded, _earlierAnswer);
        }

        _earlierAnswer = null;
        Saving = SaveAfter(Saving);
        return Saving;
    }

    /// <summary>Replaces the draft. The caller saves it.</summary>
    public void Reset(string source) => Draft = Read(source);

    /// <summary>Lets the next save put the member's edits over the text that a conflict has shown.</summary>
    public void AllowOverwrite()
    {
        _overwritable = TeamQuestion.LatestSource;

        // That text stays in the history, even if the same member wrote it in another tab.
        _openedAt = time.GetUtcNow();
    }

    /// <summary>Gives up the member's edits only in the fields that conflict. The caller saves the others.</summary>
    public Task UseTheirs() => Open(TeamQuestion, Merge(Draft, TeamQuestion).UsingTheirs);

    /// <summary>Saves the draft as an edit of a copy, which has the text that the member began with.</summary>
    public async Task<Result<Done>> SaveAs(Question copy)
    {
        var draft = await checker.Check(_user, copy.Id, Draft);
        _openedAt = DateTimeOffset.MaxValue;
        return await Retries.Run(() => Write(copy.Id, copy.Source, draft));
    }

    private static QuestionDraft Read(string source) => new(TeamQuestionText.WithoutId(source));

    private async Task Open(TeamQuestion teamQuestion, QuestionDraft draft)
    {
        TeamQuestion = teamQuestion;
        Refusal = null;
        IsPending = false;
        HasUnseenEdits = false;
        _openedAt = time.GetUtcNow();
        Draft = draft;
        _savedText = Read(teamQuestion.LatestSource).GetText();

        // This text may be a colleague's, which an edit to an earlier one mustn't replace.
        _seenHashes.Clear();
        SetBasis(teamQuestion.LatestSource);
        Checked = await checker.Check(_user, teamQuestion.Question.Id, Draft);
    }

    private async Task SaveAfter(Task previous)
    {
        await previous;
        var text = Draft.GetText();
        IsPending = text != _savedText && NeedsScope();
        if (IsPending)
        {
            return;
        }

        if (text == _savedText && TeamQuestion.IncompleteSource is null && Refusal is null)
        {
            _olderHashes = null;
            return;
        }

        await SaveDraft(text);
    }

    private async Task SaveDraft(string text)
    {
        // The member keeps typing, so read all of the draft before the first await.
        var mine = Draft.Copy();
        Checked = await checker.Check(_user, TeamQuestion.Question.Id, Draft);

        // No stored text is empty, so that basis conflicts with any text but the one that's being saved.
        var written = await WriteAndReload(_olderHashes is null ? _basis : "", Checked);
        var hasUnseenEdits = false;
        if (written is TeamRefusal.EditConflict)
        {
            var merge = Merge(mine, TeamQuestion);
            var result = await checker.Check(_user, TeamQuestion.Question.Id, merge.KeepingMine);
            SavedSource = result.Source;
            if (!merge.HasConflict || TeamQuestion.LatestSource == _overwritable)
            {
                written = await WriteAndReload(TeamQuestion.LatestSource, result);
                Checked = Checked with { Problem = result.Problem };
                hasUnseenEdits = merge.KeepingMine.GetText() != text;
            }
        }

        _overwritable = null;
        Refusal = written.Refusal;
        if (written is Done)
        {
            _savedText = text;
            SetBasis(Checked.Question?.Source ?? Checked.Source);
            HasUnseenEdits = hasUnseenEdits;
        }
    }

    private QuestionMerge Merge(QuestionDraft mine, TeamQuestion theirs) =>
        QuestionMerge.Compute(Read(_basis), Read(theirs.LatestSource), mine, _olderHashes);

    private async Task<Result<Done>> WriteAndReload(string basis, CheckedDraft draft)
    {
        var written = await Retries.Run(() => Write(TeamQuestion.Question.Id, basis, draft));
        TeamQuestion = await Retries.Run(() => questionStore.Find(_user, _team, TeamQuestion.Question.Id))
            ?? TeamQuestion;
        return written;
    }

    private Task<Result<Done>> Write(string id, string basis, CheckedDraft draft) =>
        draft.Question is { } question
            ? autosave.Save(_user, _team, new AutosaveEdit(basis, question, _openedAt))
            : autosave.SaveIncomplete(_user, _team, id, basis, draft.Source);

    private void SetBasis(string source)
    {
        _basis = source;
        _olderHashes = null;
        BasisHash = Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(source)));
        FieldHashes = string.Join(',', QuestionMerge.ListHashes(Read(source)));
        _seenHashes.Add(BasisHash);
    }
}
