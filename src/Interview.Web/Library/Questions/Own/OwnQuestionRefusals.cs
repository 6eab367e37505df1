using Interview.Data.Questions;
using Interview.Playback.Formatting;

namespace Interview.Web.Library.Questions.Own;

/// <summary>Explains why a learner's own questions weren't saved.</summary>
internal static class OwnQuestionRefusals
{
    public static string Describe(OwnQuestionOutcome refusal) => refusal switch
    {
        OwnQuestionOutcome.TooManyQuestions =>
            $"You can keep up to {Numbers.FormatCount(OwnQuestions.MaxQuestions)} questions. Delete some first.",
        OwnQuestionOutcome.ImagesTooLarge =>
            $"You can keep up to {OwnPictures.MaxMegabytes} MB of pictures. Delete some questions with pictures first.",
        OwnQuestionOutcome.AlreadyExists => "This was already saved. Check your list of questions.",
        _ => "This question is no longer available.",
    };
}
