using System.Collections.Immutable;
using Interview.Data.Preferences;
using Interview.Data.Visitors;
using Interview.Mocks.Ai;
using Interview.Mocks.Prompts;
using Interview.Mocks.Solo;
using Interview.Web.Shared.Configuration;
using Interview.Web.Shared.Forms;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Interviews.Ai;

/// <summary>Connects a learner's own model, and tries it. It contacts no server that they haven't chosen.</summary>
public sealed partial class AiSettingsPanel(
    ChosenModels chosen, VisitorAccounts visitors, IConfiguration configuration, TimeProvider time)
{
    public const string Url = "/settings#ai";

    private const string FormName = "ai";
    private const int MaxLength = 2000;
    private const int MaxNameLength = 200;

    private readonly List<(ModelTrial Trial, ModelReplied Reply, double Seconds)> _trials = [];
    private bool _canChoose;
    private ChosenModel? _chosen;
    private ImmutableArray<string> _names = [];

    /// <summary>Why the provider's list or the trial failed.</summary>
    private string? _problem;

    [Inject] private AiModels Models { get; set; } = null!;
    [CascadingParameter] private HttpContext Context { get; set; } = null!;
    [SupplyParameterFromForm(FormName = FormName)] private string? Act { get; set; }
    [SupplyParameterFromForm(FormName = FormName)] private string? Provider { get; set; }
    [SupplyParameterFromForm(FormName = FormName)] private string? Address { get; set; }
    [SupplyParameterFromForm(FormName = FormName)] private string? Key { get; set; }
    [SupplyParameterFromForm(FormName = FormName)] private string? Model { get; set; }

    private string State
    {
        get
        {
            var provider = AiProviders.GetName(_chosen!.Address);
            return _chosen.Name is null
                ? $"Choose a model at {provider}. Until then, no answer is sent."
                : $"{_chosen.Name} hears your answers. They go to {provider}.";
        }
    }

    private bool CreditsBadAnswer =>
        _trials.Exists(entry => !entry.Trial.IsGood && entry.Reply.Checks.Any(check => check.IsSaid));

    private bool MissesGoodAnswer => _trials.Exists(entry =>
        entry.Trial.IsGood && entry.Reply.Checks.Count(check => check.IsSaid) < entry.Trial.Prompt.Checks.Length);

    private bool IsReliable => !CreditsBadAnswer && !MissesGoodAnswer && _trials.Count == ModelTrial.All.Length;

    private string Verdict => (CreditsBadAnswer, MissesGoodAnswer) switch
    {
        (true, _) => "It gave credit to a bad answer. Don't trust its marks, or choose a more capable model.",
        (_, true) => "It missed part of the right answer. Expect to correct its marks.",
        _ => IsReliable ? "It credited the right answer, and neither bad one." : "It didn't get through all three.",
    };

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        await Load();
        if (_chosen is { Name: null } && Act is null)
        {
            await List();
        }
    }

    private async Task Load()
    {
        _canChoose = Models.CanChoose(Context);
        _chosen = _canChoose && Context.User.GetVisitorId() is { } user ? await chosen.Find(user) : null;
    }

    private async Task<Result<NextPage>> Submit()
    {
        if (!_canChoose)
        {
            return Act == "try" && Models.IsOwner(Context) ? await ShowOutcome(Try()) : new NextPage(Url);
        }

        var user = await Context.EnsureVisitor(visitors);
        switch (Act)
        {
            case "connect":
                return await Connect(user);
            case "list" when _chosen is not null:
                return await ShowOutcome(List());
            case "choose" or "try" when _chosen is not null:
                return await Choose(user);
            case "disconnect":
                await chosen.Disconnect(user);
                return new NextPage(Url);
            default:
                return new Refusal.Invalid("No provider is connected anymore. Connect one first.");
        }
    }

    /// <summary>What a provider answers isn't stored, so only this response can show it.</summary>
    private async Task<NextPage> ShowOutcome(Task request)
    {
        await request;
        StateHasChanged();
        return NextPage.InPlace;
    }

    private async Task<Result<NextPage>> Connect(Guid user)
    {
        var text = string.IsNullOrEmpty(Provider) ? Address?.Trim() : Provider;

        // The form hides the key's field for Ollama, so a key that's left in it was meant for someone else.
        var key = Provider == AiSettings.LocalOllama ? "" : Key?.Trim() ?? "";
        if (text?.Length > MaxLength || !Uri.TryCreate(text, UriKind.Absolute, out var address)
            || !AiSettings.HasAllowedScheme(address, configuration.IsEnabled("Interviewer:AllowHttp")))
        {
            return new Refusal.Invalid(
                "Enter an address that starts with https://, or with http:// for this computer.");
        }

        if (address is not { UserInfo: "", Query: "", Fragment: "" })
        {
            return new Refusal.Invalid(
                "Enter the address without a password or a query. A key goes into its own field.");
        }

        if (key.Length > MaxLength || !AiSettings.IsHeaderSafe(key))
        {
            return new Refusal.Invalid(
                "That isn't an API key: it has a space or a special character, or it's too long.");
        }

        await chosen.Connect(user, address, key.Length == 0 ? null : key);
        return new NextPage(Url);
    }

    private async Task List()
    {
        (_names, _problem) = await ModelList.Load(_chosen!.Address, _chosen.Key, Context.RequestAborted);
        if (_problem is not null)
        {
            _problem += " You can type a model's name, or disconnect to change the address or the key.";
        }
    }

    private async Task<Result<NextPage>> Choose(Guid user)
    {
        if (Model?.Trim() is not { Length: > 0 and <= MaxNameLength } name || name.Any(char.IsControl))
        {
            return new Refusal.Invalid("Enter a model's name.");
        }

        await chosen.Choose(user, name);
        if (Act != "try")
        {
            return new NextPage(Url);
        }

        await Load();
        return await ShowOutcome(Try());
    }

    private async Task Try()
    {
        if (await Models.Find(Context) is not { } model)
        {
            return;
        }

        foreach (var trial in ModelTrial.All)
        {
            var start = time.GetTimestamp();
            var outcome = await model.Ask(trial.Prompt.Build(), text => trial.Prompt.Parse("", text), Context);
            if (outcome.Reply is null)
            {
                _problem = outcome.Detail;
                return;
            }

            _trials.Add((trial, outcome.Reply, Math.Round(time.GetElapsedTime(start).TotalSeconds, 1)));
        }
    }
}
