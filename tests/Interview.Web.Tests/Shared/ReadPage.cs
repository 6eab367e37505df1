using Bunit;
using Microsoft.AspNetCore.Components;
using MudBlazor.Services;

namespace Interview.Web.Tests.Shared;

/// <summary>A page that is read, without a circuit: it has all that it can show.</summary>
public abstract class ReadPage : BunitContext
{
    protected ReadPage()
    {
        Services.AddMudServices();
        SetRendererInfo(new RendererInfo("Static", isInteractive: false));
    }
}
