using Interview.Web.Tests.Hiring.Assessing;

namespace Interview.EndToEnd.Tests.EveryPage;

/// <summary>The filled app, with the forms that the team's owner finds on its pages.</summary>
public sealed class AppWithForms : FilledApp
{
    internal FormClient Owner => field ??= new(Address);

    /// <summary>One form of each kind, sorted by name.</summary>
    internal IReadOnlyList<FoundForm> Forms { get; private set; } = [];

    private string StartFile => $"{Database.File}.start";

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        await SignIn(Owner, Tour.Owner);
        Forms = await FindForms(Owner);
        Database.CopyTo(StartFile);
    }

    public override ValueTask DisposeAsync()
    {
        Owner.Dispose();
        return base.DisposeAsync();
    }

    internal static Task SignIn(FormClient client, string role) => client.Enter(
        "/account/sign-in",
        "/account/sign-in sign-in",
        ("email", Tour.EmailOf(role)),
        ("password", HiringTeam.Password));

    /// <summary>Takes back everything that was stored since the forms were found.</summary>
    internal async Task Reset()
    {
        Database.RestoreFrom(StartFile);

        // The app remembers for a while that a sign-in has ended. Another sign-in makes it look again.
        if (!await Owner.IsSignedIn())
        {
            using var elsewhere = new FormClient(Address);
            await SignIn(elsewhere, Tour.Owner);
            Assert.True(await Owner.IsSignedIn());
        }
    }

    internal async Task<IReadOnlyList<FoundForm>> FindForms(FormClient client)
    {
        var forms = new List<FoundForm>();
        foreach (var address in Tour.Addresses)
        {
            forms.AddRange(await client.ListForms(address));
        }

        // Unsubscribing is meant to work from an email client, for whoever has the email's key.
        return
        [
            .. forms.Where(form => !form.Action.StartsWith("/emails/off/", StringComparison.Ordinal))
                .DistinctBy(form => form.Name, StringComparer.Ordinal)
                .OrderBy(form => form.Name, StringComparer.Ordinal),
        ];
    }
}
