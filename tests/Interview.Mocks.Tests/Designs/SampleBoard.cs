using Interview.Architecture.Tests;
using Interview.Mocks.Designs;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Tests.Designs;

/// <summary>A drawing, written as chains such as <c>A > B > C; B > D</c>, and the fields posted for it.</summary>
internal sealed class SampleBoard(string slug, string chains, string? answer = null)
{
    private readonly List<KeyValuePair<string, string>> _fields = [];

    public string Chains { get; set; } = chains;

    public string Json => DrawingFields.Apply(
        BoardWriter.Write(Chains.Replace(">", "->", StringComparison.Ordinal).Split(';'), answer), _fields);

    public DrawingRun Run(string? json = null) => DrawingRun.Create(
        ShippedContent.Bank, ShippedContent.Bank.Mocks.Single(mock => mock.Slug == slug), json ?? Json);

    public SampleBoard Post(string name, string value)
    {
        _fields.Add(new(DrawingFields.Prefix + name, value));
        return this;
    }

    public SampleBoard ChooseHome(string flow, string box) => Post($"home.{flow}", DrawingFields.FormatHome(Find(box)));

    public SampleBoard Correct(string box, BoxKind kind) => Post(
        DrawingFields.GetKindField(Find(box)), DrawingFields.FormatKind(new DesignBox(Find(box).Id, box, kind)));

    public DesignBox Find(string name) => Run().Model.Design.Boxes.Single(box => box.Name == name);

    public string GetPath(string flow) =>
        string.Join(" > ", Run().Model.Paths.Single(path => path.Flow.Id == flow).Stops.Select(box => box.Name));
}
