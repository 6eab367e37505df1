using Interview.Data.Code;
using Interview.Playback.Formatting;
using Interview.Questions;
using Interview.Questions.Checking;
using Interview.Web.Shared.Scheduling;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>Turns what a member typed into a question, or says what's missing.</summary>
internal sealed class DraftChecker(
    TeamQuestionValidator validator, ExerciseProofs proofs, QuestionBank bank, ComputationScheduler scheduler)
{
    public async Task<CheckedDraft> Check(Guid user, string id, QuestionDraft draft)
    {
        // The member keeps typing, so read all of the draft before the first await.
        var text = QuestionFormParser.Normalize(draft.GetText());
        var loaded = draft.Form is { IsEdited: true } && CopiedRuns.HasRun(text) ? draft.Markdown : null;
        var result = new CheckedDraft(TeamQuestionText.WithId(id, text)) { Problem = draft.Form?.FindMissingInput() };
        var showsLines = draft.Form is null;
        if (loaded is not null && !CopiedRuns.DescribesSameSystem(QuestionFormParser.Parse(loaded)!, draft.Form!))
        {
            result = result.WithoutRun();
        }

        if (text.Length > TeamQuestionText.MaxLength)
        {
            var limit = Numbers.Pluralize(TeamQuestionText.MaxLength, "character");
            return result with { Problem = $"A question can have up to {limit}." };
        }

        if (result.Problem is not null)
        {
            return result;
        }

        try
        {
            var validated = await scheduler.Run(
                new Requester($"{user}"), () => Validate(id, result, loaded, showsLines), CancellationToken.None);
            return await Judge(user, validated);
        }
        catch (QueueFullException full)
        {
            return result with { Problem = full.Message };
        }
    }

    /// <summary>Parses the text, and runs its claims.</summary>
    /// <param name="loaded">The text before the form's edits, if these may have outdated its run.</param>
    private CheckedDraft Validate(string id, CheckedDraft draft, string? loaded, bool showsLines)
    {
        var validation = validator.Validate(id, TeamQuestionText.WithoutId(draft.Source));
        if (validation.Question is null)
        {
            return draft with { Problem = (showsLines ? validation : validation.WithoutLineNumber()).Problem };
        }

        // Unlike a team's question, this one keeps the scenario that its run needs.
        var runnable = bank.Restore(id, draft.Source);
        if (loaded is not null && !draft.IsRunRemoved)
        {
            var before = validator.Validate(id, loaded).Question ?? runnable;
            if (!CopiedRuns.StillDecides(before, runnable))
            {
                return Validate(id, draft.WithoutRun(), loaded: null, showsLines);
            }
        }

        if (KeyProof.IsRefuted(runnable))
        {
            return draft with { Problem = KeyProof.Prove(runnable).First(claim => !claim.Holds).Problem };
        }

        if (validation.Claims.FirstOrDefault(claim => !claim.Holds) is { } failed)
        {
            return draft with { Problem = failed.Text };
        }

        return draft with { Question = validation.Question, Runnable = runnable, Warning = validation.Problem };
    }

    private async Task<CheckedDraft> Judge(Guid user, CheckedDraft draft)
    {
        if (draft.Question is not null && await proofs.FindFaults(user, draft.Question) is [var fault, ..])
        {
            return draft with { Question = null, Problem = TeamQuestionValidator.FormatError(fault) };
        }

        return draft;
    }
}

/// <summary>The text to save, with either its question or what keeps it from being one.</summary>
internal sealed record CheckedDraft(string Source)
{
    public Question? Question { get; init; }

    /// <summary>The question with everything that its run needs.</summary>
    public Question? Runnable { get; init; }

    public string? Problem { get; init; }

    /// <summary>Advice about a valid question.</summary>
    public string? Warning { get; init; }

    public bool IsRunRemoved { get; init; }

    public CheckedDraft WithoutRun() => this with { Source = CopiedRuns.Remove(Source), IsRunRemoved = true };
}
