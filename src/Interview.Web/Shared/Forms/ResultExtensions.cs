namespace Interview.Web.Shared.Forms;

internal static class ResultExtensions
{
    /// <summary>Says where a form leads if its command has succeeded, and keeps a refusal as it is.</summary>
    public static Result<NextPage> ThenShow<T>(this Result<T> result, string? url = null, string? notice = null)
        where T : notnull => result.Map(_ => new NextPage(url, notice));
}
