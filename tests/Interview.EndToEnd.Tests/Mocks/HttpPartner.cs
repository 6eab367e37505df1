using Interview.Benchmarks.Circuits;

namespace Interview.EndToEnd.Tests.Mocks;

/// <summary>An interviewer without a browser, for tests of the candidate's room.</summary>
internal sealed class HttpPartner(Uri invitation) : IDisposable
{
    private readonly Visitor _visitor = new(new Uri(invitation, "/"));
    private LivePage _room = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>Accepts an invitation, and starts the clock.</summary>
    public static async Task<HttpPartner> Join(string link)
    {
        var partner = new HttpPartner(new Uri(link));
        var entrance = await partner._visitor.Load(link, Cancel);
        partner._room = await partner._visitor.Submit(entrance, link, new() { ["_handler"] = "join" }, Cancel);
        await partner.Act("start");
        return partner;
    }

    public Task Act(string act, params (string Name, string Value)[] fields) => _visitor.Submit(
        _room, $"{_room.Address}/act", fields.Append(("act", act)).ToDictionary(StringComparer.Ordinal), Cancel);

    public void Dispose() => _visitor.Dispose();
}
