using Bunit;
using Interview.Web.Shared.Controls;
using Interview.Web.Shared.Mud;
using Microsoft.AspNetCore.Components;
using MudBlazor;
using MudBlazor.Services;

namespace Interview.Web.UnitTests.Shared;

/// <summary>Tests the select, switch, number field, and disclosure controls, with and without MudBlazor.</summary>
public sealed class PieceTests : BunitContext
{
    private static readonly SelectOption[] Topics =
        [new("", "All topics"), new("raft", "Raft", "Consensus"), new("paxos", "Paxos", "Consensus")];

    public PieceTests()
    {
        Services.AddMudServices();
        SetRendererInfo(new("Server", isInteractive: true));
    }

    [Fact]
    public void A_select_has_its_label_above_its_options_in_their_groups_and_tells_the_choice()
    {
        var chosen = "";
        var field = Render<SelectField>(it => Topic(it).Add(other => other.ValueChanged, value => chosen = value));

        field.Find("select[name=topic][form=filter]").Change("paxos");

        Assert.Equal("Topic", field.Find("label > :first-child").TextContent);
        Assert.Equal(
            ["Raft", "Paxos"], field.FindAll("[label=Consensus] option").Select(element => element.TextContent));
        Assert.Equal("paxos", chosen);
    }

    [Fact]
    public void MudBlazors_select_shows_the_text_and_sends_the_value()
    {
        var page = InMudBlazor<SelectField>(it => Topic(it).Add(other => other.Value, "raft"));

        Assert.True(page.HasComponent<MudSelect<string>>());
        Assert.Equal("Raft", page.Find("[role=combobox]").GetAttribute("value"));
        Assert.Equal("raft", page.Find("[name=topic][form=filter]").GetAttribute("value"));
    }

    [Fact]
    public void Each_of_several_choices_is_sent()
    {
        var page = InMudBlazor<SelectField>(it => Topic(it).Add(other => other.Values, ["raft", "paxos"]));

        Assert.Equal(["raft", "paxos"], page.FindAll("[name=topic]").Select(element => element.GetAttribute("value")));
    }

    [Fact]
    public void A_switch_is_MudBlazors_on_any_page_and_needs_neither_its_script_nor_an_inline_style()
    {
        var isOn = false;
        var field = Render<SwitchField>(it => it
            .Add(other => other.Label, "Ask").Add(other => other.Name, "ask")
            .Add(other => other.IsOnChanged, on => isOn = on));

        field.Find(".mud-switch [type=checkbox][role=switch][name=ask][value=on]").Change(true);

        Assert.True(isOn);
        Assert.Empty(field.FindAll("[style]"));
        Assert.Empty(JSInterop.Invocations);
    }

    [Fact]
    public void A_number_field_tells_the_browser_its_limits_and_the_page_what_is_typed()
    {
        var points = 1m;
        var field = Render<NumberField<decimal>>(it => it
            .Add(other => other.Label, "Points").Add(other => other.Min, 0.5m).Add(other => other.Step, 0.5m)
            .Bind(other => other.Value, points, value => points = value));

        field.Find("[min='0.5'][step='0.5']:not([max])").Change("2.5");

        Assert.Equal(2.5m, points);
    }

    [Fact]
    public async Task A_number_field_keeps_what_is_typed_while_the_page_is_working_on_it()
    {
        var working = new TaskCompletionSource();
        var field = Render<NumberField<int>>(it => it
            .Add(other => other.Label, "Replicas").Add(other => other.Value, 3)
            .Add(other => other.ValueChanged, (int _) => working.Task));

        var change = field.Find("input").ChangeAsync(new ChangeEventArgs { Value = "5" });
        field.Render(it => it.Add(other => other.Value, 4));
        Assert.Equal("5", field.Find("input").GetAttribute("value"));

        working.SetResult();
        await change;
        Assert.Equal("4", field.Find("input").GetAttribute("value"));
    }

    private static ComponentParameterCollectionBuilder<SelectField> Topic(
        ComponentParameterCollectionBuilder<SelectField> field) => field
        .Add(other => other.Label, "Topic").Add(other => other.Name, "topic").Add(other => other.Options, Topics)
        .AddUnmatched("form", "filter");

    private IRenderedComponent<MudProviders> InMudBlazor<T>(Action<ComponentParameterCollectionBuilder<T>> piece)
        where T : IComponent
    {
        JSInterop.Mode = JSRuntimeMode.Loose;
        return Render<MudProviders>(it => it.AddChildContent(piece));
    }
}
