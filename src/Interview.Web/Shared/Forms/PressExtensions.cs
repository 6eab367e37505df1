namespace Interview.Web.Shared.Forms;

internal static class PressExtensions
{
    /// <summary>
    /// Returns the ID that the browser gave this press of a form's button, or null if no script sent it. A press that's
    /// sent again has the same ID: see waiting.js.
    /// </summary>
    public static Guid? FindPressId(this HttpRequest request) =>
        Guid.TryParse(request.Headers["Idempotency-Key"], out var id) ? id : null;
}
