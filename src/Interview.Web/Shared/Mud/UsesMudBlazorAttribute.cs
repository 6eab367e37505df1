namespace Interview.Web.Shared.Mud;

/// <summary>Marks a page that loads MudBlazor's stylesheet and script. Read-only pages omit them.</summary>
/// <remarks>If the page is interactive, that part also needs one <c>MudProviders</c>.</remarks>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class UsesMudBlazorAttribute : Attribute
{
    /// <summary>Whether the requested page has this attribute.</summary>
    public static bool IsAppliedTo(HttpContext context) =>
        context.GetEndpoint()?.Metadata.GetMetadata<UsesMudBlazorAttribute>() is not null;
}
