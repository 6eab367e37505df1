using Microsoft.AspNetCore.Components;

namespace Interview.Web.Shared.Fragments;

/// <summary>The services and assets of the request that first renders a fragment.</summary>
/// <param name="Services">The services of the request.</param>
/// <param name="Assets">The addresses of the site's files.</param>
internal sealed record FragmentRenderContext(IServiceProvider Services, ResourceAssetCollection Assets);
