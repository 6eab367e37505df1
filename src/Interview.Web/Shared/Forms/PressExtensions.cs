using System.Security.Cryptography;
using System.Text;

namespace Interview.Web.Shared.Forms;

internal static class PressExtensions
{
    /// <summary>
    /// Returns an ID for this press of a form's button, or null if no script sent it. A press that's sent again has the
    /// same ID: see forms.js.
    /// </summary>
    /// <param name="user">Who pressed it. A new visitor becomes another one if their first response is lost.</param>
    public static Guid? FindPressId(this HttpRequest request, Guid user) =>
        request.Headers["Idempotency-Key"] is [var key]
            ? new Guid(SHA256.HashData(Encoding.UTF8.GetBytes($"{user} {key}")).AsSpan(0, 16))
            : null;
}
