using System.Reflection;
using Bunit;
using Interview.Web.Shared;
using Interview.Web.Shared.Mud;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Rendering;

namespace Interview.Web.UnitTests.Shared;

public sealed class DeferredComponentTests : BunitContext
{
    [Fact]
    public void A_component_draws_nothing_before_its_data_is_there()
    {
        var data = new TaskCompletionSource<string>();
        var reader = Render<Reader>(it => it.Add(reader => reader.Data, data.Task));
        Assert.Equal("", reader.Markup);

        data.SetResult("late");

        reader.WaitForAssertion(() => Assert.Equal("LATE", reader.Markup));
    }

    [Fact]
    public void Every_component_that_waits_for_data_is_such_a_component() => Assert.Empty(
        from type in typeof(Program).Assembly.GetTypes()
        where type.IsSubclassOf(typeof(ComponentBase)) && !type.IsSubclassOf(typeof(DeferredComponent))
        where type != typeof(PrerenderedDataGrid<>) // Its base is MudBlazor's, and its parent has loaded the rows.
        where type.GetMethods(BindingFlags.Instance | BindingFlags.NonPublic | BindingFlags.DeclaredOnly)
            .Any(method => method.Name is "OnInitializedAsync" or "OnParametersSetAsync")
        select type.Name);

    private sealed class Reader : DeferredComponent
    {
        private string _text = null!;

        [Parameter]
        public Task<string> Data { get; set; } = null!;

        protected override async Task OnInitializedAsync() => _text = await Data;

        protected override void BuildRenderTree(RenderTreeBuilder builder) =>
            builder.AddContent(0, _text.ToUpperInvariant());
    }
}
