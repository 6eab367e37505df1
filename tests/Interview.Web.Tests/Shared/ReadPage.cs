using Bunit;
using Microsoft.AspNetCore.Components;
using MudBlazor.Services;

namespace Interview.Web.Tests.Shared;

/// <summary>The base class for tests of statically rendered components.</summary>
public abstract class ReadPage : BunitContext
{
    protected ReadPage()
    {
        Services.AddMudServices();
        SetRendererInfo(new RendererInfo("Static", isInteractive: false));
    }
}
