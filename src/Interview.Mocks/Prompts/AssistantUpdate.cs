using Interview.Mocks.Designs;
using Interview.Mocks.Sessions;
using Interview.Mocks.Solo;

namespace Interview.Mocks.Prompts;

/// <summary>Writes the drawing and its runs, for the candidate to paste into their assistant's chat.</summary>
public static class AssistantUpdate
{
    public static string Write(SoloMock solo) => PromptText.JoinSections(
        ("My drawing", PromptText.DescribeDrawing(solo.MockState)),
        ("Its runs in the app, in order", solo.Events.OfType<DesignRan>().Select(Describe)),
        ("My notes", PromptText.QuoteDocument(solo.MockState.GetDocumentText(MockDocument.Notes))));

    private static string Describe(DesignRan run) => run.Outcome switch
    {
        DrawingOutcome.Fails => $"- It failed. {run.Summary}",
        DrawingOutcome.Fits => $"- {run.Summary} That tests load only, and isn't a pass.",
        _ => "- The app couldn't read the drawing.",
    };
}
