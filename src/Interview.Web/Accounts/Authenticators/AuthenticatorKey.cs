using System.Globalization;
using System.Text;
using QRCoder;

namespace Interview.Web.Accounts.Authenticators;

/// <summary>The secret that an authenticator app and this site share.</summary>
/// <param name="Secret">The Base32 secret, for manual entry.</param>
/// <param name="Name">The account name that the app displays.</param>
/// <param name="Offer">The protected secret, which the form carries until a valid code confirms the setup.</param>
public sealed record AuthenticatorKey(string Secret, string Name, string Offer)
{
    /// <summary>The secret in groups of four, which people can copy by hand.</summary>
    public string Text => string.Join(' ', Secret.Chunk(4).Select(group => new string(group)));

    /// <summary>https://github.com/google/google-authenticator/wiki/Key-Uri-Format</summary>
    private string KeyUri =>
        $"otpauth://totp/Interview:{Uri.EscapeDataString(Name)}?secret={Secret}&issuer=Interview&digits=6";

    /// <summary>The QR code's dark squares as an SVG path, and its side length.</summary>
    internal (string Path, int Side) DrawQrCode()
    {
        using var picture = QRCodeGenerator.GenerateQrCode(KeyUri, QRCodeGenerator.ECCLevel.M);
        var path = new StringBuilder();
        foreach (var (y, row) in picture.ModuleMatrix.Index())
        {
            for (var x = 0; x < row.Count; x++)
            {
                if (row[x])
                {
                    path.Append(CultureInfo.InvariantCulture, $"M{x} {y}h1v1h-1z");
                }
            }
        }

        return (path.ToString(), picture.ModuleMatrix.Count);
    }
}
