namespace Interview.Web.Shared.Forms;

internal static class PostedFormExtensions
{
    /// <summary>Returns the name of the page's form that a request posts, or null if it posts none.</summary>
    public static string? FindPostedForm(this HttpRequest request) =>
        HttpMethods.IsPost(request.Method) && request.HasFormContentType ? (string?)request.Form["_handler"] : null;

    /// <summary>Determines whether a request posts the page's form with this name.</summary>
    public static bool IsPostOf(this HttpRequest request, string form) => request.FindPostedForm() == form;
}
