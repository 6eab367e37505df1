using Interview.Mocks.Designs;
using Interview.Mocks.Solo;
using Interview.Web.Library.Speaking;
using Interview.Web.Shared;

namespace Interview.Web.Interviews.Solo;

/// <summary>The form that a step's button posts. <see cref="StepCommand"/> describes the fields.</summary>
internal static class StepForm
{
    public const string Name = "step";

    public static StepCommand Read(IFormCollection form)
    {
        var drawingFields = form.Where(field => field.Key.StartsWith(DrawingFields.Prefix, StringComparison.Ordinal));
        var action = FormText.ParseEnum<StepAction>(form["act"], ignoreCase: true) ?? StepAction.Answer;
        return new StepCommand(action, form["version"].ToString())
        {
            Texts = [.. form["text"].Select(FormText.NormalizeLines)],
            Options = [.. form["option"].Select(FormText.ParseInt).OfType<int>()],
            OtherWay = [.. form[CheckRow.OtherWayName].Select(FormText.ParseInt).OfType<int>()],
            Pointed = [.. form["pointed"].OfType<string>()],
            Intent = form["intent"],
            DrawingFields = [.. drawingFields.Select(field => KeyValuePair.Create(field.Key, field.Value[^1] ?? ""))],
            Seconds = FormText.ParseInt(form["seconds"]) ?? 0,
        };
    }
}
