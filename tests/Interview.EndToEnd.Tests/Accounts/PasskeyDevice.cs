using Interview.EndToEnd.Tests.Browser;

namespace Interview.EndToEnd.Tests.Accounts;

/// <summary>A device that holds passkeys and always recognizes its owner.</summary>
internal static class PasskeyDevice
{
    /// <summary>
    /// Attaches a virtual authenticator. The visitor must use localhost, because passkeys need a host name.
    /// </summary>
    public static async Task Connect(Visitor visitor)
    {
        var devTools = await visitor.Context.NewCDPSessionAsync(visitor.Page);
        await devTools.SendAsync("WebAuthn.enable");
        await devTools.SendAsync("WebAuthn.addVirtualAuthenticator", new()
        {
            ["options"] = new
            {
                protocol = "ctap2",
                transport = "internal",
                hasResidentKey = true,
                hasUserVerification = true,
                isUserVerified = true,
                automaticPresenceSimulation = true,
            },
        });
    }
}
