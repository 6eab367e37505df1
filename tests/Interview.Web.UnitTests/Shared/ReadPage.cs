using Bunit;
using Interview.Architecture.Tests;
using Interview.Web.Library.Answering;
using Interview.Web.Shared.Fragments;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor.Services;

namespace Interview.Web.UnitTests.Shared;

/// <summary>The base class for tests of statically rendered components.</summary>
public abstract class ReadPage : BunitContext
{
    protected ReadPage()
    {
        Services.AddMudServices().AddLogging().AddSingleton<FragmentCache>().AddSingleton(_ => ShippedContent.Bank);
        Services.AddSingleton(new AnswerReceiptProtector(new EphemeralDataProtectionProvider()));
        SetRendererInfo(new RendererInfo("Static", isInteractive: false));
    }
}
