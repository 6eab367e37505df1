namespace Interview.Web.Simulations.Embedding;

/// <summary>An endpoint's role in framing. Without it, a page can neither contain frames nor be framed.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class FramePolicyAttribute(FrameRole role) : Attribute
{
    public FrameRole Role => role;

    /// <summary>The role of the request's endpoint. An error page has none.</summary>
    public static FrameRole? FindRole(HttpContext context) =>
        context.GetEndpoint()?.Metadata.GetMetadata<FramePolicyAttribute>()?.Role;
}

internal enum FrameRole
{
    /// <summary>Any page may show it in a frame.</summary>
    Framed,

    /// <summary>The page contains an embeddable page in a frame.</summary>
    Framing,
}
