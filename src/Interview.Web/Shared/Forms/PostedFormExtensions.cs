namespace Interview.Web.Shared.Forms;

internal static class PostedFormExtensions
{
    /// <summary>Determines whether a request posts the page's form with this name.</summary>
    public static bool IsPostOf(this HttpRequest request, string form) =>
        HttpMethods.IsPost(request.Method) && request.HasFormContentType && request.Form["_handler"] == form;
}
