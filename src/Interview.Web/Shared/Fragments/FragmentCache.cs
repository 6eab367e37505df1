using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.HtmlRendering.Infrastructure;
using Microsoft.Extensions.Caching.Memory;

namespace Interview.Web.Shared.Fragments;

/// <summary>Caches the rendered HTML of page fragments that are the same for all visitors.</summary>
[SuppressMessage("Design", "CA1001", Justification = "Its cache holds only memory, and goes with its bank.")]
internal sealed class FragmentCache(ILoggerFactory loggers)
{
    /// <summary>Pages use a tenth of this, and feedback can fill the rest. Each language has its own entries.</summary>
    private const int MaxCharacters = 32 * 1024 * 1024;

    private readonly MemoryCache _rendered = new(new MemoryCacheOptions { SizeLimit = MaxCharacters });

    /// <summary>Gets a fragment's HTML.</summary>
    /// <param name="content">The object that the fragment shows, compared by reference.</param>
    /// <param name="part">A name that distinguishes several fragments of the same object.</param>
    /// <param name="render">Renders the fragment on a cache miss.</param>
    /// <param name="page">The requesting page's services and assets.</param>
    public ValueTask<string> GetOrRender(object content, string part, RenderFragment render, FragmentRenderContext page)
    {
        var key = new CacheKey(content, part, VisitorLocale.Culture.Name);
        if (_rendered.TryGetValue(key, out string? html))
        {
            return new ValueTask<string>(html!);
        }

        return new ValueTask<string>(Add(key, render, page));
    }

    private async Task<string> Add(CacheKey key, RenderFragment render, FragmentRenderContext page)
    {
        await using var renderer = new Renderer(page, loggers);
        var html = await renderer.Dispatcher.InvokeAsync(async () =>
        {
            var parameters = ParameterView.FromDictionary(new Dictionary<string, object?>(StringComparer.Ordinal)
            {
                [nameof(CascadingValue<>.Value)] = page,
                [nameof(CascadingValue<>.IsFixed)] = true,
                [nameof(CascadingValue<>.ChildContent)] = render,
            });
            var root = renderer.BeginRenderingComponent(typeof(CascadingValue<FragmentRenderContext>), parameters);
            await root.QuiescenceTask;
            return root.ToHtmlString();
        });
        return _rendered.Set(key, html, new MemoryCacheEntryOptions { Size = html.Length });
    }

    private sealed class Renderer(FragmentRenderContext page, ILoggerFactory loggers)
        : StaticHtmlRenderer(page.Services, loggers)
    {
        protected override ResourceAssetCollection Assets => page.Assets;
    }

    private sealed class CacheKey(object content, string part, string culture) : IEquatable<CacheKey>
    {
        private readonly (string Part, string Culture) _variant = (part, culture);
        private readonly object _content = content;

        public bool Equals(CacheKey? other) =>
            other is not null && ReferenceEquals(_content, other._content) && _variant == other._variant;

        public override bool Equals(object? obj) => Equals(obj as CacheKey);

        public override int GetHashCode() => HashCode.Combine(RuntimeHelpers.GetHashCode(_content), _variant);
    }
}
