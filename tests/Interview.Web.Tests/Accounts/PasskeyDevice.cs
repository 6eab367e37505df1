using System.Buffers.Binary;
using System.Buffers.Text;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Accounts;

/// <summary>A device that holds one passkey (WebAuthn, section 6), and always recognizes its owner.</summary>
internal sealed class PasskeyDevice : IDisposable
{
    private const byte PresentAndVerified = 0x05;
    private const byte HasKey = 0x40;

    private readonly ECDsa _key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
    private readonly byte[] _id = RandomNumberGenerator.GetBytes(16);
    private string _user = "";

    /// <summary>Submits a page's form to create or use a passkey.</summary>
    public async Task<HttpResponseMessage> Fills(HttpClient browser, string page, string kind)
    {
        var form = (await browser.Page(page)).QuerySelector($"form[data-passkey={kind}]")!;
        var fields = form.QuerySelectorAll("input").ToDictionary(
            field => field.GetAttribute("name")!, field => field.GetAttribute("value") ?? "");
        using var asked = await browser.Post(
            form.GetAttribute("data-challenge")!, [.. fields.Select(field => (field.Key, field.Value))]);
        Assert.Equal(HttpStatusCode.OK, asked.StatusCode);
        var options = JsonSerializer.Deserialize<JsonElement>(
            await asked.Content.ReadAsStringAsync(TestContext.Current.CancellationToken));
        fields["credential"] = JsonSerializer.Serialize(new
        {
            id = Base64Url.EncodeToString(_id),
            rawId = Base64Url.EncodeToString(_id),
            type = "public-key",
            clientExtensionResults = new { },
            response = kind == "create" ? Create(options) : Sign(options),
        });
        return await browser.Post(
            form.GetAttribute("action")!, [.. fields.Select(field => (field.Key, field.Value))]);
    }

    public void Dispose() => _key.Dispose();

    private static byte[] ClientData(JsonElement options, string type) => JsonSerializer.SerializeToUtf8Bytes(new
    {
        type,
        challenge = options.GetProperty("challenge").GetString(),
        origin = "https://localhost",
        crossOrigin = false,
    });

    /// <summary>Returns the authenticator data: the relying party ID's hash, the flags, and a counter of 0.</summary>
    private static byte[] AuthenticatorData(byte flags) => [.. SHA256.HashData("localhost"u8), flags, 0, 0, 0, 0];

    private object Create(JsonElement options)
    {
        _user = options.GetProperty("user").GetProperty("id").GetString()!;
        var point = _key.ExportParameters(includePrivateParameters: false).Q;
        byte[] key = [0xA5, 1, 2, 3, 0x26, 0x20, 1, 0x21, 0x58, 32, .. point.X!, 0x22, 0x58, 32, .. point.Y!];
        var length = new byte[2];
        BinaryPrimitives.WriteUInt16BigEndian(length, (ushort)_id.Length);
        byte[] about = [.. AuthenticatorData(PresentAndVerified | HasKey), .. new byte[16], .. length, .. _id, .. key];
        byte[] attestation =
        [
            0xA3, .. Text("fmt"), .. Text("none"), .. Text("attStmt"), 0xA0, .. Text("authData"),
            0x58, (byte)about.Length, .. about,
        ];
        return new
        {
            clientDataJSON = Base64Url.EncodeToString(ClientData(options, "webauthn.create")),
            attestationObject = Base64Url.EncodeToString(attestation),
            transports = new[] { "internal" },
        };
    }

    private object Sign(JsonElement options)
    {
        var (about, client) = (AuthenticatorData(PresentAndVerified), ClientData(options, "webauthn.get"));
        var signature = _key.SignData(
            [.. about, .. SHA256.HashData(client)], HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);
        return new
        {
            clientDataJSON = Base64Url.EncodeToString(client),
            authenticatorData = Base64Url.EncodeToString(about),
            signature = Base64Url.EncodeToString(signature),
            userHandle = _user,
        };
    }

    /// <summary>A short text in CBOR.</summary>
    private static byte[] Text(string text) => [(byte)(0x60 + text.Length), .. Encoding.ASCII.GetBytes(text)];
}
