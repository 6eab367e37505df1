using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.Extensions.Options;

namespace Interview.Web.Shared.Fragments;

/// <summary>
/// The services of the page that first renders a fragment, except for its visitor's antiforgery token.
/// </summary>
/// <param name="page">The services of the page.</param>
internal sealed class FragmentServiceProvider(IServiceProvider page) : IServiceProvider
{
    public object? GetService(Type serviceType)
    {
        if (serviceType == typeof(AntiforgeryStateProvider))
        {
            return new AntiforgeryPlaceholder(page.GetRequiredService<IOptions<AntiforgeryOptions>>());
        }

        return serviceType == typeof(IServiceProvider) ? this : page.GetService(serviceType);
    }
}
