using Interview.Data.Emails;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.People.Table;
using Interview.Data.Hiring.Reports;

namespace Interview.Web.Hiring.Deciding;

/// <summary>The state of a <see cref="DecisionDialog"/>. Each command returns an error message, or null.</summary>
internal sealed class DecisionSession(
    CandidateLists lists, DecisionMessages messages, DecisionSaver saver, DecisionEmails emails)
{
    public const string Outdated = "No one was told: they already know, or there's a newer decision.";

    private readonly HashSet<Guid> _done = [];
    private DecisionRequest _request = null!;

    public IReadOnlyList<HiringStage> Stages { get; private set; } = [];

    public IReadOnlyList<DecisionRecipient> Recipients { get; private set; } = [];

    /// <summary>What was told about these stages, and about the person's others.</summary>
    public Dictionary<Guid, DecisionStatus> Statuses { get; private set; } = [];

    public string Reason { get; set; } = "";

    public string Message { get; set; } = "";

    public bool SavesAsTemplate { get; set; }

    /// <summary>Whether the decision is still to be saved.</summary>
    public bool IsNew { get; private set; }

    public bool HasChanged { get; private set; }

    public List<DecisionRecipient> Untold => [.. Recipients.Where(IsUntold)];

    public bool CanEmail(DecisionRecipient recipient) => emails.CanSend && recipient.HasEmail;

    public bool CanCopy(DecisionRecipient recipient) => !CanEmail(recipient) || HasEmailFailed(recipient);

    public bool HasEmailFailed(DecisionRecipient recipient) =>
        recipient.Status.Sent is { Email: EmailState.Refused or EmailState.GivenUp } sent
        && sent.Decision == _request.Decision;

    public async Task Open(DecisionRequest request)
    {
        _request = request;
        IsNew = request.IsNew;
        await Load();
        if (request.Decision != Decision.Open && Stages.All(stage => stage is TestStage))
        {
            Reason = "Based on the test results.";
        }

        // A selection can span roles, and one role's message may not fit another's candidates.
        var drafts = Recipients.Select(recipient => recipient.Status.Sent?.Decision == request.Decision
            ? recipient.Status.Sent.Message
            : DecisionEmails.GetDefaultMessage(recipient, request.Decision));
        Message = drafts.Distinct(StringComparer.Ordinal).ToList() is [var shared]
            ? shared
            : DecisionEmails.GetDefaultMessage(request.Decision, "applying");
    }

    public async Task Load()
    {
        // They're listed in the table's order.
        var stages = await lists.FindStages(_request.User, _request.Team, _request.Stages) ?? [];
        Stages = [.. _request.Stages.Join(stages, id => id, stage => stage.Id, (_, stage) => stage)];
        List<Guid> ids = [.. _request.Stages, .. _request.OtherStages.Select(stage => stage.Id)];
        var all = await messages.ListRecipients(_request.User, _request.Team, ids) ?? [];
        Statuses = all.ToDictionary(recipient => recipient.Status.Id, recipient => recipient.Status);
        Recipients = [.. all.Where(recipient => _request.Stages.Contains(recipient.Status.Id))];
    }

    public async Task<string?> DecideOnly() => await Decide() ?? Finish(_request.Stages);

    public async Task<string?> Dismiss()
    {
        var result = await messages.Dismiss(_request.User, _request.Team, _request.Stages, _request.Decision);
        return result is Refusal refusal ? refusal.Message : Finish(_request.Stages);
    }

    /// <summary>Saves the decision if it's new, and emails everyone who has an address.</summary>
    public async Task<string?> Send()
    {
        var letter = CreateLetter(Untold.FindAll(CanEmail));
        if (await Prepare(letter) is { } error)
        {
            return error;
        }

        var sent = await emails.Send(_request.User, _request.Team, letter);
        if (sent is Refusal refusal)
        {
            return $"The decision is saved, but nothing was sent. {refusal.Message}";
        }

        return sent is 0 ? Outdated : Finish(letter.Candidates);
    }

    /// <summary>Saves the decision if it's new, and gives the member one person's message.</summary>
    /// <param name="handOver">Copies the message, and may open it. It's recorded only if the copying works.</param>
    public async Task<string?> Copy(DecisionRecipient recipient, Func<Email, Task<string?>> handOver)
    {
        var letter = CreateLetter([recipient]) with { IsCopied = true };
        if (await Prepare(letter) is { } error)
        {
            return error;
        }

        await Load();
        if (!Untold.Exists(other => other.Status.Id == recipient.Status.Id))
        {
            return Outdated;
        }

        if (await handOver(DecisionEmails.Build(recipient.To, letter.Message, link: null)) is { } failure)
        {
            return $"The decision is saved. {failure}";
        }

        var saved = await messages.Send(_request.User, _request.Team, letter);
        return saved is Refusal refusal ? refusal.Message : Finish(letter.Candidates);
    }

    private bool IsUntold(DecisionRecipient recipient)
    {
        var status = recipient.Status;
        if (_request.Decision == Decision.Open || _done.Contains(status.Id))
        {
            return false;
        }

        return IsNew || (status.CanTell && status.Decision == _request.Decision);
    }

    private DecisionMailing CreateLetter(List<DecisionRecipient> recipients) =>
        new(_request.Decision, Message.Trim(), recipients.ConvertAll(recipient => recipient.Status.Id))
        {
            SavesAsTemplate = SavesAsTemplate,
        };

    private async Task<string?> Prepare(DecisionMailing letter) =>
        letter.IsValid ? await Decide() : new TeamRefusal.InvalidMessage(DecisionMessages.MaxMessageLength).Message;

    private async Task<string?> Decide()
    {
        if (!IsNew)
        {
            return null;
        }

        var error = await saver.Save(_request, Reason, _request.Shown ?? ShownResults.Serialize(Stages));

        // After a refusal, the member has seen the current results here.
        _request = _request with { Shown = null };
        IsNew = error is not null;
        HasChanged = error is null;
        return error;
    }

    private string? Finish(IEnumerable<Guid> stages)
    {
        _done.UnionWith(stages);
        HasChanged = true;
        return null;
    }
}
